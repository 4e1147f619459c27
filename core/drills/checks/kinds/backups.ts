/** The `backups` check: the number, age, validity and rotation of the snapshots in a directory. */
import * as v from "valibot";
import { plural } from "../../../base/text/numbers.ts";
import { boolean, duration, number, text } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { all, bad, list, seconds, type Verdict } from "../verdict.ts";

const PART_MS = 30_000;
/**
 * By check, the modification times of all valid snapshots that it has seen: a rotation may rename them or reuse their
 * names.
 */
const seenBy = new WeakMap<object, Set<number>>();

export const kind = polledKind({
  name: "backups",
  runs: "seldom",
  args: ({ host }) =>
    v.object({
      host,
      folder: text,
      "at-least": v.optional(number),
      "at-most": v.optional(number),
      "newest-within": v.optional(duration),
      spoiled: v.optional(number),
      rotated: v.optional(boolean),
      "since-boot": v.optional(boolean),
    }),
  // a cron job may save the next one
  lags: () => true,
  /** Every file in the directory must be a valid snapshot, except for the `spoiled` ones that the setup corrupted. */
  async evaluate(args, inspector): Promise<Verdict> {
    const { host, folder: directory } = args;
    const entries = inspector.directory(host, directory);
    if (entries === undefined) return bad(`${host} has no directory ${directory}`);
    const whole: (typeof entries)[number][] = [];
    const broken: string[] = [];
    for (const entry of entries) {
      // etcdctl uses this suffix while it saves a snapshot; an old file with it is from an interrupted save
      if (entry.name.endsWith(".part") && inspector.now() - entry.changedAt < PART_MS) continue;
      try {
        await inspector.snapshot(host, `${directory}/${entry.name}`);
        whole.push(entry);
      } catch {
        // the learner's job may have rotated it away meanwhile
        if (inspector.directory(host, directory)?.some(({ name }) => name === entry.name) === true)
          broken.push(entry.name);
      }
    }
    const newest = Math.max(0, ...whole.map((one) => one.changedAt));
    const age = inspector.now() - newest;
    const output = `${plural(whole.length, "valid snapshot")} in ${directory}${newest === 0 ? "" : `, the newest ${seconds(age)} old`}`;
    const spoiled = args.spoiled ?? 0;
    const seen = new Set([...(seenBy.get(args) ?? []), ...whole.map(({ changedAt }) => changedAt)]);
    seenBy.set(args, seen);
    return all(
      [
        broken.length > spoiled ? bad(`${output}; ${list(broken)} cannot be restored`) : undefined,
        args["at-least"] !== undefined && whole.length < args["at-least"]
          ? bad(`${output}; there should be ${args["at-least"]} or more`)
          : undefined,
        args["at-most"] !== undefined && whole.length > args["at-most"]
          ? bad(`${output}; there should be ${args["at-most"]} or fewer`)
          : undefined,
        args["newest-within"] !== undefined && age > args["newest-within"].ms
          ? bad(`${output}; it should be at most ${args["newest-within"].text} old`)
          : undefined,
        args["since-boot"] && newest < inspector.bootedAt(host)
          ? bad(`${output}; none was saved since ${host} booted`)
          : undefined,
        args.rotated && seen.size <= whole.length ? bad(`${output}; no old one has been deleted yet`) : undefined,
      ],
      output,
    );
  },
});
