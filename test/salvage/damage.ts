/** Damages copies of recorded data directories at random. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Random } from "../../core/base/platform/random.ts";
import type { Files, Recording } from "./recording.ts";

const PAGE = 4096;

/** @param older the same file at an earlier moment @returns undefined to delete the file */
type Damage = (bytes: Buffer, older: Buffer, random: Random) => Buffer | undefined;

const zeroed =
  (unit: number, most: number): Damage =>
  (bytes, _, random) => {
    const start = unit * random.below(Math.ceil(bytes.length / unit));
    return bytes.fill(0, start, Math.min(bytes.length, start + unit * (1 + random.below(most))));
  };

/** Some of the pages that have changed since the earlier moment did not reach the disk. */
const lostWrites =
  (keepsOld: boolean): Damage =>
  (bytes, older, random) => {
    const share = random.float() / 2;
    for (let at = 0; at + PAGE <= bytes.length; at += PAGE) {
      const [page, old] = [bytes.subarray(at, at + PAGE), older.subarray(at, at + PAGE)];
      if (!page.equals(old) && random.float() < share) page.fill(0).set(keepsOld ? old : []);
    }
    return bytes;
  };

const OF_ANY_FILE: Record<string, Damage> = {
  stale: (_, older) => Buffer.from(older),
  truncated: (bytes, _, random) => bytes.subarray(0, random.below(bytes.length)),
  "zeroed pages": zeroed(PAGE, 4),
  "zeroed sectors": zeroed(512, 3),
  "missing or empty": (bytes, _, random) => [undefined, Buffer.alloc(0), bytes.fill(0)][random.below(3)],
};

const OF_DATABASE: Record<string, Damage> = {
  ...OF_ANY_FILE,
  "stale pages": lostWrites(true),
  "zeroed new pages": lostWrites(false),
  "zeroed meta pages": (bytes, older, random) => (zeroed(PAGE, 2)(bytes.subarray(0, 2 * PAGE), older, random), bytes),
};

/** Writes some of the members' directories into `parent`. @returns what was done to them */
export function writeDamaged({ moments }: Recording, parent: string, random: Random): string[] {
  const now = 1 + random.below(moments.length - 1);
  const size = moments[0]!.length;
  const done = [`moment ${now}`];
  for (
    let [member, left] = [random.below(size), 1 + random.below(size)];
    left > 0;
    left--, member = (member + 1) % size
  ) {
    const earlier = (): Files => moments[random.below(2) === 0 ? now - 1 : random.below(now)]![member]!;
    const directory = join(parent, `m${member + 1}`);
    for (const kind of ["snap", "wal"]) mkdirSync(join(directory, "member", kind), { recursive: true });
    for (const [path, original] of size > 1 && random.below(8) === 0 ? earlier() : moments[now]![member]!) {
      const isDatabase = path.endsWith("db");
      const kinds = Object.entries(isDatabase ? OF_DATABASE : OF_ANY_FILE);
      let bytes: Buffer | undefined = Buffer.from(original);
      for (
        let times = (isDatabase ? [0, 1, 1, 1, 1, 2] : [0, 0, 0, 0, 1, 1])[random.below(6)]!;
        times > 0 && bytes !== undefined;
        times--
      ) {
        const [name, damage] = kinds[random.below(kinds.length)]!;
        bytes = damage(bytes, earlier().get(path) ?? Buffer.alloc(0), random);
        done.push(`m${member + 1} ${path.split(/[./]/).at(-1)}: ${name}`);
      }
      if (bytes !== undefined) writeFileSync(join(directory, path), bytes);
    }
  }
  return done;
}
