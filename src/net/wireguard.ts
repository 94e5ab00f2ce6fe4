/** What WireGuard under the tunnels needs and costs. */
import type { Family } from './address.ts';

/** The UDP ports. Generations of keys take turns on them, so that old and new keys work side by side. */
export const wireGuardPorts = [51_880, 51_881] as const;

/** The port of a generation. */
export const portOfGeneration = (generation: number): number => wireGuardPorts[0] + (generation % 2);

/** Generations count from 0 to 9999 and begin again: the number is part of an interface's name. */
export const generationAfter = (generation: number): number => (generation + 1) % 10_000;

/** Whether a text is 32 bytes in the one Base64 form that wg(8) takes, and not all zeros. */
export const isPublicKey = (text: string): boolean =>
  /^[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=$/.test(text) && !/^A+=$/.test(text);

/** Bytes around a packet: the IP header, UDP 8, WireGuard's header 16 and its tag 16. */
const overhead: Readonly<Record<Family, number>> = { ipv4: 60, ipv6: 80 };

/** The largest packet that WireGuard sends unfragmented over a network with this MTU. It pads packets to a multiple of 16 bytes. */
export const wireGuardRoom = (mtu: number, family: Family): number => Math.floor((mtu - overhead[family]) / 16) * 16;
