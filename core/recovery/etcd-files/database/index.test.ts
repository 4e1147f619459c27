/** The scan of whole, corrupt and truncated databases. */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { afterAll, describe, expect, it } from "vitest";
import { seededRandom } from "../../../base/platform/random.ts";
import { BackupError } from "../backup-error.ts";
import type { Backup } from "../../backup/backup.ts";
import { fixtureBytes, TestBackups } from "../../backup/testing/backups.ts";
import { openDatabase } from "./index.ts";

const PAGE = 4096;
const files = new TestBackups();
afterAll(() => files.close());
const plain = fixtureBytes("plain");
const intact = await files.open(files.file(plain));

function changed(change: (bytes: Buffer) => void): Promise<Backup> {
  const bytes = Buffer.from(plain);
  change(bytes);
  return files.open(files.file(bytes));
}

/** Every record that was read must be one of the intact file, with the same value. */
function expectOnlyTrueRecords({ database }: Backup): void {
  for (const { record } of database.records.all()) {
    const original = intact.database.records.at(record.key, record.revision)!;
    expect(original.revision).toBe(record.revision);
    expect(database.value(record).equals(intact.database.value(original))).toBe(true);
  }
}

describe("an intact database", () => {
  it("has the revision and key count that etcdutl reports, and no damage", () => {
    expect(intact.summary).toMatchObject({ digest: "valid", revision: 2977, keys: 2434, damaged: false });
    expect(intact.summary).toMatchObject({ etcdVersion: "3.6", databaseBytes: plain.length - 32 });
    expect(intact.database.metadata.members.map(({ name }) => name)).toEqual(["cp1"]);
  });

  it("of etcd 3.4 has its version, and a compacted one its compaction", async () => {
    expect((await files.open(files.fixture("plain-etcd34"))).summary).toMatchObject({
      etcdVersion: "3.4",
      damaged: false,
    });
    const { summary } = await files.open(files.fixture("encrypted"));
    expect(summary.compactRevision).toBeGreaterThan(2977);
  });

  it("keeps each key's history, empty values and keys that are not UTF-8", async () => {
    const binary = Buffer.from([0x61, 0xff]);
    const { database } = await files.open(
      files.snapshot([
        ["a", "1"],
        ["a", ""],
        ["a", null],
        ["a", "2"],
        [binary, "3"],
        ["é", "4"],
      ]),
    );
    const history = [...database.records.history("a")];
    expect(history.map((one) => [one.revision, one.deleted, database.value(one).toString()])).toEqual([
      [5, false, "2"],
      [4, true, ""],
      [3, false, ""],
      [2, false, "1"],
    ]);
    expect(database.records.at("a", 4)?.deleted).toBe(true);
    expect(database.records.keys).toEqual(["a", "a\\xff", "é"]);
  });

  it("that is large has its digest verified in a thread", async () => {
    const path = await files.snapshot([["large", Buffer.alloc(9 * 1024 * 1024, 1)]]);
    const bytes = readFileSync(path);
    expect((await files.open(path)).database.digest).toMatchObject({
      status: "valid",
      computed: createHash("sha256").update(bytes.subarray(0, -32)).digest("hex"),
    });
    bytes[5_000_000]! ^= 1;
    expect((await files.open(files.file(bytes))).summary).toMatchObject({ digest: "invalid", damaged: true });
  });

  it("is not read once the task is canceled", async () => {
    await expect(openDatabase(intact.input.databasePath, { signal: AbortSignal.abort("stop") })).rejects.toBe("stop");
  });
});

describe("a damaged database", () => {
  const settings = intact.database.records.at("/registry/configmaps/shop/settings")!;

  it("with a flipped bit in a value fails only its digest", async () => {
    const backup = await changed((bytes) => (bytes[settings.valueOffset + 100]! ^= 1));
    expect([backup.summary.digest, backup.database.damage]).toEqual(["invalid", []]);
    expect(await backup.warnings()).toEqual([expect.stringContaining("is damaged: its SHA-256 does not match")]);
  });

  it("with a zeroed leaf names the page and its revisions, and keeps the rest", async () => {
    const page = Math.floor(settings.valueOffset / PAGE);
    const backup = await changed((bytes) => bytes.fill(0, page * PAGE, (page + 1) * PAGE));
    expect(backup.database.damage).toEqual([
      { kind: "page", offset: expect.any(Number), text: expect.stringMatching(/revisions from \d+ to \d+/) },
    ]);
    expect(backup.database.records.count).toBeGreaterThan(intact.database.records.count - 10);
    expectOnlyTrueRecords(backup);
  });

  it.each([
    ["both meta pages", (bytes: Buffer) => bytes.fill(0, 40, 60).fill(0, PAGE + 40, PAGE + 60)],
    [
      "all branch pages",
      (bytes: Buffer) => {
        for (let at = 2 * PAGE; at + PAGE <= bytes.length; at += PAGE)
          if (bytes.readUInt32LE(at) === at / PAGE && bytes.readUInt16LE(at + 8) === 1) bytes.fill(0, at, at + PAGE);
      },
    ],
  ])("without %s still has every record", async (_, change) => {
    const backup = await changed(change);
    expect(backup.summary).toMatchObject({ damaged: true, keys: 2434, revision: 2977 });
    expect(backup.database.salvaged).toBe(intact.database.records.count);
    expectOnlyTrueRecords(backup);
  });

  it("that is cut in half has about half of its records", async () => {
    const backup = await files.open(files.file(plain.subarray(0, 1_600_001)));
    expect(backup.database.damage.map(({ kind }) => kind)).toEqual(["truncated"]);
    expect(backup.database.records.count / intact.database.records.count).toBeGreaterThan(0.3);
    expectOnlyTrueRecords(backup);
  });

  it("whose digest is cut off has all records", async () => {
    const backup = await files.open(files.file(plain.subarray(0, -5)));
    expect([backup.summary.keys, backup.database.damage.map(({ kind }) => kind)]).toEqual([2434, ["length"]]);
  });

  it("with a branch that points to itself is read to its end", async () => {
    const backup = await changed((bytes) => {
      for (let at = 2 * PAGE; at + PAGE <= bytes.length; at += PAGE)
        if (bytes.readUInt32LE(at) === at / PAGE && bytes.readUInt16LE(at + 8) === 1)
          bytes.writeUInt32LE(at / PAGE, at + 24);
    });
    expect(backup.database.damage[0]?.text).toContain("referenced twice");
    expect(backup.summary.keys).toBe(2434);
  });

  it("with random bytes in its page headers opens or fails with a BackupError", async () => {
    const writes = Array.from({ length: 200 }, (_, n) => [`/app/${n % 50}`, "x".repeat(n * 3)] as const);
    const small = readFileSync(await files.snapshot(writes));
    const random = seededRandom(1);
    let damaged = 0;
    for (let round = 0; round < 300; round++) {
      const bytes = Buffer.from(small);
      for (let count = 0; count < 4; count++)
        bytes[random.below(bytes.length >> 12) * PAGE + random.below(96)] = random.below(256);
      try {
        const database = await openDatabase(files.file(bytes, "random.db"));
        if (database.damage.length > 0) damaged++;
        database.close();
      } catch (error) {
        expect(error).toBeInstanceOf(BackupError);
      }
    }
    expect(damaged).toBeGreaterThan(200);
  });
});
