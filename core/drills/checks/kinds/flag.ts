/** The `flag` check: a flag of the running etcd, and optionally of its next start. */
import * as v from "valibot";
import type { ClusterInspector } from "../cluster-inspector.ts";
import { boolean, pattern, text } from "../fields.ts";
import { type ArgsOf, polledKind } from "../kind.ts";
import { hostsIn } from "../queries.ts";
import { all, bad, each, good, type Verdict } from "../verdict.ts";

type Args = ArgsOf<typeof kind>;

/** @param subject the start of the reason, such as "etcd on m1 runs" */
function inspect(
  host: string,
  settings: ReadonlyMap<string, string>,
  subject: string,
  args: Args,
  inspector: ClusterInspector,
): Verdict {
  const name = args.flag;
  const value = settings.get(name);
  const isPath = /-(dir|file)$/.test(name);
  // The settings of a static pod have the host's paths, which its mounts may show under other names.
  const relation = isPath && inspector.unit(host, "kubelet") !== undefined ? " at the host path " : "=";
  const found = value === undefined ? `${subject} without --${name}` : `${subject} with --${name}${relation}${value}`;
  if (args.absent) return value === undefined || value === "false" ? good(`${subject} without --${name}`) : bad(found);
  if (value === undefined) return bad(`${found}${args.is !== undefined ? `; it should be ${args.is}` : ""}`);
  const meaning = (text: string): string => (isPath ? inspector.resolvePath(host, text) : text);
  if (args.is !== undefined && meaning(value) !== meaning(args.is)) return bad(`${found}; it should be ${args.is}`);
  if (args.matches !== undefined && !args.matches.test(value))
    return bad(`${found}, which is not what the task asks for`);
  return good(found);
}

export const kind = polledKind({
  name: "flag",
  runs: "often",
  args: ({ hostOrHosts }) =>
    v.object({
      host: hostOrHosts,
      flag: text,
      is: v.optional(text),
      matches: v.optional(pattern),
      absent: v.optional(boolean),
      persistent: v.optional(boolean),
    }),
  async evaluate(args, inspector): Promise<Verdict> {
    const verdicts = hostsIn(args.host, inspector).map((host) => {
      const settings = inspector.settings(host);
      if (settings === undefined) return bad(`etcd is not running on ${host}`);
      const running = inspect(host, settings, `etcd on ${host} runs`, args, inspector);
      if (!args.persistent) return running;
      const next = inspect(
        host,
        inspector.nextSettings(host),
        `after its next start, etcd on ${host} would run`,
        args,
        inspector,
      );
      return all([running, next], `${running.reason}, and will after its next start`);
    });
    return each(verdicts);
  },
});
