/** Gets the database out of the user's backup, on the workstation. */
import { posix } from "node:path";
import type { BackupContainer, BackupFile } from "../../../contract/backups/report.ts";
import { localPath, on, quote, WORKSTATION_DIRECTORY } from "./shell.ts";
import { CHECKS_ITSELF, NOTHING_TO_UNDO, type Step, WORKSTATION } from "./step.ts";

const UNPACKED = `${WORKSTATION_DIRECTORY}/unpacked.db`;
/** Separates a nested archive from the path inside it. */
const AFTER_ARCHIVE = /(?<=\.(?:zip|tar|tgz|tar\.gz|tar\.zst))\//;
export const UNPACKERS: Readonly<Record<BackupContainer, string>> = {
  gzip: "gzip",
  zlib: "pigz",
  zstd: "zstd",
  zip: "unzip",
  tar: "tar",
};

const isArchive = (container: BackupContainer): boolean => container === "zip" || container === "tar";

/** What the user named. A pipe no longer exists when the runbook is read. */
export function backupName({ name, modifiedAt }: BackupFile): string {
  return name === "-" || modifiedAt === "" ? "BACKUP_FILE" : name;
}

/** The outermost file, as a shell word, and the path in each archive. `entry` has them all, joined by slashes. */
function locate(file: BackupFile): { readonly source: string; readonly entries: readonly string[] } {
  const archives = file.containers.filter(isArchive).length;
  const entries = archives === 0 ? [file.entry] : file.entry.split(AFTER_ARCHIVE);
  const inDirectory = entries.length > archives ? entries.shift()! : "";
  const name = backupName(file);
  return { source: localPath(inDirectory === "" ? name : posix.join(name, inDirectory)), entries };
}

/** The database after `unpack`, as a shell word. */
export function databasePath(file: BackupFile): string {
  return file.containers.length === 0 ? locate(file).source : UNPACKED;
}

export function unpack(file: BackupFile): Step[] {
  if (file.containers.length === 0) return [];
  const { source, entries } = locate(file);
  const commands = [`mkdir -p -m 700 ${WORKSTATION_DIRECTORY}`];
  let [from, archives] = [source, 0];
  for (const [index, container] of file.containers.entries()) {
    if (isArchive(container)) {
      const directory = `${WORKSTATION_DIRECTORY}/archive-${++archives}`;
      commands.push(
        `mkdir -p ${directory}`,
        // unzip exits with 1 after a warning, such as that it made an absolute path relative.
        container === "tar"
          ? `tar -xf - -C ${directory} < ${from}`
          : `{ unzip -o ${from} -d ${directory} || [ $? = 1 ]; }`,
      );
      from = `${directory}/${quote((entries[archives - 1] ?? "").replace(/^\/+/, ""))}`;
    } else {
      const to = index === file.containers.length - 1 ? UNPACKED : `${WORKSTATION_DIRECTORY}/layer-${index + 1}`;
      commands.push(`${UNPACKERS[container]} -dc < ${from} > ${to}`);
      from = to;
    }
  }
  if (from !== UNPACKED) commands.push(`mv ${from} ${UNPACKED}`);
  return [
    {
      id: "unpack",
      title: "Unpack the backup",
      why: `A restore needs the database itself. Delete \`${WORKSTATION_DIRECTORY}\` after the recovery: it holds all your data.`,
      actions: [on(WORKSTATION, ...commands, `[ -s ${UNPACKED} ]`)],
      verify: CHECKS_ITSELF,
      backOut: NOTHING_TO_UNDO,
    },
  ];
}
