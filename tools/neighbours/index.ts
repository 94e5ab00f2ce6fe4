// The programs of other projects that "make test-neighbours" runs together with Subnetes.
import { addOnImages } from './add-ons.ts';
import { kubeVirtAndMultus } from './kubevirt/build.ts';
import { fromConda, fromGoModule, type ProgramSource } from './sources.ts';

/** The Go modules of the projects that are compiled. */
export const modules = {
  certManager: 'github.com/cert-manager/cert-manager',
  flux: 'github.com/fluxcd/kustomize-controller',
  metallb: 'go.universe.tf/metallb',
  velero: 'github.com/vmware-tanzu/velero',
} as const;

export const neighbours = {
  addOns: addOnImages,
  argocd: fromConda('argocd', ['argocd', 'redis-server']),
  certManager: fromGoModule(modules.certManager, [{ name: 'cert-manager-webhook', source: './cert-manager-webhook' }]),
  flux: fromGoModule(modules.flux, [{ name: 'kustomize-controller', source: modules.flux }]),
  kubevirt: kubeVirtAndMultus,
  metallb: fromGoModule(modules.metallb, [{ name: 'metallb-controller', source: `${modules.metallb}/controller` }]),
  talos: fromConda('talos', ['talosctl']),
  velero: fromGoModule(modules.velero, [
    { name: 'velero', source: `${modules.velero}/cmd/velero` },
    { name: 'velero-folder-store', source: './velero-folder-store' },
  ]),
} as const satisfies Readonly<Record<string, ProgramSource>>;

export type NeighbourName = keyof typeof neighbours;

/**
 * The folder with a project's programs. Write the name as a literal in the test file: the runner looks for that call, and gets the
 * programs before any test starts.
 */
export const neighbourPrograms = (name: NeighbourName, log: (line: string) => void = console.error): Promise<string> =>
  neighbours[name](log);
