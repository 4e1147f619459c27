// @vitest-environment happy-dom
/** The time strip of a window that connects after a restore, or to a lab that was closed for a week. */
import { expect, test } from "vitest";
import type { TimelineEvent } from "../../core/contract/timeline/state.ts";
import { etcdLab, NOW } from "../testing/lab-states.ts";
import { StoredLab } from "../testing/stored-lab.ts";
import { Ui } from "../testing/ui.ts";

const WEEK = 7 * 86_400_000;
const { state } = etcdLab().snapshot();
const { term } = state.members[0]!.raft!;

function event(at: number, more: Partial<TimelineEvent>): TimelineEvent {
  return { id: at, at, host: "m1", kind: "leader", term, text: "", tone: "good", what: "", peer: "", ...more };
}
const elected = (at: number, inTerm = term): TimelineEvent => event(at, { what: "leader-elected", term: inTerm });

/** Each element's title, start and width, in percent of the strip. */
function drawn(selector: string): string[] {
  const percent = (value: string): number => Math.round(Number.parseFloat(value || "0"));
  return [...document.querySelectorAll<HTMLElement>(selector)].map(
    ({ title, style }) => `${title} ${percent(style.left)}+${percent(style.width)}`,
  );
}

test("a restored cluster has its leader, although its term is lower", async () => {
  const down = event(NOW - 60_000, { kind: "process", what: "down", tone: "plain" });
  const timeline = [elected(NOW - 100_000, term + 1), down, elected(NOW - 50_000)];
  await Ui.openMainWindow(new StoredLab({ ...state, timeline }));
  expect(drawn(".terms i")).toEqual([
    `term ${term + 1} 0+40`,
    `term ${term + 1}, no leader 40+10`,
    `term ${term} 50+50`,
  ]);
});

test("a closed week is a break in the strip, and the incident before it can be reached and saved", async () => {
  const [closedAt, reopenedAt] = [NOW - WEEK - 40_000, NOW - 40_000];
  const cut = { kind: "fault", peer: "m2" } as const;
  const timeline = [
    elected(closedAt - 60_000, term - 1),
    event(closedAt - 30_000, { ...cut, what: "link-fault", tone: "bad" }),
    event(closedAt - 20_000, { ...cut, what: "mended" }),
    event(reopenedAt, { host: "", kind: "note", tone: "plain", closedAt }),
    elected(reopenedAt + 2000),
  ];
  const segments = [
    { id: 1, from: closedAt - 60_000, to: closedAt },
    { id: 2, from: reopenedAt, to: NOW },
  ];
  const lab = new StoredLab({ ...state, timeline }, { "recording.span": () => ({ segments, bytes: 0, commands: [] }) });
  const ui = await Ui.openMainWindow(lab);
  expect(drawn(".terms i")).toEqual([
    `term ${term - 1} 0+60`,
    `term ${term - 1}, no leader 60+2`,
    `term ${term} 62+38`,
  ]);
  expect(drawn(".break")).toEqual(["The lab was closed for 7 days 60+0"]);
  expect(drawn(".stroke")).toEqual([" 30+10"]);
  expect(ui.element("scrub").getAttribute("aria-valuemax")).toBe("100");
  ui.app.screen.dialog = { kind: "save-recording", format: "replay" };
  await ui.advance();
  expect(ui.text("save-span")).toMatch(/^01:12/);
});
