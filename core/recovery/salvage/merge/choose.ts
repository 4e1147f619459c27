/** Decides between two results' records of a key. A true record never changes, so the later of two is the better. */
import type { Doubt } from "../replay/doubts.ts";
import type { Version } from "./result-file.ts";

export interface Claim extends Version {
  readonly doubt: Doubt | undefined;
}

/** A key that may be back from deletion has a true record. An outdated one comes from a replay that had to guess. */
function trustIn({ doubt }: Claim): number {
  if (doubt === "altered") return 0;
  return doubt === "outdated" || doubt === "missing" ? 1 : 2;
}

/** @param others the checksums of the key's record in the earlier results */
export function isBetterClaim(offered: Claim, own: Claim | undefined, others: readonly number[]): boolean {
  if (own === undefined) return true;
  if (offered.revision !== own.revision) return offered.revision > own.revision;
  if (offered.checksum === own.checksum) return false;
  if (trustIn(offered) !== trustIn(own)) return trustIn(offered) > trustIn(own);
  // A replay that lacked the key has counted its versions from 1.
  if (trustIn(own) === 1) return offered.version > own.version;
  // Two members do not have the same damage. The result's own record comes from one of the inputs too.
  const votesFor = ({ checksum }: Claim): number => others.filter((other) => other === checksum).length;
  // A lost sector reads as zeros.
  return (1 + votesFor(offered) - Math.max(1, votesFor(own)) || own.zeros - offered.zeros) > 0;
}
