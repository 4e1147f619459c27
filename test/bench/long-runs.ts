/** An idle lab and a busy lab side by side, with their windows open: does any process or directory keep growing? */
import { execFileSync } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import type { Page } from "playwright-core";
import { withLabInBrowser } from "../window/lab-in-browser.ts";
import { type Figures, mean } from "./figures.ts";
import { allocatedMegabytes, ourProcesses, programOf, residentMegabytes } from "./process-figures.ts";

const SAMPLE_MS = 15_000;
const ROUND_SECONDS = 20;
const TEMPLATE = ["--template", "kubeadm-workers"];
const VIEWS = ["cluster", "log", "keys", "kubernetes", "members", "watchers", "timeline"];

/** Pods and ConfigMaps come and go, and a scheduler restarts. The last command shows that the round has succeeded. */
const ROUND = [
  "kubectl scale deployment web --replicas=$((round % 2 * 6))",
  "for n in {1..10}; do kubectl create configmap c$round-$n --from-literal=a=$RANDOM; sleep 0.5; done",
  "kubectl get pods -A -o wide",
  "kubectl delete configmap c$round-{1..10}",
  // The kubelet restarts a container later each time, so the scheduler may not be running.
  "if ((round % 20 == 0)); then crictl ps -q --name kube-scheduler | xargs -r crictl stop; fi",
  "echo finished round $round",
].join(" && ");
const WORK = [
  // The load balancer may start later than the control planes.
  "until kubectl create deployment web --image=nginx; do sleep 1; done",
  // Memory follows the rate of work, so a round must not become shorter when the computer has more time to spare.
  `round=0; while true; do round=$((round + 1)); sleep ${ROUND_SECONDS} & ${ROUND}; wait; done`,
].join("; ");

interface Run {
  readonly name: string;
  readonly directory: string;
  /** allocated megabytes, by process ID */
  readonly samples: ReadonlyMap<number, number[]>;
  readonly diskSamples: number[];
}

function runOf(name: string, directory: string, others?: Run): Run {
  const pids = ourProcesses().filter((pid) => others?.samples.has(pid) !== true);
  return { name, directory, samples: new Map(pids.map((pid) => [pid, []])), diskSamples: [] };
}

function sample({ name, directory, samples, diskSamples }: Run): void {
  for (const [pid, values] of samples) values.push(allocatedMegabytes(pid));
  // du fails if a file disappears meanwhile, but still prints the total.
  const blocks = execFileSync("sh", ["-c", 'du -sk "$0" 2>/dev/null || true', directory], { encoding: "utf8" });
  diskSamples.push((Number.parseInt(blocks) * 1024) / 1e6);
  const shown = [...samples].map(([pid, values]) => `${programOf(pid)} ${values.at(-1)!.toFixed(1)}`);
  console.error(`${name}, MB: ${shown.join(", ")}, directory ${diskSamples.at(-1)!.toFixed(0)}`);
}

/** The rise of a least-squares line through the values, which rise and fall between garbage collections. */
function riseOf(values: readonly number[]): number {
  const middle = (values.length - 1) / 2;
  const slope =
    mean(values.map((value, at) => (at - middle) * value)) / mean(values.map((_, at) => (at - middle) ** 2));
  return slope * values.length;
}

function report(figures: Figures, { name, samples, diskSamples }: Run): void {
  const halfway = Math.floor(diskSamples.length / 2);
  const largest = (values: readonly number[]): number => Math.max(...values);
  for (const [pid, values] of samples) {
    if (values.at(-1) === 0) throw new Error(`process ${pid} of the ${name} has exited during the run`);
    const title = `${name}: ${programOf(pid)}`;
    // Evicted pages of files would hide growth, so only the allocated memory is compared.
    const [resident, added] = [residentMegabytes(pid), riseOf(values.slice(halfway))];
    const growth = Number(((added / (resident - added)) * 100).toFixed(1));
    figures.note(false, `${title}, resident memory at the end`, "MB", "lower", resident, largest);
    figures.note(false, `${title}, growth in the second half`, "%", "lower", growth, largest);
  }
  figures.note(false, `${name}: directory, halfway`, "MB", "lower", diskSamples[halfway]!);
  figures.note(false, `${name}: directory, at the end`, "MB", "lower", diskSamples.at(-1)!);
}

/** Fails unless the terminal shows a later round. */
async function nextRound(page: Page, after: number): Promise<number> {
  for (let tries = 0; tries < 600; tries++, await sleep(500)) {
    const rounds = (await page.getByTestId("terminal").innerText()).matchAll(/finished round (\d+)/g);
    const round = Math.max(...Array.from(rounds, (match) => Number(match[1])));
    if (round > after) return round;
  }
  throw new Error(`the busy lab has stopped working:\n${await page.getByTestId("terminal").innerText()}`);
}

export async function longRuns(figures: Figures, minutes: number): Promise<void> {
  await withLabInBrowser("idle", TEMPLATE, async (idlePage, idleDirectory) => {
    await idlePage.getByTestId("lease-m3").waitFor();
    const idle = runOf("idle lab", idleDirectory);
    await withLabInBrowser("busy", TEMPLATE, async (page, directory) => {
      await page.getByTestId("lease-m3").waitFor();
      const busy = runOf("busy lab", directory, idle);
      await page.getByTestId("terminal-input-m1").focus();
      await page.keyboard.insertText(WORK);
      await page.keyboard.press("Enter");
      let round = await nextRound(page, 0);
      const begun = performance.now();
      for (let count = 1; count * SAMPLE_MS <= minutes * 60_000; count++) {
        await sleep(Math.max(0, begun + count * SAMPLE_MS - performance.now()));
        [idle, busy].forEach(sample);
        if (count % 4 !== 0) continue;
        await page.getByTestId(`view-${VIEWS[(count / 4) % VIEWS.length]!}`).click();
        round = await nextRound(page, round);
      }
      figures.note(false, "busy lab: rounds of work", "", "higher", round);
      for (const run of [idle, busy]) report(figures, run);
    });
  });
}
