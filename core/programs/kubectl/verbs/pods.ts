/** `kubectl run`, `expose` and `top`. */
import { jsonMerge } from "../../../kubernetes/schema/json-patches.ts";
import { flag, type KubectlCommand } from "../command.ts";
import { pathOf } from "../connection/discovery.ts";
import { KubectlError, throwAll } from "../failures.ts";
import type { Info } from "../objects/infos.ts";
import { filled, type Json, type KubeObject, mapAt, mapsAt, textAt } from "../objects/json.ts";
import { selectedObjects } from "../objects/targets.ts";
import { DRY_RUN_FLAG, dryRunOf, OUTPUT_FLAGS, resultPrinter } from "../output/printer.ts";
import type { Session } from "../session.ts";
import { emptyMetadata } from "./create/generator.ts";
import { deletedText } from "./delete.ts";
import {
  ALL_NAMESPACES_FLAG,
  FIELD_SELECTOR_FLAG,
  FILE_FLAGS,
  manager,
  numberOrName,
  pairsOf,
  RECORD_FLAG,
  SAVE_FLAG,
  SELECTOR_FLAG,
} from "./flags.ts";
import { saved } from "./last-applied.ts";
import { create } from "./write.ts";
import { jsonValue } from "../../../kubernetes/schema/json-text.ts";

const MAKING_FLAGS = [
  ...OUTPUT_FLAGS,
  DRY_RUN_FLAG,
  RECORD_FLAG,
  SAVE_FLAG,
  flag.string("overrides", "JSON to merge into the generated object"),
];

const RESTART_POLICIES = ["Always", "OnFailure", "Never"];

const metadataOf = (session: Session, more: Json): Json => ({
  ...emptyMetadata(session),
  ...filled({ ...more, namespace: session.namespaceGiven && session.namespace }),
});

const serviceOf = (metadata: Json, spec: Json): Json => ({
  apiVersion: "v1",
  kind: "Service",
  metadata,
  spec: filled(spec),
  status: { loadBalancer: {} },
});

function overridden({ flags }: Session, object: Json): Json {
  try {
    return flags.string("overrides") === ""
      ? object
      : (jsonMerge(object, jsonValue(flags.string("overrides"))) as Json);
  } catch {
    throw new KubectlError("Invalid JSON Patch");
  }
}

/** @returns a function that creates objects of the core group and prints the result */
function maker(session: Session, done: string): (object: Json, namespace?: string) => Promise<void> {
  const print = resultPrinter(session);
  return async (made, namespace = session.namespace) => {
    const [mapping, object] = [
      await session.discovery.kind("v1", textAt(made, "kind"), ""),
      saved(session, made as KubeObject),
    ];
    print(mapping, dryRunOf(session) === "client" ? object : await create(session, mapping, namespace, object), done);
  };
}

const runError = (session: Session, message: string): KubectlError =>
  session.has("runErrorsListValues") ? new KubectlError(message) : session.usage(message);

function portOf(text: string): number {
  if (!/^\d+$/.test(text)) throw new KubectlError(`strconv.Atoi: parsing "${text}": invalid syntax`);
  return Number(text);
}

function containerOf(session: Session, name: string): Json {
  const { flags, args } = session;
  const [stdin, tty] = [flags.bool("stdin"), flags.bool("tty")];
  if (tty && !stdin) throw runError(session, "-i/--stdin is required for containers with -t/--tty=true");
  if (flags.bool("rm") && !stdin) throw runError(session, "--rm should only be used for attached containers");
  if (stdin && dryRunOf(session) !== "none")
    throw runError(
      session,
      "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)",
    );
  const odd = flags.strings("env").find((word) => word.indexOf("=") < 1);
  if (odd !== undefined) throw new KubectlError(`invalid env: ${odd}`);
  return {
    resources: {},
    ...filled({
      name,
      image: flags.string("image"),
      imagePullPolicy: flags.string("image-pull-policy"),
      [flags.bool("command") ? "command" : "args"]: args.slice(1),
      env: Object.entries(pairsOf(flags.strings("env"))).map(([key, value]) => filled({ name: key, value })),
      ports: flags.string("port") && [{ containerPort: portOf(flags.string("port")) }],
      securityContext: flags.bool("privileged") && { privileged: true },
    }),
  };
}

const run: KubectlCommand = {
  name: "run",
  use: 'NAME --image=image [--env="key=value"] [--port=port] [--dry-run=server|client] [--command] -- [COMMAND] [args...]',
  short: "Run an image in a pod",
  required: ["image"],
  flags: [
    ...MAKING_FLAGS,
    manager("kubectl-run"),
    flag.string("image", "the image to run"),
    flag.string("image-pull-policy", "Always, IfNotPresent or Never"),
    flag.strings("annotations", "name=value", { whole: true }),
    flag.bool("privileged", "run the container in privileged mode"),
    flag.strings("env", "name=value", { whole: true }),
    flag.string("port", "the port that the container exposes"),
    flag.string("labels", "labels, instead of run=NAME", { shorthand: "l" }),
    flag.string("restart", "Always, OnFailure or Never", { default: "Always" }),
    flag.bool("command", "use the extra arguments as the command instead of its arguments"),
    flag.bool("expose", "also create a service for the port"),
    flag.bool("rm", "delete the pod after it exits"),
    flag.bool("stdin", "keep stdin open", { shorthand: "i" }),
    flag.bool("tty", "allocate a TTY", { shorthand: "t" }),
    flag.bool("quiet", "suppress prompt messages", { shorthand: "q" }),
  ],
  run: async (session) => {
    const { flags, args } = session;
    const [name] = args;
    if (name === undefined || flags.dashIndex === 0) throw runError(session, "NAME is required for run");
    const restartPolicy = flags.string("restart");
    const valid = session.has("runErrorsListValues") ? `, valid values are: ${RESTART_POLICIES.join(", ")}` : "";
    if (!RESTART_POLICIES.includes(restartPolicy))
      throw runError(session, `invalid restart policy: ${restartPolicy}${valid}`);
    const spec = { containers: [containerOf(session, name)], dnsPolicy: "ClusterFirst", restartPolicy };
    const given = pairsOf(flags.string("labels").split(","));
    const labels = flags.string("labels") === "" ? { run: name } : given;
    const make = maker(session, "created");
    const metadata = metadataOf(session, { name, labels, annotations: pairsOf(flags.strings("annotations")) });
    const objects = [overridden(session, { apiVersion: "v1", kind: "Pod", metadata, spec, status: {} })];
    if (flags.bool("expose")) {
      if (flags.string("port") === "") throw runError(session, "--port must be set when exposing a service");
      const port = portOf(flags.string("port"));
      objects.push(
        serviceOf(metadataOf(session, { name, labels: given }), {
          ports: [{ port, protocol: "TCP", targetPort: port }],
          selector: labels,
        }),
      );
    }
    for (const object of session.has("runPrintsPodFirst") ? objects : objects.toReversed()) await make(object);
    if (flags.bool("stdin")) session.warn(`lab: no container runs in pod ${name}, so there is nothing to attach to\n`);
    if (flags.bool("rm")) {
      const [mapping, { namespace }] = [await session.discovery.resolve("pods"), session];
      await session.client.send("DELETE", pathOf(mapping, namespace, name));
      if (!flags.bool("quiet")) session.print(deletedText(session, { mapping, namespace, name }));
    }
    return undefined;
  },
};

/** The ports from --port, or else all ports of the object. */
function exposedPorts({ flags }: Session, { mapping: { kind }, object }: Info): Json[] {
  const containers = mapsAt(object, `${kind === "Pod" ? "spec" : "spec.template.spec"}.containers`);
  const own = (
    kind === "Service" ? mapsAt(object, "spec.ports") : containers.flatMap((one) => mapsAt(one, "ports"))
  ).map((one) => ({
    port: Number(one["containerPort"] ?? one["port"]),
    protocol: textAt(one, "protocol"),
  }));
  const wanted =
    flags.string("port") === ""
      ? own
      : [
          own.find(({ port }) => port === portOf(flags.string("port"))) ?? {
            port: portOf(flags.string("port")),
            protocol: "TCP",
          },
        ];
  if (wanted.length === 0 && flags.string("cluster-ip") !== "None")
    throw new KubectlError("couldn't find port via --port flag or introspection");
  return wanted.map(({ port, protocol }, index) =>
    filled({
      name: wanted.length > 1 && `port-${index + 1}`,
      port,
      protocol: flags.string("protocol") || protocol,
      targetPort: numberOrName(flags.string("target-port")) || port,
    }),
  );
}

const expose: KubectlCommand = {
  name: "expose",
  use: "(-f FILENAME | TYPE NAME) [--port=port] [--protocol=TCP|UDP] [--target-port=number-or-name] [--name=name] [--type=type]",
  short: "Create a service for a pod, deployment or replica set",
  flags: [
    ...FILE_FLAGS,
    ...MAKING_FLAGS,
    manager("kubectl-expose"),
    flag.string("port", "the service's port"),
    flag.string("target-port", "the port on the pods"),
    flag.string("name", "the service's name"),
    flag.string("type", "ClusterIP, NodePort or LoadBalancer"),
    flag.string("protocol", "TCP or UDP"),
    flag.string("selector", "the label selector for the service"),
    flag.string("labels", "the service's labels", { shorthand: "l" }),
    flag.string("external-ip", "an external IP address for the service"),
    flag.string("session-affinity", "None or ClientIP"),
    flag.string("cluster-ip", "the service's cluster IP"),
  ],
  run: async (session) => {
    const { flags } = session;
    const { infos, errors } = await selectedObjects(session, session.args, { selector: "" });
    throwAll(errors);
    const make = maker(session, "exposed");
    const pairs = (name: string): Json | undefined =>
      flags.string(name) === "" ? undefined : pairsOf(flags.string(name).split(","));
    for (const info of infos) {
      const { kind } = info.mapping;
      if (!["Pod", "Deployment", "ReplicaSet", "ReplicationController", "Service"].includes(kind))
        throw new KubectlError(`cannot expose a ${kind}`);
      const path =
        kind === "Pod" ? "metadata.labels" : info.mapping.group === "" ? "spec.selector" : "spec.selector.matchLabels";
      const metadata = metadataOf(session, {
        name: flags.string("name") || info.name,
        labels: pairs("labels") ?? info.object.metadata.labels,
      });
      const spec = {
        ports: exposedPorts(session, info),
        selector: pairs("selector") ?? mapAt(info.object, path),
        type: flags.string("type"),
        clusterIP: flags.string("cluster-ip"),
        externalIPs: flags.string("external-ip") && [flags.string("external-ip")],
        sessionAffinity: flags.string("session-affinity"),
      };
      await make(overridden(session, serviceOf(metadata, spec)), info.namespace);
    }
    return undefined;
  },
};

async function noMetrics(session: Session): Promise<undefined> {
  if ((await session.discovery.all()).some(({ group }) => group === "metrics.k8s.io"))
    throw new KubectlError("the Metrics API is available, but this kubectl cannot display it");
  throw new KubectlError("Metrics API not available");
}

const TOP_FLAGS = [
  SELECTOR_FLAG,
  flag.string("sort-by", "cpu or memory"),
  flag.bool("show-swap", "also show the swap usage"),
  flag.bool("no-headers", "do not print headers"),
];
const POD_FLAGS = [
  ...TOP_FLAGS,
  ALL_NAMESPACES_FLAG,
  FIELD_SELECTOR_FLAG,
  flag.bool("containers", "show the usage of each container"),
  flag.bool("sum", "also print the total"),
];

const top: KubectlCommand = {
  name: "top",
  short: "Show the resource usage of nodes or pods",
  commands: [
    {
      name: "node",
      aliases: ["nodes", "no"],
      short: "Show the resource usage of nodes",
      flags: TOP_FLAGS,
      run: noMetrics,
    },
    {
      name: "pod",
      aliases: ["pods", "po"],
      short: "Show the resource usage of pods",
      flags: POD_FLAGS,
      run: noMetrics,
    },
  ],
};

export const podCommands: readonly KubectlCommand[] = [run, expose, top];
