import { expect, it, vi } from "vitest";
import { seededRandom } from "../../base/platform/random.ts";
import { SimulatedDisk } from "../../base/platform/simulated-disk.ts";
import { Database } from "./database.ts";
import { findMeta } from "./find-meta.ts";
import { reachablePages } from "./reachability.ts";

it("reads neighboring pages and their overflow pages together", async () => {
  const disk = new SimulatedDisk(seededRandom(1));
  const database = await Database.open(disk, "/db");
  const transaction = database.beginWrite();
  const bucket = transaction.root.createBucketIfAbsent(Buffer.from("key"));
  for (let number = 0; number < 600; number++) bucket.put(Buffer.from(`pod ${number}`), Buffer.alloc(3000, number));
  await transaction.commit();
  await database.close();
  const file = await disk.open("/db", "read");
  const meta = await findMeta(file, "/db");
  const reads = vi.spyOn(file, "readSync");
  const reached = await reachablePages(file, "/db", meta);
  expect(reached.has(meta.hwm - 2)).toBe(true);
  expect(reads.mock.calls.length).toBeLessThan(20);
});
