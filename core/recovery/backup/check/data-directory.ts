/** The diagnosis of a data directory, as the `backup` commands report it. */
import { stat } from "node:fs/promises";
import { argument, type Result } from "../../findings/index.ts";
import { BackupError, type InputOptions, layoutOf, type MemberFiles, type Task } from "../../etcd-files/index.ts";
import { salvageCommand } from "../../procedures/index.ts";
import { type Directory, Observer, openDataDirectories, predictStart } from "../../data-directory/index.ts";

export async function checkStartup(files: MemberFiles, task: Task): Promise<Result> {
  const { starts, reason: message, faults } = await examine(files, task);
  if (faults.length === 0) return { status: starts === "yes" ? "passed" : "not-checked", message };
  const evidence = faults.flatMap((fault) => fault.evidence).map(({ file, text }) => `${file}: ${text}`);
  if (faults.every(({ mayBeCopy }) => mayBeCopy))
    return { status: "warning", message, evidence, fix: "Do not start etcd on it, but restore it." };
  if (starts !== "as-new-member") return { status: "error", message, evidence, fix: nextCommands(files) };
  // Many backups leave out the WAL on purpose.
  const fix = `Do not start etcd on it, but restore it. If the WAL is in a --wal-dir: quorum-lab diagnose ${argument(files.name)} WAL_DIR`;
  return { status: "warning", message, evidence, fix };
}

/** If the input has no readable database because it is a damaged data directory, says so. @returns otherwise `error` */
export async function explainDamagedDirectory(error: unknown, path: string, options: InputOptions): Promise<unknown> {
  if (!(error instanceof BackupError) || !["unsupported", "unrecognized", "damaged"].includes(error.code)) return error;
  // A pipe cannot be read again.
  const stats = path === "-" ? undefined : await stat(path);
  if (stats === undefined || !(stats.isFile() || stats.isDirectory())) return error;
  const opened = await openDataDirectories(path, options).catch(() => undefined);
  try {
    const [files, ...others] = opened?.problems.length === 0 ? opened.members : [];
    if (files === undefined || others.length > 0) return error;
    const { starts, reason, etcdVersion, database } = await examine(files, options);
    if (starts === "not-checked" || etcdVersion === "") return error;
    const lack = starts !== "no" && database.content === undefined ? "it has no database to restore. " : "";
    return new BackupError("damaged", `${options.name ?? path}: ${lack}${reason} ${nextCommands(files)}`, {
      cause: error,
    });
  } finally {
    opened?.close();
  }
}

function nextCommands(files: MemberFiles): string {
  const { inputs } = layoutOf(files);
  return (
    `\`quorum-lab diagnose ${inputs.map(argument).join(" ")}\` has the steps to recover the member. ` +
    `If no other member has the data, save it with \`${salvageCommand({ salvageInputs: inputs })}\`.`
  );
}

async function examine(files: MemberFiles, task: Task): Promise<Directory> {
  const observer = new Observer(task);
  try {
    const observed = await observer.observe(files);
    return { ...observed, ...predictStart(observed) };
  } finally {
    observer.close();
  }
}
