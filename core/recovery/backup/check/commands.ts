/** Parts of the commands that findings print. test/backup/printed-commands.test.ts runs them with the real programs. */
import { basename, join } from "node:path";
import type { Vendor } from "../../../contract/diagnosis/distributions.ts";
import { argument, type Result } from "../../findings/index.ts";
import { asFix, compact, DEFRAGMENT as DEFRAGMENT_ARGUMENTS, proceduresFor } from "../../procedures/index.ts";
import type { Backup } from "../backup.ts";

export const DEFRAGMENT = `etcdctl ${DEFRAGMENT_ARGUMENTS}`;
export const ALREADY_COMPACTED = 'the error "required revision has been compacted" is harmless';

export function compactAndDefragment(revision: number): string {
  return `etcdctl ${compact(revision)}; ${DEFRAGMENT} --cluster`;
}

/** A distribution has its own way to reach etcd. */
export function noSpaceFix(revision: number, vendor: Vendor | undefined): Pick<Result, "fix" | "steps"> {
  const when = "In the live cluster, and after a restore";
  if (vendor === undefined)
    return { fix: `${when} (${ALREADY_COMPACTED}): ${compactAndDefragment(revision)}; etcdctl alarm disarm` };
  const situation = { platform: vendor };
  return asFix([
    { text: `${when}, free space as follows.`, command: "" },
    ...proceduresFor(situation).freeSpace(situation),
  ]);
}

/** The plain database as an argument; a placeholder if it must be unpacked first. */
export function databaseArgument({ input: { file } }: Backup): string {
  if (file.containers.length > 0) return "UNPACKED.db";
  return argument(file.entry === "" ? file.name : join(file.name, file.entry));
}

/** Never the name of the input, which the shell would truncate. */
export function repairedName({ input: { file } }: Backup): string {
  return basename(file.entry || file.name).toLowerCase() === "repaired.db" ? "repaired-2.db" : "repaired.db";
}

/** Writes the database's pages and their digest to a new file, which is the form of a saved snapshot. */
export function addDigest(backup: Backup): string {
  const to = repairedName(backup);
  return `head -c ${backup.database.bytes} ${databaseArgument(backup)} > ${to} && openssl dgst -sha256 -binary ${to} >> ${to}`;
}

/** Where the user sees what fills the database. It ends a fix. */
export function sizeReport(backup: Backup): string {
  const { prefixes, otherPrefixes } = backup.objects.layout;
  return backup.worded({
    cli: `quorum-lab backup size ${argument(backup.input.file.name)}${otherPrefixes.length > 0 ? ` --prefix ${argument(prefixes[0]!)}` : ""}`,
    ui: "the Size tab.",
  });
}
