/** How long certificates live, and when they are replaced. */
import { X509Certificate } from 'node:crypto';

const day = 24 * 60 * 60 * 1000;

/** Milliseconds from the issue of a certificate to its end. */
export const lifetime = { authority: 3650 * day, certificate: 90 * day } as const;

/** A clock that is slow by less than this takes a new certificate for a valid one. */
export const clockSkew = 60 * 60 * 1000;

/** When a third of a certificate's life is left. A life that is longer than usual counts as a usual one. @throws Error for a text that is no certificate */
export function renewalTime(certificate: string): number {
  const { validFrom, validTo, ca } = new X509Certificate(certificate);
  const usual = clockSkew + (ca ? lifetime.authority : lifetime.certificate);
  return Date.parse(validTo) - Math.min(Date.parse(validTo) - Date.parse(validFrom), usual) / 3;
}

/** Whether the text is a certificate whose validity has not begun. Either its issuer's clock was ahead, or this one is behind. */
export function isFromFuture(certificate: string, now = Date.now()): boolean {
  try {
    return Date.parse(new X509Certificate(certificate).validFrom) > now;
  } catch {
    return false;
  }
}
