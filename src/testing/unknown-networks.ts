/** Connections that depend on networks which an App only names: the VpcClass of a claim, a peer that others define, and the default Vpc. */
import { defaultName } from '../api/group.ts';
import { type AppModel, hasAssumedClass } from '../checks/app-model.ts';
import type { End, PlacedPod } from '../checks/routes.ts';
import { ownKind } from '../manifests/complete.ts';
import { keyOf } from '../model/meta.ts';
import { entriesOf } from '../model/service-entries.ts';
import { partName } from '../model/vpc-claims.ts';
import { isInRanges, parseCidrs } from '../net/cidr.ts';
import { privateRanges } from '../net/private-ranges.ts';
import { usualServices } from '../preview/assumed-services.ts';
import type { Simulation } from '../preview/simulation.ts';
import { isAttachedToNodes } from '../topology/join-network/join-network.ts';
import { peersOf } from '../topology/peerings/peerings.ts';
import { isReachedByNodes } from '../topology/services/service-vpcs.ts';
import { acceptedSubnetsOf } from '../topology/subnets/subnets.ts';
import { knownPod } from './unknown-facts.ts';

const describes = ({ objects }: AppModel, kind: string, name: string): boolean =>
  objects.some(({ object }) => ownKind(object) === kind && object.metadata.name === name);

/** The keys of the Services that a private Vpc may use by the `clusterServices` of a VpcClass or NetworkConfig that the App lacks. */
export function possibleClusterServices(model: AppModel, simulation: Simulation, vpc: string): readonly string[] {
  const { world } = simulation;
  const isKnown =
    !hasAssumedClass(model, simulation, vpc) &&
    (world.get('Vpc', vpc)!.spec.clusterServices !== undefined || describes(model, 'NetworkConfig', defaultName));
  if (isKnown || world.derive(isAttachedToNodes, vpc)) return [];
  return [
    ...[...usualServices].map((id) => id.slice('Service/'.length)),
    ...world.all('Service').filter((key) => world.derive(isReachedByNodes, key)),
  ];
}

/** A peer whose Subnets the App lacks. */
interface UnknownPeer {
  readonly title: string;
  /** The ranges that it may have. Absent: any private range. */
  readonly cidrs?: readonly string[] | undefined;
  /** Whether it may have the pods of a namespace that the simulation has put into the default Vpc. */
  mayServe(namespace: string): boolean;
}

function unknownPeers(model: AppModel, { world }: Simulation, vpc: string): readonly UnknownPeer[] {
  const claim = world.get('VpcClaim', world.get('Vpc', vpc)!.part?.claim ?? '');
  const ofClaim = (claim?.spec.peers ?? [])
    .filter((peer) => !world.get('VpcClaim', keyOf(peer)))
    .map((peer): UnknownPeer => ({ title: `VpcClaim ${keyOf(peer)}`, mayServe: (each) => each === peer.namespace }));
  const ofVpc = world.all('VpcPeering').flatMap((name): readonly UnknownPeer[] => {
    const { spec } = world.get('VpcPeering', name)!;
    if (spec.vpc !== vpc && (spec.peer !== vpc || spec.cluster !== undefined)) return [];
    const [peer, cidrs] = spec.vpc === vpc ? [spec.peer, spec.peerCidrs] : [spec.vpc, spec.cidrs];
    const title = `Vpc ${peer}`;
    if (spec.cluster !== undefined)
      return [{ title: `${title} of cluster ${spec.cluster}`, cidrs, mayServe: () => false }];
    if (peer === defaultName) {
      const isKnown = ['Subnet', 'NetworkConfig'].some((kind) => describes(model, kind, defaultName));
      return isKnown ? [] : [{ title, cidrs, mayServe: () => false }];
    }
    const isKnown = world.derive(acceptedSubnetsOf, peer).length > 0;
    return isKnown ? [] : [{ title, cidrs, mayServe: (namespace) => namespace !== 'kube-system' }];
  });
  return [...ofClaim, ...ofVpc];
}

/** Why the other end of a pod's connection may be in another network than the simulation assumes. The text continues "because". */
export function whyMisplaced(model: AppModel, simulation: Simulation, pod: PlacedPod, other: End): string | undefined {
  const { namespace = '', hasUnknownNamespace } = other.pod ? knownPod(model, simulation, other.pod) : {};
  const peer = unknownPeers(model, simulation, pod.vpc).find(({ cidrs, mayServe }) =>
    other.pod
      ? other.pod.vpc === defaultName && hasUnknownNamespace && mayServe(namespace)
      : isInRanges(cidrs ? parseCidrs(cidrs) : privateRanges, other.address),
  );
  if (!peer) return undefined;
  const subject = other.pod ? `pod ${other.pod.key}` : other.address;
  return `${subject} may be in ${peer.title}, with which Vpc ${pod.vpc} peers. Describe that network with existingManifests`;
}

/** Whether a client's address may be that of an add-on, which reaches the Vpc of a pod by another path than a host outside. */
export function mayBeAddOn(model: AppModel, simulation: Simulation, { vpc }: PlacedPod, address: string): boolean {
  const { world } = simulation;
  const { spec } = world.get('Vpc', vpc)!;
  const isOpen =
    spec.platformAccess !== undefined ||
    entriesOf(spec, 'sharedServices').length > 0 ||
    hasAssumedClass(model, simulation, vpc);
  const cidrs = world.derive(acceptedSubnetsOf, defaultName).flatMap((name) => world.get('Subnet', name)!.spec.cidrs);
  return isOpen && isInRanges(parseCidrs(cidrs), address);
}

const leaves = ({ egressPaths }: PlacedPod): boolean => egressPaths.some(({ through }) => through !== 'nothing');

/** Whether a tier has `egress: 'inherit'`, which is for a VpcClass with `sharedVpc`. The Subnet of a tier with a floating address looks alike. */
function inherits({ world }: Simulation, { vpc, subnet }: PlacedPod): boolean {
  const claim = world.get('VpcClaim', world.get('Vpc', vpc)!.part!.claim)!;
  const entry = claim.spec.subnets?.find(({ name }) => partName(claim.meta, name) === subnet);
  const hasFloating = world.all('IP').some((key) => {
    const { meta, spec } = world.get('IP', key)!;
    return spec.floating && meta.namespace === claim.meta.namespace;
  });
  return entry !== undefined && (entry.egress ?? 'Auto') === 'Auto' && !hasFloating;
}

const describeClass = 'Describe the VpcClass with existingManifests';

/** Why the route from a pod depends on a VpcClass that the App lacks. The text continues "because". */
export function whyClassDecides(model: AppModel, simulation: Simulation, pod: PlacedPod, to: End): string | undefined {
  if (pod.vpc === to.pod?.vpc || !hasAssumedClass(model, simulation, pod.vpc)) return undefined;
  if (inherits(simulation, pod) && (to.pod?.vpc ?? defaultName) === defaultName)
    return `Subnet ${pod.subnet} inherits its routes from the VpcClass. ${describeClass}`;
  if (!to.pod && leaves(pod) && pod.floating.length === 0 && isInRanges(privateRanges, to.address))
    return `the VpcClass decides which private ranges are open. ${describeClass}`;
  return undefined;
}

/** Why two ends without a common family may have one in the cluster. The text continues "because". */
export function whyFamilyUnknown(model: AppModel, simulation: Simulation, from: End, to: End): string | undefined {
  const pod = [from.pod, to.pod].find((each) => each && hasAssumedClass(model, simulation, each.vpc));
  if (!pod) return undefined;
  const other = (pod === from.pod ? to : from).pod;
  const near = [pod.vpc, defaultName, ...simulation.world.derive(peersOf, pod.vpc).map(({ vpc }) => vpc)];
  const mayConnect = other ? near.includes(other.vpc) : leaves(pod) || inherits(simulation, pod);
  return mayConnect ? `the VpcClass may give Subnet ${pod.subnet} an IPv6 range. ${describeClass}` : undefined;
}
