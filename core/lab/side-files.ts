/**
 * Checks the files that a lab keeps next to its hosts' trees: journals, owners, addresses, faults and state. The first
 * record of each file has the version; a file without one is version 1.
 */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { REGISTER_FILE, REGISTER_VERSION } from "../base/platform/node/address-register.ts";
import { OWNERS_VERSION } from "../base/platform/permissions/owners.ts";
import { JOURNAL_VERSION } from "../hosts/units/journal.ts";
import { laterFormat } from "../base/schema/later-format.ts";
import { zonesOf } from "../contract/zones/state.ts";
import { readAt } from "./disk/damage-targets.ts";
import { ActiveFaults } from "./faults/active-faults.ts";
import { FAULTS_FILE, FAULTS_VERSION, readUndoRecords } from "./faults/undo-records.ts";
import { LabDirectoryError, type LabFile, shapeOf } from "./library/lab-file.ts";
import { readState, restoreFaults, STATE_FILE, STATE_VERSION } from "./startup/state-file.ts";

/** The version is the first field, so that it can be read whatever a later format puts after it. */
const HEAD = /^[\s[]*\{\s*"version":\s*(\d+)/;
const HEAD_BYTES = 64;

/** Call before changing anything in the directory. @throws LabDirectoryError "lab-unreadable" */
export function refuseLaterSideFiles(directory: string): void {
  for (const path of filesIn(join(directory, "journal"))) refuseLater(path, JOURNAL_VERSION);
  for (const path of filesIn(join(directory, "owners"))) refuseLater(path, OWNERS_VERSION);
  if (existsSync(join(directory, REGISTER_FILE))) refuseLater(join(directory, REGISTER_FILE), REGISTER_VERSION);
  if (existsSync(join(directory, FAULTS_FILE))) refuseLater(join(directory, FAULTS_FILE), FAULTS_VERSION);
  if (existsSync(join(directory, STATE_FILE))) refuseLater(join(directory, STATE_FILE), STATE_VERSION);
}

/** Reads the stored faults and state as a start does, but starts nothing. @throws LabDirectoryError "lab-unreadable" */
export function checkSideFiles(directory: string, file: LabFile): void {
  refuseLaterSideFiles(directory);
  readUndoRecords(directory);
  const names = file.addresses.map(({ host }) => host);
  const zones = zonesOf(names.map((host, at) => ({ host, zone: shapeOf(file).zones?.[at] })));
  const board = new ActiveFaults(names, () => 0, zones);
  restoreFaults(directory, readState(directory, names), (faults) => faults.forEach((fault) => board.restore(fault)));
}

function filesIn(directory: string): string[] {
  if (!existsSync(directory)) return [];
  return readdirSync(directory, { withFileTypes: true }).flatMap((entry) =>
    entry.isFile() ? [join(directory, entry.name)] : [],
  );
}

function refuseLater(path: string, known: number): void {
  const later = laterFormat(Number(HEAD.exec(readAt(path, 0, HEAD_BYTES).toString())?.[1] ?? 1), known);
  if (later !== "") throw new LabDirectoryError("lab-unreadable", `${path} ${later}`);
}
