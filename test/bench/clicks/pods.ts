/** The picture of a lab with eight workers, while Deployments of various sizes start and after they have started. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { withLabInBrowser } from "../../window/lab-in-browser.ts";
import { Varied } from "../commands/varied.ts";
import type { Figures } from "../figures.ts";
import { id, shows, Stopwatch } from "./stopwatch.ts";

const WORKERS = 8;
/** The default of 110 pods for each node is too low. */
const PREPARE = `until [ "$(kubectl get nodes | grep -cw Ready)" = ${WORKERS + 1} ]; do sleep 1; done
for host in $(seq -f m%g 2 ${WORKERS + 1}); do
  ssh $host 'echo "maxPods: 255" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
done
until [ "$(kubectl get nodes -o jsonpath='{.items[*].status.allocatable.pods}' | grep -o 255 | wc -l)" = ${WORKERS} ]; do sleep 1; done
kubectl -n kube-system rollout status deploy/coredns && echo prepared`;

/** A chip stands for one pod, or says how many. */
const RUNNING = `[...document.querySelectorAll('${id("pod")}[data-state=running] [aria-hidden]')]
  .reduce((sum, chip) => sum + Number(/(?<=×)\\d+|\\d+(?= pods)/.exec(chip.textContent)?.[0] ?? 1), 0)`;

function deployments(pods: number): object {
  const varied = new Varied();
  const items: object[] = [];
  for (let left = pods; left > 0;) {
    const [name, replicas] = [varied.name(), Math.min(left, varied.skewed(pods / 5))];
    const labels = { app: name };
    const container = { name: "main", image: "nginx", resources: { requests: { memory: `${varied.skewed(8)}Mi` } } };
    const template = { metadata: { labels }, spec: { containers: [container] } };
    const spec = { replicas, selector: { matchLabels: labels }, template };
    items.push({ apiVersion: "apps/v1", kind: "Deployment", metadata: { name }, spec });
    left -= replicas;
  }
  return { apiVersion: "v1", kind: "List", items };
}

export function pods(figures: Figures, count: number): Promise<void> {
  const shape = ["--template", "kubeadm", "--members", "1", "--workers", String(WORKERS)];
  return withLabInBrowser("pods", shape, async (page, directory, lab) => {
    const home = join(directory, "data/quorum-lab/labs/pods/hosts/m1/root");
    writeFileSync(join(home, "prepare.sh"), PREPARE);
    writeFileSync(join(home, "pods.json"), JSON.stringify(deployments(count)));
    await page.getByTestId("lease-kube-scheduler").waitFor();
    await page.getByTestId("terminal-input-m1").focus();
    await page.keyboard.type("sh /root/prepare.sh\n");
    await page.locator(".xterm-rows").getByText("prepared").waitFor({ timeout: 120_000 });
    await page.keyboard.type("kubectl create -f /root/pods.json > /dev/null");

    const stopwatch = new Stopwatch(figures, page, `${count.toLocaleString("en")} pods`);
    await stopwatch.time("start all pods", () => page.keyboard.press("Enter"), `${RUNNING} === ${count}`);
    for (let round = 0; round < 3; round++) {
      await page.getByTestId("view-snapshots").click();
      await stopwatch.click("open the picture", id("view-cluster"), shows(id("pod")));
      await stopwatch.click("select a component in the picture", id("component-m1-etcd"), shows("[role=menu]"));
      await page.keyboard.press("Escape");
    }
    await stopwatch.click("rewind the picture", id("rewind"), shows(id("then")));
    stopwatch.notePeakMemory(lab.child.pid!);
  });
}
