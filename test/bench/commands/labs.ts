/** The library's commands on a small and a large lab, and the commands that list a lab's contents. */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { isAbsolute, join } from "node:path";
import { realKubectl, realKubectls } from "../../kube/real-kubectl.ts";
import type { Stopwatch } from "../stopwatch.ts";
import { times, Varied } from "./varied.ts";

const KEYS = [10_000, 100_000];
const PODS = [200, 2000];
/** "" selects the kubectl in PATH. */
const REAL_KUBECTL = isAbsolute(realKubectl.program) ? realKubectl.program : "";
const PUTS_A_TRANSACTION = 125;

/** The directory of a new lab. */
async function createLab(watch: Stopwatch, template: string): Promise<string> {
  const lab = join(watch.directory, "labs", "lab");
  await watch.measure(`lab create, ${template}`, { args: library(watch, "create", "lab", "--template", template) });
  await watch.measure(`open and close a lab, new ${template}`, { args: ["sh", "--lab", lab, "-c", "true"] });
  return lab;
}

const library = ({ directory }: Stopwatch, ...args: string[]): string[] => [
  "lab",
  ...args,
  "--labs",
  join(directory, "labs"),
];

/** Runs a command for each input, as soon as `ready` succeeds. */
async function fill(watch: Stopwatch, lab: string, ready: string, command: string, inputs: string[]): Promise<void> {
  const directory = join(lab, "hosts/m1/root/inputs");
  mkdirSync(directory);
  for (const [at, input] of inputs.entries()) writeFileSync(join(directory, String(at)), input);
  const script = `until ${ready}; do sleep 1; done; for input in /root/inputs/*; do ${command} < $input || exit; done`;
  await watch.time({ args: ["sh", "--lab", lab, "-c", script] });
  rmSync(directory, { recursive: true });
}

/** Times each line three times. @param kubectl a real kubectl, which the lab then runs as the reference */
async function timeLines(
  watch: Stopwatch,
  lab: string,
  size: string,
  lines: readonly string[],
  kubectl?: string,
): Promise<void> {
  const script = lines.map(
    (line) => `until ${line} > /dev/null; do sleep 1; done; for n in 1 2 3; do time ${line} > /dev/null || exit; done`,
  );
  const { stdout } = await watch.time({
    args: ["sh", "--lab", lab, "-c", `TIMEFORMAT=%3R; { ${script.join("; ")}; } 2>&1`],
    prints: /\d/,
    ...(kubectl !== undefined && { env: { QUORUM_LAB_KUBECTL: kubectl } }),
  });
  for (const [at, seconds] of stdout.match(/^\d+\.\d+$/gm)!.entries()) {
    const name = `${lines[Math.floor(at / 3)]} in a lab, ${size}`;
    watch.figures.note(kubectl !== undefined, name, "ms", "lower", Number(seconds) * 1000);
  }
}

async function timeLibrary(watch: Stopwatch, lab: string, size: string): Promise<void> {
  const file = join(watch.directory, "saved.qlab");
  await watch.measure(`open and close a lab, ${size}`, { args: ["sh", "--lab", lab, "-c", "true"] });
  await watch.measure(`lab save, ${size}`, { args: library(watch, "save", "lab", file) });
  await watch.measure(`lab open, ${size}`, { args: library(watch, "open", file, "imported") });
  await watch.measure(`lab clone, ${size}`, { args: library(watch, "clone", "lab", "clone") });
  for (const name of ["imported", "clone"]) rmSync(join(lab, "..", name), { recursive: true });
  rmSync(file);
}

export async function labs(watch: Stopwatch): Promise<void> {
  const [lab, varied] = [await createLab(watch, "three"), new Varied()];
  const put = (): string => `put /${varied.name()}/${varied.name()} "${varied.text(60)}"\n`;
  for (const [at, keys] of KEYS.entries()) {
    const count = (keys - (KEYS[at - 1] ?? 0)) / PUTS_A_TRANSACTION;
    const inputs = times(count, () => `\n${times(PUTS_A_TRANSACTION, put).join("")}\n\n`);
    const size = `${keys.toLocaleString("en")} keys`;
    await fill(watch, lab, "etcdctl endpoint health", "etcdctl txn", inputs);
    await timeLines(watch, lab, size, ["etcdctl get / --prefix", "etcdctl get / --prefix -w json"]);
    await timeLibrary(watch, lab, size);
  }
}

function podOf(varied: Varied): object {
  const container = (): object => ({
    name: varied.name(),
    image: `${varied.name()}:1.${varied.below(30)}`,
    env: times(varied.below(8), (at) => ({ name: `SETTING_${at}`, value: varied.text(6) })),
  });
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: varied.name(), labels: { app: varied.name() }, annotations: { note: varied.text(30) } },
    // The nodes have no room for them.
    spec: { schedulerName: "none", containers: times(1 + varied.below(3), container) },
  };
}

export async function kubernetes(watch: Stopwatch): Promise<void> {
  const [lab, varied] = [await createLab(watch, "kubeadm"), new Varied()];
  for (const [at, pods] of PODS.entries()) {
    const list = (): object => ({ apiVersion: "v1", kind: "List", items: times(100, () => podOf(varied)) });
    const inputs = times((pods - (PODS[at - 1] ?? 0)) / 100, () => JSON.stringify(list()));
    const size = `${pods.toLocaleString("en")} pods`;
    const lists = ["kubectl get pods -A", "kubectl get pods -A -o yaml"];
    await fill(watch, lab, "kubectl get serviceaccount default", "kubectl create -f -", inputs);
    await timeLines(watch, lab, size, [...lists, "quorum-lab diagnose"]);
    if (realKubectls.length > 0) await timeLines(watch, lab, size, lists, REAL_KUBECTL);
  }
}
