/** What an idle lab costs: beside real kubeadm hosts, and with its window as a learner has it. */
import { execFile, execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { get } from "node:https";
import type { IncomingMessage } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import type { Page } from "playwright-core";
import { quorumLabOrThrow, start } from "../shell/quorum-lab.ts";
import { launchChromium } from "../window/browser.ts";
import { WINDOW_SIZE, withLabInBrowser } from "../window/lab-in-browser.ts";
import { addressOf } from "../window/program-address.ts";
import type { Figures } from "./figures.ts";
import { cpuPercent, family, ourProcesses, programOf, totalMegabytes } from "./process-figures.ts";

const REAL_HOSTS = fileURLToPath(new URL("../real-hosts/hosts/real-hosts", import.meta.url));
/** V8 keeps compiling for a while after the components have started. */
const WARM_UP_MS = 60_000;
/** Every kubelet renews its Lease once in this time. */
const MEASURED_MS = 10_000;
const THREE = "three control planes";

const realHosts = (...args: string[]): Promise<unknown> => promisify(execFile)(REAL_HOSTS, args);

async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const begun = performance.now();
  await work();
  return (performance.now() - begun) / 1000;
}

/** Boots the hosts, and waits until all API servers are ready. */
async function bootRealHosts(directory: string): Promise<void> {
  await realHosts("up", directory, String(process.pid));
  const ready = "for n in 1 2 3; do until curl -skf https://10.77.0.1$n:6443/readyz; do sleep 0.2; done; done";
  await realHosts("on", directory, "cp1", ready);
}

async function isReady(host: string): Promise<boolean> {
  const request = get({ host, port: 6443, path: "/readyz", rejectUnauthorized: false, agent: false });
  return once(request, "response").then(
    ([response]) => (response as IncomingMessage).resume().statusCode === 200,
    () => false,
  );
}

/** Opens the lab, and waits until all API servers are ready. */
async function openLab(env: NodeJS.ProcessEnv): Promise<{ url: string; close(): Promise<void> }> {
  const lab = start(["--no-open", "--lab", "idle"], { env });
  const url = await addressOf(lab.child);
  for (const name of ["m1", "m2", "m3"]) {
    const host = (): string | undefined => new RegExp(`^${name}\thttps://(.*):`, "m").exec(lab.text.out)?.[1];
    while (host() === undefined || !(await isReady(host()!))) await sleep(50);
  }
  return { url, close: () => lab.stop("SIGINT") };
}

/** Both sides are measured in the same seconds. @param real the real hosts' processes; empty without those hosts */
async function compare(figures: Figures, title: string, real: readonly number[], rounds: number): Promise<void> {
  const sides = [ourProcesses(), ...(real.length > 0 ? [real] : [])];
  for (let round = 0; round < rounds; round++)
    await Promise.all(
      sides.map(async (pids) => {
        figures.note(pids === real, `${title}: CPU`, "% of a core", "lower", await cpuPercent(pids, MEASURED_MS));
        figures.note(pids === real, `${title}: memory`, "MB", "lower", totalMegabytes(pids));
      }),
    );
}

async function besideRealHosts(figures: Figures, rounds: number, cluster: string | undefined): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-bench-"));
  const env = { ...process.env, XDG_DATA_HOME: directory };
  const startTitle = `${THREE}: start, until all API servers are ready`;
  // The first start makes the cluster. The start that is timed is a reboot on both sides.
  await quorumLabOrThrow(["lab", "create", "idle", "--template", "kubeadm"], { env });
  let lab = await openLab(env);
  try {
    await lab.close();
    figures.note(false, startTitle, "s", "lower", await secondsOf(async () => (lab = await openLab(env))));
    if (cluster !== undefined) {
      await bootRealHosts(cluster);
      await realHosts("down", cluster);
      figures.note(true, startTitle, "s", "lower", await secondsOf(() => bootRealHosts(cluster)));
    }
    await sleep(WARM_UP_MS);
    const real = cluster === undefined ? [] : family(Number(readFileSync(join(cluster, "network.pid"), "utf8")));
    await compare(figures, `${THREE}, idle`, real, rounds);
    await using browser = await launchChromium();
    const page = await browser.newPage({ viewport: WINDOW_SIZE });
    await page.goto(lab.url);
    await page.getByTestId("welcome-close").click();
    for (const view of ["Control plane", "etcd ring"]) {
      await page.getByRole("radio", { name: view }).click();
      await sleep(WARM_UP_MS / 2);
      await compare(figures, `${THREE}, with the window on "${view}"`, real, rounds);
    }
  } finally {
    await lab.close();
    if (cluster !== undefined) await realHosts("down", cluster);
    rmSync(directory, { recursive: true, force: true });
  }
}

const takeOffer = (offer: string, shown: string) => async (page: Page) => {
  await page.getByRole("button", { name: "Welcome", exact: true }).click();
  await page.getByTestId(`offer-${offer}`).click();
  await page.getByTestId(shown).waitFor();
};

/** Each begins with the default lab. */
const SITUATIONS: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  "the default lab": (page) => page.getByText("3 of 3 members serving.").first().waitFor(),
  "the welcome page's Kubernetes lab": takeOffer("cluster", "lease-m3"),
  "the lesson kubectl-apply": takeOffer("kubectl-apply", "lesson-next"),
};

async function wholeApp(figures: Figures, rounds: number): Promise<void> {
  for (const [title, reach] of Object.entries(SITUATIONS))
    await withLabInBrowser("default", [], async (page) => {
      await reach(page);
      await sleep(WARM_UP_MS / 2);
      const browser = ourProcesses().filter((pid) => programOf(pid).startsWith("chromium"));
      const [browserPercent] = await Promise.all([
        cpuPercent(browser, rounds * MEASURED_MS),
        compare(figures, `whole app, ${title}`, [], rounds),
      ]);
      figures.note(false, `whole app, ${title}: CPU of Chromium alone`, "% of a core", "lower", browserPercent);
    });
}

/** REAL_HOSTS=DIR makes or boots a cluster of three real control-plane hosts in that directory. */
export async function idleFigures(figures: Figures, rounds: number): Promise<void> {
  const cluster = process.env["REAL_HOSTS"];
  const lacking =
    cluster === undefined ? "need REAL_HOSTS=DIR" : execFileSync(REAL_HOSTS, ["requirements"], { encoding: "utf8" });
  if (lacking !== "") console.error(`real kubeadm hosts: ${lacking.trim()}: measuring only Quorum Lab`);
  await besideRealHosts(figures, rounds, lacking === "" ? cluster : undefined);
  await wholeApp(figures, rounds);
}
