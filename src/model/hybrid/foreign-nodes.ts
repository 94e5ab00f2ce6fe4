/** Which nodes run no OVN. */
import { foreignLabel, osLabel } from '../../api/index.ts';

/** Whether a node with these labels is foreign: it has another operating system than Linux, or another network plugin serves it. */
export const hasForeignLabels = (labels: Readonly<Record<string, string>> = {}): boolean =>
  (labels[osLabel] ?? 'linux') !== 'linux' || labels[foreignLabel] !== undefined;
