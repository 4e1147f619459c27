/** The `etcd-user` check: etcd runs as a given user, also after its next start, and other users cannot get at its data. */
import * as v from "valibot";
import { quote } from "../../../base/text/shell-quote.ts";
import type { ClusterInspector } from "../cluster-inspector.ts";
import { text } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { hostsIn } from "../queries.ts";
import { bad, each, good, type Verdict } from "../verdict.ts";

async function inspect(host: string, user: string, inspector: ClusterInspector): Promise<Verdict> {
  const settings = inspector.settings(host);
  const process = inspector.processes(host).find(({ pid }) => pid === inspector.starts(host).at(-1)?.pid);
  if (settings === undefined || process === undefined) return bad(`etcd is not running on ${host}`);
  if (process.user !== user) return bad(`etcd on ${host} runs as ${process.user}; it should run as ${user}`);
  const { out: unit } = await inspector.run(host, "systemctl cat etcd");
  const next = [...unit.matchAll(/^\s*User\s*=(.*)$/gm)].at(-1)?.[1]?.trim() || "root";
  if (next !== user) return bad(`after a reboot, etcd on ${host} would run as ${next}; it should run as ${user}`);
  const directory = settings.get("data-dir") ?? `/${settings.get("name") ?? "default"}.etcd`;
  // A directory that others may only list is harmless, as long as they cannot enter `member`.
  const access = `test -w ${quote(directory)} -o -x ${quote(`${directory}/member`)} && echo open || echo closed`;
  const { out } = await inspector.run(host, `sudo -u nobody sh -c ${quote(access)}`);
  return out.trim() === "closed"
    ? good(`etcd on ${host} runs as ${user}, and other users cannot read or change its data`)
    : bad(`${directory} on ${host} is not closed to other users`);
}

export const kind = polledKind({
  name: "etcd-user",
  runs: "seldom",
  args: ({ hosts }) => v.object({ hosts, is: text }),
  async evaluate(args, inspector): Promise<Verdict> {
    return each(await Promise.all(hostsIn(args.hosts, inspector).map((host) => inspect(host, args.is, inspector))));
  },
});
