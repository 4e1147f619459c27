/** A lab that holds a copy of a backup says so, and warns before that data is copied to another place. */
import { mkdirSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { LabCatalog } from "../../core/lab/index.ts";
import { RealEtcdChoices } from "../../core/lab/real-etcd/choices.ts";
import { TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { planLab } from "../../core/rehearsal/lab/index.ts";
import { quorumLab } from "../shell/quorum-lab.ts";
import { violationsInThemes } from "../window/axe.ts";
import { chromiumPath } from "../window/browser.ts";
import { programIsBuilt, ProgramWindow } from "../window/program-window.ts";
import { cluster, etcdctl, openLab, run, SLOW, startAndWait } from "./lab-harness.ts";

const NOTICE = "holds a full copy of the data in a backup";
const files = new TestBackups();
const at = (name: string): string => join(files.directory, name);
const catalog = new LabCatalog({
  directory: at("labs"),
  saved: at("saved"),
  version: "0",
  now: Date.now,
  realEtcd: new RealEtcdChoices(at("choices")),
});
const plan = planLab({
  profile: cluster({
    service: { form: "environment", path: "/opt/etcd.env", unit: "store", user: "etcd" },
    controlPlane: null,
  }),
  databaseBytes: 0,
  realEtcd: undefined,
  encryptionConfig: undefined,
});
const env = { ...process.env, HOME: at("home"), XDG_DATA_HOME: at("home") };
const command = (...args: string[]) => quorumLab([...args, "--labs", at("labs")], { env });
let read: string;

beforeAll(async () => {
  const directory = at("first");
  const lab = await openLab(directory, { shape: plan.shape });
  try {
    const member = plan.configure(lab).members[0]!;
    await startAndWait(lab, false);
    await run(lab, "m1", `${etcdctl(member)} put greeting hello`);
    read = `${etcdctl({ ...member, clientUrl: "https://127.0.0.1:2379" })} get greeting`;
    expect(() => catalog.adopt(directory, "Production")).toThrow("already open");
  } finally {
    await lab.close();
  }
  expect(catalog.adopt(directory, "Production")).toBe("production");
}, SLOW.timeout);
afterAll(() => files.close());

it("remembers the real etcd of a lab that is kept", SLOW, async () => {
  const release = { directory: at("etcd"), hosts: [], version: "3.6.17" };
  for (const directory of ["second", "third"]) await (await openLab(at(directory), { shape: plan.shape })).close();
  const namesake = catalog.adopt(at("second"), "Staging");
  const id = catalog.adopt(at("third"), "Staging", [release]);
  expect((await catalog.list(() => false)).find((lab) => lab.id === id)).toMatchObject({
    name: "Staging (2)",
    realEtcd: [release],
  });
  await catalog.delete(id, "Staging (2)");
  await catalog.delete(namesake, "Staging");
});

it("warns on the command line, writes owner-only files, and keeps the marker in copies", SLOW, async () => {
  mkdirSync(at("export"), { mode: 0o755 });
  const archive = at("saved.qlab");
  for (const args of [
    ["clone", "production", "clone"],
    ["save", "production", archive],
    ["open", archive],
    ["export", "production", "--to", "compose", at("export")],
  ])
    expect(await command("lab", ...args), args[0]).toMatchObject({
      code: 0,
      stderr: expect.stringContaining(NOTICE) as string,
    });
  const copies = ["clone", "production-2"].map((id) => catalog.directoryOf(id));
  for (const directory of copies)
    expect(JSON.parse(readFileSync(join(directory, "lab.json"), "utf8"))).toMatchObject({
      version: 7,
      shape: { rehearsal: true },
    });
  const exported = readdirSync(at("export")).map((name) => join(at("export"), name));
  if (process.platform !== "win32")
    for (const path of [archive, at("export"), ...exported, ...copies])
      expect(statSync(path).mode & 0o077, path).toBe(0);
  expect((await command("lab", "list")).stdout.match(/full copy of a backup/g)).toHaveLength(3);

  // The clone has other addresses than the files of its hosts name.
  const clone = await openLab(copies[0]!, {
    otherBlocks: catalog.otherBlocks("clone"),
    published: [{ address: "127.0.0.1", port: 0, host: "m1", hostPort: 2379 }],
  });
  onTestFinished(() => clone.close("discard"));
  await startAndWait(clone, false);
  expect(await run(clone, "m1", read)).toBe("greeting\nhello\n");
  expect(clone.notices).toEqual([expect.stringContaining(NOTICE), expect.stringContaining("published ports")]);
  expect(JSON.stringify(clone.snapshot().state.timeline)).toContain(NOTICE);
});

it.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "warns in the UI (apt-get install chromium; npm run build)",
  SLOW,
  async (context) => {
    const window = await ProgramWindow.open(60_000, () => ["--labs", at("labs"), "--lab", "production"]);
    onTestFinished(() => window.close());
    window.pictureOnFailure(context);
    const { page } = window;
    const dialog = page.getByRole("dialog");
    await page.getByTestId("lab-menu").click();
    await page.getByRole("menuitem", { name: "All labs..." }).click();
    await dialog.getByRole("option", { selected: true }).getByText("backup data").waitFor();
    await dialog.getByText(`Production ${NOTICE}`).waitFor();
    expect(await violationsInThemes(page)).toEqual([]);
    for (const [action, copy] of [
      ["clone", "clone"],
      ["save", "file"],
    ]) {
      await page.getByTestId(`labs-${action!}`).click();
      await dialog.getByText(`So will the ${copy!}`).waitFor();
      await dialog.getByRole("button", { name: "Back" }).click();
    }
    await page.keyboard.press("Escape");
    await dialog.waitFor({ state: "hidden" });
    await page.getByTestId("rewind").click();
    await page.getByTestId("rewind-save").click();
    await dialog.getByText(NOTICE).waitFor();
    expect(await page.getByTestId("leave-keys").isChecked()).toBe(true);
  },
);
