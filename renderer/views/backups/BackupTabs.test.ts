// @vitest-environment happy-dom
/** The Check, Objects and History tabs of an open backup, and their dialogs. */
import { expect, onTestFinished, test, vi } from "vitest";
import { GIVEN_BYTES_MAX, GIVEN_FILE_BYTES_MAX, GIVEN_FILES_MAX } from "../../../core/contract/backups/given-files.ts";
import type { BackupSummary, CheckReport } from "../../../core/contract/backups/report.ts";
import type { TimelineRow } from "../../../core/contract/backups/timeline.ts";
import type { UndoPlan } from "../../../core/contract/backups/undo.ts";
import type { Args } from "../../../core/contract/commands.ts";
import { handleShortcut } from "../../shortcuts.ts";
import { etcdLab } from "../../testing/lab-states.ts";
import { StoredLab } from "../../testing/stored-lab.ts";
import { Ui } from "../../testing/ui.ts";
import { keysViewText } from "../../text/views/keys.ts";
import { capitalized } from "../../text/wording.ts";
import BackupsView from "./BackupsView.svelte";
import { readChosen } from "./given-files.ts";

const NOON = "2027-01-05T12:27:00.000Z";
const time = { estimate: NOON, earliest: NOON, latest: NOON };
const summary: BackupSummary = {
  file: { name: "etcd", bytes: 1, modifiedAt: NOON, kind: "snapshot", containers: [], entry: "" },
  ...{ digest: "valid", etcdVersion: "3.6", revision: 9, compactRevision: 0, keys: 2, databaseBytes: 1 },
  ...{ prefixes: ["/registry"], damaged: false },
};
const report: CheckReport = {
  ...{ restores: true, verdict: "Will restore. Also keep: the PKI.", keep: ["the PKI"] },
  ...{ backup: summary, findings: [] },
};
const named = (name: string) => ({ key: `/registry/secrets/app/${name}`, resource: "secrets", namespace: "app", name });
const rows = [8, 7].map((id): TimelineRow => ({
  ...named(`s${id}`),
  id,
  revision: id,
  time,
  change: "changed",
  manager: "",
  cascade: 0,
  parent: null,
}));
const script = { file: "u.sh", dryRun: "sh u.sh --dry-run", apply: "sh u.sh", takeBack: "sh u.sh --take-back" };
const PLAN: UndoPlan = {
  ...{ changes: [], steps: [], choices: [], leftAlone: [], unreadable: 0, warnings: [], notes: [], related: [] },
  script: { ...script, takesBack: "all" },
};

function mount(replies: ConstructorParameters<typeof StoredLab>[1] = {}): Promise<Ui> {
  const backup = {
    ...({ id: "b1", name: "etcd", state: "ready", error: "", progress: null } as const),
    ...{ hasEncryptionConfig: false, hasToken: false, olderSnapshot: null },
  };
  const diagnosis = { inputs: [], platform: null, diagnosis: null, salvage: null };
  const reach = { from: { revision: 1, time }, to: { revision: 9, time }, unknownObjects: 0, notes: [] };
  const bars = [{ start: Date.parse(NOON), end: Date.parse(NOON) + 1000, changes: 2, deletions: 0 }];
  const counted = { leases: 0, events: 0, statusUpdates: 0 };
  return Ui.mount(
    BackupsView,
    new StoredLab(etcdLab().state, {
      "backups.list": () => ({ backups: [backup], diagnosis }),
      "backups.check": () => ({ report }),
      "backups.timeline": () => ({ overview: { reach, axis: "time", bars, namespaces: [], counted } }),
      "backups.changes": () => ({ rows, total: rows.length }),
      "backups.diffChange": () => ({ diff: "" }),
      ...replies,
    }),
  );
}

/** Opens the undo of the newest change. @returns the revisions of each request */
async function undo(plan: Partial<UndoPlan>): Promise<{ ui: Ui; asked: (readonly number[])[] }> {
  const asked: (readonly number[])[] = [];
  const ui = await mount({
    "backups.undo": ({ revisions }) => (asked.push(revisions), { plan: { ...PLAN, ...plan }, script: "" }),
    "backups.unlock": () => null,
  });
  await ui.click("See what changed");
  await ui.click(/s8/);
  await ui.click("Undo this change...");
  return { ui, asked };
}

function fileAt(path: string, content: string): File {
  const file = new File([content], path.split("/").at(-1)!);
  return Object.defineProperty(file, "webkitRelativePath", { value: path.includes("/") ? path : "" });
}

/** Answers the file picker that a button opens. */
async function choose(ui: Ui, button: string, files: readonly File[]): Promise<void> {
  const picker = vi.spyOn(HTMLInputElement.prototype, "click").mockImplementation(function (this: HTMLInputElement) {
    Object.defineProperty(this, "files", { value: files }).dispatchEvent(new Event("change"));
  });
  await ui.click(button);
  picker.mockRestore();
}

test("a chosen PKI is checked, and can be removed", async () => {
  let used: Args<"backups.useFiles"> | undefined;
  const pki = {
    path: "pki",
    complete: false,
    files: [{ name: "ca.key", result: "foreign", detail: "is another cluster's" }],
  } as const;
  const ui = await mount({
    "backups.useFiles": (args) => ((used = args), null),
    "backups.check": () => ({
      report: used?.given ? { ...report, pki, verdict: `${report.verdict} It has a gap.` } : report,
    }),
  });
  await choose(ui, "Choose a directory with the PKI", [fileAt("pki/ca.key", "key")]);
  expect(used).toEqual({
    id: "b1",
    purpose: "pki",
    given: { directory: "pki", files: [{ name: "ca.key", content: btoa("key") }] },
  });
  expect(ui.text("backup-verdict")).toContain("Will restore. It has a gap.");
  expect(ui.text("pki-files")).toMatch(/foreign\s*ca\.key is another cluster's/);
  await ui.click("Remove the PKI");
  expect(ui.text()).not.toContain("ca.key");
});

test("a backup of K3s is offered no check of kubeadm's PKI", async () => {
  const ui = await mount({ "backups.check": () => ({ report: { ...report, platform: { id: "k3s", from: "" } } }) });
  expect(ui.text("check-inputs")).toContain("Configuration");
  expect(ui.text("check-inputs")).not.toContain("PKI");
});

test("a directory's large files are not sent, and too much is refused", async () => {
  const database = fileAt("kubernetes/tmp/db", "x".repeat(GIVEN_FILE_BYTES_MAX + 1));
  expect((await readChosen([database])).files).toEqual([{ name: "tmp/db", content: null }]);
  const many = Array.from({ length: GIVEN_FILES_MAX + 1 }, (_, at) => fileAt(`home/${at}`, ""));
  await expect(readChosen(many)).rejects.toThrow("home has more than 1,000 files");
  const locked = Object.assign(fileAt("pki/ca.key", ""), { arrayBuffer: () => Promise.reject(new Error("denied")) });
  await expect(readChosen([locked])).rejects.toThrow("pki/ca.key cannot be read");
  const ui = await mount();
  await choose(ui, "Choose a tar archive with the PKI", [fileAt("all.tar", "x".repeat(GIVEN_BYTES_MAX + 1))]);
  expect(ui.text("check-inputs")).toContain("That is more than 2.4 MB. Unpack any archive");
});

test("several rows are undone together", async () => {
  const { ui, asked } = await undo({});
  await ui.click("Close");
  for (const box of document.querySelectorAll<HTMLElement>("[data-testid=backup-select]")) box.click();
  await ui.advance();
  await ui.click("Undo 2 changes...");
  expect(asked).toEqual([[8], [7, 8]]);
  expect(ui.text()).toContain("Undo the changes at revisions 7 and 8");
});

test("Escape is left to the dialog, even if something is selected in the lab", async () => {
  const { ui } = await undo({});
  ui.app.screen.selection = { kind: "member", host: "m1" };
  const escape = new KeyboardEvent("keydown", { key: "Escape", cancelable: true });
  handleShortcut(ui.app, escape);
  expect(escape.defaultPrevented).toBe(false);
});

test("an undo adds the revision that its plan advises", async () => {
  const { ui, asked } = await undo({ related: [9] });
  await ui.click("Add revision 9 to this undo");
  expect(asked).toEqual([[8], [8, 9]]);
});

test.each([
  ["all", /--take-back$/],
  ["some", /--take-back.*keeps the objects that the undo created/],
  ["none", /^(?!.*--take-back).*cannot take this undo back/],
] as const)("an undo says that it can take back %s of its steps", async (takesBack, text) => {
  const { ui } = await undo({ script: { ...script, takesBack } });
  expect(ui.text("undo-dialog")).toMatch(text);
});

test("the undo of an encrypted Secret takes the keys, and is planned again", async () => {
  const { ui, asked } = await undo({ unreadable: 1, leftAlone: [{ ...named("s8"), reason: "encrypted with aescbc" }] });
  ui.element("undo-dialog").querySelector<HTMLElement>("button[aria-haspopup]")!.click();
  await ui.advance();
  await choose(ui, "Choose a file with the encryption configuration", [fileAt("encryption.yaml", "keys")]);
  expect(asked).toEqual([[8], [8]]);
});

test("the history and the backend's sentences are in the same named zone", async () => {
  vi.stubEnv("TZ", "Asia/Tokyo");
  onTestFinished(() => void vi.unstubAllEnvs());
  const reason = "It was written again at revision 9 (2027-01-05 12:27:07 UTC ±3s).";
  const { ui } = await undo({
    choices: [{ ...named("s8"), id: "c", kind: "conflict", field: "", reason, chosen: false }],
  });
  expect(ui.text()).toContain("inferred time (UTC+9)");
  expect(ui.text("history-rows")).toContain("01-05 21:27:00 ±0s");
  expect(ui.text("history-change")).toContain("(2027-01-05 21:27:00 UTC+9 ±0s)");
  expect(ui.text("undo-choice")).toContain("(2027-01-05 21:27:07 UTC+9 ±3s)");
});

test.each(["-1", "1.5", "0"])("an export explains that %s is no revision, and sends nothing", async (typed) => {
  const { ui } = await undo({});
  await ui.click("Close");
  await ui.click("Export as before this...");
  const field = document.querySelector<HTMLInputElement>("input[type=number]")!;
  field.value = typed;
  field.dispatchEvent(new Event("input", { bubbles: true }));
  await ui.advance(1000);
  expect(ui.text("backup-export-dialog")).toContain("A revision is a whole number from 1 up.");
  expect(ui.element("backup-save")).toHaveProperty("disabled", true);
});

test("an error keeps the spelling of the name with which it begins", async () => {
  const names = ["flip.db: Will not restore", "backup: it is empty", "member/snap/db is empty", "m1 is down"];
  expect(names.map(capitalized)).toEqual(names);
  expect(capitalized("the file is empty.")).toBe("The file is empty.");
  const ui = await mount({ "backups.check": () => Promise.reject(new Error("etcd has changed or moved")) });
  expect(ui.text()).toContain("etcd has changed or moved");
});

test("a diff counts one unchanged line in the singular", () => {
  expect([1, 2].map(keysViewText.sameLines)).toEqual(["1 unchanged line", "2 unchanged lines"]);
});
