/** The `apiserver` check: readiness, flags or etcd endpoints of the API servers, or that they stayed down. */
import type { Args } from "../args.ts";
import type { ClusterInspector } from "../cluster-inspector.ts";
import type { CheckKind } from "../kind.ts";
import { flagValues, processOf } from "../processes.ts";
import { all, bad, type Evaluate, good, list, type Verdict } from "../verdict.ts";

async function inspect(host: string, args: Args, inspector: ClusterInspector): Promise<Verdict> {
  const command = processOf(inspector, host, "kube-apiserver")?.command;
  if (command === undefined) return bad(`no API server is running on ${host}`);
  const subject = `the API server on ${host}`;
  if (args.has("flag")) {
    const flag = args.text("flag");
    const value = flagValues(command, flag).at(-1);
    if (value === undefined) return bad(`${subject} runs without --${flag}`);
    const found = `${subject} runs with --${flag}=${value}`;
    return args.has("matches") && !args.pattern("matches").test(value)
      ? bad(`${found}, which is not what the task asks for`)
      : good(found);
  }
  if (args.has("etcd-servers")) {
    const urls = flagValues(command, "etcd-servers").flatMap((value) => value.split(","));
    const known = urls.map((url) => inspector.hostAt(host, URL.parse(url)?.hostname ?? url.replace(/:\d+$/, "")));
    const missing = args.words("etcd-servers", inspector.hosts).filter((member) => !known.includes(member));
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

const evaluate: Evaluate = async (args, inspector) => {
  const hosts = args.words("hosts", inspector.hosts);
  if (args.flag("stays-down")) return stayedDown(hosts, inspector);
  const verdicts = await Promise.all(hosts.map((host) => inspect(host, args, inspector)));
  const isPlural = hosts.length > 1 && !args.has("flag") && !args.has("etcd-servers");
  return all(
    verdicts,
    isPlural ? `the API servers on ${list(hosts)} are ready` : verdicts.map(({ reason }) => reason).join("; "),
  );
};

export const kind: CheckKind = {
  name: "apiserver",
  takes: { hosts: "hosts!", flag: "text", matches: "pattern", "etcd-servers": "hosts", "stays-down": "boolean" },
  needs: "kubernetes",
  slow: true,
  evaluate,
};
