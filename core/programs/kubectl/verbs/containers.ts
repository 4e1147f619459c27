/** Verbs that access a pod's containers: logs, exec and cp. */
import { posix } from "node:path";
import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import { setTimeout as pause } from "node:timers/promises";
import { flag, type KubectlCommand } from "../command.ts";
import { pathOf } from "../connection/discovery.ts";
import { KubectlError, StatusError } from "../failures.ts";
import { EXEC_FLAGS, givenGlobalFlags } from "../global-flags.ts";
import { isPlainObject, type Json, mapAt, mapsAt, textAt, textOf } from "../objects/json.ts";
import type { Session } from "../session.ts";
import { selectorText } from "../describers/page.ts";

const nameOf = (pod: Json): string => textAt(pod, "metadata.name");
const container = flag.string("container", "container name", { shorthand: "c" });

async function podsPath(session: Session, pod?: Json, below?: string): Promise<string> {
  return pathOf(await session.discovery.resolve("pods"), session.namespace, pod && nameOf(pod), below);
}

async function labelled(session: Session, labelSelector: string): Promise<readonly Json[]> {
  return mapsAt(await session.client.get(await podsPath(session), { query: { labelSelector } }), "items");
}

/** The pods that POD or TYPE/NAME refers to, running ones first; at least one. */
async function podsOf(session: Session, word: string): Promise<readonly Json[]> {
  const [type = "", name] = word.includes("/") ? word.split("/") : ["pods", word];
  const mapping = await session.discovery.resolve(type);
  const object = await session.client.get(pathOf(mapping, session.namespace, name));
  if (mapping.kind === "Pod") return [object];
  const selector = isPlainObject(object["spec"]) ? object["spec"]["selector"] : undefined;
  if (selector === undefined) throw new KubectlError(`selector for *v1.${mapping.kind} not implemented`);
  // services and replication controllers have plain labels there
  const pods = await labelled(session, selectorText(mapping.group === "" ? { matchLabels: selector } : selector));
  if (pods.length === 0) throw new KubectlError(`no pods found for ${word}`);
  const runs = (pod: Json): number => Number(textAt(pod, "status.phase") === "Running");
  return pods.toSorted((a, b) => runs(b) - runs(a));
}

async function loggedPods(session: Session): Promise<readonly Json[]> {
  const [[word], selector] = [session.args, session.flags.string("selector")];
  if (word !== undefined && selector !== "") throw session.usage("only a selector (-l) or a POD name is allowed");
  if (selector !== "") return labelled(session, selector);
  if (word === undefined)
    throw session.usage(
      "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command",
    );
  const pods = await podsOf(session, word).catch((error: unknown) => {
    if (!(error instanceof StatusError) || error.reason !== "NotFound") throw error;
    throw new KubectlError(
      `error from server (NotFound): ${error.message} in namespace ${JSON.stringify(session.namespace)}`,
    );
  });
  if (pods.length > 1) session.warn(`Found ${pods.length} pods, using pod/${nameOf(pods[0]!)}\n`);
  return pods.slice(0, 1);
}

/** The default number of lines per pod with a selector. */
const SELECTOR_TAIL = 10;

const namesIn = (pod: Json, list: string): string[] => mapsAt(pod, `spec.${list}`).map((one) => textAt(one, "name"));
const allContainers = (pod: Json): string[] =>
  ["initContainers", "containers", "ephemeralContainers"].flatMap((list) => namesIn(pod, list));

/** The containers as messages list them, with the default container first. */
const listedContainers = (pod: Json): string[] => [
  ...namesIn(pod, "containers"),
  ...namesIn(pod, "ephemeralContainers").map((name) => `${name} (ephem)`),
  ...namesIn(pod, "initContainers").map((name) => `${name} (init)`),
];

/** @throws KubectlError if the pod has no such container */
function checkContainer(session: Session, pod: Json, name: string): void {
  if (name === "" || allContainers(pod).includes(name)) return;
  const valid = session.has("validContainersListed") ? ` out of: ${listedContainers(pod).join(", ")}` : "";
  throw new KubectlError(`container ${name} is not valid for pod ${nameOf(pod)}${valid}`);
}

/** The containers whose logs were requested. */
function loggedContainers(session: Session, pod: Json): string[] {
  const all = allContainers(pod);
  if (session.flags.bool("all-containers")) return all;
  const asked =
    session.flags.string("container") ||
    session.args[1] ||
    textOf(mapAt(pod, "metadata.annotations")["kubectl.kubernetes.io/default-container"]);
  checkContainer(session, pod, asked);
  if (asked !== "") return [asked];
  const shown = listedContainers(pod);
  if (all.length > 1) session.warn(`Defaulted container "${shown[0]!}" out of: ${shown.join(", ")}\n`);
  return shown.slice(0, 1);
}

async function printLog(session: Session, pod: Json, name: string): Promise<void> {
  const { flags } = session;
  const on = (name: string): string | undefined => (flags.bool(name) ? "true" : undefined);
  const since = Math.round(flags.durationMs("since") / 1000);
  const tail = flags.changed("selector") && !flags.changed("tail") ? SELECTOR_TAIL : flags.int("tail");
  const query = {
    container: name,
    follow: on("follow"),
    previous: on("previous"),
    timestamps: on("timestamps"),
    tailLines: tail < 0 ? undefined : String(tail),
    sinceSeconds: since > 0 ? String(since) : undefined,
  };
  const stream = await session.client.stream(await podsPath(session, pod, "log"), { query, accept: "*/*" });
  if (!flags.bool("prefix")) for await (const chunk of stream.chunks) session.io.stdout.write(chunk);
  else
    for await (const line of createInterface({ input: Readable.from(stream.chunks) }))
      session.print(`[pod/${nameOf(pod)}/${name}] ${line}\n`);
}

const RETRY_MS = 1000;

/** The server refuses the log of a container that has not started, so the request is repeated. */
async function followLog(session: Session, pod: Json, name: string): Promise<void> {
  const deadline = Date.now() + session.flags.durationMs("pod-running-timeout");
  for (;;) {
    try {
      return await printLog(session, pod, name);
    } catch (error) {
      if (!(error instanceof StatusError) || !session.has("followWaitsForContainer")) throw error;
      session.warn(`${error.message}\n`);
    }
    const leftMs = deadline - Date.now();
    await pause(Math.max(0, Math.min(RETRY_MS, leftMs)), undefined, { signal: session.io.signal });
    if (leftMs <= RETRY_MS) throw new KubectlError("context deadline exceeded");
  }
}

const logs: KubectlCommand = {
  name: "logs",
  use: "[-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]",
  short: "Print the logs of a container",
  flags: [
    container,
    flag.string("selector", "print the logs of all pods that match this label selector", { shorthand: "l" }),
    flag.bool("follow", "stream the logs", { shorthand: "f" }),
    flag.bool("previous", "print the logs of the previous instance of the container", { shorthand: "p" }),
    flag.int("tail", -1, "number of most recent lines to print"),
    flag.bool("all-containers", "print the logs of all containers in the pod"),
    flag.bool("prefix", "prefix each line with the pod and container name"),
    flag.bool("timestamps", "include timestamps"),
    flag.duration("pod-running-timeout", "20s", "how long --follow waits for a container to start"),
    flag.duration("since", "0s", "only logs newer than this duration"),
  ],
  run: async (session) => {
    const pods = await loggedPods(session);
    if (pods.length === 0) session.warn(`No resources found in ${session.namespace} namespace.\n`);
    const sources = pods.flatMap((pod) => loggedContainers(session, pod).map((name) => ({ pod, name })));
    if (session.flags.bool("follow")) await Promise.all(sources.map(({ pod, name }) => followLog(session, pod, name)));
    else for (const { pod, name } of sources) await printLog(session, pod, name);
    return undefined;
  },
};

/**
 * A host's shell handles exec itself for pods that really run. For all others, the server explains why exec is not
 * possible.
 */
const exec: KubectlCommand = {
  name: "exec",
  use: "(POD | TYPE/NAME) [-c CONTAINER] -- COMMAND [args...]",
  short: "Run a command in a container",
  flags: EXEC_FLAGS,
  run: async (session) => {
    const [word, command] = session.args;
    if (word === undefined) throw new KubectlError("pod, type/name or --filename must be specified");
    const [pod] = await podsOf(session, word);
    if (session.has("validContainersListed")) checkContainer(session, pod!, session.flags.string("container"));
    await session.client.get(await podsPath(session, pod, "exec"), {
      query: { command, stdout: "true", container: session.flags.string("container") || undefined },
    });
    return 1;
  },
};

/** Uses tar on both sides, as kubectl does. "$@" runs a command in the container. */
const COPY = {
  out: '"$@" tar cf - -C "$DIRECTORY" "$NAME" > "$T.tar" && tar xof "$T.tar" -C "$T" && cp -rT "$T/$NAME" "$LOCAL"',
  in: 'cp -rT "$LOCAL" "$T/$NAME" && tar cf - -C "$T" "$NAME" | "$@" tar xmf - -C "$DIRECTORY"',
} as const;

const cp: KubectlCommand = {
  name: "cp",
  use: "<file-spec-src> <file-spec-dest>",
  short: "Copy files to and from a container that has tar",
  flags: [container],
  run: async (session) => {
    const { args, flags, io } = session;
    if (args.length !== 2) throw new KubectlError("source and destination are required");
    const [from, to] = args.map((word) => /^(?:([^/:]+)\/)?([^/:]+):(.*)$/.exec(word));
    if (!from === !to)
      throw new KubectlError(`one of src or dest must be a ${from ? "local" : "remote"} file specification`);
    const [, namespace = session.namespace, pod = "", path = ""] = (from ?? to)!;
    const LOCAL = args[from ? 1 : 0]!;
    if (path === "" || LOCAL === "") throw new KubectlError("filepath can not be empty");
    const remote = to && path.endsWith("/") ? path + posix.basename(LOCAL) : path;
    const passed = [
      ...givenGlobalFlags(flags),
      ...(flags.changed("container") ? [`--container=${flags.string("container")}`] : []),
    ];
    const script = `T=$(mktemp -d) || exit; trap 'rm -rf "$T" "$T.tar"' EXIT; ${from ? COPY.out : COPY.in}`;
    const inside = ["kubectl", "exec", "-i", ...passed, "-n", namespace, pod, "--"];
    return (
      (await io.spawn?.(["bash", "-c", script, "kubectl", ...inside], {
        LOCAL,
        DIRECTORY: posix.dirname(remote),
        NAME: posix.basename(remote),
      })) ?? 1
    );
  },
};

export const containerCommands: readonly KubectlCommand[] = [logs, exec, cp];
