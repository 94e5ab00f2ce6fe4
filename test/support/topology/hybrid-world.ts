// Sketches of a cluster with a hybrid overlay, for `History`.

const ready = 'conditions: [{type: Ready, status: "True"}]';

/** The NetworkConfig of `campus` with a hybrid overlay. */
export const hybridConfig = (fields = 'agent: Flannel', more = ''): string =>
  `NetworkConfig default {serviceCidrs: [10.96.0.0/16, "fd96::/112"], hybridOverlay: {${fields}}, ${more}}`;

/** One of our nodes, at 172.30.0.(10 + number). */
export const ownNode = (number: number, podCidr = `10.244.${number}.0/24`): string =>
  `Node n${number} {podCIDR: ${podCidr}} with {status: {addresses: [{type: InternalIP, address: 172.30.0.${10 + number}}, {type: InternalIP, address: "fd30::${10 + number}"}], ${ready}}}`;

/** What Flannel writes on its Node. */
export const flannelSays = (address: string, data: string, backend = 'vxlan'): Readonly<Record<string, string>> => ({
  'flannel.alpha.coreos.com/public-ip': address,
  'flannel.alpha.coreos.com/backend-type': backend,
  'flannel.alpha.coreos.com/backend-data': data,
});

/** What it says on the node of a number. */
export const announced = (number: number): Readonly<Record<string, string>> =>
  flannelSays(`172.30.0.${20 + number}`, `{"VNI":4096,"VtepMAC":"02:00:00:00:00:${20 + number}"}`);

/** A Windows node at 172.30.0.(20 + number), by default with the range 10.244.(20 + number).0/24. An empty range is none. */
export function windowsNode(
  number: number,
  annotations = announced(number),
  podCidr = `10.244.${20 + number}.0/24`,
): string {
  const addresses = `[{type: InternalIP, address: 172.30.0.${20 + number}}]`;
  return `Node w${number} {${podCidr && `podCIDR: ${podCidr}`}} with {labels: {kubernetes.io/os: windows}, annotations: ${JSON.stringify(annotations)}, status: {addresses: ${addresses}, ${ready}}}`;
}

/** A running pod of a foreign node, with the label `app` of its name and a port `http`. */
export const foreignPod = (key: string, node: string, address: string): string =>
  `Pod ${key} {nodeName: ${node}, containers: [{ports: [{name: http, containerPort: 8080}]}]} with {labels: {app: ${key.split('/')[1]}}, status: {podIP: ${address}}}`;
