/**
 * When the program is killed while it modifies a lab, the next run finds either the old or the new state, without
 * manual repair.
 */
import { existsSync, lstatSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { leaveToNightly } from "../../test/nightly.ts";
import { nodeClock } from "../base/platform/node/clock.ts";
import { blockOf } from "../hosts/addresses.ts";
import type { LabShape } from "../contract/labs/state.ts";
import { createLab, type Lab } from "./lab.ts";
import { readLabFile } from "./library/lab-file.ts";
import { LabCatalog } from "./library/catalog.ts";
import { fakeMembers } from "./testing/fake-members.ts";
import { firstKillPoints, KILLS_EVERYWHERE } from "./testing/kill-points.ts";
import { killedAt } from "./testing/killed-at.ts";

const shape: LabShape = {
  voters: 1,
  learners: 0,
  spare: 0,
  tls: true,
  auth: false,
  etcd: "3.7",
  flags: "3.6",
  flavour: "systemd",
  kubernetes: true,
  kubernetesVersion: "1.36",
};

/** The number of file operations between two kill points. */
const [FIRST_STEP, MOVE_STEP] = [23, 6];

let base: string;
let catalog: LabCatalog;
beforeEach(() => {
  base = mkdtempSync(join(tmpdir(), "quorum-killed-"));
  catalog = new LabCatalog({
    directory: join(base, "labs"),
    saved: join(base, "saved"),
    version: "0",
    now: () => Date.now(),
  });
});
afterEach(() => rmSync(base, { recursive: true, force: true }));

/** @param taken address blocks that are now in use by others */
function open(id: string, taken: ReadonlySet<number> = new Set()): Promise<Lab> {
  return createLab({
    directory: catalog.directoryOf(id),
    id,
    otherBlocks: taken,
    name: "lab",
    members: 1,
    version: "0",
    clock: nodeClock,
    spawnMember: fakeMembers(true).spawn,
    etcdProgram: "/nowhere/etcd",
    programs: {},
  });
}

/** Every file of the lab's hosts, without the parts that differ between labs: addresses, keys and certificates. */
function contents(id: string): Record<string, string> {
  const directory = catalog.directoryOf(id);
  const { addresses } = readLabFile(directory)!;
  const block = blockOf(addresses)!;
  const found: Record<string, string> = {};
  for (const name of readdirSync(join(directory, "hosts"), { recursive: true }) as string[]) {
    const path = join(directory, "hosts", name);
    if (!lstatSync(path).isFile()) continue;
    const text = readFileSync(path, "latin1");
    found[name] = text
      .replace(/-----BEGIN (.*)-----[^-]+-----END .*-----/g, "$1")
      .replace(/(-data: ).+/g, "$1")
      .replace(new RegExp(`(?<=[:=])${addresses[0]!.apiserverPort}\\b`, "g"), "6443")
      .replaceAll(`127.0.${block}.`, "127.0.L.");
  }
  return found;
}

// on other platforms labs have no address blocks, which the file comparison needs
describe.skipIf(process.platform !== "linux")("a lab whose program was killed", () => {
  if (!KILLS_EVERYWHERE) leaveToNightly("damaged-labs", "at each other file change");

  it.each(firstKillPoints(FIRST_STEP))(
    "during the first open is like a new lab, whichever addresses are available (from change %i)",
    { timeout: 120_000 },
    async (from) => {
      const whole = catalog.create("whole", shape);
      await (await open(whole)).close();
      const expected = contents(whole);
      const first = blockOf(readLabFile(catalog.directoryOf(whole))!.addresses)!;
      for (let at = from, n = 0; ; at += FIRST_STEP, n++) {
        const id = catalog.create(`cut ${n}`, shape);
        const cut = await killedAt(at, base, async () => (await open(id)).close());
        if (!cut) break;
        await (await open(id, new Set([first]))).close();
        expect(contents(id), `killed at change ${at}`).toEqual(expected);
      }
    },
  );

  it.each(firstKillPoints(MOVE_STEP))(
    "while a clone was moving to its own addresses uses the next ones, in all of its files (from change %i)",
    { timeout: 120_000 },
    async (from) => {
      const original = catalog.create("original", shape);
      await (await open(original)).close();
      const first = blockOf(readLabFile(catalog.directoryOf(original))!.addresses)!;
      const whole = await catalog.clone(original, "whole");
      await (await open(whole, new Set([first]))).close();
      const expected = contents(whole);
      const second = blockOf(readLabFile(catalog.directoryOf(whole))!.addresses)!;
      for (let at = from; ; at += MOVE_STEP) {
        const id = await catalog.clone(original, `cut ${at}`);
        const cut = await killedAt(at, base, async () => (await open(id, new Set([first]))).close());
        if (!cut) break;
        await (await open(id, new Set([first, second]))).close();
        expect(contents(id), `killed at change ${at}`).toEqual(expected);
      }
    },
  );

  /**
   * Files and directories in and next to the library, except for the empty directories of unfinished labs, which are
   * removed a day later.
   */
  const everything = (): string[] =>
    (readdirSync(base, { recursive: true }) as string[])
      .filter((name) => !/^labs\/\.new-\w+(\/\.?lab\.[^/]+)?$/.test(name))
      .sort();
  const saved = (): string => join(base, "saved", "lab.quorum-lab.tar.gz");

  const operations: [what: string, step: number, act: (id: string) => unknown][] = [
    ["created", 1, () => catalog.create("new", shape)],
    ["copied", 9, (id) => catalog.clone(id, "new")],
    ["saved", 1, (id) => catalog.save(id, join(base, "saved", "new.quorum-lab.tar.gz"))],
    ["restored from a file", 9, () => catalog.import(saved(), "new")],
    ["renamed", 1, (id) => catalog.rename(id, "new")],
    ["deleted", 1, (id) => catalog.delete(id, "one")],
  ];

  it.each(
    operations.flatMap(([what, step, act]) => firstKillPoints(step).map((from) => [what, from, step, act] as const)),
  )(
    "while one was %s leaves no partial state once the next run has started (from change %i)",
    async (_what, from, step, act) => {
      const id = catalog.create("one", shape);
      await (await open(id)).close();
      await catalog.save(id, saved());
      const before = everything();
      const one = contents(id);
      for (let at = from; ; at += step) {
        const cut = await killedAt(at, base, () => act(id));
        if (!cut) break;
        await catalog.sweep();
        const labs = await catalog.list(() => false);
        expect(labs.map(({ problem, state }) => problem + state)).toEqual(labs.map(() => "stopped"));
        // the interrupted operation had completed, except for steps with no visible effect
        if (labs.length !== 1 || existsSync(join(base, "saved", "new.quorum-lab.tar.gz"))) break;
        catalog.rename(id, "one"); // the rename counts as the lab's next use
        expect(everything(), `killed at change ${at}`).toEqual(before);
        expect(contents(id)).toEqual(one);
      }
    },
  );
});
