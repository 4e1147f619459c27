/** The `endpoint-failover` check: fails the owner of a virtual IP and its successor in two ways, and times the clients. */
import * as v from "valibot";
import type { Infer } from "../../../base/schema/validate.ts";
import { duration, type References, text, words } from "../fields.ts";
import { finalKind } from "../final-kind.ts";
import type { Grader } from "../grader.ts";
import { lastErrorLine } from "../kubectl.ts";
import { hostsIn } from "../queries.ts";
import { bad, good, list, seconds, type Verdict } from "../verdict.ts";

/** It needs etcd, so it shows that the whole path works. */
const LEASES = `kubectl --request-timeout=2s -n kube-node-lease get leases -o jsonpath='{range .items[*]}{.metadata.name} {.spec.renewTime}{"\\n"}{end}'`;

const schema = ({ host, hosts }: References) =>
  v.object({
    address: text,
    from: host,
    "kubectl-within": duration,
    workers: hosts,
    "workers-within": duration,
    checks: words,
  });
type Args = Readonly<Infer<ReturnType<typeof schema>>>;

/** Call this at the moment of the failure. @param workers those that still run */
async function timeRecovery(args: Args, failure: string, workers: readonly string[], grader: Grader): Promise<Verdict> {
  const { inspector, clock, lab } = grader;
  const { address, from } = args;
  const failedAt = clock.now();
  let error = "";
  /** @returns the workers that have not renewed their Leases since the failure; undefined if kubectl fails */
  const silentWorkers = async (): Promise<string[] | undefined> => {
    const result = await inspector.run(from, LEASES);
    error = lastErrorLine(result);
    if (result.status !== 0) return undefined;
    const renewals = new Map(result.out.split("\n").map((line) => line.split(" ") as [string, string]));
    return workers.filter((worker) => !(Date.parse(renewals.get(worker) ?? "") > failedAt));
  };
  grader.show(`${failure}; timing kubectl and the workers`);
  let silent = await grader.awaitValue(args["kubectl-within"].ms, silentWorkers);
  if (silent === undefined) {
    const owner = lab.ownerOf(address, from);
    const where =
      owner === undefined
        ? `No host has ${address}`
        : `${address} is ${failure.includes(owner) ? "still" : "now"} on ${owner}`;
    return bad(
      `after ${failure}, kubectl on ${from} did not work within ${args["kubectl-within"].text}. ${where}: ${error}`,
    );
  }
  const kubectlMs = clock.now() - failedAt;
  const renewed = await grader.awaitValue(args["workers-within"].ms - kubectlMs, async () => {
    silent = (await silentWorkers()) ?? silent;
    return silent!.length === 0 || undefined;
  });
  if (renewed === undefined)
    return bad(`after ${failure}, the Lease of ${list(silent)} was not renewed within ${args["workers-within"].text}`);
  return good(
    `after ${failure}, kubectl worked in ${seconds(kubectlMs)}, and ${list(workers)} had renewed in ${seconds(clock.now() - failedAt)}`,
  );
}

/** Causes one failure on a host, and undoes it. @returns also the host that had the address meanwhile */
async function fail(
  args: Args,
  host: string,
  powersOff: boolean,
  grader: Grader,
): Promise<{ verdict: Verdict; successor?: string | undefined }> {
  const { lab, inspector } = grader;
  const failure = powersOff ? `${host} was powered off` : `HAProxy on ${host} was stopped`;
  const running = hostsIn(args.workers, inspector).filter((worker) => !powersOff || worker !== host);
  const undo = await (powersOff ? lab.powerOff(host) : lab.stopLoadBalancer(host));
  const verdict = await timeRecovery(args, failure, running, grader);
  const successor = lab.ownerOf(args.address, args.from);
  // the window's Heal button still works
  if ((await undo()) === false) return { verdict: bad(`not checked, because ${host} was powered on during the check`) };
  grader.show(`waiting for the load balancer on ${host} to come back`);
  // also after a failure, because the next final check needs the host
  const afterward = await grader.awaitPassing(grader.repeated);
  if (verdict.passed && afterward !== undefined) return { verdict: bad(`${failure}. When it was back, ${afterward}`) };
  return { verdict, successor };
}

export const kind = finalKind({
  name: "endpoint-failover",
  runs: "at-end",
  args: schema,
  action: () => "powering off the hosts of the load balancers, and stopping the load balancers, one at a time",
  async perform(args, grader): Promise<Verdict> {
    const reasons: string[] = [];
    // The power losses come first, so that the later failures show whether keepalived started again on both hosts.
    for (const powersOff of [true, false]) {
      const owner = await grader.awaitValue(grader.serviceMs, async () => grader.lab.ownerOf(args.address, args.from));
      if (owner === undefined) return bad(`no host has ${args.address}`);
      const { verdict, successor = owner } = await fail(args, owner, powersOff, grader);
      if (!verdict.passed) return verdict;
      // Without preemption the successor keeps the address, so its failure matters as much.
      const { verdict: second } = await fail(args, successor, powersOff, grader);
      if (!second.passed) return second;
      reasons.push(verdict.reason, second.reason);
    }
    return good(reasons.join("; "));
  },
});
