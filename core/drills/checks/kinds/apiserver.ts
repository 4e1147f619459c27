/** The `apiserver` check: readiness, flags or etcd endpoints of the API servers, or that they stayed down. */
import * as v from "valibot";
import type { ClusterInspector } from "../cluster-inspector.ts";
import { boolean, pattern, text } from "../fields.ts";
import { type ArgsOf, polledKind } from "../kind.ts";
import { flagValues, processOf } from "../processes.ts";
import { hostsIn } from "../queries.ts";
import { all, bad, good, list, type Verdict } from "../verdict.ts";

type Args = ArgsOf<typeof kind>;

async function inspect(host: string, args: Args, inspector: ClusterInspector): Promise<Verdict> {
  const command = processOf(inspector, host, "kube-apiserver")?.command;
  if (command === undefined) return bad(`no API server is running on ${host}`);
  const subject = `the API server on ${host}`;
  if (args.flag !== undefined) {
    const { flag } = args;
    const value = flagValues(command, flag).at(-1);
    if (value === undefined) return bad(`${subject} runs without --${flag}`);
    const found = `${subject} runs with --${flag}=${value}`;
    return args.matches !== undefined && !args.matches.test(value)
      ? bad(`${found}, which is not what the task asks for`)
      : good(found);
  }
  if (args["etcd-servers"] !== undefined) {
    const urls = flagValues(command, "etcd-servers").flatMap((value) => value.split(","));
    const known = urls.map((url) => inspector.hostAt(host, URL.parse(url)?.hostname ?? url.replace(/:\d+$/, "")));
    const missing = hostsIn(args["etcd-servers"], inspector).filter((member) => !known.includes(member));
    const found = `${subject} runs with --etcd-servers=${urls.join(",")}`;
    return missing.length > 0 ? bad(`${found}, which leaves out ${list(missing)}`) : good(found);
  }
  const problem = await inspector.apiserverProblem(host);
  return problem === undefined ? good(`${subject} is ready`) : bad(`${subject} fails its readiness check: ${problem}`);
}

function stayedDown(hosts: readonly string[], inspector: ClusterInspector): Verdict {
  const running = hosts.filter((host) => processOf(inspector, host, "kube-apiserver") !== undefined);
  if (running.length > 0) return bad(`an API server is running on ${list(running)}`);
  const served = inspector.availability.outages(inspector.attemptStartedAt).some(({ to }) => to !== undefined);
  return served
    ? bad("an API server was started during the attempt, and served requests")
    : good("no API server has served since the drill began");
}

export const kind = polledKind({
  name: "apiserver",
  runs: "seldom",
  needs: ["kubernetes"],
  args: ({ hosts }) =>
    v.object({
      hosts,
      flag: v.optional(text),
      matches: v.optional(pattern),
      "etcd-servers": v.optional(hosts),
      "stays-down": v.optional(boolean),
    }),
  async evaluate(args, inspector): Promise<Verdict> {
    const hosts = hostsIn(args.hosts, inspector);
    if (args["stays-down"]) return stayedDown(hosts, inspector);
    const verdicts = await Promise.all(hosts.map((host) => inspect(host, args, inspector)));
    const isPlural = hosts.length > 1 && args.flag === undefined && args["etcd-servers"] === undefined;
    return all(
      verdicts,
      isPlural ? `the API servers on ${list(hosts)} are ready` : verdicts.map(({ reason }) => reason).join("; "),
    );
  },
});
