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

export function isBetterClaim(offered: Claim, own: Claim | undefined): boolean {
  if (own === undefined) return true;
  if (offered.revision !== own.revision) return offered.revision > own.revision;
  if (offered.checksum === own.checksum) return false;
  // A replay that lacked the key has counted its versions from 1.
  return (trustIn(offered) - trustIn(own) || (trustIn(own) === 1 ? offered.version - own.version : 0)) > 0;
}
