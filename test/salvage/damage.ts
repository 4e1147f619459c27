/** Draws an incident: what an operator did, and how the files of each member are damaged. */
import { Lease } from "../../core/base/proto/gen/leasepb.ts";
import type { Random } from "../../core/base/platform/random.ts";
import type { Action } from "./operators.ts";
import { type Files, type Image, PURGED_FROM, type Recording } from "./recording.ts";
import { type History, LEASE_SECONDS } from "./workload.ts";

const PAGE = 4096;
const DATABASE = "member/snap/db";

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

/** Changes a bit in the last byte of each occurrence. A free page may have one too. */
const changedBit =
  (text: Buffer): Damage =>
  (bytes) => {
    for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text, at + 1)) bytes[at + text.length - 1]! ^= 1;
    return bytes;
  };

/** The pages of a bucket keep the content that the bucket had earlier, as after a lost write to a reused page. */
const staleBucket =
  (mark: Buffer): Damage =>
  (bytes, older) => {
    const pagesOf = (file: Buffer): number[] =>
      Array.from({ length: file.length / PAGE }, (_, page) => page * PAGE).filter((at) => {
        const page = file.subarray(at, at + PAGE);
        // A leaf without overflow, which is not the root of all buckets.
        return (
          page.readUInt16LE(8) === 2 &&
          page.readUInt32LE(12) === 0 &&
          page.includes(mark) &&
          !page.includes("authUsers")
        );
      });
    const [old] = pagesOf(older);
    // The first 8 bytes are the page's number.
    if (old !== undefined) for (const at of pagesOf(bytes)) older.copy(bytes, at + 8, old + 8, old + PAGE);
    return bytes;
  };

const TTL_FIELD = Lease.encode(Lease.create({ TTL: LEASE_SECONDS }));
const PASSWORD_HASH = Buffer.from("$2a$04$");

/** bbolt has no checksums, so only a whole WAL shows these. */
const OF_BUCKETS: Record<string, Damage> = {
  "a changed TTL": changedBit(TTL_FIELD),
  "a changed permission": changedBit(Buffer.from("/end")),
  "stale leases": staleBucket(TTL_FIELD),
  "stale users": staleBucket(PASSWORD_HASH),
};

export interface DamagedMember {
  /** its position in the cluster */
  readonly at: number;
  readonly files: Files;
  /** those from which any of its files come */
  readonly histories: readonly History[];
  /** what the files were before the damage, if the WAL is still whole */
  readonly withWholeWal: Image | undefined;
}

export interface Incident {
  readonly members: readonly DamagedMember[];
  /** a line for each thing that happened */
  readonly story: readonly string[];
}

/** @param actions one of them happens, if there are any */
export function drawIncident({ moments }: Recording, actions: readonly Action[], random: Random): Incident {
  const action = actions.length === 0 ? undefined : actions[random.below(actions.length)]!;
  const first = action?.moment ?? 1;
  const now = first + random.below(moments.length - first);
  const size = moments[0]!.length;
  const story = [`moment ${now}`, ...(action === undefined ? [] : [action.name])];
  const [start, count] = [random.below(size), random.below(2) === 0 ? size : 1 + random.below(size)];
  // Half of the time a majority is spared, because only then can a diagnosis call the data safe.
  const spared = count === 3 && random.below(2) === 0 ? 2 : 0;
  const members = Array.from({ length: count }, (_, done): DamagedMember => {
    const at = (start + done) % size;
    const note = (text: string): void => void story.push(`m${at + 1} ${text}`);
    const earlier = (): Image => moments[random.below(2) === 0 ? now - 1 : random.below(now)]![at]!;
    const acted = action?.images.get(at);
    const isOldCopy = acted === undefined && size > 1 && random.below(8) === 0;
    const image = acted ?? (isOldCopy ? earlier() : moments[now]![at]!);
    if (isOldCopy) note("is an older copy");
    const files = new Map([...image.files].map(([path, bytes]) => [path, Buffer.from(bytes)]));
    const histories = [image.history];
    if (acted !== undefined && random.below(4) === 0) {
      const old = moments[now]![at]!;
      files.set(DATABASE, Buffer.from(old.files.get(DATABASE)!));
      histories.push(old.history);
      note("db: copied back");
    }
    // A lost write brings back a page of the same file, so never a page of another history.
    const older = (): Files => (acted === undefined || histories.length > 1 ? earlier() : acted).files;
    const damaged = done < spared ? [] : damageFiles(files, older, random, note);
    const isWalWhole = !damaged.some((path) => path.endsWith(".wal"));
    if (done >= spared && isWalWhole && action === undefined && now < PURGED_FROM && random.below(2) === 0)
      damageFile(files, DATABASE, OF_BUCKETS, older, random, note);
    return { at, files, histories, withWholeWal: isWalWhole ? image : undefined };
  });
  return { members, story };
}

/** @returns the paths of the damaged files */
function damageFiles(files: Files, older: () => Files, random: Random, note: (text: string) => void): string[] {
  return [...files.keys()].filter((path) => {
    const times = (path === DATABASE ? [0, 1, 1, 1, 1, 2] : [0, 0, 0, 0, 1, 1])[random.below(6)]!;
    for (let done = 0; done < times; done++)
      damageFile(files, path, path === DATABASE ? OF_DATABASE : OF_ANY_FILE, older, random, note);
    return times > 0;
  });
}

function damageFile(
  files: Files,
  path: string,
  kinds: Record<string, Damage>,
  older: () => Files,
  random: Random,
  note: (text: string) => void,
): void {
  if (!files.has(path)) return;
  const [name, damage] = Object.entries(kinds)[random.below(Object.keys(kinds).length)]!;
  const bytes = damage(files.get(path)!, older().get(path) ?? Buffer.alloc(0), random);
  if (bytes === undefined) files.delete(path);
  else files.set(path, bytes);
  note(`${path.split(/[./]/).at(-1)}: ${name}`);
}
