/** The Your cluster view with the built program and the snapshots of a real cluster. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { Locator, Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { FIXTURES, fixtureBytes, TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { tar } from "../../core/recovery/backup/testing/containers.ts";
import { TestPki } from "../../core/recovery/backup/testing/pki.ts";
import { CLUSTER, put } from "../../core/recovery/backup/testing/writes.ts";
import { writeMistakes } from "../../core/recovery/backup/testing/mistakes.ts";
import { Lease } from "../../core/base/proto/gen/leasepb.ts";
import { violationsInThemes } from "./axe.ts";
import { chromiumPath } from "./browser.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

const PATIENCE = { timeout: 60_000 };
const base64 = (text: string): string => Buffer.from(text).toString("base64");

interface Exported {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string };
}

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "the Your cluster view in Chromium (apt-get install chromium; npm run build)",
  { timeout: 240_000 },
  () => {
    let files: TestBackups;
    let window: ProgramWindow;
    let page: Page;

    beforeAll(async () => {
      files = new TestBackups();
      window = await ProgramWindow.open(PATIENCE.timeout);
      ({ page } = window);
    }, 120_000);
    afterAll(async () => {
      files.close();
      await window?.close();
    }, 60_000);
    // The tests share the window. Each begins in the Overview, with no open file and no dialog.
    beforeEach(async (context) => {
      window.pictureOnFailure(context);
      if (await page.getByRole("dialog").isVisible()) await page.keyboard.press("Escape");
      await part("view-backups").click();
      await openFiles().or(part("backup-choose")).first().waitFor();
      const closers = openFiles().getByRole("button", { name: /^Close / });
      for (let left = await closers.count(); left > 0; left--) {
        await closers.first().click();
        await closers.nth(left - 1).waitFor({ state: "detached" });
      }
      await part("view-cluster").click();
      await part("cluster").waitFor();
    });

    const part = (id: string): Locator => page.getByTestId(id);
    const shows = (id: string, words: string | RegExp): Promise<void> =>
      part(id).getByText(words).filter({ visible: true }).first().waitFor();
    const choose = (name: string | RegExp): Promise<void> => page.getByRole("radio", { name, exact: true }).click();
    const rows = (): Locator => part("backup-rows").getByRole("option");
    const focused = (id: string): Promise<void> => part(id).and(page.locator(":focus")).waitFor();
    const accessible = async (): Promise<void> => expect(await violationsInThemes(page)).toEqual([]);
    const openFiles = (): Locator => page.getByRole("list", { name: "Open backups" }).getByRole("listitem");

    async function pick(id: string, path: string): Promise<void> {
      const [chooser] = await Promise.all([page.waitForEvent("filechooser"), part(id).click()]);
      await chooser.setFiles(path);
    }

    async function open(path: string): Promise<void> {
      const before = await openFiles().count();
      await window.drop(path);
      await openFiles().nth(before).and(page.locator(".current")).waitFor();
    }

    async function openFixture(name: "plain" | "later"): Promise<void> {
      await open(join(FIXTURES, `${name}.db.gz`));
      await shows("backup-badges", "will restore");
    }

    async function close(name: string): Promise<void> {
      const button = page.getByRole("button", { name: `Close ${name}`, exact: true });
      await button.click();
      await button.waitFor({ state: "detached" });
    }

    /** Searches for one object, and opens it. */
    async function find(words: string, name: string): Promise<void> {
      await choose("Objects");
      await part("backup-search").fill(words);
      await shows("backup-matches", /^1 object$/);
      await rows().filter({ hasText: name }).click();
    }

    async function save(): Promise<{ text: string; names: string[] }> {
      const text = await window.saved(() => part("backup-save").click());
      await page.keyboard.press("Escape");
      const objects = parseAllDocuments(text).map((document) => document.toJS() as Exported);
      return { text, names: objects.map(({ kind, metadata }) => `${kind}/${metadata.name}`) };
    }

    test("the palette opens the view, which invites a drop and shows the lab's terminal only on request", async () => {
      await part("terminal").waitFor();
      await page.keyboard.press("F1");
      await page.keyboard.type("go to backups\n");
      await shows("backups", "Drop an etcd backup here");
      await shows("backups", "never changed and stays on the computer that runs Quorum Lab");
      expect(await page.locator("[data-pane]:not([data-pane=views])").count()).toBe(0);
      await accessible();
      await page.keyboard.press("Control+`");
      await focused("terminal-input-m1");
      await page.keyboard.press("Control+`");
      await part("terminal").waitFor({ state: "detached" });
      await page.keyboard.press("7");
      await part("terminal").waitFor();
      await part("snapshots-backups").click();
      await part("backup-choose").waitFor();
      await page.keyboard.press("1");
      await part("cluster").waitFor();
    });

    test("a gzipped snapshot that is dropped on another view is opened and checked", async () => {
      await openFixture("plain");
      await shows("backups", "snapshot in gzip");
      expect(await part("finding-digest").isVisible()).toBe(false);
      await part("backup-passed").locator("summary").click();
      await shows("finding-digest", "passed");
      await accessible();
    });

    test("the deleted namespace is found and exported, with its Secret only on request", async () => {
      await openFixture("plain");
      await part("backup-deleted").click();
      await find("namespaces legacy", "legacy");
      await shows("backup-object", /^Deleted at revision/);
      await part("backup-export").click();
      await shows("backup-left-out", "db-password");
      await shows("backup-export-dialog", "1 Secret is left out.");
      await accessible();
      const without = await save();
      expect(without.names).toEqual(expect.arrayContaining(["Namespace/legacy", "Deployment/web", "Database/orders"]));
      expect(without.names.indexOf("Namespace/legacy")).toBeLessThan(without.names.indexOf("Deployment/web"));
      expect(without.text).toContain("bytes: 9007199254740993");
      expect(without.text).not.toMatch(/^kind: (Pod|Secret)$|^ +(deletionTimestamp|resourceVersion):/m);

      await part("backup-export").click();
      await page.getByLabel("Include Secrets").check();
      await shows("backup-included", "db-password");
      expect((await save()).text).toContain(`password: ${base64("made-up-legacy")}`);
    });

    test("all matches, and a ticked namespace, give the objects of the whole namespace", async () => {
      await openFixture("plain");
      await part("backup-deleted").click();
      await page.getByRole("combobox", { name: "Namespace" }).selectOption("legacy");
      await part("backup-export").click();
      await shows("backup-included", "18 objects in the file");
      const matches = await save();
      expect(matches.text).toMatch(/^# {3}sh -c .* plain-objects\.yaml$/m);

      await page.getByRole("combobox", { name: "Namespace" }).selectOption({ index: 0 });
      await find("namespaces legacy", "legacy");
      await part("backup-select").first().click();
      await part("backup-export").click();
      await shows("backup-included", "18 objects in the file");
      await choose("Selected (1)");
      await shows("backup-included", "18 objects in the file");
      expect((await save()).names).toEqual(["Namespace/legacy", ...matches.names]);
    });

    test("an object is exported at the revision that is shown", async () => {
      await openFixture("later");
      await find("configmaps payments settings", "settings");
      await shows("backup-yaml", 'mode: "off"');
      await part("backup-history").getByRole("option").last().click();
      await shows("backup-yaml", 'mode: "on"');
      await choose("Size");
      await choose("Objects");
      await shows("backup-yaml", 'mode: "on"');
      await part("backup-export").click();
      expect((await save()).text).toContain('mode: "on"');

      await part("backup-history").getByRole("option").first().click();
      await part("backup-export").click();
      expect(await page.getByLabel("At revision").inputValue()).toBe("");
      expect((await save()).text).toContain('mode: "off"');
    });

    test("the values of a Secret are masked until they are shown, and are masked again afterward", async () => {
      await openFixture("plain");
      const value = base64("made-up-shop");
      await find("shop db-password", "db-password");
      await shows("backup-yaml", "kind: Secret");
      expect(await page.content()).not.toMatch(new RegExp(`${value}|made-up-shop`));
      await accessible();
      await part("backup-reveal").click();
      await shows("backup-yaml", `password: ${value}`);
      await choose("Size");
      await choose("Objects");
      await shows("backup-yaml", "kind: Secret");
      expect(await page.content()).not.toContain(value);
    });

    test("by keyboard: from a cell of the treemap to its last object, and to an export of a selection", async () => {
      await openFixture("plain");
      await choose("Size");
      const cells = part("backup-treemap").getByRole("button");
      await cells.first().focus();
      await accessible();
      await page.keyboard.press("ArrowRight");
      await shows("backup-cell", /^events, staging: 1,8\d\d keys/);
      const keys = /([\d,]+) keys/.exec(await part("backup-cell").innerText())![1];
      await page.getByRole("button", { name: "Namespaces of events" }).press("Enter");
      expect(
        await part("backup-sizes")
          .getByRole("row", { name: /^staging/ })
          .innerText(),
      ).toContain(keys);
      await cells.nth(1).press("Enter");
      await shows("backup-matches", `${keys} objects`);
      await focused("backup-rows");
      await page.keyboard.press("End");
      await shows("backup-yaml", "kind: Event");
      // The list draws its last rows with the frame after it has scrolled.
      await expect.poll(() => rows().last().getAttribute("aria-selected"), PATIENCE).toBe("true");
      expect(await rows().count()).toBeLessThan(60);

      await page.getByRole("combobox", { name: "Kind" }).selectOption("configmaps");
      await shows("backup-matches", /^3 objects$/);
      await part("backup-rows").focus();
      for (const key of ["ArrowDown", "Space", "End", "Space"]) await page.keyboard.press(key);
      await shows("backups", "2 selected");
      await part("backup-export").press("Enter");
      await shows("backup-included", "settings");
      const configMaps = (await save()).names.filter((name) => name.startsWith("ConfigMap/"));
      expect(configMaps).toEqual(["ConfigMap/feature-flags", "ConfigMap/settings"]);
    });

    test("objects are exported across namespaces, by label, with what they own, and as a Helm release", async () => {
      await openFixture("plain");
      const dialog = page.getByRole("dialog");
      await choose("Objects");
      await part("backup-export").click();
      await choose("Kinds and labels");
      await dialog.getByRole("combobox", { name: "Namespace" }).selectOption("All namespaces");
      await dialog.getByRole("textbox", { name: "Kinds" }).fill("databases");
      for (const words of ["customresourcedefinitions", "payments", "staging"]) await shows("backup-included", words);
      await shows("backup-commands", /sh -c .* plain-objects\.yaml/);
      await accessible();
      await dialog.getByRole("textbox", { name: "Kinds" }).fill("deploy, svc");
      await dialog.getByLabel("Label selector").fill("app=none");
      await dialog.getByRole("alert").getByText("app=none").waitFor();
      await dialog.getByLabel("Label selector").fill("app.kubernetes.io/instance=dash");
      await shows("backup-included", "deployments.apps");
      expect(await part("backup-included").innerText()).not.toContain("replicasets");
      await dialog.getByLabel("Include owned objects").check();
      await shows("backup-included", "replicasets.apps");

      await choose("Helm release");
      await dialog.getByRole("combobox", { name: "Helm release" }).selectOption({ index: 1 });
      await dialog.getByLabel("Include Secrets").check();
      await shows("backup-included", "sh.helm.release");
      expect((await save()).names).toContainEqual(expect.stringMatching(/^Secret\/sh\.helm\.release/));
    });

    test("a second file shows what a restore would lose, also after a reload", async () => {
      await openFixture("plain");
      // Nothing of this choice of the namespace staging may reach the browser's storage.
      await choose("Size");
      await part("backup-treemap").getByRole("button").nth(1).press("Enter");
      await shows("backup-matches", /^1,8\d\d objects$/);
      await choose("Compare");
      await window.drop(join(FIXTURES, "later.db.gz"));
      await shows("backup-loss", /^Restoring plain\.db\.gz would lose \d+ added objects?, revert/);
      await part("backup-changes").getByText("settings").click();
      await shows("backup-diff", /^\+ +mode: "off"$/);
      await shows("backup-diff", /^− +mode: "on"$/);
      await accessible();
      await part("backup-changes").getByText("api-key").click();
      await shows("backup-diff", "kind: Secret");
      expect(await page.content()).not.toContain(base64("made-up"));

      await page.reload();
      await shows("backup-loss", "Restoring plain.db.gz");
      await page.getByRole("button", { name: "Swap" }).click();
      await shows("backup-loss", "Restoring later.db.gz");
      await part("view-cluster").click();
      await part("view-backups").click();
      await shows("backup-loss", "Restoring later.db.gz");
      const stored = await page.evaluate<string>("JSON.stringify([{ ...localStorage }, { ...sessionStorage }])");
      expect(stored + readFileSync(join(window.base, "data/quorum-lab/window.json"), "utf8")).not.toMatch(
        /\.db|staging|registry/,
      );
    });

    test("an object's history has its earlier values, and what each revision changed", async () => {
      await openFixture("later");
      await find("payments settings", "settings");
      await shows("backup-yaml", 'mode: "off"');
      expect(await part("backup-yaml").innerText()).not.toContain("managedFields:");
      await page.getByRole("button", { name: "Managed fields" }).click();
      await shows("backup-yaml", "managedFields:");
      await page.getByRole("button", { name: "Copy" }).click();
      await page.getByText("Copied to the clipboard.").waitFor();
      await choose("Changes");
      await shows("backup-yaml", /^− +mode: "on"$/);
      await part("backup-history").press("ArrowDown");
      await shows("backup-yaml", "no earlier revision");
      await choose("YAML");
      await shows("backup-yaml", 'mode: "on"');
      await page.reload();
      await shows("backup-matches", /^1 object$/);
      expect(await part("backup-search").inputValue()).toBe("payments settings");
    });

    test("an address with a backup's ID shows that backup", async () => {
      await openFixture("plain");
      await openFixture("later");
      const stored = await page.evaluate<string>(`sessionStorage.getItem("quorum-lab.backups" + location.hash)`);
      await page.getByRole("button", { name: "plain.db.gz", exact: true }).click();
      await part("view-cluster").click();
      const address = new URL(page.url());
      address.searchParams.set("backup", (JSON.parse(stored) as { id: string }).id);
      await page.goto(address.href);
      await page.locator("[aria-current=true]", { hasText: "later.db.gz" }).waitFor();
      await page.reload();
      await page.locator("[aria-current=true]", { hasText: "later.db.gz" }).waitFor();
      await close("later.db.gz");
      await close("plain.db.gz");
      await shows("backups", "Drop an etcd backup here");
    });

    test("a window that is opened without a backup starts with the cluster", async () => {
      const address = new URL(page.url());
      address.searchParams.delete("backup");
      await part("view-backups").click();
      await page.goto("about:blank");
      await page.goto(address.href);
      await part("cluster").waitFor();
    });

    test("an encrypted Secret is read once the configuration is supplied, also as UTF-16", async () => {
      await part("view-backups").click();
      await pick("backup-choose", join(FIXTURES, "encrypted.db.gz"));
      await shows("backup-verdict", "key1");
      await find("shop db-password", "db-password");
      await shows("backup-yaml", "encrypted");
      await part("backup-yaml").getByRole("button", { name: "Encryption keys..." }).click();
      await pick("backup-encryptionConfig", files.file("kind: Pod"));
      await page.getByRole("dialog").getByRole("alert").waitFor();
      await accessible();
      const config = readFileSync(join(FIXTURES, "encryption.yaml"), "utf8");
      await pick("backup-encryptionConfig", files.file(Buffer.from(`\uFEFF${config}`, "utf16le")));
      await page.getByRole("dialog").locator("[role=status].good").waitFor();
      await page.keyboard.press("Escape");
      await part("backup-reveal").click();
      await shows("backup-yaml", `password: ${base64("made-up-shop")}`);
      await close("encrypted.db.gz");
    });

    test("a PKI is checked from a directory, and a foreign PKI from an archive", async () => {
      const [own, other] = [new TestPki(new Date()), new TestPki(new Date())];
      const copy = join(files.directory, "kubernetes");
      for (const [name, text] of Object.entries(own.files)) {
        mkdirSync(dirname(join(copy, "pki", name)), { recursive: true });
        writeFileSync(join(copy, "pki", name), text);
      }
      await open(await files.snapshot([...CLUSTER, ...own.writes]));
      await pick("check-pki-directory", copy);
      await shows("backup-verdict", "No gap was found in the files for a rebuild");
      await pick("check-pki-files", files.file(await tar(other.files), "other.tar"));
      await shows("backup-verdict", /not enough for a rebuild: ca\.crt \(foreign\)/);
      await shows("pki-files", "foreign");
      await accessible();
      await page.getByRole("button", { name: "Remove the PKI" }).press("Enter");
      await part("pki-files").waitFor({ state: "detached" });
      await focused("check-pki-files");
    });

    test("by keyboard: two changes are undone with one script", async () => {
      const writes = ["good", "broken"].flatMap((mode) =>
        ["flags", "settings"].map((name) => put("ConfigMap", `app/${name}`, { data: { mode } })),
      );
      await open(await files.snapshot([...CLUSTER, ...writes]));
      await page.getByRole("button", { name: "See what changed" }).press("Enter");
      await part("history-rows").press("Home");
      for (const key of ["Space", "ArrowDown", "Space"]) await page.keyboard.press(key);
      await accessible();
      await page.getByRole("button", { name: "Undo 2 changes..." }).press("Enter");
      await shows("undo-step", "mode: good");
      const script = await window.saved(() => part("undo-save").press("Enter"));
      expect(script).toContain("It undoes the changes of these revisions: 7, 8.");
    });

    test("an unsupported file is explained, and a truncated one will not restore", async () => {
      await part("view-backups").click();
      await open(files.file("age-encryption.org/v1\n-> X25519 abc\n", "nightly.age"));
      await shows("backup-not-opened", "Could not open nightly.age");
      await shows("backup-not-opened", /encrypted with age/);
      await accessible();
      await close("nightly.age");
      await open(files.file(fixtureBytes("plain").subarray(0, 2_500_000), "cut.db"));
      await shows("backup-badges", "will not restore");
      await accessible();
      await choose("Objects");
      await shows("backups", "This file is damaged.");
      await close("cut.db");
    });

    test("without Kubernetes, it shows prefixes and leases, and exports a script", async () => {
      const lease = Buffer.from(Lease.encode(Lease.create({ ID: 7n, TTL: 60 })));
      const writes = [
        ["/apisix/routes/1", "old"],
        ["/apisix/routes/1", "new"],
        ["/apisix/nodes/1", "up", 7n],
      ] as const;
      const path = await files.snapshot(writes, { buckets: { lease: { ["\x07".padStart(8, "\0")]: lease } } });
      await open(path);
      await choose("Size");
      await shows("backups", "1 lease with 1 key attached");
      await part("backup-sizes").getByRole("button", { name: "/apisix/routes/", exact: true }).click();
      await part("backup-export").click();
      await shows("backup-commands", "sh keys.sh");
      await accessible();
      await page.getByLabel("At revision").fill("2");
      const script = await window.saved(() => part("backup-save").click());
      expect(script).toMatch(/^#!.*\/apisix\/routes\/1.*old/s);
      expect(script).not.toContain("/apisix/nodes/");
      await page.keyboard.press("Escape");
      await close(basename(path));
    });

    test("by keyboard: the history of a dropped data directory shows two mistakes, exports the state before, and plans an undo", async () => {
      const changes = part("history-rows").getByRole("option");
      const exportBefore = (): Promise<void> =>
        page.getByRole("button", { name: "Export as before this..." }).press("Enter");
      await writeMistakes(join(files.directory, "etcd"));
      await window.drop(join(files.directory, "etcd"));
      await page.getByRole("button", { name: "See what changed" }).press("Enter");
      await shows("history-reach", "The history reaches from revision 1");
      await part("history-bars").press("ArrowLeft");
      await shows("history-count", /^1 row$/);
      await part("history-rows").press("Home");
      await page.keyboard.press("ArrowRight");
      await changes.filter({ hasText: "prices" }).waitFor();
      await shows("backup-diff", "deletionTimestamp");
      await accessible();
      await exportBefore();
      expect((await save()).names).toEqual(["Namespace/shop", "ConfigMap/prices", "ConfigMap/stock"]);

      await part("history-bars").press("Escape");
      await page.getByRole("searchbox").fill("settings");
      await shows("history-count", /^2 rows$/);
      await part("history-rows").press("End");
      await shows("history-change", /^Created at revision 6/);
      expect(await page.getByRole("button", { name: "Export as before this..." }).count()).toBe(0);
      await page.keyboard.press("ArrowUp");
      await shows("backup-diff", "mode: broken");
      await exportBefore();
      await shows("backup-commands", "settings.yaml");
      expect((await save()).text).toContain("mode: good");

      const undo = (): Promise<void> => page.getByRole("button", { name: "Undo this change..." }).press("Enter");
      await undo();
      await shows("undo-step", "mode: good");
      await shows("undo-commands", /undo-\d+\.sh\s+--dry-run/);
      await accessible();
      expect(await window.saved(() => part("undo-save").press("Enter"))).toContain(
        '"path":"/data/mode","value":"good"',
      );
      await page.keyboard.press("Escape");
      await part("history-rows").press("End");
      await shows("history-change", /^Created at revision 6/);
      await undo();
      await shows("undo-choice", "It was written again at revision");
      expect(await part("undo-save").isDisabled()).toBe(true);
      await page.getByRole("checkbox", { name: "Undo this too" }).press("Space");
      await shows("undo-step", /Delete\s+configmaps\/settings/);
      await accessible();
      await page.keyboard.press("Escape");
      await close("Diagnosis");
      await close("etcd");
    });

    test("markup in a backup stays text, and a backup is restored in a new lab", async () => {
      const markup = "<img src=x onerror=alert(1)>";
      // With only one key, `find` would take the list before its search for the result.
      await open(
        await files.snapshot([
          [`/app/${markup}`, `<b id=injected>${markup}</b>`],
          ["/other", "value"],
        ]),
      );
      await choose("Size");
      await shows("backup-treemap", "Overhead");
      await find("app", markup);
      await shows("backup-yaml", `<b id=injected>${markup}</b>`);
      expect(await page.locator("#injected, main img").count()).toBe(0);

      await part("backup-restore").click();
      await accessible();
      await Promise.all([page.waitForEvent("load"), part("backup-restore-go").click()]);
      await shows("key-list", markup);
      await part("view-backups").click();
      await expect.poll(() => openFiles().count(), PATIENCE).toBe(1);
    });
  },
);
