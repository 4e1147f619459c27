/** The rule on keys of the v2 API, which neither a snapshot nor a restore includes. etcd 3.6 has removed that API. */
import { plural } from "../../../../base/text/numbers.ts";
import { notChecked, type Result } from "../../../findings/index.ts";
import { isTrue } from "../../../configuration/index.ts";
import type { CheckContext } from "../context.ts";
import { readV2Keys } from "../v2-store.ts";

const FIX =
  "To keep them, back up the whole data directory, and start the member on it instead of restoring its database. " +
  "Or move the application to the v3 API.";

export async function v2Keys({
  backup: { input, summary },
  settings,
  task,
}: CheckContext): Promise<Result | undefined> {
  if (!/^(3\.[0-5])?$/.test(summary.etcdVersion)) return undefined;
  if (input.member === undefined) {
    const enabled = settings.find(({ program, flags }) => program === "etcd" && isTrue(flags.get("enable-v2")));
    if (enabled === undefined) return undefined;
    return {
      status: "warning",
      message: "The cluster serves the v2 API, whose keys are never in a snapshot.",
      evidence: [`--enable-v2 is set in ${enabled.source}`],
      fix: FIX,
      caveat: "it lacks any keys of the v2 API",
    };
  }
  const { keys, isComplete } = await readV2Keys(input.member, task);
  if (keys.length === 0)
    return isComplete
      ? { status: "passed", message: "There are no keys of the v2 API." }
      : notChecked("Keys of the v2 API", "a readable Raft snapshot and WAL");
  return {
    status: "warning",
    message: `A restore loses about ${plural(keys.length, "key")} of the v2 API, which are not in the database.`,
    evidence: countsByDirectory(keys),
    fix: FIX,
    caveat: "it loses the keys of the v2 API",
    keep: ["the whole data directory"],
  };
}

/** By the first two levels, largest first. */
function countsByDirectory(keys: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const key of keys) {
    const directory = /^\/([^/]+\/){0,2}/.exec(key)![0];
    counts.set(directory, (counts.get(directory) ?? 0) + 1);
  }
  return [...counts].sort(([, a], [, b]) => b - a).map(([name, count]) => `${plural(count, "key")} under ${name}`);
}
