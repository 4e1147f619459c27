/**
 * A corrupt file must yield either the correct content or an error that names the location: never wrong data or an
 * infinite loop.
 */
import { beforeAll, describe, expect, it } from "vitest";
import { seededRandom } from "../../base/platform/random.ts";
import { SimulatedDisk } from "../../base/platform/simulated-disk.ts";
import { allPairs, problemsOf } from "./check.ts";
import { Database } from "./database.ts";
import { BboltError } from "./errors.ts";
import { encodeMetaPage } from "./meta.ts";

const disk = new SimulatedDisk(seededRandom(3));
let sound: Buffer;
let content: string;
let contentBefore: string;
let newestMeta: number;

function contentOf(database: Database): string {
  const reader = database.beginRead();
  try {
    const pairs = [...allPairs(reader.root)];
    return pairs
      .map(({ names, key, value }) => `${names.join("/")}/${key.toString()}=${value.toString("hex")}`)
      .join("\n");
  } finally {
    reader.rollback();
  }
}

beforeAll(async () => {
  const database = await Database.open(disk, "/sound");
  for (let round = 0; round < 3; round++) {
    const transaction = database.beginWrite();
    const bucket = transaction.root.createBucketIfAbsent(Buffer.from("key"));
    for (let i = 0; i < 150; i++)
      bucket.put(Buffer.from(`key ${String(i).padStart(5, "0")}`), Buffer.alloc(30, round * 50 + i));
    bucket.put(Buffer.from("long"), Buffer.alloc(10000, round));
    transaction.root.createBucketIfAbsent(Buffer.from("small")).put(Buffer.from("a"), Buffer.from([round]));
    await transaction.commit();
    contentBefore = content;
    content = contentOf(database);
  }
  const { hwm, txid } = database.meta;
  newestMeta = txid % 2;
  await database.close();
  sound = disk.contentOf("/sound").subarray(0, hwm * 4096);
});

/** Opens, reads and checks the file. @returns the content, or the error */
async function read(file: Buffer, readOnly = false): Promise<string | BboltError> {
  disk.plant("/damaged", file);
  let database: Database | undefined;
  try {
    database = await Database.open(disk, "/damaged", { readOnly });
    return contentOf(database);
  } catch (error) {
    if (error instanceof BboltError) return error;
    throw error;
  } finally {
    await database?.close();
  }
}

function expectNamed(error: string | BboltError): void {
  expect(error).toBeInstanceOf(BboltError);
  const refusal = error as BboltError;
  expect(refusal.path).toBe("/damaged");
  expect(refusal.offset).toBeTypeOf("number");
  expect(refusal.expected).toBeTypeOf("string");
  expect(refusal.found).toBeTypeOf("string");
  expect(refusal.message).toContain("/damaged");
}

describe("a damaged file", () => {
  it("is rejected if truncated anywhere, and the error says what is missing", async () => {
    for (let length = 512; length < sound.length; length += 512) {
      const result = await read(sound.subarray(0, length));
      expectNamed(result);
      expect((result as BboltError).code).toBe("bbolt.truncated");
    }
    expect(await read(sound)).toBe(content);
  });

  it("with one bad meta page uses the other, and with two is an invalid database", async () => {
    const spoil = (...pages: number[]): Buffer => {
      const file = Buffer.from(sound);
      for (const page of pages) file.fill(0xa5, page * 4096 + 16, page * 4096 + 80);
      return file;
    };
    expect(await read(spoil(1 - newestMeta))).toBe(content);
    // only the newer commit freed the older state's pages, so they are intact
    expect(await read(spoil(newestMeta))).toBe(contentBefore);
    const refused = await read(spoil(0, 1));
    expectNamed(refused);
    expect((refused as BboltError).code).toBe("bbolt.invalid_database");
    expect((refused as BboltError).message).toMatch(/^invalid database: \/damaged: meta 0: .*; meta 1: /);
  });

  it("finds the second meta page at the file's own page size", async () => {
    const database = await Database.open(disk, "/large-pages", { pageSize: 16384 });
    const transaction = database.beginWrite();
    transaction.root.createBucket(Buffer.from("b")).put(Buffer.from("k"), Buffer.from("v"));
    await transaction.commit();
    const second = database.beginWrite();
    second.bucket(Buffer.from("b"))?.put(Buffer.from("k"), Buffer.from("w"));
    await second.commit();
    await database.close();
    const file = disk.contentOf("/large-pages").subarray(0, 16384 * 8);
    file.fill(0, 16, 80);
    expect(await read(file)).toBe(`b/k=${Buffer.from("w").toString("hex")}`);
  });

  it(
    "with a flipped bit in a used page's header or element is rejected; no loss is silent",
    { timeout: 60_000 },
    async () => {
      const database = await Database.open(disk, "/sound");
      const free = new Set<number>();
      const { root } = database.meta;
      for (let id = 2; id < database.meta.hwm; id++) if (database.isFree(id) === true) free.add(id);
      await database.close();
      let refusedCount = 0;
      for (let id = 2; id < sound.length / 4096; id++) {
        const isFree = free.has(id);
        const overflowBody = !isFree && sound.readUInt32LE(id * 4096) !== id;
        if (overflowBody) continue;
        const count = sound.readUInt16LE(id * 4096 + 10);
        const places = [0, 4, 8, 9, 10, 11, 12, 15];
        for (const element of new Set([0, count >> 1, count - 1]))
          for (let byte = 0; byte < 16; byte++) places.push(16 + 16 * element + byte);
        for (const place of places) {
          for (const mask of [1, 0x40]) {
            const file = Buffer.from(sound);
            const at = id * 4096 + place;
            file[at] = (file[at] as number) ^ mask;
            const result = await read(file);
            if (isFree) expect(result).toBe(content);
            else if (typeof result !== "string") {
              expectNamed(result);
              refusedCount++;
            } else if (result !== content) {
              // the format cannot detect corruption of the last pair's key and value sizes, or of the bucket flag
              const lastElement = 16 + 16 * (count - 1);
              const lastSizes = place >= lastElement + 8 && place < lastElement + 16;
              expect(lastSizes || (id === root && place % 16 === 0)).toBe(true);
            }
          }
        }
      }
      expect(refusedCount).toBeGreaterThan(300);
    },
  );

  it("with a branch cycle is rejected on open, and does not make a read-only reader loop", async () => {
    const database = await Database.open(disk, "/sound");
    const reader = database.beginRead();
    const root = reader.bucket(Buffer.from("key"))?.rootPgid as number;
    reader.rollback();
    await database.close();
    expect(sound.readUInt16LE(root * 4096 + 8)).toBe(1);
    const file = Buffer.from(sound);
    file.writeUInt32LE(root, root * 4096 + 16 + 8);
    const refused = await read(file);
    expectNamed(refused);
    expect((refused as BboltError).message).toContain(`page ${root}: multiple references`);
    const readOnly = await read(file, true);
    expectNamed(readOnly);
    expect((readOnly as BboltError).message).toContain("contains a cycle");
    const opened = await Database.open(disk, "/damaged", { readOnly: true });
    expect(problemsOf(opened)).toContain(`page ${root}: multiple references (stack: [${root} ${root}])`);
    const lookup = opened.beginRead();
    expect(() => lookup.bucket(Buffer.from("key"))?.get(Buffer.from("key 00000"))).toThrow("contains a cycle");
    lookup.rollback();
    await opened.close();
  });

  it("whose branch points out of the file is refused", async () => {
    const meta = Buffer.from(sound);
    const database = await Database.open(disk, "/sound");
    const { hwm } = database.meta;
    const reader = database.beginRead();
    const root = reader.bucket(Buffer.from("key"))?.rootPgid as number;
    reader.rollback();
    await database.close();
    for (const target of [0, 1, hwm, hwm + 5, 2 ** 40]) {
      meta.writeBigUInt64LE(BigInt(target), root * 4096 + 16 + 8);
      for (const readOnly of [false, true]) expectNamed(await read(meta, readOnly));
    }
  });

  it("with an invalid stored freelist is rejected", async () => {
    const file = Buffer.from(sound);
    const database = await Database.open(disk, "/sound");
    const { meta } = database;
    await database.close();
    for (let page = 0; page < 2; page++) encodeMetaPage({ ...meta, freelist: meta.root }, page).copy(file, page * 4096);
    const refused = await read(file);
    expectNamed(refused);
    expect((refused as BboltError).code).toBe("bbolt.freelist_damaged");
    expect((refused as BboltError).message).toContain("expected freelist, found leaf");
  });

  it("that is not a database is rejected", async () => {
    expectNamed(await read(Buffer.alloc(100000, 7)));
    expectNamed(await read(Buffer.from("hello")));
    expectNamed(await read(Buffer.alloc(0), true));
  });

  it("that was truncated during creation is reinitialized if it has no other content", async () => {
    expect(await read(Buffer.alloc(16384))).toBe("");
    const other = Buffer.alloc(16384);
    other[9000] = 1;
    expectNamed(await read(other));
  });

  it("that was truncated after its meta pages is also reinitialized", async () => {
    const disk = new SimulatedDisk(seededRandom(1));
    await (await Database.open(disk, "/new")).close();
    const file = await disk.open("/new", "read");
    const fresh = Buffer.alloc(file.size());
    await file.read(fresh, 0);
    // killed between two pages, or a power failure between two sectors
    for (let end = 0; end <= fresh.length; end += 512) {
      expect(await read(fresh.subarray(0, end)), `${end} bytes`).toBe("");
      expect(
        await read(Buffer.concat([fresh.subarray(0, end), Buffer.alloc(fresh.length - end)])),
        `${end} bytes and nothing`,
      ).toBe("");
    }
  });
});

describe("pages of large values, whose keys alone are read on open", () => {
  async function stored(): Promise<{ file: Buffer; whole: string; free: number }> {
    disk.plant("/large", Buffer.alloc(0));
    const database = await Database.open(disk, "/large");
    const transaction = database.beginWrite();
    const bucket = transaction.root.createBucketIfAbsent(Buffer.from("key"));
    for (const name of ["key-a", "key-c"]) bucket.put(Buffer.from(name), Buffer.alloc(200_000, 1));
    bucket.createBucket(Buffer.from("key-b")).put(Buffer.from("inner"), Buffer.alloc(5000, 2));
    await transaction.commit();
    const found = { whole: contentOf(database), free: database.freePages.free + database.freePages.pending };
    await database.close();
    return { ...found, file: disk.contentOf("/large").subarray(0, database.meta.hwm * 4096) };
  }

  it("a bucket between them keeps its pages", async () => {
    const { file, whole, free } = await stored();
    expect(await read(file)).toBe(whole);
    const database = await Database.open(disk, "/damaged");
    expect(database.freePages.free).toBe(free);
    await database.close();
  });

  it("an out-of-order key after them is rejected on open", async () => {
    const { file } = await stored();
    file.write("key-0", file.indexOf("key-b"));
    disk.plant("/damaged", file);
    await expect(Database.open(disk, "/damaged")).rejects.toThrow(/out of order/);
  });
});
