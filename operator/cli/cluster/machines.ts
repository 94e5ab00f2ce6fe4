/** Virtual machines on the command line. `vm/NAME` stands for the pod in which the guest runs at this moment. */
import { v1Type } from '../../../src/kube/built-in.ts';
import { sources } from '../../../src/model/sources.ts';
import { guestPodAmong } from '../../../src/topology/addressing/virtual-machines.ts';
import { UsageError } from '../errors.ts';
import type { Api } from './api.ts';

export const machineTypes = [
  { ...sources.VirtualMachine.type, shortNames: ['vm'] },
  { ...v1Type('kubevirt.io', 'virtualmachineinstances', 'VirtualMachineInstance', true), shortNames: ['vmi'] },
] as const;

export const isMachine = (kind: string | undefined): boolean => machineTypes.some((each) => each.kind === kind);

/** The name of the pod that runs a machine; `undefined` if none does. */
export async function podOfMachine(api: Api, namespace: string, name: string): Promise<string | undefined> {
  const pods = (await api.listAll<never>(sources.Pod.type, { namespace })).map((pod) => sources.Pod.facts(pod));
  return guestPodAmong(pods.filter(({ virtualMachine }) => virtualMachine?.name === name))?.meta.name;
}

export const machineNotRunning = (namespace: string, name: string): UsageError =>
  new UsageError(`no virtual machine ${namespace}/${name} is running: kubectl -n ${namespace} get virtualmachines`);
