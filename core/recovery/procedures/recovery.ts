/** Replaces a member, or restores every member from a backup or from the damaged files. */
import type { FixStep } from "../../contract/diagnosis/report.ts";
import { argument } from "../findings/index.ts";
import { proceduresFor } from "./catalog.ts";
import { dataPath, walPath } from "./self-managed/service.ts";
import type { Situation } from "./situation.ts";
import { keepAsOld, sentences, step } from "./steps.ts";

const SALVAGED = "salvaged.db";
const BACKUP = "backup.db";

/** They follow `quorumStep`. @param isListed whether the cluster still has the member in its list */
export function replaceSteps(situation: Situation, isListed: boolean): FixStep[] {
  return proceduresFor(situation).replace(situation, isListed);
}

/** The member's data directory, and the WAL's if it has its own, as arguments. */
export function directoriesOf(situation: Situation): string[] {
  return [dataPath(proceduresFor(situation), situation), ...walPath(situation)];
}

export function salvageCommand(situation: Situation): string {
  const inputs = situation.salvageInputs?.map(argument) ?? directoriesOf(situation);
  return `quorum-lab salvage ${inputs.join(" ")} -o ${SALVAGED}`;
}

export function salvageSteps(situation: Situation): FixStep[] {
  const { others, platform, salvageInputs, lacksRestoredKeys, clusterId } = situation;
  const { prepareRestore, restore, hasShell } = proceduresFor(situation);
  const where = hasShell
    ? "If the host has no quorum-lab, name a copy: `ssh HOST tar -czf - DIRECTORY/member > HOST.tar.gz`."
    : 'For DATA_DIR, name the copies: "$copies"/*.';
  const text = sentences(
    "Salvage the data, and read what it lacks. If that fails, or a backup has more, use the backup.",
    others?.length === 0 ? "" : "Name a copy of every member's data directory: one can fill another's gaps.",
    platform === undefined || salvageInputs !== undefined ? "" : where,
    platform !== undefined && salvageInputs !== undefined
      ? "If a copy was made while its etcd ran, make it again first."
      : "",
    lacksRestoredKeys
      ? "The WAL begins with a restore, so it is not enough: add the snapshot that was restored, or a later one, before -o."
      : "",
  );
  return [
    ...prepareRestore(situation),
    // Salvage overwrites nothing, so the next steps would restore the file of an earlier attempt.
    step(text, `${keepAsOld(SALVAGED)} && ${salvageCommand(situation)}`),
    step("Check the snapshot.", `quorum-lab backup check ${SALVAGED}`),
    ...restore(situation, { file: SALVAGED, token: `after-${clusterId || "salvage"}` }),
  ];
}

/** Restores every member from the user's backup, after a total loss. */
export function restoreSteps(situation: Situation): FixStep[] {
  const { prepareRestore, restore } = proceduresFor(situation);
  return [
    step(
      `Copy your newest backup to ${BACKUP}, as a plain snapshot, and check it. Every write since that backup is lost. \`quorum-lab backup rehearse ${BACKUP} --runbook FILE --skip-rehearsal\` writes these steps with guards.`,
      `quorum-lab backup check ${BACKUP}`,
    ),
    ...prepareRestore(situation),
    ...restore(situation, { file: BACKUP, token: `after-${situation.clusterId || "restore"}` }),
  ];
}
