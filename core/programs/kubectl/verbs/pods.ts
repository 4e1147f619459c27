/** `kubectl run`, `drain`, `expose` and `top`: pods made, driven away, reached and measured. */
import { setTimeout as pause } from "node:timers/promises";
import { flag, type KubectlCommand } from "../command.ts";
import { pathOf } from "../connection/discovery.ts";
import { isReason, KubectlError, throwAll } from "../failures.ts";
import { type Json, type KubeObject, mapAt, mapsAt, nameOf, namespaceOf, textAt } from "../objects/json.ts";
import { infosOf, listAll } from "../objects/targets.ts";
import { DRY_RUN_FLAG, dryRunOf, OUTPUT_FLAGS, resultPrinter } from "../output/printer.ts";
import type { Session } from "../session.ts";
import { FILE_FLAGS, manager, SELECTOR_FLAG } from "./flags.ts";
import { create, patch } from "./write.ts";
import { formatDuration } from "../../go/duration.ts";

function pairsOf(text: string): Record<string, string> {
  return Object.fromEntries(
    text
      .split(",")
      .filter((one) => one !== "")
      .map((one) => [one.split("=")[0]!, one.split("=").slice(1).join("=")]),
  );
}

const run: KubectlCommand = {
  name: "run",
  use: 'NAME --image=image [--env="key=value"] [--port=port] [--dry-run=server|client] [--command] -- [COMMAND] [args...]',
  short: "Run an image in a pod",
  required: ["image"],
  flags: [
    ...OUTPUT_FLAGS,
    DRY_RUN_FLAG,
    manager("kubectl-run"),
    flag.string("image", "what to run"),
    flag.strings("env", "name=value", { whole: true }),
    flag.string("port", "the port that is open"),
    flag.string("labels", "labels, instead of run=NAME", { shorthand: "l" }),
    flag.string("restart", "Always, OnFailure or Never", { default: "Always" }),
    flag.bool("command", "what follows is the command, not its arguments"),
    flag.bool("expose", "with a service for its port"),
    flag.bool("rm", "delete it when it ended"),
    flag.bool("stdin", "with stdin", { shorthand: "i" }),
    flag.bool("tty", "with a terminal", { shorthand: "t" }),
    flag.bool("quiet", "say little", { shorthand: "q" }),
  ],
  run: async (session) => {
    const { flags, args } = session;
    const [name] = args;
    if (name === undefined || flags.dashIndex === 0) throw session.usage("NAME is required for run");
    const words = args.slice(1);
    const env = flags.strings("env").map((one) => ({ name: one.split("=")[0]!, value: one.split("=").slice(1).join("=") }));
    const container: Json = {
      image: flags.string("image"),
      name,
      resources: {},
      ...(words.length === 0 ? {} : { [flags.bool("command") ? "command" : "args"]: words }),
      ...(env.length === 0 ? {} : { env }),
      ...(flags.string("port") === "" ? {} : { ports: [{ containerPort: Number(flags.string("port")) }] }),
    };
    const labels = flags.string("labels") === "" ? { run: name } : pairsOf(flags.string("labels"));
    const metadata = { creationTimestamp: null, labels, name, ...(session.namespaceGiven ? { namespace: session.namespace } : {}) };
    const pod = {
      apiVersion: "v1",
      kind: "Pod",
      metadata,
      spec: { containers: [container], dnsPolicy: "ClusterFirst", restartPolicy: flags.string("restart") },
      status: {},
    };
    const print = resultPrinter(session);
    const make = async (plural: string, object: Json): Promise<void> => {
      const mapping = await session.discovery.resolve(plural);
      print(mapping, dryRunOf(session) === "client" ? object : await create(session, mapping, session.namespace, object), "created");
    };
    if (flags.bool("expose")) {
      if (flags.string("port") === "") throw session.usage("--port must be set when exposing a service");
      const port = Number(flags.string("port"));
      const spec = { ports: [{ port, protocol: "TCP", targetPort: port }], selector: labels };
      const { labels: _, ...named } = metadata;
      await make("services", {
        apiVersion: "v1",
        kind: "Service",
        metadata: flags.string("labels") === "" ? named : metadata,
        spec,
        status: { loadBalancer: {} },
      });
    }
    await make("pods", pod);
    return undefined;
  },
};

const isDaemon = (pod: KubeObject): boolean => mapsAt(pod, "metadata.ownerReferences").some((owner) => owner["kind"] === "DaemonSet");
const isMirror = (pod: KubeObject): boolean => pod.metadata.annotations?.["kubernetes.io/config.mirror"] !== undefined;
const LOOK_MS = 200;
/** After a disruption budget has refused. */
const REFUSED_MS = 5000;

async function evict(session: Session, pod: KubeObject, deadline: number): Promise<void> {
  const pods = await session.discovery.resolve("pods");
  const [namespace, name] = [namespaceOf(pod), nameOf(pod)];
  const body = { apiVersion: "policy/v1", kind: "Eviction", metadata: { name, namespace } };
  const failure = `error when evicting pods/"${name}" -n "${namespace}"`;
  for (;;) {
    session.print(`evicting pod ${namespace}/${name}\n`);
    if (Date.now() > deadline) throw new KubectlError(`${failure}: global timeout reached: ${formatDuration(session.flags.durationMs("timeout") * 1e6)}`);
    try {
      await session.client.send("POST", pathOf(pods, namespace, name, "eviction"), { body });
      break;
    } catch (error) {
      if (isReason(error, "NotFound")) break;
      if (!isReason(error, "TooManyRequests")) throw error;
      session.warn(`${failure} (will retry after 5s): ${(error as Error).message}\n`);
      await pause(REFUSED_MS, undefined, { signal: session.io.signal });
    }
  }
  await untilGone(session, pod, deadline);
  session.print(`pod/${name} evicted\n`);
}

/** Without asking any budget. */
async function remove(session: Session, pod: KubeObject, deadline: number): Promise<void> {
  await session.client.send("DELETE", pathOf(await session.discovery.resolve("pods"), namespaceOf(pod), nameOf(pod)), {}).catch((error: unknown) => {
    if (!isReason(error, "NotFound")) throw error;
  });
  await untilGone(session, pod, deadline);
  session.print(`pod/${nameOf(pod)} deleted\n`);
}

async function untilGone(session: Session, pod: KubeObject, deadline: number): Promise<void> {
  const pods = await session.discovery.resolve("pods");
  const [namespace, name] = [namespaceOf(pod), nameOf(pod)];
  for (;;) {
    try {
      const there = await session.client.get(pathOf(pods, namespace, name));
      if (textAt(there, "metadata.uid") !== pod.metadata.uid) break;
    } catch (error) {
      if (isReason(error, "NotFound")) break;
      throw error;
    }
    if (Date.now() > deadline) throw new KubectlError(`error when waiting for pod "${name}" in namespace "${namespace}" to terminate: global timeout reached`);
    await pause(LOOK_MS, undefined, { signal: session.io.signal });
  }
}

const drain: KubectlCommand = {
  name: "drain",
  use: "NODE",
  short: "Drive all pods off a node, ahead of maintenance",
  flags: [
    DRY_RUN_FLAG,
    SELECTOR_FLAG,
    flag.bool("ignore-daemonsets", "leave pods of daemon sets"),
    flag.bool("force", "also pods that nobody makes again"),
    flag.bool("delete-emptydir-data", "also pods whose data is lost with them"),
    flag.int("grace-period", -1, "seconds that each is given to end"),
    flag.duration("timeout", "0s", "how long to wait"),
    flag.string("pod-selector", "only pods with these labels"),
    flag.bool("disable-eviction", "delete rather than evict"),
  ],
  run: async (session) => {
    const { flags, args } = session;
    const [node] = args;
    if (node === undefined) throw session.usage("USAGE: drain NODE [flags]");
    const { infos, errors } = await infosOf(session, ["nodes", node.replace(/^nodes?\//, "")]);
    throwAll(errors);
    const info = infos[0]!;
    const already = mapAt(info.object, "spec")["unschedulable"] === true;
    if (!already && dryRunOf(session) === "none") await patch(session, info, "strategic", { spec: { unschedulable: true } });
    session.print(`node/${info.name} ${already ? "already " : ""}cordoned\n`);
    const pods = await listAll(session, await session.discovery.resolve("pods"), "", {
      fieldSelector: `spec.nodeName=${info.name}`,
      selector: flags.string("pod-selector"),
    });
    const named = (list: readonly KubeObject[]): string => list.map((pod) => `${namespaceOf(pod)}/${nameOf(pod)}`).join(", ");
    const running = pods.filter((pod) => !isMirror(pod) && !["Succeeded", "Failed"].includes(textAt(pod, "status.phase")));
    const daemons = running.filter(isDaemon);
    const alone = running.filter((pod) => !mapsAt(pod, "metadata.ownerReferences").some((owner) => owner["controller"] === true));
    const problems = [
      ...(daemons.length > 0 && !flags.bool("ignore-daemonsets")
        ? [`cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore): ${named(daemons)}`]
        : []),
      ...(alone.length > 0 && !flags.bool("force") ? [`cannot delete Pods that declare no controller (use --force to override): ${named(alone)}`] : []),
    ];
    if (problems.length > 0)
      throw new KubectlError(
        `unable to drain node "${info.name}" due to error: ${problems.length > 1 ? `[${problems.join(", ")}]` : problems[0]!}, continuing command...\nThere are pending nodes to be drained:\n ${info.name}\n${problems.join("\n")}`,
      );
    const warnings = [
      ...(daemons.length > 0 ? [`ignoring DaemonSet-managed Pods: ${named(daemons)}`] : []),
      ...(alone.length > 0 ? [`deleting Pods that declare no controller: ${named(alone)}`] : []),
    ];
    if (warnings.length > 0) session.warn(`Warning: ${warnings.join("; ")}\n`);
    const wait = flags.durationMs("timeout");
    const deadline = wait > 0 ? Date.now() + wait : Number.POSITIVE_INFINITY;
    const sendAway = flags.bool("disable-eviction") ? remove : evict;
    const leaving = dryRunOf(session) === "none" ? running.filter((pod) => !daemons.includes(pod)) : [];
    // all of them come to their end, so that none goes on asking behind the prompt
    for (const end of await Promise.allSettled(leaving.map((pod) => sendAway(session, pod, deadline)))) if (end.status === "rejected") throw end.reason;
    session.print(`node/${info.name} drained\n`);
    return undefined;
  },
};

const expose: KubectlCommand = {
  name: "expose",
  use: "(-f FILENAME | TYPE NAME) [--port=port] [--protocol=TCP|UDP] [--target-port=number-or-name] [--name=name] [--type=type]",
  short: "Make a service for a pod, deployment or replica set",
  flags: [
    ...FILE_FLAGS,
    ...OUTPUT_FLAGS,
    DRY_RUN_FLAG,
    manager("kubectl-expose"),
    flag.string("port", "the service's port"),
    flag.string("target-port", "the pods' port"),
    flag.string("name", "the service's name"),
    flag.string("type", "ClusterIP, NodePort or LoadBalancer"),
    flag.string("protocol", "TCP or UDP", { default: "TCP" }),
    flag.string("selector", "which pods"),
    flag.string("cluster-ip", "the service's address"),
  ],
  run: async (session) => {
    const { flags } = session;
    const { infos, errors } = await infosOf(session, session.args, { filenames: flags.strings("filename"), live: true });
    throwAll(errors);
    const print = resultPrinter(session);
    const mapping = await session.discovery.resolve("services");
    for (const info of infos) {
      const { kind } = info.mapping;
      if (!["Pod", "Deployment", "ReplicaSet", "ReplicationController", "Service"].includes(kind)) throw new KubectlError(`cannot expose a ${kind}`);
      const selector =
        flags.string("selector") !== ""
          ? pairsOf(flags.string("selector"))
          : kind === "Pod"
            ? (info.object.metadata.labels ?? {})
            : mapAt(info.object, kind === "Service" || kind === "ReplicationController" ? "spec.selector" : "spec.selector.matchLabels");
      const open = mapsAt(info.object, `${kind === "Pod" ? "spec" : "spec.template.spec"}.containers`)
        .flatMap((one) => mapsAt(one, "ports"))
        .map((one) => textAt(one, "containerPort"));
      const port = flags.string("port") || open[0];
      if (port === undefined) throw new KubectlError(`couldn't find port via --port flag or introspection\nSee 'kubectl expose -h' for help and examples`);
      const number = (text: string): number | string => (/^\d+$/.test(text) ? Number(text) : text);
      const metadata = {
        creationTimestamp: null,
        ...(info.object.metadata.labels === undefined ? {} : { labels: info.object.metadata.labels }),
        name: flags.string("name") || info.name,
        namespace: info.namespace,
      };
      const spec = {
        ports: [{ port: Number(port), protocol: flags.string("protocol"), targetPort: number(flags.string("target-port") || port) }],
        selector,
        ...(flags.string("type") === "" ? {} : { type: flags.string("type") }),
        ...(flags.string("cluster-ip") === "" ? {} : { clusterIP: flags.string("cluster-ip") }),
      };
      const service = { apiVersion: "v1", kind: "Service", metadata, spec, status: { loadBalancer: {} } };
      print(mapping, dryRunOf(session) === "client" ? service : await create(session, mapping, info.namespace, service), "exposed");
    }
    return undefined;
  },
};

async function noMetrics(session: Session): Promise<undefined> {
  if ((await session.discovery.all()).some(({ group }) => group === "metrics.k8s.io"))
    throw new KubectlError("metrics are served here, and this kubectl does not show them");
  throw new KubectlError("Metrics API not available");
}

const top: KubectlCommand = {
  name: "top",
  short: "Show what nodes or pods use",
  commands: [
    { name: "node", aliases: ["nodes", "no"], short: "Show what nodes use", run: noMetrics },
    { name: "pod", aliases: ["pods", "po"], short: "Show what pods use", run: noMetrics },
  ],
};

export const podCommands: readonly KubectlCommand[] = [run, expose, drain, top];
