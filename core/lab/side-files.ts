/**
 * The files that a lab keeps beside its hosts' trees: journals, owners, and what faults have replaced. Each is a list of records, of which
 * the first has the version of its format. A file without one is of version 1.
 */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { REGISTER_FILE, REGISTER_VERSION } from "../base/platform/node/address-register.ts";
import { OWNERS_VERSION } from "../base/platform/permissions/owners.ts";
import { JOURNAL_VERSION } from "../hosts/units/journal.ts";
import { laterFormat } from "../contract/later-format.ts";
import { readAt } from "./disk/weak-spots.ts";
import { FAULTS_FILE, FAULTS_VERSION } from "./faults/undo-records.ts";
import { LabFolderError } from "./library/lab-file.ts";
import { STATE_FILE, STATE_VERSION } from "./startup/state-file.ts";

/** The version is the first field, so that it can be read whatever a later format puts behind it. */
const HEAD = /^[\s[]*\{\s*"version":\s*(\d+)/;
const HEAD_BYTES = 64;

/** To be asked before anything in the folder is changed. @throws LabFolderError "lab-unreadable" */
export function refuseLaterSideFiles(folder: string): void {
  for (const path of filesIn(join(folder, "journal"))) refuseLater(path, JOURNAL_VERSION);
  for (const path of filesIn(join(folder, "owners"))) refuseLater(path, OWNERS_VERSION);
  if (existsSync(join(folder, REGISTER_FILE))) refuseLater(join(folder, REGISTER_FILE), REGISTER_VERSION);
  if (existsSync(join(folder, FAULTS_FILE))) refuseLater(join(folder, FAULTS_FILE), FAULTS_VERSION);
  if (existsSync(join(folder, STATE_FILE))) refuseLater(join(folder, STATE_FILE), STATE_VERSION);
}

function filesIn(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
    entry.isFile() ? [join(folder, entry.name)] : [],
  );
}

function refuseLater(path: string, known: number): void {
  const later = laterFormat(Number(HEAD.exec(readAt(path, 0, HEAD_BYTES).toString())?.[1] ?? 1), known);
  if (later !== "") throw new LabFolderError("lab-unreadable", `${path} ${later}`);
}
