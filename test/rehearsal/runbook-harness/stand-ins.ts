/**
 * systemctl and the kubelet of a test host. They read its real units and manifests, and start real processes.
 *
 * The real kubelet differs in these ways, which only test/real-hosts exercises:
 * - It talks to its own host's API server, so its Node is NotReady while that server or its etcd member is down.
 * - It blocks if etcd is stopped beside a running API server. This kubelet only records that, in `BLOCKED`.
 * - Its grace period is 30 s, and its back-off grows from 10 s to 5 minutes.
 * - It keeps only the last one or two logs of a container. This kubelet appends to one log.
 */
import { spawn } from "node:child_process";
import { cpSync, existsSync, mkdirSync, openSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { parse } from "yaml";
import { type Service, serviceOf } from "./unit-file.ts";

const MANIFESTS = "/etc/kubernetes/manifests";
/** As in systemd, an edited unit has no effect until it is reloaded. */
const LOADED = "/var/run/units";
/** for each running pod, its manifest */
const PODS = "/var/run/pods";
/**
 * This file exists once etcd's manifest was removed or changed beside a running API server. The real kubelet then tries
 * to delete the mirror pod through that server, which has no etcd, and ignores all manifests for 34 s at each attempt.
 */
const BLOCKED = "/var/run/kubelet-blocked";
/** An API server without etcd does not exit on SIGTERM for a minute. */
const GRACE_MS = 2000;
/** between two starts of a container that keeps crashing */
const BACK_OFF_MS = 2000;

const print = (line: string): void => void process.stdout.write(`${line}\n`);

function pidOf(name: string): number | undefined {
  try {
    const pid = Number(readFileSync(`/var/run/${name}.pid`, "utf8"));
    return pid > 0 && existsSync(`/proc/${pid}`) ? pid : undefined;
  } catch {
    return undefined;
  }
}

function start(name: string, { command, environment, user }: Service): void {
  if (pidOf(name) !== undefined) return;
  const log = openSync(`/var/log/${name}.log`, "a");
  const [program, ...args] = [
    ...(user === "" ? [] : ["setpriv", "--reuid", user, "--regid", user, "--clear-groups"]),
    ...command,
  ];
  const env = { PATH: process.env["PATH"], GOGC: process.env["GOGC"], ...environment };
  const child = spawn(program!, args, { env, cwd: "/", detached: true, stdio: ["ignore", log, log] });
  child.unref();
  writeFileSync(`/var/run/${name}.pid`, String(child.pid));
}

async function stop(name: string): Promise<void> {
  const signal = (which: NodeJS.Signals): void => {
    const pid = pidOf(name);
    try {
      if (pid !== undefined) process.kill(pid, which);
    } catch {
      // It has just exited.
    }
  };
  signal("SIGTERM");
  const timer = name.endsWith("etcd") ? undefined : setTimeout(() => signal("SIGKILL"), GRACE_MS);
  while (pidOf(name) !== undefined) await sleep(20);
  clearTimeout(timer);
}

/** The verbs that start or stop processes. test-hosts.ts has the others. */
async function systemctl(args: readonly string[]): Promise<void> {
  const [verb = "", ...units] = args.filter((word) => word !== "--no-block");
  if (verb === "daemon-reload") return cpSync("/etc/systemd/system", LOADED, { recursive: true });
  if (!["start", "stop", "restart"].includes(verb)) throw new Error(`systemctl ${verb} has no stand-in`);
  for (const unit of units) {
    const service = serviceOf(readFileSync(`${LOADED}/${unit}.service`, "utf8"));
    if (verb !== "start") await stop(unit);
    if (verb !== "stop") start(unit, service);
  }
}

interface Pod {
  readonly metadata: { readonly name: string };
  readonly spec: { readonly containers: readonly { readonly command: readonly string[] }[] };
}

/** By the text of their manifests. Parsing these five times a second would cost more CPU time than etcd uses. */
const parsed = new Map<string, Pod>();

function podOf(manifest: string): Pod {
  if (!parsed.has(manifest)) parsed.set(manifest, parse(manifest) as Pod);
  return parsed.get(manifest)!;
}

/** Like the kubelet, it runs every file that is not hidden, whatever its name. */
function wantedPods(): Map<string, string> {
  const commands = readdirSync(MANIFESTS)
    .filter((file) => !file.startsWith("."))
    .map((file) => podOf(readFileSync(`${MANIFESTS}/${file}`, "utf8")))
    .map(({ metadata, spec }) => [metadata.name, JSON.stringify(spec.containers[0]!.command)] as const);
  return new Map(commands);
}

async function kubelet(): Promise<never> {
  // A handler runs between two turns. The default action could leave a pod without its PID file, to run forever.
  process.on("SIGTERM", () => process.exit());
  const startedAt = new Map<string, number>();
  for (; ; await sleep(200)) {
    let wanted: Map<string, string>;
    try {
      wanted = wantedPods();
    } catch (error) {
      // A manifest can be moved while the directory is read.
      print(String(error));
      continue;
    }
    for (const name of readdirSync(PODS)) {
      if (wanted.get(name) === readFileSync(`${PODS}/${name}`, "utf8")) continue;
      if (name === "etcd" && wanted.has("kube-apiserver") && pidOf("pod-kube-apiserver") !== undefined)
        writeFileSync(BLOCKED, "");
      await stop(`pod-${name}`);
      rmSync(`${PODS}/${name}`);
      startedAt.delete(name);
    }
    for (const [name, text] of wanted) {
      if (!existsSync(`${PODS}/${name}`)) writeFileSync(`${PODS}/${name}`, text);
      if (pidOf(`pod-${name}`) !== undefined || Date.now() - (startedAt.get(name) ?? 0) < BACK_OFF_MS) continue;
      startedAt.set(name, Date.now());
      const command = (JSON.parse(text) as string[]).map((word) => word.replaceAll("$$", "$"));
      start(`pod-${name}`, { command, environment: {}, user: "" });
    }
  }
}

async function main([program, ...args]: string[]): Promise<void> {
  mkdirSync(PODS, { recursive: true });
  if (program === "kubelet") await kubelet();
  await systemctl(args);
}

void main(process.argv.slice(2));
