/** Counts and lists in the sentences of reports. */
import type { PolicyPort } from '../model/kubernetes/kubernetes.ts';

/** `1 connection`, `2 connections`. */
export const counted = (count: number, one: string, many = `${one}s`): string =>
  `${count.toLocaleString('en')} ${count === 1 ? one : many}`;

/** The first few of some names. */
export const some = (names: readonly string[], most = 3): string =>
  `${names.slice(0, most).join(', ')}${names.length > most ? ` and ${names.length - most} more` : ''}`;

/** `TCP 80`, `UDP 5000-5010` or `every TCP port`. */
export const portText = ({ protocol, port, endPort }: PolicyPort): string =>
  port === undefined ? `every ${protocol} port` : `${protocol} ${port}${endPort === undefined ? '' : `-${endPort}`}`;
