/** Rules on the bytes of a backup: its container, digest, pages and records, and a data directory's WAL. */
import { createHash } from "node:crypto";
import { createReadStream, statSync } from "node:fs";
import { DIGEST_BYTES } from "../../../../base/platform/snapshot-digest.ts";
import { formatBytes, formatCount, plural } from "../../../../base/text/numbers.ts";
import { notChecked, type Result } from "../../../findings/index.ts";
import { checkStartup } from "../data-directory.ts";
import { salvageCommand } from "../../../procedures/index.ts";
import { checkpoint } from "../../../etcd-files/index.ts";
import { addDigest, databaseArgument, repairedName } from "../commands.ts";
import type { CheckContext } from "../context.ts";
import { requiresDigest } from "../restore/vendors.ts";
import { etcdCanOpen } from "../verdict.ts";

const KINDS = { snapshot: "snapshot", database: "database", "data-directory": "data directory" };
const NEW_SNAPSHOT = "etcdctl snapshot save new.db";
/** Fewer bytes of a digest could match by chance. */
const DIGEST_BYTES_MIN = 4;

export function file({ backup: { input, database } }: CheckContext): Result {
  const { kind, containers, bytes } = input.file;
  if (database.changedWhileRead)
    return {
      status: "error",
      message: "The file was written to while it was read, so any damage reported here may be false.",
      fix: `Wait until it is complete. If it belongs to a running member, check a snapshot instead: ${NEW_SNAPSHOT}`,
      caveat: "it is still being written to",
    };
  if (input.problems.length > 0)
    return {
      status: "error",
      message: `The archive is damaged${database.digest.status === "valid" ? ", but its snapshot is intact" : ""}.`,
      evidence: input.problems,
      fix: `Copy it again from its source, or take a new backup: ${NEW_SNAPSHOT}`,
      caveat: "its archive is damaged",
    };
  const form = [KINDS[kind], ...containers.toReversed()].join(" in ");
  const producer = input.producer === "" ? "" : `, as ${input.producer} writes it`;
  return { status: "passed", message: `${formatBytes(bytes)}, ${form}${producer}.` };
}

export async function digest(context: CheckContext): Promise<Result> {
  const { backup } = context;
  const { digest: found, damage, bytes } = backup.database;
  if (found.status === "valid") return { status: "passed", message: "The SHA-256 matches." };
  const length = damage.find(({ kind }) => kind === "length");
  if (found.status === "none" && length === undefined)
    return damage.some(({ kind }) => kind === "truncated")
      ? notChecked("Digest", "the end of the file")
      : missingDigest(context);
  const trailing = await bytesAfterIntactDatabase(context);
  if (trailing > DIGEST_BYTES)
    return {
      status: "error",
      message: `The snapshot is intact, but etcdutl refuses the ${plural(trailing - DIGEST_BYTES, "byte")} after it.`,
      fix: `Remove what was appended: head -c ${bytes + DIGEST_BYTES} ${databaseArgument(backup)} > ${repairedName(backup)}`,
    };
  if (trailing > 0)
    return {
      status: "error",
      message: `Only ${trailing} of the digest's ${DIGEST_BYTES} bytes remain, and match: the database is intact.`,
      fix: `Copy the file again, or complete the digest: ${addDigest(backup)}`,
    };
  const lastResort = etcdCanOpen(backup)
    ? requiresDigest(context) === undefined
      ? " As a last resort, --skip-hash-check restores it with whatever was altered."
      : ` As a last resort, accept whatever was altered: ${addDigest(backup)}`
    : "";
  return {
    status: "error",
    message:
      length === undefined
        ? "The SHA-256 does not match: the file was altered after it was saved."
        : "The file does not end in a whole digest, so its content cannot be verified.",
    evidence: length === undefined ? [`stored:   ${found.stored}`, `computed: ${found.computed}`] : [length.text],
    fix: `Copy the file again from its source, or use another backup.${lastResort}`,
  };
}

function missingDigest(context: CheckContext): Result {
  const { backup } = context;
  const { kind, name, entry } = backup.input.file;
  const evidence = kind === "data-directory" ? [] : ["A copy lacks the writes that were only in the WAL."];
  const distribution = etcdCanOpen(backup) ? requiresDigest(context) : undefined;
  if (distribution !== undefined)
    return {
      status: "warning",
      message: `There is no digest, so ${distribution} refuses to restore it. It is a copied database, or an unfinished snapshot.`,
      evidence,
      fix: `Prefer a complete snapshot. To use this one, although an altered value cannot be detected, add a digest: ${addDigest(backup)}`,
      caveat: `${distribution} refuses it without a digest`,
    };
  // `snapshot save` renames its file when it is complete.
  if ((entry || name).endsWith(".part"))
    return {
      status: "warning",
      message: "There is no digest, and its name is that of a snapshot that was not saved to its end.",
      fix: `Find out why the backup job was interrupted, and take a new backup: ${NEW_SNAPSHOT}`,
    };
  return {
    status: "info",
    message: "There is no digest, as in a copy of member/snap/db, so an altered value cannot be detected.",
    evidence,
    fix: `For backups, prefer: ${NEW_SNAPSHOT}`,
  };
}

/** If the last page is followed by the database's digest, or by its beginning: the number of bytes after it; or 0. */
async function bytesAfterIntactDatabase({ backup: { database, input }, task }: CheckContext): Promise<number> {
  if (database.damage.some(({ kind }) => kind !== "length")) return 0;
  const trailing = statSync(input.databasePath).size - database.bytes;
  if (trailing < DIGEST_BYTES_MIN || trailing === DIGEST_BYTES) return 0;
  const hash = createHash("sha256");
  const stored: Buffer[] = [];
  let offset = 0;
  for await (const chunk of createReadStream(input.databasePath, { end: database.bytes + DIGEST_BYTES - 1 })) {
    const data = chunk as Buffer;
    const inDatabase = Math.max(0, database.bytes - offset);
    hash.update(data.subarray(0, inDatabase));
    if (inDatabase < data.length) stored.push(data.subarray(inDatabase));
    await checkpoint(task, "reading", (offset += data.length), database.bytes);
  }
  return Buffer.concat(stored).equals(hash.digest().subarray(0, trailing)) ? trailing : 0;
}

export function pages({ backup, inventory }: CheckContext): Result {
  const { records, salvaged, liveKeys, bytes, pageSize } = backup.database;
  const damage = backup.database.damage.filter(({ kind }) => kind !== "length");
  if (damage.length === 0)
    return {
      status: "passed",
      message: `The structure of ${plural(bytes / pageSize, "page")} and ${plural(records.count, "record")} is valid.`,
    };
  const truncated = damage.find(({ kind }) => kind === "truncated");
  const what =
    truncated === undefined
      ? `The database is damaged in ${plural(damage.length, "place")}`
      : `The last ${formatBytes(bytes - truncated.offset)} of ${formatBytes(bytes)} are missing`;
  const readable = inventory.objects > 0 ? plural(inventory.objects, "Kubernetes object") : plural(liveKeys, "key");
  const salvage = salvageCommand({ salvageInputs: [backup.input.file.name] });
  return {
    status: "error",
    message: `${what}; ${plural(records.count, "record")} with ${readable} can still be read.`,
    evidence: [
      ...(etcdCanOpen(backup) ? [] : ["the other rules checked only this readable part"]),
      ...(salvaged === 0
        ? []
        : [`${formatCount(salvaged)} of the records were found outside the tree, and may be outdated or deleted`]),
      ...damage.map(({ kind, text, offset }) => {
        if (kind === "meta" && etcdCanOpen(backup))
          return `${text}; etcd uses the other, which may be one commit older`;
        return kind === "truncated" || offset === 0 ? text : `at byte ${formatCount(offset)}: ${text}`;
      }),
    ],
    fix: `Copy the file again from its source, or use another backup. To save what is readable: ${salvage}`,
    caveat: "it is damaged",
  };
}

export function startup({ backup: { input }, task }: CheckContext): Promise<Result> | undefined {
  return input.member && checkStartup(input.member, task);
}

export async function wal({ backup: { input, database } }: CheckContext): Promise<Result | undefined> {
  const { appliedIndex } = database.metadata;
  const found = await input.walAfter(appliedIndex);
  if (found === undefined) return undefined;
  const { writes, problem } = found;
  if (writes === 0 && problem === "") return { status: "passed", message: "The database has every write in the WAL." };
  return {
    status: "warning",
    message:
      writes > 0
        ? `The WAL has ${plural(writes, "newer write")}, which a restore of the database would lose.`
        : "The WAL cannot be read to its end, so it may have writes that the database lacks.",
    evidence: [`the database has applied Raft index ${appliedIndex}`, ...(problem === "" ? [] : [problem])],
    fix: `To keep them, write a snapshot that includes the WAL: ${salvageCommand({ salvageInputs: [input.file.name] })}`,
  };
}
