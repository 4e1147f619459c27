/** Reissues a certificate so that it expired yesterday, and fails verification for that reason only. */
import { datedCopy } from "./dated-copy.ts";

const DAY_MS = 24 * 3600 * 1000;

/** @throws as `datedCopy` does; see there for the parameters */
export function expiredCopy(certificate: Buffer, authority: Buffer, authorityKey: Buffer, now: Date): Buffer {
  const notAfter = new Date(now.getTime() - DAY_MS);
  return datedCopy(certificate, authority, authorityKey, {
    notBefore: new Date(notAfter.getTime() - 365 * DAY_MS),
    notAfter,
  });
}
