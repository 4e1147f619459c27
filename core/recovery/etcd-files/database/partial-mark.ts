/**
 * The mark of a snapshot that `salvage` could not make exact. It is stored between the database's last page and the
 * digest. bbolt never reads there, and `snapshot save` does not copy that space, so the mark stays with this file and
 * does not enter the restored cluster. It is a line "quorum-lab partial snapshot VERSION TXID", a line of JSON, and zeros.
 */
import * as v from "valibot";
import { parseJsonLines } from "../../../base/schema/json-lines.ts";
import type { Infer } from "../../../base/schema/validate.ts";
import type { Meta } from "../../../etcd/bbolt/meta.ts";
import type { PageFile } from "./page-file.ts";

const SIGNATURE = "quorum-lab partial snapshot";
const VERSION = 1;
const HEADER = new RegExp(`^${SIGNATURE} (\\d+) (\\d+)\\n`);
const HEADER_BYTES_MAX = 80;
const BYTES_MAX = 256 * 1024 * 1024;

const revision = v.pipe(v.number(), v.safeInteger());
const schema = v.object({
  lostRevisions: v.array(v.object({ from: revision, to: v.exactOptional(revision) })),
  /** The keys are Latin-1. */
  doubtfulKeys: v.array(v.tuple([v.string(), v.picklist(["missing", "outdated", "back-from-deletion", "altered"])])),
  warnings: v.array(v.string()),
});

export type PartialMark = Infer<typeof schema>;

/** @returns whole pages, because etcd recognizes a digest by the file's size */
export function encodePartialMark(mark: PartialMark, { txid, pageSize }: Meta): Buffer {
  const text = Buffer.from(`${SIGNATURE} ${VERSION} ${txid}\n${JSON.stringify(mark)}\n`);
  return Buffer.concat([text], Math.ceil(text.length / pageSize) * pageSize);
}

/** @returns undefined if the file has no mark */
export function readPartialMark(file: PageFile): PartialMark | undefined {
  if (file.meta === undefined) return undefined;
  const offset = file.meta.hwm * file.pageSize;
  if (offset >= file.bytes) return undefined;
  const header = HEADER.exec(file.read(offset, HEADER_BYTES_MAX).toString("latin1"));
  // A restore copies the whole file, and then writes to the database. From then on it is a cluster's own data.
  if (header === null || file.meta.txid > Number(header[2])) return undefined;
  if (Number(header[1]) > VERSION)
    return withoutDetails(`has format version ${header[1]}, and this release reads up to ${VERSION}`);
  const bytes = file.read(offset + header[0].length, Math.min(file.bytes - offset, BYTES_MAX));
  const [mark] = parseJsonLines(schema, bytes.toString("utf8", 0, Math.max(0, bytes.indexOf("\n"))));
  return mark ?? withoutDetails("is damaged");
}

function withoutDetails(problem: string): PartialMark {
  const warnings = [`Any key may differ, because the snapshot's list of doubtful keys ${problem}.`];
  return { lostRevisions: [{ from: 1 }], doubtfulKeys: [], warnings };
}
