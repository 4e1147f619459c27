/**
 * `npm run pictures [-- NAME...]`: creates the pictures of the README and the guides in resources from a real run.
 * - welcome.png shows a first start: the default lab beside the welcome page.
 * - window.png shows five members under load, just after the leader was killed, with latency on one link, because a
 *   failover shows more than an idle cluster.
 * - control-plane.png shows three control planes and two workers, at the last step of a new Deployment's story.
 * - on-call.png shows an attempt at On call, with the clue in the terminal.
 * - backups.png shows what fills the snapshot of a real cluster.
 * - diagnosis.png shows the chain of a real host whose API server has the wrong CA for etcd.
 * - history.png shows the sample of the guide "Undo a bad change", with the plan that undoes the bad change.
 */
import { cpSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Page } from "playwright-core";
import type { Distraction } from "../../core/drills/format/incidents/incident.ts";
import { DrillLibrary } from "../../core/drills/format/library.ts";
import { realObservations } from "../diagnosis/real-observations.ts";
import { quorumLabOrThrow } from "../shell/quorum-lab.ts";
import { chromiumPath } from "./browser.ts";
import { WINDOW_SIZE as SIZE, withLabInBrowser } from "./lab-in-browser.ts";

if (chromiumPath === undefined)
  throw new Error("pictures need Chromium: apt-get install chromium, or CHROMIUM=/path/to/it");

async function type(page: Page, line: string, host = "m1"): Promise<void> {
  await page.getByTestId(`terminal-tab-${host}`).click();
  await page.getByTestId(`terminal-input-${host}`).focus();
  await page.keyboard.type(`${line}\n`);
}

async function welcome(page: Page): Promise<void> {
  await page.emulateMedia({ colorScheme: "dark" });
  await page.getByTestId("sentence").getByText("3 of 3 members serving.").waitFor();
  await page.getByRole("button", { name: "Welcome", exact: true }).click();
  await page.getByTestId("offer-cluster").waitFor();
  await page.getByTestId("terminal-tab-m1").click();
  await page.mouse.move(5, SIZE.height - 5);
  await page.waitForTimeout(1200);
}

async function failover(page: Page): Promise<void> {
  await page.emulateMedia({ colorScheme: "dark" });
  await page.getByTestId("view-cluster").click();
  const sentence = page.getByTestId("sentence");
  await sentence.getByText("5 of 5 members serving.").waitFor();
  await type(page, "for i in 1 2 3 4 5 6; do etcdctl put /shop/carts/$i full; done; clear");
  await page.getByTestId("faults").waitFor();
  await type(page, "fault delay m2 m4 40");
  const leader =
    (await page.locator('[data-role="leader"]').first().getAttribute("data-testid"))?.replace("member-", "") ?? "m1";
  await page.getByTestId(`node-${leader}`).click({ button: "right" });
  await page.getByRole("menuitem", { name: `Kill ${leader}`, exact: true }).click();
  await sentence.getByText("4 of 5 members serving.").waitFor();
  await page.locator('[data-role="leader"]').first().waitFor({ state: "attached" });
  await type(
    page,
    "clear; etcdctl put /shop/carts/7 half; etcdctl member list -w table",
    leader === "m1" ? "m2" : "m1",
  ); // a host whose member is running
  await page.locator(".xterm-rows").first().getByText("started").first().waitFor();
  await page.getByTestId("happened").getByText("was elected leader").first().click();
  await page.mouse.move(5, SIZE.height - 5);
  // keep writing: the screenshot is taken while an append is in flight and after the menu has closed
  const busy = leader === "m5" ? "m4" : "m5";
  await type(page, "for i in $(seq 900); do etcdctl put /shop/carts/$i full; sleep 0.1; done > /dev/null", busy);
  await page.getByTestId(`terminal-tab-${leader === "m1" ? "m2" : "m1"}`).click();
  await page.mouse.move(5, SIZE.height - 5);
  await page.waitForTimeout(1200);
  await page
    .locator(".flight")
    .getByText(/^append/)
    .first()
    .waitFor({ state: "attached" });
  await page.waitForTimeout(120);
}

async function backupSize(page: Page): Promise<void> {
  await page.emulateMedia({ colorScheme: "light" });
  await page.getByTestId("view-backups").click();
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.getByTestId("backup-choose").click()]);
  const buffer = readFileSync("test/backup/fixtures/plain.db.gz");
  await chooser.setFiles({ name: "etcd-nightly.db.gz", mimeType: "application/gzip", buffer });
  await page.getByTestId("backup-verdict").waitFor();
  await page.getByRole("radio", { name: "Size" }).click();
  await page.getByRole("button", { name: "Namespaces of pods" }).click();
  await page
    .getByTestId("backup-treemap")
    .getByRole("button", { name: /events, staging:/ })
    .hover();
}

async function diagnosis(page: Page, directory: string): Promise<void> {
  const file = join(directory, "cp3.txt");
  writeFileSync(file, realObservations()["apiserver-wrong-etcd-ca.broken"]!);
  await page.emulateMedia({ colorScheme: "light" });
  await page.getByTestId("view-backups").click();
  for (const tab of await page.getByRole("button", { name: /^Close etcd-/ }).all()) await tab.click();
  await page.getByTestId("backup-choose").waitFor();
  await page.getByTestId("diagnosis-show").click();
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.getByText("Add files...").click()]);
  await chooser.setFiles(file);
  await page.getByRole("button", { name: "Practice in a drill" }).waitFor();
  await page.mouse.move(5, SIZE.height - 5);
}

async function history(page: Page, directory: string): Promise<void> {
  await page.emulateMedia({ colorScheme: "light" });
  const [, script = ""] = /<<'EOF'\n([^]*?)^EOF$/m.exec(readFileSync("docs/guides/undo-a-bad-change.md", "utf8")) ?? [];
  const [lab, copy] = [join(directory, "sample"), join(directory, "etcd-copy")];
  await quorumLabOrThrow(["lab", "create", "sample", "--labs", directory, "--template", "kubeadm", "--members", "1"]);
  await quorumLabOrThrow(["sh", "--lab", lab, "-c", script]);
  cpSync(join(lab, "hosts/m1/var/lib/etcd"), copy, { recursive: true });
  await page.getByTestId("view-backups").click();
  await page.getByTestId("diagnosis-show").click();
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.getByText("Add a directory...").click()]);
  await chooser.setFiles(copy);
  await page.getByRole("button", { name: "See what changed" }).click();
  await page.getByRole("combobox", { name: "Namespace" }).selectOption("shop");
  const changes = page.getByTestId("history-rows").getByRole("option");
  await changes
    .filter({ hasText: "settings" })
    .filter({ hasText: /changed/i })
    .last()
    .click();
  await page.getByTestId("history-change").getByText("db.test").first().waitFor();
  await page.getByRole("button", { name: "Undo this change..." }).click();
  await page.getByTestId("undo-step").waitFor();
  await page.mouse.move(5, SIZE.height - 5);
}

async function controlPlane(page: Page): Promise<void> {
  await page.emulateMedia({ colorScheme: "light" });
  await page.getByTestId("pods-m5").getByText("system").waitFor({ timeout: 600_000 });
  // Let the connections of the setup end.
  await page.waitForTimeout(15_000);
  await type(page, "clear; kubectl create deployment web --image=nginx --replicas=3");
  await page.getByTestId("story").getByText("starts").first().waitFor();
  await page.getByTestId("story-play").getByText("Replay").waitFor();
  await type(page, "kubectl get pods -o wide");
  await page.getByTestId("story").getByText("starts").last().click();
  await page.mouse.move(5, SIZE.height - 5);
  await page.waitForTimeout(3000);
}

async function onCall(page: Page): Promise<void> {
  await page.emulateMedia({ colorScheme: "dark" });
  const library = new DrillLibrary("resources/drills");
  let seed = 1;
  const isWanted = ({ name, host }: Distraction): boolean => name === "apiserver-missing-ca-file" && host === "m1";
  while (!library.read("on-call", seed).incidents!.some(isWanted)) seed++;
  await page.getByTestId("view-drills").click();
  await page.getByTestId("drill-on-call").click();
  await page.getByTestId("drill-seed-show").click();
  await page.getByTestId("drill-seed").fill(String(seed));
  await page.getByTestId("drill-start").click();
  await page.getByTestId("drill-hint").waitFor({ timeout: 600_000 });
  await type(page, "clear; kubectl -n kube-system get pods -l component=kube-apiserver");
  await page.locator(".xterm-rows").first().getByText("kube-apiserver-m3").waitFor();
  await type(page, "crictl logs $(crictl ps -a -q --latest --name kube-apiserver)");
  await page.locator(".xterm-rows").first().getByText("ca.pem").first().waitFor();
  await page.mouse.move(5, SIZE.height - 5);
}

const wanted = process.argv.slice(2);

/** Takes the wanted pictures of one lab. @param options of `quorum-lab lab create` */
async function take(
  lab: string,
  options: readonly string[],
  pictures: Readonly<Record<string, (page: Page, directory: string) => Promise<void>>>,
): Promise<void> {
  const chosen = Object.entries(pictures).filter(([name]) => wanted.length === 0 || wanted.includes(name));
  if (chosen.length === 0) return;
  await withLabInBrowser(lab, options, async (page, directory) => {
    for (const [name, arrange] of chosen) {
      const path = resolve(`resources/${name}.png`);
      await arrange(page, directory);
      await page.screenshot({ path });
      process.stdout.write(`${path}: ${statSync(path).size} bytes\n`);
    }
  });
}

await take("lab", [], { welcome });
await take("lab", ["--members", "5"], { backups: backupSize, diagnosis, window: failover });
await take("lab", ["--members", "1"], { history });
await take("lab", ["--members", "1"], { "on-call": onCall });
await take("kubernetes", ["--template", "kubeadm-vip"], { "control-plane": controlPlane });
