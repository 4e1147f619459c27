// @vitest-environment happy-dom
/** The list of labs, and the pages that create a lab and open a saved lab. */
import { expect, test, vi } from "vitest";
import { CommandError } from "../../../core/contract/backend.ts";
import { type LabSummary, PLAIN_SHAPE } from "../../../core/contract/labs/state.ts";
import type { LabsPage } from "../../state/screen.svelte.ts";
import { etcdLab, NOW } from "../../testing/lab-states.ts";
import { StoredLab } from "../../testing/stored-lab.ts";
import { Ui } from "../../testing/ui.ts";

const summary = (id: string, windows: number, usedAt: number): LabSummary => ({
  ...{ id, name: id, folder: "", shape: PLAIN_SHAPE, problem: "", outside: false, bytes: 0, createdAt: 0 },
  ...{ state: "running", shown: windows > 0, windows, usedAt },
});
const LABS = [summary("lab", 1, NOW - 1_366_000), summary("left", 0, NOW - 150_000)];

async function opened(page?: LabsPage): Promise<{ ui: Ui; imported: string[] }> {
  const imported: string[] = [];
  const backend = new StoredLab(etcdLab().snapshot().state, {
    "labs.list": () => ({ labs: LABS, folder: "/labs", saved: "/saved" }),
    "labs.saved": () => ({ files: [{ name: "a.qlab", path: "/saved/a.qlab", bytes: 2048, savedAt: NOW - 9e6 }] }),
    "labs.import": ({ path }) => (imported.push(path), { id: "left", name: "left" }),
    "labs.create": () => {
      throw new CommandError("failed", "a lab named lab already exists");
    },
  });
  const ui = await Ui.open("cluster", backend);
  if (page !== undefined) ui.app.screen.dialog = { kind: "labs", page };
  await ui.advance();
  return { ui, imported };
}

async function fill(ui: Ui, testId: string, value: string): Promise<void> {
  Object.assign(ui.element(testId), { value }).dispatchEvent(new Event("input", { bubbles: true }));
  await ui.advance();
}

test("the list says in words when each lab was last used", async () => {
  const { ui } = await opened({ name: "list" });
  expect(ui.text("labs-list")).toMatch(/lab .* now .*left .* 2 minutes ago/);
});

test("a refusal of one name does not hide the problem of the next name", async () => {
  const { ui } = await opened({ name: "create" });
  await fill(ui, "lab-name", "lab");
  await ui.click("Create");
  expect(ui.text()).toContain("already exists");
  for (const name of ["a/b", "free"]) {
    await fill(ui, "lab-name", name);
    expect(ui.text()).not.toContain("already exists");
    expect(document.querySelector("dialog footer p")!.classList.contains("bad")).toBe(name === "a/b");
  }
});

test("a saved lab is opened from the list, which names its directory", async () => {
  const { ui, imported } = await opened({ name: "import" });
  expect(ui.text("saved-labs")).toMatch(/^Saved labs in \/saved a\.qlab .*, 2 hours ago$/);
  ui.element("saved-labs").querySelector("input")!.click();
  await ui.advance();
  await ui.click("Open");
  expect(imported).toEqual(["/saved/a.qlab"]);
  expect(ui.text()).toContain("Switch to left");
});

test.each(["a.qlab", "a.quorum-lab.tar.gz"])("a dropped %s is opened once the user confirms", async (name) => {
  const { ui, imported } = await opened();
  vi.stubGlobal("quorumLabFiles", { pathOf: (file: File) => `/downloads/${file.name}` });
  const dataTransfer = { types: ["Files"], files: [new File(["x"], name)], items: [] };
  window.dispatchEvent(Object.assign(new Event("drop"), { dataTransfer }));
  await ui.advance();
  expect([ui.text("lab-file"), imported]).toEqual([name, []]);
  await ui.click("Open");
  expect(imported).toEqual([`/downloads/${name}`]);
});

test.each([
  ["save", "Writing the file"],
  ["open", "Starting the lab"],
] as const)("labs.%s shows its progress, and Cancel ends it", async (name, doing) => {
  let fail!: (error: Error) => void;
  const backend = new StoredLab(etcdLab().snapshot().state, {
    "labs.list": () => ({ labs: LABS, folder: "/labs", saved: "/saved" }),
    [`labs.${name}`]: () => new Promise((_, reject) => (fail = reject)),
    "labs.progress": () => ({ done: 2, total: 5 }),
    "labs.cancel": () => (fail(new CommandError("failed", "it was canceled")), null),
  });
  const ui = await Ui.open("cluster", backend);
  ui.app.screen.dialog = { kind: "labs", page: { name, id: "left" } };
  await ui.advance();
  ui.element("lab-go").click();
  await ui.advance();
  await ui.advance(400);
  expect(ui.text()).toContain(`${doing}: 40%`);
  await ui.click("Cancel");
  expect(ui.text()).toContain("It was canceled.");
});
