/** A lab's timeline and recording outlast closing, copying and killing it, and hide what a recording hides. */
import { appendFileSync, cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync } from "node:fs";
import { rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { type LabShape, PLAIN_SHAPE } from "../../contract/labs/state.ts";
import { pack } from "../../contract/recording/pack.ts";
import { createLab, type Lab } from "../lab.ts";
import { LabCatalog } from "../library/catalog.ts";
import { fakeMembers } from "../testing/fake-members.ts";
import { recordedStateAt, replayOf } from "../testing/recorded.ts";

const MINUTE = 60_000;
const WEEK = 7 * 24 * 60 * MINUTE;
const PASSWORD = "made-up-password";
const CUT = "m1 to m2 is cut";

let base: string;
let catalog: LabCatalog;
let aheadMs: number;
const opened: Lab[] = [];
const clock = { ...nodeClock, now: () => nodeClock.now() + aheadMs };

beforeEach(() => {
  base = mkdtempSync(join(tmpdir(), "quorum-history-"));
  aheadMs = 0;
  catalog = new LabCatalog({ directory: join(base, "labs"), saved: join(base, "saved"), version: "0", now: Date.now });
});
afterEach(async () => {
  for (const lab of opened.splice(0)) await lab.close("discard");
  rmSync(base, { recursive: true, force: true });
});

async function open(id: string): Promise<Lab> {
  const lab = await createLab({
    ...{ directory: catalog.directoryOf(id), name: "lab", members: 1, version: "0", clock, programs: {} },
    ...{ spawnMember: fakeMembers().spawn, etcdProgram: "/nowhere/etcd", keepsHistory: true },
  });
  opened.push(lab);
  lab.snapshot();
  return lab;
}

const eventsOf = (lab: Lab): string[] => lab.snapshot().state.timeline.map(({ text }) => text);
const pathOf = (id: string, path: string): string => join(catalog.directoryOf(id), path);

/** Types a password, and causes and heals a fault. @returns `at` is a time at which the fault was active */
async function incident(shape: Partial<LabShape> = {}): Promise<{ lab: Lab; at: number }> {
  const lab = await open(catalog.create("one", { ...PLAIN_SHAPE, voters: 2, ...shape }));
  const { id } = (await lab.execute("terminal.open", { host: "m1", columns: 200, rows: 24 })) as { id: string };
  await lab.execute("terminal.input", { id, data: `echo --user root:${PASSWORD} > /dev/null\r` });
  await expect.poll(() => (lab.snapshot(), lab.seen.recorder.span().commands), { timeout: 30_000 }).toHaveLength(1);
  lab.faults.link("m1", "m2", "cut", 0);
  lab.snapshot();
  const at = clock.now();
  aheadMs += 20_000;
  lab.faults.heal();
  lab.snapshot();
  return { lab, at };
}

/** A copy of an open lab's files is what a kill leaves. */
async function killed(lab: Lab): Promise<string> {
  await expect.poll(() => readdirSync(join(lab.directory, "run/history"))).toEqual(["1.gz", "2.jsonl"]);
  cpSync(lab.directory, join(catalog.directory, "killed"), {
    recursive: true,
    filter: (path) => !path.endsWith("lab.lock"),
  });
  await lab.close("discard");
  return "killed";
}

const saved = async (id: string): Promise<string> => (await catalog.import((await catalog.save(id)).path, "two")).id;
const closed = (lab: Lab): Promise<string> => lab.close().then(() => "one");

const WAYS: Readonly<Record<string, (lab: Lab) => Promise<string>>> = {
  closed,
  cloned: async (lab) => catalog.clone(await closed(lab), "two"),
  saved: async (lab) => saved(await closed(lab)),
  killed,
  "killed and cloned": async (lab) => catalog.clone(await killed(lab), "two"),
  "killed and saved": async (lab) => saved(await killed(lab)),
};

describe("a lab's history", { timeout: 60_000 }, () => {
  it.each(Object.keys(WAYS))("has the incident, but no password, a week after the lab was %s", async (way) => {
    const first = await incident();
    const before = eventsOf(first.lab);
    const id = await WAYS[way]!(first.lab);
    aheadMs += WEEK + MINUTE;
    const lab = await open(id);
    expect(eventsOf(lab)).toEqual([...before, "the lab was reopened after 7 days"]);
    expect((await recordedStateAt(lab, first.at)).faults).toMatchObject([{ text: CUT }]);
    expect(lab.seen.recorder.span().commands).toMatchObject([
      { text: "echo --user root:**************** > /dev/null" },
    ]);
    expect(await lab.execute("terminal.open", { host: "m1", columns: 80, rows: 24 })).toEqual({ id: "t1-2" });
    lab.snapshot();
    expect(await replayOf(lab)).toContain(CUT);
    await lab.close();
    expect(existsSync(pathOf(id, "run/history"))).toBe(false);
    const stored = gunzipSync(readFileSync(pathOf(id, "history/1.qrec"))).toString();
    expect(stored).toContain("echo --user");
    expect(stored).not.toContain(PASSWORD);
  });

  it("has no terminals if the lab holds a backup", async () => {
    const { lab } = await incident();
    const id = await killed(lab);
    const file = catalog.fileOf(id);
    const shape = { ...file.shape, rehearsal: true };
    writeFileSync(pathOf(id, "lab.json"), JSON.stringify({ version: 6, ...file, shape }));
    const stored = gunzipSync(readFileSync(pathOf(await catalog.clone(id, "two"), "history/1.qrec"))).toString();
    expect(stored).toContain(CUT);
    expect(stored).not.toContain("echo");
  });

  it("expires after 15 minutes of use, while the timeline stays", async () => {
    await (await incident()).lab.close();
    aheadMs += WEEK;
    const lab = await open("one");
    const use = (minutes: number): void => {
      for (let minute = 0; minute < minutes; minute++, aheadMs += MINUTE) {
        lab.seen.note({ host: "", kind: "note", text: "in use", tone: "plain" });
        lab.snapshot();
      }
    };
    use(14);
    expect(readdirSync(pathOf("one", "history"))).toEqual(["1.qrec"]);
    use(4);
    expect(readdirSync(pathOf("one", "history"))).toEqual([]);
    await lab.close();
    expect(eventsOf(await open("one"))).toContain(CUT);
  });

  it("reads a closed segment from its file, and says why if the file is missing", async () => {
    const { lab, at } = await incident();
    const path = pathOf("one", "run/history/1.gz");
    await expect.poll(() => existsSync(path)).toBe(true);
    expect((await recordedStateAt(lab, at)).faults).toMatchObject([{ text: CUT }]);
    rmSync(path);
    await expect(lab.seen.recorder.read(1)).rejects.toThrow(
      "this part of the recording cannot be read from run/history: no such file or directory",
    );
  });

  it("keeps a closed segment in memory if its file cannot be written", async () => {
    const lab = await open(catalog.create("one", { ...PLAIN_SHAPE, voters: 2 }));
    lab.faults.link("m1", "m2", "cut", 0);
    lab.snapshot();
    const at = clock.now();
    rmSync(pathOf("one", "run/history"), { recursive: true });
    await lab.seen.recorder.finish();
    expect(existsSync(pathOf("one", "run/history"))).toBe(false);
    expect((await recordedStateAt(lab, at)).faults).toMatchObject([{ text: CUT }]);
  });

  it("has at most 100 recordings when the lab opens", async () => {
    await (await incident()).lab.close();
    for (let number = 2; number <= 120; number++) writeFileSync(pathOf("one", `history/${number}.qrec`), "");
    await open("one");
    expect(readdirSync(pathOf("one", "history"))).toHaveLength(100);
  });

  it.each(['{"at":1,"chan', "\0\0\0\0\n"])("loses only a torn tail: %j", async (tail) => {
    const first = await incident();
    const before = eventsOf(first.lab);
    appendFileSync(pathOf(await killed(first.lab), "run/history/2.jsonl"), tail);
    expect(eventsOf(await open("killed")).slice(0, -1)).toEqual(before);
  });

  it("loses only a damaged segment of a killed lab", async () => {
    const first = await incident();
    writeFileSync(pathOf(await killed(first.lab), "run/history/1.gz"), "damaged");
    expect(eventsOf(await open("killed"))).toContain(CUT);
  });

  it("opens, and says so, if the journal of a killed lab cannot be read", async () => {
    const keys = [await pack('{"spans":[],"grain":{"ms":0,"until":0}}'), await pack("{}\n")];
    writeFileSync(pathOf(await killed((await incident()).lab), "run/history/1.keys"), Buffer.concat(keys));
    expect(eventsOf(await open("killed"))).toEqual([expect.stringContaining("a part of the lab's history is missing")]);
  });

  const hugePart = (part: Uint8Array): Buffer => Buffer.concat([part.subarray(0, -4), Buffer.from([0, 0, 0, 4])]);
  it.each<[string, (bytes: Buffer) => Uint8Array | Promise<Uint8Array>]>([
    ["the file is truncated", (bytes) => bytes.subarray(0, -9)],
    ["expected a part of a recording", () => Buffer.from("another program's file")],
    ["this program reads versions 1 to", () => pack('{"format":"quorum-lab-recording","version":99}\n')],
    ["is too large when it is unpacked", async () => Buffer.concat(Array(17).fill(hugePart(await pack(""))))],
    ["is larger than 64 MiB", () => Buffer.alloc(65 * 1024 * 1024)],
    ["ends in the future", (bytes) => ((aheadMs -= 5 * MINUTE), bytes)],
  ])("reports once that a recording is unusable, and keeps the others: %s", async (reason, spoil) => {
    await (await incident()).lab.close();
    aheadMs += 10 * MINUTE;
    await (await open("one")).close();
    const path = pathOf("one", "history/2.qrec");
    writeFileSync(path, await spoil(readFileSync(path)));
    await (await open("one")).close();
    const events = eventsOf(await open("one"));
    expect(events).toContain(CUT);
    expect(events.filter((text) => text.startsWith("a part of the lab's history is missing: 2.qrec"))).toEqual([
      expect.stringContaining(reason),
    ]);
  });

  it.skipIf(process.platform === "win32")("follows no link out of the lab", async () => {
    const outside = join(base, "outside");
    mkdirSync(outside);
    for (const name of ["1.qrec", "1.jsonl"]) writeFileSync(join(outside, name), "");
    mkdirSync(pathOf(catalog.create("one", PLAIN_SHAPE), "run"));
    for (const path of ["history", "run/history"]) symlinkSync(outside, pathOf("one", path));
    await (await open("one")).close();
    expect(readdirSync(outside)).toEqual(["1.jsonl", "1.qrec"]);
    expect(readFileSync(join(outside, "1.jsonl"), "utf8")).toBe("");
    expect(eventsOf(await open("one"))).toEqual([expect.stringContaining("reopened")]);
  });

  it("has nothing of the faults that a drill hides", async () => {
    await (await incident()).lab.close();
    const lab = await open("one");
    lab.faults.link("m1", "m2", "cut", 0);
    lab.snapshot();
    aheadMs += 1000;
    lab.seen.concealment.begin([]);
    lab.faults.link("m2", "m1", "cut", 0);
    await lab.close();
    const files = readdirSync(pathOf("one", "history"));
    expect(files).toHaveLength(1);
    expect(gunzipSync(readFileSync(pathOf("one", `history/${files[0]!}`))).toString()).not.toContain("is cut");
  });
});
