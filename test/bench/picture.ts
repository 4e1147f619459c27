/** The CPU time of an idle Kubernetes lab and its browser: with the picture of the control plane, and with etcd's ring. */
import { setTimeout as sleep } from "node:timers/promises";
import { withLabInBrowser } from "../window/lab-in-browser.ts";
import type { Figures } from "./figures.ts";
import { cpuSeconds, family } from "./process-figures.ts";

/** V8 keeps compiling for a while after the components have started. */
const WARM_UP_MS = 20_000;
const OPENED_MS = 2000;
/** Every kubelet renews its Lease once in this time. */
const MEASURED_MS = 10_000;

export async function pictureFigures(figures: Figures, rounds: number): Promise<void> {
  for (const hosts of [1, 3])
    await withLabInBrowser("idle", ["--template", "kubeadm", "--members", String(hosts)], async (page) => {
      for (const lease of ["kube-scheduler", "kube-controller-manager", `m${hosts}`])
        await page.getByTestId(`lease-${lease}`).waitFor();
      await sleep(WARM_UP_MS);
      for (let round = 0; round < rounds; round++)
        for (const view of ["etcd ring", "Control plane"]) {
          await page.getByRole("radio", { name: view }).click();
          await sleep(OPENED_MS);
          const processes = family(process.pid).slice(1);
          const used = (): number => processes.reduce((sum, pid) => sum + cpuSeconds(pid), 0);
          const before = used();
          await sleep(MEASURED_MS);
          const share = (used() - before) / (MEASURED_MS / 1000);
          const name = `idle kubeadm lab of ${hosts}, with its browser: CPU, ${view.toLowerCase()}`;
          figures.note(false, name, "% of a core", "lower", 100 * share);
        }
    });
}
