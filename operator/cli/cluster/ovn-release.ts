/** Which release of OVN a cluster runs, and whether the OVN project still maintains it. Pure. */
import { newInstallationOvnVersion, ovnVersionOf, withoutDigest } from '../../install/ovn-versions.ts';
import { ovnImageName } from '../../install/ovn-workloads.ts';
import { type InstallSettings, isBundled } from '../../install/settings.ts';

/** A release of OVN. */
export interface OvnRelease {
  /** Year and month, such as `26.03`. */
  readonly version: string;
  /** The last month with security fixes, such as `2029-03`. */
  readonly supportedUntil: string;
  readonly supported: boolean;
  readonly bundled: boolean;
}

/** The releases by the version of their schema of OVN_Northbound. */
const releaseOfSchema: Readonly<Record<string, string>> = {
  '7.0.0': '23.03',
  '7.3.0': '24.03',
  '7.11.0': '25.03',
  '7.18.0': '26.03',
};

/**
 * The release that the databases have, else the one that the image's tag names; `undefined` if neither tells.
 * @param schema the version of OVN_Northbound's schema, as the controller has reported it
 */
export function ovnReleaseOf({ ovn }: InstallSettings, schema = '', now = new Date()): OvnRelease | undefined {
  const bundled = isBundled(ovn);
  const version = releaseOfSchema[schema] ?? (bundled ? ovnVersionOf(withoutDigest(ovnImageName(ovn))) : undefined);
  if (version === undefined) return undefined;
  const supportedUntil = endOfSupport(version);
  return { version, supportedUntil, supported: now.toISOString().slice(0, 7) <= supportedUntil, bundled };
}

/** By OVN's release process, the March release of an even year gets fixes for three years, and any other for one. */
function endOfSupport(version: string): string {
  const [year, month] = version.split('.');
  const isLongTerm = Number(year) % 2 === 0 && month === '03';
  return `${2000 + Number(year) + (isLongTerm ? 3 : 1)}-${month}`;
}

/** Names the release, with the cure if it is out of support. */
export function describeRelease(release: OvnRelease): string {
  const { version, supported, supportedUntil } = release;
  if (supported) return `OVN ${version}`;
  return `OVN ${version} is out of support, and has had no security fixes since ${supportedUntil}: ${upgradeAdvice(release)}`;
}

function upgradeAdvice({ version, bundled }: OvnRelease): string {
  if (!bundled) return 'upgrade your OVN';
  if (version >= newInstallationOvnVersion) return 'upgrade to a release of Subnetes that has a newer one';
  return `upgrade with "subnetes install --ovn-version ${newInstallationOvnVersion}" (Helm: ovn.version); there is no way back`;
}
