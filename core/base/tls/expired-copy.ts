/** A certificate again that ended yesterday, so that it fails for the one reason that it is meant to fail for. */
import { datedCopy } from "./dated-copy.ts";

const DAY_MS = 24 * 3600 * 1000;

/** @throws as `datedCopy` does, whose parameters these are */
export function expiredCopy(certificate: Buffer, authority: Buffer, authorityKey: Buffer, now: Date): Buffer {
  const notAfter = new Date(now.getTime() - DAY_MS);
  return datedCopy(certificate, authority, authorityKey, {
    notBefore: new Date(notAfter.getTime() - 365 * DAY_MS),
    notAfter,
  });
}
