/** The library's commands on a small and a large lab, and the commands that list a lab's contents. */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Stopwatch } from "../stopwatch.ts";
import { times, Varied } from "./varied.ts";

const KEYS = [10_000, 100_000];
const PODS = [200, 2000];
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

/** Runs a command for each input, and then the commands that are timed. Each is noted with the median of three runs. */
async function fillAndTime(
  watch: Stopwatch,
  lab: string,
  fill: { readonly command: string; readonly inputs: readonly string[]; readonly size: string },
  timed: readonly string[],
): Promise<void> {
  const inputs = join(lab, "hosts/m1/root/inputs");
  mkdirSync(inputs);
  for (const [at, input] of fill.inputs.entries()) writeFileSync(join(inputs, String(at)), input);
  const lines = timed.flatMap((line) => times(3, () => line));
  const script = [
    `until ${fill.command} < /root/inputs/0 > /dev/null; do sleep 1; done; rm /root/inputs/0`,
    `for input in /root/inputs/*; do ${fill.command} < $input > /dev/null || exit; done`,
    "TIMEFORMAT=%3R",
    ...lines.map((line) => `{ time ${line} > /dev/null || exit; } 2>&1`),
  ];
  const { stdout } = await watch.time({ args: ["sh", "--lab", lab, "-c", script.join("\n")], prints: /\d/ });
  rmSync(inputs, { recursive: true });
  for (const [at, seconds] of stdout.match(/^\d+\.\d+$/gm)!.entries())
    watch.figures.note(false, `${lines[at]} in a lab, ${fill.size}`, "ms", "lower", Number(seconds) * 1000);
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
    const timed = ["etcdctl get / --prefix", "etcdctl get / --prefix -w json"];
    await fillAndTime(watch, lab, { command: "etcdctl txn", inputs, size }, timed);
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
    const timed = ["kubectl get pods -A", "kubectl get pods -A -o yaml", "quorum-lab diagnose"];
    await fillAndTime(watch, lab, { command: "kubectl apply -f -", inputs, size }, timed);
    await timeLibrary(watch, lab, size);
  }
}
