// The two kinds of guests that run a command of the host.

/** `debian` is Debian's own kernel under QEMU, which is ready at once. `uml` is User-Mode Linux, which is faster but must be compiled. */
export type GuestKind = 'debian' | 'uml';

/** The kind that the variable GUEST names. */
export function guestKind(): GuestKind {
  const kind = process.env.GUEST || 'uml';
  if (kind === 'debian' || kind === 'uml') return kind;
  throw new Error(`GUEST=${kind} is not known; set GUEST to debian or uml`);
}
