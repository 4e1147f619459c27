import { describe, expect, it } from "vitest";
import type { LabMessage } from "../../base/probe/channel.ts";
import type { HeldMessageRecord } from "../../base/probe/records.ts";
import { StepMode } from "./step-mode.ts";

const heldMessage = (number: number, more: Partial<HeldMessageRecord> = {}): HeldMessageRecord => ({
  kind: "letter",
  at: number,
  letter: number,
  fate: "waiting",
  type: "MsgApp",
  to: "a2",
  term: 2,
  logTerm: 2,
  index: 5,
  entries: [],
  entryCount: 0,
  commit: 4,
  reject: false,
  ...more,
});

function make(): { mail: StepMode; sent: [string, LabMessage][]; ids: () => string[] } {
  const sent: [string, LabMessage][] = [];
  const mail = new StepMode({
    hosts: ["m1", "m2"],
    send: (host, word) => sent.push([host, word]),
    onChange: () => undefined,
  });
  return { mail, sent, ids: () => mail.view().letters.map((one) => one.id) };
}

describe("the message queue of step mode", () => {
  it("lists the messages that members hold and have not delivered or dropped, in order", () => {
    const { mail, ids } = make();
    mail.accept("m1", heldMessage(1));
    mail.accept("m2", heldMessage(1));
    mail.accept("m1", heldMessage(2));
    mail.accept("m1", heldMessage(1, { fate: "delivered" }));
    expect(ids()).toEqual(["m2/1", "m1/2"]);
    mail.lost("m1");
    expect(ids()).toEqual(["m2/1"]);
  });
  it("sends decisions to the holding member in order, and lists a message until that confirms", () => {
    const { mail, sent, ids } = make();
    for (const number of [1, 2]) mail.accept("m1", heldMessage(number));
    mail.accept("m2", heldMessage(9));
    mail.settle(["m1/2", "m2/9", "m1/1"], "delivered");
    expect(sent).toEqual([
      ["m1", { type: "letters", letters: [2], fate: "delivered" }],
      ["m2", { type: "letters", letters: [9], fate: "delivered" }],
      ["m1", { type: "letters", letters: [1], fate: "delivered" }],
    ]);
    expect(ids()).toHaveLength(3);
    expect(() => mail.settle(["m1/77"], "dropped")).toThrow("message m1/77 is not held");
  });
  it("pauses all clocks together, and advances them only while they are paused", () => {
    const { mail, sent } = make();
    expect(() => mail.ticks("m1", 1)).toThrow("step mode is off");
    mail.step(true);
    mail.ticks("m2", "timer");
    mail.ticks("", 3);
    expect(sent).toEqual([
      ["m1", { type: "step", on: true }],
      ["m2", { type: "step", on: true }],
      ["m2", { type: "ticks", count: "timer" }],
      ["m1", { type: "ticks", count: 3 }],
      ["m2", { type: "ticks", count: 3 }],
    ]);
  });
});
