import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { ChangesFrame } from "../../contract/backend.ts";
import type { Change } from "../../contract/changes.ts";
import { readSegment, segmentText, writeFileParts } from "../../contract/recording/file.ts";
import { pack, readMember, unpack } from "../../contract/recording/pack.ts";
import type { Segment } from "../../contract/recording/state.ts";
import { reduce } from "../../contract/reduce.ts";
import { Replay } from "../../contract/recording/replay.ts";
import type { LabState } from "../../contract/state.ts";
import type { WatchingView } from "../../contract/watching/state.ts";
import { packQuickly } from "./pack-quickly.ts";
import { Recorder, type RecorderOptions } from "./recorder.ts";
import { openRecordingFile } from "./recording-backend.ts";

const empty: LabState = {
  lab: { name: "lab", folder: "/home/somebody/labs/1", version: "0", startedAt: 0 },
  members: [],
  faults: [],
  mail: { stepping: false, letters: [] },
  logs: [],
  timeline: [],
  services: [],
  terminals: [],
};

/** A lab with one log, whose changes are recorded as frames. */
class Reported {
  at = 1_000_000;
  state = empty;
  index = 0;
  readonly states = new Map<number, LabState>();
  readonly recorder: Recorder;

  constructor(options: Partial<RecorderOptions> = {}) {
    const clock = { now: () => this.at, monotonic: () => this.at, after: () => ({ cancel: () => undefined }) };
    this.recorder = new Recorder({ clock, state: () => this.state, pack: packQuickly, ...options });
  }

  frame(...changes: Change[]): void {
    const frame: ChangesFrame = { type: "changes", seq: 0, at: this.at, changes };
    this.state = changes.reduce(reduce, this.state);
    this.recorder.take(frame);
    this.states.set(this.at, this.state);
  }

  put(keyChars = 8): void {
    this.index += 1;
    const entry = { index: this.index, term: 1, operation: "put", key: "k".repeat(keyChars), bytes: 1, at: this.at };
    this.frame({
      type: "log",
      host: "m1",
      appended: [entry],
      truncatedFrom: 0,
      firstIndex: 0,
      durableIndex: this.index,
    });
  }

  async segments(): Promise<Segment[]> {
    return Promise.all(this.recorder.span().segments.map(async ({ id }) => this.read(id)));
  }

  async read(id: number): Promise<Segment> {
    const packed = new Uint8Array(await this.recorder.read(id));
    return readSegment(await unpack(readMember(packed, 0, "lab"), "lab"), "lab", 0);
  }
}

/** Waits until background compression has finished. */
async function settled(reported: Reported): Promise<void> {
  for (const { id } of reported.recorder.span().segments) await reported.recorder.read(id);
  await new Promise((resolve) => setTimeout(resolve, 20));
}

describe("the recorder", () => {
  test("any moment of the last minutes can be replayed exactly", async () => {
    const reported = new Reported();
    for (let at = 0; at < 500; at++) {
      reported.at += 100;
      reported.put();
    }
    const segments = await reported.segments();
    expect(segments.length).toBeGreaterThan(2);
    for (const [moment, state] of reported.states) {
      const replay = new Replay(segments.findLast((one) => one.key.at <= moment) ?? segments[0]!);
      replay.moveTo(moment);
      expect(replay.state).toEqual({ ...state, lab: { ...state.lab, folder: "" } });
    }
  });

  test("the latest moment is available while it is still being recorded", async () => {
    const reported = new Reported();
    reported.put();
    const [span] = reported.recorder.span().segments;
    const read = await reported.read(span!.id);
    expect(read.frames).toHaveLength(1);
    reported.at += 5000;
    expect(reported.recorder.span().segments[0]!.to).toBe(reported.at);
  });

  test("names the commands that were entered, for as long as their segment is kept", () => {
    const reported = new Reported({ msMax: 20_000 });
    const data = "\x1b[?2004h\r\x1b[Jroot@m2:~# etcdctl get a\r\n\x1b[?2004l";
    reported.frame(
      { type: "terminals", terminals: [{ id: "t1", host: "m2" }] },
      { type: "terminal.output", id: "t1", data },
    );
    expect(reported.recorder.span().commands).toEqual([{ at: reported.at, host: "m2", text: "etcdctl get a" }]);
    for (let step = 0; step < 3; step++) {
      reported.at += 15_000;
      reported.put();
    }
    expect(reported.recorder.span().commands).toEqual([]);
  });

  test("the lab's local path and changes meant only for live viewers are not recorded", async () => {
    const reported = new Reported();
    reported.frame({ type: "lab", lab: { ...empty.lab, name: "other" } });
    reported.frame({ type: "keys", revision: 1, keys: ["c2VjcmV0"] });
    const [segment] = await reported.segments();
    const text = JSON.stringify(segment);
    expect(text).not.toContain("/home");
    expect(text).not.toContain("c2VjcmV0");
    expect(segment!.frames[0]!.changes[0]).toMatchObject({ type: "lab", lab: { name: "other", folder: "" } });
  });

  test("memory is bounded in bytes: the oldest data is dropped, and the rest stays complete", async () => {
    const reported = new Reported({ bytesMax: 400_000 });
    for (let at = 0; at < 6000; at++) {
      reported.at += 100;
      reported.put(Math.round(Math.abs(Math.sin(at)) * 400));
      if (at % 500 === 0) await settled(reported);
    }
    await settled(reported);
    reported.put();
    const { bytes, segments } = reported.recorder.span();
    expect(bytes).toBeLessThanOrEqual(400_000);
    expect(segments[0]!.id).toBeGreaterThan(1);
    expect(segments.map((one) => one.id)).toEqual(segments.map((_, at) => segments[0]!.id + at));
    await expect(reported.recorder.read(1)).rejects.toMatchObject({ code: "gone" });
  });

  test("memory is bounded in time, and its usage is counted correctly", async () => {
    const reported = new Reported({ msMax: 60_000 });
    for (let at = 0; at < 3000; at++) {
      reported.at += 100;
      reported.put();
    }
    await settled(reported);
    const { segments, bytes } = reported.recorder.span();
    expect(reported.at - segments[0]!.from).toBeGreaterThanOrEqual(60_000);
    expect(reported.at - segments[1]!.from).toBeLessThanOrEqual(60_000 + 15_000);
    const sizes = await Promise.all(
      segments.slice(0, -1).map(async ({ id }) => (await reported.recorder.read(id)).length),
    );
    expect(bytes).toBeGreaterThan(sizes.reduce((sum, size) => sum + size, 0));
    reported.recorder.stop();
    expect(reported.recorder.span()).toEqual({ segments: [], bytes: 0, commands: [] });
  });

  test("the recording stays in order if the clock is set back", async () => {
    const reported = new Reported();
    reported.put();
    reported.at -= 60_000;
    reported.put();
    const [segment] = await reported.segments();
    expect(segment!.frames.map((frame) => frame.at)).toEqual([1_000_000, 1_000_000]);
  });

  test("data that cannot be compressed is omitted without other effects", async () => {
    let fail = false;
    const reported = new Reported({
      pack: (text) => (fail ? Promise.reject(new Error("no memory")) : packQuickly(text)),
    });
    for (let at = 0; at < 400; at++) {
      fail = reported.at >= 1_015_000 && reported.at < 1_032_000;
      reported.at += 100;
      reported.put();
      if (at % 50 === 0) await new Promise((resolve) => setTimeout(resolve, 5));
    }
    fail = false;
    const ids = reported.recorder.span().segments.map((one) => one.id);
    expect(ids.length).toBeLessThan(ids.at(-1)!);
    expect(await reported.segments()).toHaveLength(ids.length);
  });

  test("watchers, leases and snapshot files have their own rate, and each segment starts with the latest", async () => {
    const reported = new Reported();
    const watching = (at: number): WatchingView => ({
      host: "m1",
      at,
      revision: 1,
      watchers: [],
      watcherCount: 0,
      streamCount: 0,
      timesLeases: true,
      leases: [{ id: "a", grantedSeconds: 60, leftMs: 5, keys: [], keyCount: 0 }],
      leaseCount: 1,
    });
    reported.frame({ type: "snapshots", searched: true, snapshots: [] });
    for (let at = 0; at < 30; at++) {
      reported.at += 1000;
      reported.frame({ type: "watching", watching: watching(reported.at) });
    }
    const segments = await reported.segments();
    const times = segments.flatMap(({ frames }) =>
      frames.flatMap(({ changes }) =>
        changes.flatMap((change) => (change.type === "watching" ? [change.watching.at - 1_000_000] : [])),
      ),
    );
    expect(times).toEqual([1000, 6000, 11_000, 16_000, 21_000, 26_000]);
    expect(segments.length).toBeGreaterThan(1);
    const replay = new Replay(segments[1]!);
    expect([replay.views.watching["m1"]?.at, replay.views.snapshots]).toEqual([1_011_000, []]);
    replay.moveTo(reported.at);
    expect(replay.views.watching["m1"]?.at).toBe(1_026_000);
  });

  test("each segment starts with the terminals' latest output", async () => {
    const reported = new Reported();
    reported.frame(
      { type: "terminals", terminals: [{ id: "t1", host: "m1" }] },
      { type: "terminal.output", id: "t1", data: "$ etcdctl put a 1\r\nOK\r\n" },
    );
    reported.at += 20_000;
    reported.put();
    const segments = await reported.segments();
    expect(segments.map((one) => one.key.terminals["t1"])).toEqual([undefined, "$ etcdctl put a 1\r\nOK\r\n"]);
  });
});

describe("a recording opened in place of a lab", () => {
  test("serves the contract without a cluster, and rejects commands that need one", async () => {
    const reported = new Reported();
    for (let at = 0; at < 300; at++) {
      reported.at += 100;
      reported.put();
    }
    const parts = await Promise.all(
      (await reported.segments()).map(async (one) => ({
        from: one.key.at,
        to: one.frames.at(-1)!.at,
        packed: await pack(segmentText(one)),
      })),
    );
    const facts = {
      lab: "lab",
      product: "0",
      from: parts[0]!.from,
      to: parts.at(-1)!.to,
      savedAt: 5,
      note: "n",
      leftOut: [],
    };
    const directory = mkdtempSync(join(tmpdir(), "recording-"));
    try {
      const path = join(directory, "a.qrec");
      writeFileSync(path, Buffer.concat(await writeFileParts(facts, parts)));
      const host = await openRecordingFile(path);
      expect(host.snapshot().state.lab.recording).toEqual({ ...facts, file: "a.qrec" });
      const { segments } = (await host.execute("recording.span", {})) as { segments: readonly { id: number }[] };
      expect(segments).toHaveLength(parts.length);
      const { packed } = (await host.execute("recording.read", { segment: 1 })) as { packed: string };
      expect(Buffer.from(packed, "base64")).toEqual(Buffer.from(parts[1]!.packed));
      await expect(host.execute("member.kill", { host: "m1" })).rejects.toMatchObject({ code: "recorded" });
      await expect(host.execute("recording.read", { segment: 99 })).rejects.toMatchObject({ code: "gone" });
      writeFileSync(path, "no recording");
      await expect(openRecordingFile(path)).rejects.toMatchObject({
        code: "damaged-recording",
        file: "a.qrec",
        offset: 0,
      });
    } finally {
      rmSync(directory, { recursive: true, force: true });
    }
  });
});
