/** The `snapshot` check: a file is a valid snapshot with the required revision, keys and storage version. */
import * as v from "valibot";
import type { ClusterInspector } from "../cluster-inspector.ts";
import { number, pattern, text } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { firstRevisionAfter, revisionOf } from "../queries.ts";
import { all, bad, list, type Verdict } from "../verdict.ts";

/** Uses the revision, because a copy of a file has a new time. An upgrade that was rolled back does not count. */
function upgradedBefore(revision: number, version: string, inspector: ClusterInspector): string[] {
  return inspector.hosts.filter((host) => {
    const starts = inspector.events().filter((event) => event.host === host && event.kind === "started");
    return starts.findLast(({ at }) => firstRevisionAfter(at, inspector) <= revision)?.subject === version;
  });
}

export const kind = polledKind({
  name: "snapshot",
  runs: "seldom",
  args: ({ host, revision, workloadText }) =>
    v.object({
      host,
      file: text,
      "revision-at-least": v.optional(revision),
      "keys-at-least": v.optional(number),
      "copy-of": v.optional(host),
      storage: v.optional(pattern),
      "before-version": v.optional(workloadText),
    }),
  async evaluate(args, inspector): Promise<Verdict> {
    const { host, file } = args;
    if (inspector.file(host, file) === undefined) return bad(`${host} has no ${file}`);
    const status = await inspector.snapshot(host, file);
    const output = `${file}: revision ${status.revision}, ${status.totalKey} keys, hash ${status.hash.toString(16)}`;
    const original = args["copy-of"] !== undefined ? await inspector.snapshot(args["copy-of"], file) : status;
    const upgraded =
      args["before-version"] !== undefined ? upgradedBefore(status.revision, args["before-version"], inspector) : [];
    return all(
      [
        args["revision-at-least"] !== undefined && status.revision < revisionOf(args["revision-at-least"], inspector)
          ? bad(`${output}; it should have revision ${revisionOf(args["revision-at-least"], inspector)} or later`)
          : undefined,
        args["keys-at-least"] !== undefined && status.totalKey < args["keys-at-least"]
          ? bad(`${output}; it should have ${args["keys-at-least"]} keys or more`)
          : undefined,
        original.hash !== status.hash || original.revision !== status.revision
          ? bad(
              `${file} on ${host} has revision ${status.revision}, and is not a copy of the one on ${args["copy-of"]}, which has revision ${original.revision}`,
            )
          : undefined,
        args.storage !== undefined && !args.storage.test(status.version)
          ? bad(
              `${file} has the storage version ${status.version === "" ? "of etcd before 3.6" : status.version}, so it was not taken from the version that the task asks for`,
            )
          : undefined,
        upgraded.length > 0
          ? bad(`${file} was taken when ${list(upgraded)} already ran etcd ${args["before-version"]}`)
          : undefined,
      ],
      output,
    );
  },
});
