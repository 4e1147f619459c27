// @vitest-environment happy-dom
/** The work that a calm or hidden window saves, and that it misses nothing. */
import { expect, test, vi } from "vitest";
import type { Change } from "../../core/contract/changes.ts";
import type { MessageMark } from "../../core/contract/raft/state.ts";
import { untilNextSecond } from "../../core/contract/window/routine.ts";
import { WindowSession } from "../../core/lab/ui-server/window-session.ts";
import { etcdLab, NOW } from "../testing/lab-states.ts";
import { StoredLab } from "../testing/stored-lab.ts";
import { Ui } from "../testing/ui.ts";
import { setHidden } from "../testing/visibility.ts";
import { AFTER_CHANGE_MS, AFTER_INPUT_MS, UNSEEN_AFTER_MS } from "./activity.svelte.ts";

const keys = (key: string): Change => ({ type: "keys", revision: 9, keys: [btoa(key)] });

async function calmWindow(): Promise<{ ui: Ui; lab: StoredLab }> {
  const lab = new StoredLab(etcdLab().state);
  const ui = await Ui.open("cluster", lab);
  await ui.advance(AFTER_INPUT_MS);
  await ui.advance(untilNextSecond(Date.now()) + 10);
  expect(ui.app.activity.isCalm).toBe(true);
  return { ui, lab };
}

/** An append from m1 to m2, as a lab reports it. */
function append(): MessageMark {
  const lab = etcdLab();
  const marks: MessageMark[] = [];
  lab.subscribe(({ changes }) => marks.push(...changes.flatMap((one) => (one.type === "messages" ? one.marks : []))));
  lab.write("/a", "1");
  lab.step();
  return marks.find(({ type, to }) => type === "MsgApp" && to === "m2")!;
}

test("a snapshot replaces the updates that wait, and later updates follow it without a gap", () => {
  const lab = new StoredLab(etcdLab().state);
  const frames: string[] = [];
  const session = new WindowSession(lab, (frame) => "seq" in frame && frames.push(`${frame.type} ${frame.seq}`));
  session.start();
  void session.receive({ type: "command", id: 1, name: "window.pace", args: { pace: "calm" } });
  lab.send(keys("/registry/leases/a"));
  lab.send(keys("/a"));
  lab.send(keys("/registry/leases/a"));
  session.resync();
  lab.send(keys("/a"));
  session.close();
  expect(frames).toEqual(["snapshot 0", "changes 1", "snapshot 3", "changes 4"]);
});

test("a calm window gets ten routine updates a second together, and shows the last one", async () => {
  const { ui, lab } = await calmWindow();
  const member = ui.app.lab.members[1]!;
  const states = new Set([ui.app.lab.state]);
  for (let commit = 2001; commit <= 2030; commit++) {
    lab.send({ type: "member", member: { ...member, raft: { ...member.raft!, commit } } }, keys("/registry/leases/a"));
    await ui.advance(100);
    states.add(ui.app.lab.state);
  }
  expect(states.size - 1).toBe(3);
  expect(ui.text("member-m2")).toContain("commit 2,030");
});

test.each<[string, (lab: StoredLab, ui: Ui) => unknown]>([
  ["a write", (lab) => lab.send(keys("/shop/carts/1"))],
  ["a terminal's output", (lab) => lab.send({ type: "terminal.output", id: "t1", data: "OK" })],
  ["a change of the faults", (lab) => lab.send({ type: "faults", faults: [] })],
  ["a key press", () => document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "Shift", bubbles: true }))],
  ["the pointer", (_, ui) => ui.element("node-m1").dispatchEvent(new PointerEvent("pointermove", { bubbles: true }))],
])("%s ends the calm for a while", async (_, act) => {
  const { ui, lab } = await calmWindow();
  act(lab, ui);
  await ui.advance();
  expect(ui.app.activity.isCalm).toBe(false);
  await ui.advance(AFTER_INPUT_MS);
  expect(ui.app.activity.isCalm).toBe(true);
});

test("neither presenter mode nor slow motion is calm", async () => {
  const { ui, lab } = await calmWindow();
  ui.app.screen.presenting = true;
  expect(ui.app.activity.isCalm).toBe(false);
  ui.app.screen.presenting = false;
  const fault = { id: "slow", kind: "slow-motion", host: "", to: "", amount: 10, since: NOW, text: "slow" } as const;
  lab.send({ type: "faults", faults: [fault] });
  await ui.advance(AFTER_CHANGE_MS);
  lab.send({ type: "messages", marks: [append()], unsampled: 0 });
  await ui.advance(1000);
  expect(ui.app.activity.isCalm).toBe(false);
});

test("a calm ring moves one message per direction every three seconds, in hops", async () => {
  const { ui, lab } = await calmWindow();
  ui.app.preferences.set("moving", true);
  const mark = append();
  const places = new Map<Element, Set<string>>();
  for (let id = 1; id <= 55; id++) {
    lab.send({ type: "messages", marks: [{ ...mark, id }], unsampled: 0 });
    await ui.advance(100);
    for (const flight of document.querySelectorAll<HTMLElement>(".flight"))
      places.set(flight, (places.get(flight) ?? new Set<string>()).add(flight.style.transform));
  }
  expect([...places.values()].map(({ size }) => size)).toEqual([4, 4]);
});

test("the message that ends the calm is drawn at once", async () => {
  const { ui, lab } = await calmWindow();
  lab.send({ type: "messages", marks: [append()], unsampled: 0 });
  await ui.advance();
  expect(ui.names(".flights > *")).toEqual([]);
  lab.send(keys("/a"));
  await ui.advance();
  expect(ui.names(".flights > *")).toEqual(["append 1181"]);
});

test("a window that stays hidden tells the lab, ends its subscriptions, and is current when it is shown", async () => {
  const lab = etcdLab();
  const [subscribe, execute] = [vi.spyOn(lab, "subscribe"), vi.spyOn(lab, "execute")];
  const isHidden = (): unknown => (subscribe.mock.lastCall as unknown[])[1];
  const looks = (): unknown[] =>
    execute.mock.calls.flatMap(([name, args]) => (name === "view.look" ? (args as { on: boolean }).on : []));
  const ui = await Ui.open("snapshots", lab);
  setHidden(true);
  await ui.advance(UNSEEN_AFTER_MS / 2);
  expect([isHidden(), looks()]).toEqual([false, [true]]);
  await ui.advance(UNSEEN_AFTER_MS / 2);
  expect([isHidden(), looks()]).toEqual([true, [true, false]]);

  execute.mockClear();
  await ui.advance(UNSEEN_AFTER_MS);
  expect(execute).not.toHaveBeenCalled();

  await lab.execute("member.kill", { host: "m3" });
  setHidden(false);
  await ui.advance(0);
  expect([isHidden(), looks()]).toEqual([false, [true]]);
  expect(ui.text("sentence")).toMatch(/^2 of 3 members serving/);
  expect(ui.app.lab.state).toEqual(lab.state);
});
