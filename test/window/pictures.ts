/**
 * `npm run pictures [-- window|backups|diagnosis]`: creates the README's pictures in resources from a real run.
 * - window.png shows five members under load, just after the leader was killed, with latency on one link, because a
 *   failover shows more than an idle cluster.
 * - backups.png shows what fills the snapshot of a real cluster.
 * - diagnosis.png shows why a real cluster does not start after a power loss. It needs real etcd.
 */
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import type { Page } from "playwright-core";
import { start } from "../shell/quorum-lab.ts";
import { chromiumPath, launchChromium } from "./browser.ts";
import { powerLoss } from "./power-loss.ts";
import { addressOf } from "./program-address.ts";

const SIZE = { width: 1280, height: 800 };

if (chromiumPath === undefined)
  throw new Error("pictures need Chromium: apt-get install chromium, or CHROMIUM=/path/to/it");

async function type(page: Page, line: string, host = "m1"): Promise<void> {
  await page.getByTestId(`terminal-tab-${host}`).click();
  await page.getByTestId(`terminal-input-${host}`).focus();
  await page.keyboard.type(`${line}\n`);
}

async function failover(page: Page): Promise<void> {
  await page.emulateMedia({ colorScheme: "dark" });
  await page.getByTestId("view-cluster").click();
  const sentence = page.getByTestId("sentence");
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
    .getByRole("button", { name: /^events, staging/ })
    .hover();
}

async function diagnosis(page: Page): Promise<void> {
  await powerLoss(directory, 3);
  // The fix would show the temporary directories of this computer.
  for (const log of ["m1", "m2", "m3"].map((member) => join(directory, `${member}.log`)))
    writeFileSync(log, readFileSync(log, "utf8").replace(/\/[\w./-]*\/m\d\.etcd/g, "/var/lib/etcd"));
  await page.emulateMedia({ colorScheme: "light" });
  await page.getByTestId("view-backups").click();
  for (const tab of await page.getByRole("button", { name: /^Close etcd-/ }).all()) await tab.click();
  await page.getByTestId("backup-choose").waitFor();
  await page.getByTestId("diagnosis-show").click();
  const add = async (button: string, ...names: string[]): Promise<void> => {
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.getByText(button).click()]);
    await chooser.setFiles(names.map((name) => join(directory, name)));
    await page.getByRole("button", { name: `Remove ${names.at(-1)}`, exact: true }).waitFor();
    await page.getByTestId("diagnosis-verdict").first().waitFor();
  };
  await add("Add files...", "m1.log", "m2.log", "m3.log");
  for (const member of ["m1", "m2", "m3"]) await add("Add a directory...", member);
  await page.getByRole("button", { name: "Practice in a drill" }).waitFor();
  await page.mouse.move(5, SIZE.height - 5);
}

const PICTURES = { backups: backupSize, diagnosis, window: failover };
const wanted = process.argv.slice(2);
const directory = mkdtempSync(join(tmpdir(), "quorum-lab-picture-"));
const { child: lab } = start(["--no-open", "--members", "5", "--lab", join(directory, "lab")], {
  env: { ...process.env, XDG_DATA_HOME: join(directory, "data") },
});
lab.stderr.pipe(process.stderr);
const browser = await launchChromium();
try {
  const page = await browser.newPage({ viewport: SIZE });
  page.setDefaultTimeout(60_000);
  await page.goto(await addressOf(lab));
  await page.getByTestId("welcome-close").click();
  await page.getByTestId("sentence").getByText("5 of 5 members serving.").waitFor();
  for (const [name, arrange] of Object.entries(PICTURES)) {
    if (wanted.length > 0 && !wanted.includes(name)) continue;
    const path = resolve(`resources/${name}.png`);
    await arrange(page);
    await page.screenshot({ path });
    process.stdout.write(`${path}: ${statSync(path).size} bytes\n`);
  }
} finally {
  await browser.close();
  if (lab.exitCode === null) {
    lab.kill("SIGINT");
    await once(lab, "exit");
  }
  rmSync(directory, { recursive: true, force: true });
}
