/** Asks the members for hashes that can be compared, although clients write and compact meanwhile. */
import { isUnavailable, type Unavailable } from "../../findings/index.ts";
import { areComparable } from "../hashes.ts";
import type { KeyHash } from "../observation.ts";
import type { MemberClient } from "./member-client.ts";

/** @returns for each client, its hash or why it has none */
export async function hashesOf(clients: readonly MemberClient[]): Promise<(KeyHash | Unavailable)[]> {
  let best: (KeyHash | Unavailable)[] = [];
  let hasComparable = false;
  // Some releases refuse the revision of the last compaction, unless it is asked for as the current one.
  for (const isCurrent of [false, true, false]) {
    await Promise.all(clients.map((client) => client.recordPosition()));
    const common = Math.min(...clients.map(({ positions }) => positions.at(-1)!.revision));
    const results = await Promise.all(clients.map((client) => client.hash(isCurrent ? 0 : common)));
    const hashes = results.filter((one): one is KeyHash => !isUnavailable(one));
    const isComparable = hashes.length === results.length && hashes.every((one) => areComparable(one, hashes[0]!));
    if (isComparable || !hasComparable) best = results;
    hasComparable ||= isComparable;
    // A difference is asked for again, because a compaction that is under way can cause one.
    if (isComparable && hashes.every(({ hash }) => hash === hashes[0]!.hash)) break;
    if (results.some((one) => isUnavailable(one) && !one.unavailable.includes("required revision"))) break;
  }
  return best;
}
