/** Saves the script of `backup undo`. It can have the values of Secrets, so only its owner may read it. */
import { lstatSync, readFileSync } from "node:fs";
import { goError } from "../../base/platform/errno-text.ts";
import { keepEarlier } from "../../base/platform/node/keep-earlier.ts";
import { SCRIPT_START } from "../../recovery/backup/index.ts";
import { BackupError, isSystemError } from "../../recovery/etcd-files/index.ts";
import { reportKept, writeOutputFile } from "../output-file.ts";
import { UsageError } from "../syntax/usage-error.ts";

/** A script has two versions of at most a few thousand objects. */
const SCRIPT_BYTES_MAX = 400_000_000;

function isScript(path: string): boolean | undefined {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return undefined;
  if (!stats.isFile() || stats.size > SCRIPT_BYTES_MAX) return false;
  return readFileSync(path).toString("utf8", 0, SCRIPT_START.length) === SCRIPT_START;
}

function explained<T>(path: string, work: () => T): T {
  try {
    return work();
  } catch (cause) {
    if (!isSystemError(cause)) throw cause;
    throw new BackupError("invalid", `cannot write ${path}: ${goError(cause)}. Name another file with -o.`, { cause });
  }
}

/** The path must be free, or have an earlier script. @throws UsageError, BackupError */
export function checkScriptFile(path: string): void {
  if (path === "" || path === "-") throw new UsageError("--output takes the name of a file");
  if (explained(path, () => isScript(path)) === false)
    throw new BackupError("invalid", `${path} exists, and is not a script of backup undo. Name another file with -o.`);
}

/** An earlier script is kept, because only that script can take back its steps. @throws BackupError */
export function saveScript(path: string, script: string): void {
  checkScriptFile(path);
  explained(path, () => writeOutputFile(path, script, { mode: 0o600 }));
}

/** For a plan without a script: nobody must run an earlier plan's script in its place. @throws BackupError */
export function setEarlierScriptAside(path: string): void {
  explained(path, () => reportKept(path, isScript(path) === true ? keepEarlier(path) : undefined));
}
