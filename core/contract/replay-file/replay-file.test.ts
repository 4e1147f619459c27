import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { openRecording, readPackedSegment } from "../recording/file.ts";
import type { Segment } from "../recording/state.ts";
import type { RecordedChange } from "../changes.ts";
import { Replay, withTail } from "../recording/replay.ts";
import type { LabState } from "../state.ts";
import { visibleText } from "../terminals/text.ts";
import { typedSession } from "../testing/typed-session.ts";
import { makeReplay, type ReplayOptions } from "./replay-file.ts";
import { RECORDING_START } from "./template.ts";

const TEMPLATE = `<body>${RECORDING_START}</script></body>`;
const TOKEN = "hush12.hush456789abhush";
const FRAMES_PER_SEGMENT = 7;

const state: LabState = {
  lab: { name: "lab", folder: "", version: "0", startedAt: 0 },
  members: [],
  faults: [],
  mail: { stepping: false, letters: [] },
  logs: [],
  timeline: [],
  services: [{ host: "m1", name: "etcd", active: "active", detail: "" }],
  terminals: [{ id: "t1", host: "m1" }],
};

const outputs = (chunks: readonly string[]): RecordedChange[] =>
  chunks.map((data) => ({ type: "terminal.output", id: "t1", data }));

const event = (text: string): RecordedChange => ({
  type: "timeline",
  events: [{ id: 1, at: 0, host: "", kind: "note", term: 0, text, tone: "plain", what: "", peer: "" }],
});

/** One change per millisecond, in segments so short that every secret is split between several of them. */
async function replayOf(changes: readonly RecordedChange[], options: Partial<ReplayOptions> = {}) {
  const segments: Segment[] = [];
  let terminals = {};
  for (let at = 0; at < changes.length; at += FRAMES_PER_SEGMENT) {
    const own = changes.slice(at, at + FRAMES_PER_SEGMENT);
    const frames = own.map((change, index) => ({ at: at + index, changes: [change] }));
    segments.push({ key: { at, state, terminals }, frames });
    terminals = own.reduce(withTail, terminals);
  }
  const spans = segments.map(({ key, frames }, id) => ({ id, from: key.at, to: frames.at(-1)!.at }));
  const page = await makeReplay(
    { span: async () => ({ segments: spans }), read: async (id) => segments[id]! },
    {
      ...{ lab: "lab", product: "0", note: "", leftOut: [], from: 0, to: changes.length },
      ...{ template: TEMPLATE, secrets: [], ...options },
    },
    () => undefined,
  );
  const bytes = Buffer.from(page.slice(page.indexOf(RECORDING_START) + RECORDING_START.length, -16), "base64");
  const opened = await openRecording(new Uint8Array(bytes), "replay");
  const last = new Replay(await readPackedSegment(opened.packedSegment(opened.segments.length - 1), "replay"));
  last.moveTo(opened.facts.to);
  const terminal = visibleText(last.terminals["t1"] ?? "").text;
  return { page, opened, state: last.state, terminal, json: gunzipSync(bytes).toString() };
}

test("a token is in no frame and no key frame, wherever the range cuts it", async () => {
  const chunks = await typedSession([["kubeadm token create", `${TOKEN}\n`]]);
  const middle = chunks.length - 12;
  expect((await replayOf(outputs(chunks))).terminal).toContain(`kubeadm token create\n${"*".repeat(23)}\n`);
  for (const range of [{}, { from: middle }, { to: middle }]) {
    const { json, terminal } = await replayOf(outputs(chunks), range);
    expect(json).not.toMatch(/hus|789a|"data":"h"/);
    expect(terminal).toContain("**********");
  }
});

test("a Secret that was created before the range is hidden in it, and the earlier output is left out", async () => {
  const before = await typedSession([["kubectl create secret generic db --from-literal=a=HUSH1", "created\n"]]);
  const changes = outputs([...before, ...(await typedSession([["env", "A=HUSH1\n"]]))]);
  const { terminal, json, opened } = await replayOf(changes, { from: before.length + 1 });
  expect(terminal).toMatch(/env\nA=\*{5}\n$/);
  expect(json).not.toContain("created");
  expect(opened.commands.map(({ text }) => text)).toEqual(["env"]);
});

test("secrets are hidden outside the terminals too, including the token that the UI names", async () => {
  const { json, state, opened } = await replayOf([event(`failed: --password HUSH, ${TOKEN}, UI-HUSH`)], {
    note: "see UI-HUSH",
    secrets: ["UI-HUSH"],
  });
  expect(json).not.toMatch(/hush/i);
  expect(state.timeline[0]!.text).toMatch(/^failed: --password \*+ \*+, \*+$/);
  expect(opened.facts.note).toBe("see *******");
});

test("a Secret whose value is an ordinary word leaves the state valid", async () => {
  const typed = "kubectl create secret generic a --from-literal=a=active --from-literal=b=output";
  const { state, terminal } = await replayOf(outputs(await typedSession([[typed, ""]])));
  expect(state.services[0]!.active).toBe("active");
  expect(terminal).toContain("a=****** --from-literal=b=******");
});

test("no text of the recording is in the page's markup, and no character reorders or breaks text", async () => {
  const text = "</script><!--<img src=x>$&\u2028a\u202eb";
  const marked = "</script><!--<img src=x>$&\ufffda\ufffdb";
  const { page, opened, state, terminal } = await replayOf([event(text), ...outputs([text])], {
    lab: text,
    note: text,
  });
  expect(page.replace(/(?<=">)[A-Za-z\d+/=]+/, "")).toBe(TEMPLATE);
  expect([opened.facts.lab, opened.facts.note, state.timeline[0]!.text, terminal]).toEqual(Array(4).fill(marked));
});

test("what the player does not show is left out", async () => {
  const { json, opened } = await replayOf([{ type: "snapshots", snapshots: [], searched: true }, event("a")]);
  expect(json).not.toContain("snapshots");
  expect(opened.book).toBeNull();
});

test("a template without a place for the recording is refused", async () => {
  await expect(replayOf([event("a")], { template: "<html>" })).rejects.toThrow("the template of the replay is damaged");
});
