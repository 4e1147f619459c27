import { expect, test } from "vitest";
import type { RecordedKey } from "../recording/keys.ts";
import { readPackedSegment } from "../recording/file.ts";
import { pack, readMember, unpack } from "../recording/pack.ts";
import type { Segment, Views } from "../recording/state.ts";
import type { RecordedChange } from "../changes.ts";
import type { LabState } from "../state.ts";
import { typedSession } from "../testing/typed-session.ts";
import { keysWithoutSecrets, packWithoutSecrets } from "./without-secrets.ts";

const LONG_KEY = btoa("/registry/services/endpoints/kube-system/kube-controller-manager");

const state: LabState = {
  lab: { name: "lab", folder: "", version: "0", startedAt: 0 },
  members: [],
  faults: [],
  mail: { stepping: false, letters: [] },
  logs: [],
  timeline: [],
  services: [],
  terminals: [{ id: "t1", host: "m1" }],
};

const watching: Views["watching"][string] = {
  ...{ host: "m1", at: 0, revision: 1, watcherCount: 0, streamCount: 0, timesLeases: true, leaseCount: 1 },
  watchers: [],
  leases: [{ id: "1", grantedSeconds: 1, leftMs: 1, keyCount: 2, keys: [LONG_KEY, btoa("/by/Tr0ub4dor-3")] }],
};

async function recorded() {
  const typed = await typedSession([["etcdctl user add ada --new-user-password=Tr0ub4dor-3", "User ada created\n"]]);
  const changes = typed.map((data): RecordedChange => ({ type: "terminal.output", id: "t1", data }));
  const segment: Segment = {
    key: { at: 0, state, terminals: {}, views: { watching: { m1: watching }, snapshots: null } },
    frames: [...changes, { type: "watching" as const, watching }].map((change, at) => ({ at, changes: [change] })),
  };
  const to = segment.frames.length;
  return packWithoutSecrets(
    { span: async () => ({ segments: [{ id: 0, from: 0, to }] }), read: async () => segment },
    { lab: "lab", product: "0", note: "", leftOut: [], from: 0, to, secrets: [] },
    () => undefined,
  );
}

test("a recording has its terminals and leases, but not the typed password", async () => {
  const { key, frames } = await readPackedSegment((await recorded()).segments[0]!.packed, "recording");
  const changes = frames.flatMap((frame) => frame.changes);
  const terminal = changes.map((change) => (change.type === "terminal.output" ? change.data : "")).join("");
  expect(terminal).toMatch(/--new-user-password=\*{11}[^]*User ada created/);
  expect(terminal).not.toContain("Tr0");
  const hidden = { leases: [{ keys: [LONG_KEY, btoa("/by/***********")] }] };
  expect([key.views!.watching["m1"], changes.at(-1)]).toMatchObject([hidden, { watching: hidden }]);
});

test("of the stored values, only those with a secret are left out", async () => {
  const values = ["green", "dsn=Tr0ub4dor-3", "token: abcdef.0123456789abcdef", null];
  const step = { at: 0, revision: 1, createRevision: 1, version: 1, lease: "", valueBytes: 5 };
  const stored: RecordedKey = { key: LONG_KEY, steps: values.map((one) => ({ ...step, value: one && btoa(one) })) };
  const packed = await keysWithoutSecrets(await pack(`${JSON.stringify(stored)}\n`), (await recorded()).finder);
  expect(JSON.parse(await unpack(readMember(packed, 0, ""), ""))).toEqual({
    key: LONG_KEY,
    steps: [btoa("green"), null, null, null].map((value) => ({ ...step, value })),
  });
});
