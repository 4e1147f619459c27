// @vitest-environment happy-dom
/** What the frame offers and suggests in a drill and in a lesson. */
import { expect, test } from "vitest";
import type { DrillView } from "../../core/contract/drills/state.ts";
import type { ActiveFault } from "../../core/contract/faults/state.ts";
import { allActions } from "../actions/index.ts";
import ActiveFaults from "../frame/ActiveFaults.svelte";
import { handleShortcut } from "../shortcuts.ts";
import { etcdLab, NOW } from "../testing/lab-states.ts";
import { StoredLab } from "../testing/stored-lab.ts";
import { Ui } from "../testing/ui.ts";

const off = (host: string, since: number): ActiveFault => ({
  ...{ id: host, kind: "powered-off", host, to: "", amount: 0, since, text: `${host} is off` },
});

/** The lab has a fault of the drill's setup on m1, and a fault of the learner on m2. */
async function open(
  id: string,
  task = "",
  mount = (lab: StoredLab) => Ui.open("timeline", lab),
): Promise<{ ui: Ui; heals: () => Promise<boolean[]> }> {
  const { state } = etcdLab();
  const drill = { id, task, phase: "open", startedAt: NOW } as DrillView;
  let healed = false;
  const lab = new StoredLab(
    { ...state, lab: { ...state.lab, id }, timeline: [], faults: [off("m1", NOW - 1), off("m2", NOW + 1)] },
    {
      "fault.heal": () => ((healed = true), null),
      "drill.now": ({ after }) => (after < 0 ? { version: 0, drill, exam: null } : new Promise<never>(() => undefined)),
    },
  );
  const ui = await mount(lab);
  /** by the button, the palette and the shortcut */
  const heals = async (): Promise<boolean[]> => {
    handleShortcut(ui.app, new KeyboardEvent("keydown", { key: "h" }));
    await ui.advance();
    return [ui.text().includes("Heal 2 faults"), allActions(ui.app).some(({ id }) => id === "heal"), healed];
  };
  return { ui, heals };
}

const undos = (ui: Ui): string[] => allActions(ui.app).flatMap(({ id }) => (id.startsWith("undo-") ? id : []));

test("the user's own lab has Heal and suggests commands", async () => {
  const { ui, heals } = await open("own");
  expect(await heals()).toEqual([true, true, true]);
  expect(undos(ui)).toEqual(["undo-m1", "undo-m2"]);
  expect(ui.text()).toContain("systemctl restart etcd");
});

test("a drill has no Heal and no suggestion, and only the learner's fault can be undone", async () => {
  const { ui, heals } = await open("drill~1", "m1 is lost. Do not heal the lab's faults.");
  expect(await heals()).toEqual([false, false, false]);
  expect(undos(ui)).toEqual(["undo-m2"]);
  expect(ui.text()).not.toContain("systemctl");
});

test("in a drill, the list of faults has no Undo for the scenario", async () => {
  const { ui } = await open("drill~1", "", (lab) => Ui.mount(ActiveFaults, lab));
  expect(ui.text()).toMatch(/m1 is off (?!.*Undo.*m2).*m2 is off .*Undo/);
});

test.each(["Then click **Heal**.", "Run `fault heal`."])("a drill has Heal if its task says: %s", async (task) => {
  expect(await (await open("drill~1", task)).heals()).toEqual([true, true, true]);
});

test("a lesson has Heal only while its step asks for it, and no suggestion", async () => {
  const { ui, heals } = await open("lesson~1");
  ui.app.screen.parts = null;
  expect(await heals()).toEqual([false, false, false]);
  ui.app.screen.lessonAsksForHeal = true;
  expect(await heals()).toEqual([true, true, true]);
  expect(ui.text()).not.toContain("systemctl");
});
