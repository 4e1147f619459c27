/** The `backups` check: the number, age, validity and rotation of the snapshots in a directory. */
import { plural } from "../../../base/text/numbers.ts";
import type { Args } from "../args.ts";
import type { CheckKind } from "../kind.ts";
import { all, bad, type Evaluate, list, seconds } from "../verdict.ts";

const PART_MS = 30_000;
/**
 * By check, the modification times of all valid snapshots that it has seen: a rotation may rename them or reuse their
 * names.
 */
const seenBy = new WeakMap<Args, Set<number>>();

/** Every file in the directory must be a valid snapshot, except for the `spoiled` ones that the setup corrupted. */
const evaluate: Evaluate = async (args, inspector) => {
  const [host, directory] = [args.text("host"), args.text("folder")];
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
  const spoiled = args.has("spoiled") ? args.number("spoiled") : 0;
  const seen = new Set([...(seenBy.get(args) ?? []), ...whole.map(({ changedAt }) => changedAt)]);
  seenBy.set(args, seen);
  return all(
    [
      broken.length > spoiled ? bad(`${output}; ${list(broken)} cannot be restored`) : undefined,
      args.has("at-least") && whole.length < args.number("at-least")
        ? bad(`${output}; there should be ${args.number("at-least")} or more`)
        : undefined,
      args.has("at-most") && whole.length > args.number("at-most")
        ? bad(`${output}; there should be ${args.number("at-most")} or fewer`)
        : undefined,
      args.has("newest-within") && age > args.ms("newest-within")
        ? bad(`${output}; it should be at most ${args.text("newest-within")} old`)
        : undefined,
      args.flag("since-boot") && newest < inspector.bootedAt(host)
        ? bad(`${output}; none was saved since ${host} booted`)
        : undefined,
      args.flag("rotated") && seen.size <= whole.length ? bad(`${output}; no old one has been deleted yet`) : undefined,
    ],
    output,
  );
};

export const kind: CheckKind = {
  name: "backups",
  takes: {
    host: "host!",
    folder: "text!",
    "at-least": "number",
    "at-most": "number",
    "newest-within": "duration",
    spoiled: "number",
    rotated: "boolean",
    "since-boot": "boolean",
  },
  slow: true,
  // a cron job may save the next one
  lags: () => true,
  evaluate,
};
