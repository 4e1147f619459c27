/** `kubectl drain`: selects the pods that can be evicted from a node, and evicts them. */
import { setTimeout as pause } from "node:timers/promises";
import { formatDuration } from "../../go/duration.ts";
import { MIRROR } from "../../../kubernetes/schema/object.ts";
import { flag, type KubectlCommand } from "../command.ts";
import { pathOf } from "../connection/discovery.ts";
import { Exit, isReason, KubectlError, StatusError } from "../failures.ts";
import type { Info } from "../objects/infos.ts";
import { filled, type KubeObject, mapsAt, nameOf, namespaceOf, textAt } from "../objects/json.ts";
import { listAll } from "../objects/targets.ts";
import { DRY_RUN_FLAG, dryRunOf, dryRunSuffix } from "../output/printer.ts";
import type { Session } from "../session.ts";
import { untilGone } from "./delete.ts";
import { SELECTOR_FLAG } from "./flags.ts";
import { cordon } from "./nodes.ts";

/** The retry delay after a disruption budget rejects an eviction. */
const REFUSED_MS = 5000;

const ownerOf = (pod: KubeObject): string | undefined =>
  pod.metadata.ownerReferences?.find(({ controller }) => controller === true)?.kind;
const isMirror = (pod: KubeObject): boolean => pod.metadata.annotations?.[MIRROR] !== undefined;
const hasEnded = (pod: KubeObject): boolean => ["Succeeded", "Failed"].includes(textAt(pod, "status.phase"));

/** Pods that block a drain unless a flag is given; the first match applies. */
const OBSTACLES = [
  {
    flag: "ignore-daemonsets",
    what: "DaemonSet-managed Pods",
    stays: true,
    is: (pod: KubeObject) => ownerOf(pod) === "DaemonSet",
  },
  {
    flag: "delete-emptydir-data",
    what: "Pods with local storage",
    stays: false,
    is: (pod: KubeObject) => mapsAt(pod, "spec.volumes").some((one) => "emptyDir" in one),
  },
  {
    flag: "force",
    what: "Pods that declare no controller",
    stays: false,
    is: (pod: KubeObject) => ownerOf(pod) === undefined,
  },
] as const;

/** @returns the pods to evict, and the problems that prevent the drain */
function validate(
  session: Session,
  pods: readonly KubeObject[],
): { leaving: readonly KubeObject[]; problems: readonly string[] } {
  const [problems, warnings]: [string[], string[]] = [[], []];
  let leaving = pods.filter((pod) => !isMirror(pod));
  for (const { flag: name, what, stays, is } of OBSTACLES) {
    const found = leaving.filter((pod) => !hasEnded(pod) && is(pod));
    if (found.length === 0) continue;
    const names = found.map((pod) => `${namespaceOf(pod)}/${nameOf(pod)}`).join(", ");
    const isAllowed = session.flags.bool(name);
    if (!isAllowed)
      problems.push(`cannot delete ${what} (use --${name} to ${stays ? "ignore" : "override"}): ${names}`);
    else if (name !== "delete-emptydir-data") warnings.push(`${stays ? "ignoring" : "deleting"} ${what}: ${names}`);
    if (stays || !isAllowed) leaving = leaving.filter((pod) => !found.includes(pod));
  }
  if (problems.length === 0 && warnings.length > 0) session.warn(`Warning: ${warnings.join("; ")}\n`);
  return { leaving, problems };
}

async function sendAway(session: Session, pod: Info, deadline: number): Promise<void> {
  const { flags, client } = session;
  const { mapping, namespace, name } = pod;
  const dry = dryRunOf(session);
  // deletion bypasses disruption budgets
  const evicts = !flags.bool("disable-eviction");
  const options = filled({
    gracePeriodSeconds: flags.int("grace-period") < 0 ? undefined : flags.int("grace-period"),
    dryRun: dry === "server" && ["All"],
  });
  const eviction = { apiVersion: "policy/v1", kind: "Eviction", metadata: { name, namespace }, deleteOptions: options };
  const failure = `error when evicting pods/"${name}" -n "${namespace}"`;
  for (;;) {
    if (evicts || dry === "client") session.print(`evicting pod ${namespace}/${name}${dryRunSuffix(session)}\n`);
    if (dry === "client") return;
    if (Date.now() > deadline)
      throw new KubectlError(
        `${failure}: global timeout reached: ${formatDuration(flags.durationMs("timeout") * 1e6)}`,
      );
    try {
      if (evicts) await client.send("POST", pathOf(mapping, namespace, name, "eviction"), { body: eviction });
      else await client.send("DELETE", pathOf(mapping, namespace, name), { body: options });
      break;
    } catch (error) {
      if (isReason(error, "NotFound")) break;
      if (!isReason(error, "TooManyRequests"))
        throw error instanceof StatusError ? new KubectlError(`${failure}: ${error.message}`) : error;
      session.warn(`${failure} (will retry after 5s): ${(error as Error).message}\n`);
      await pause(REFUSED_MS, undefined, { signal: session.io.signal });
    }
  }
  if (dry === "server") return;
  await untilGone(
    session,
    pod,
    deadline,
    `error when waiting for pod "${name}" in namespace "${namespace}" to terminate: global timeout reached`,
  );
  session.print(`pod/${name} ${evicts ? "evicted" : "deleted"}\n`);
}

/** @returns the reasons for a failure */
async function drainNode(session: Session, node: string): Promise<readonly string[]> {
  const { flags } = session;
  const mapping = await session.discovery.resolve("pods");
  const { leaving, problems } = validate(
    session,
    await listAll(session, mapping, "", {
      fieldSelector: `spec.nodeName=${node}`,
      selector: flags.string("pod-selector"),
    }),
  );
  if (problems.length > 0) return problems;
  const deadline = Date.now() + (flags.durationMs("timeout") || Number.POSITIVE_INFINITY);
  // wait for all of them, so that none keeps retrying after the command has returned
  const ends = await Promise.allSettled(
    leaving.map((object) =>
      sendAway(
        session,
        { mapping, namespace: namespaceOf(object), name: nameOf(object), object, source: "" },
        deadline,
      ),
    ),
  );
  return ends.flatMap((end) => {
    if (end.status === "fulfilled") return [];
    if (end.reason instanceof KubectlError) return [end.reason.message];
    throw end.reason;
  });
}

export const drain: KubectlCommand = {
  name: "drain",
  use: "NODE",
  short: "Drain a node in preparation for maintenance",
  flags: [
    DRY_RUN_FLAG,
    SELECTOR_FLAG,
    flag.bool("ignore-daemonsets", "ignore pods that a DaemonSet manages"),
    flag.bool("force", "also evict pods that have no controller"),
    flag.bool("delete-emptydir-data", "also evict pods with emptyDir volumes, whose data is deleted"),
    flag.int("grace-period", -1, "seconds allowed for each pod's graceful termination"),
    flag.duration("timeout", "0s", "how long to wait"),
    flag.string("pod-selector", "only pods that match this label selector"),
    flag.bool("disable-eviction", "delete rather than evict"),
  ],
  run: async (session) => {
    const pending = new Map<string, readonly string[]>();
    for (const { name } of await cordon(session, true)) {
      const problems = await drainNode(session, name);
      if (problems.length === 0) session.print(`node/${name} drained${dryRunSuffix(session)}\n`);
      else {
        pending.set(name, problems);
        session.warn(
          `error: unable to drain node "${name}" due to error: ${problems.length > 1 ? `[${problems.join(", ")}]` : problems[0]!}, continuing command...\n`,
        );
      }
    }
    if (pending.size === 0) return undefined;
    session.warn(
      `${["There are pending nodes to be drained:", ...[...pending.keys()].map((name) => ` ${name}`), ...[...pending.values()].flat()].join("\n")}\n`,
    );
    throw new Exit(1);
  },
};
