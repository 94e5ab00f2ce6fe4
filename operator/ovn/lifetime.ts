/** When certificates are replaced. */
import { X509Certificate } from 'node:crypto';

/** When two thirds of a certificate's life are over. @throws Error for a text that is no certificate */
export function renewalTime(certificate: string): number {
  const { validFrom, validTo } = new X509Certificate(certificate);
  return Date.parse(validFrom) + ((Date.parse(validTo) - Date.parse(validFrom)) * 2) / 3;
}
