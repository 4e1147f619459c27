/** The procedures' input and the runbook for a backup. Neither needs a lab. */
import type { RehearsalSource } from "../cluster-profile/index.ts";
import { isVendor } from "../../contract/diagnosis/distributions.ts";
import { isUnavailable } from "../findings/index.ts";
import { preflightFile } from "./procedure/preflight/index.ts";
import type { ProcedureInput } from "./procedure/step.ts";
import { type RunbookInput, runbookText } from "./markdown/index.ts";

/** @param profile of the user's cluster, or of its lab */
export function procedureInput(source: RehearsalSource, profile = source.profile): ProcedureInput {
  const { check, alarms, authEnabled, encrypted, namespace, profileOptions } = source;
  const { file, digest, revision, databaseBytes: bytes } = check.backup;
  return {
    profile,
    profileOptions,
    backup: { file, hasDigest: digest === "valid", revision, bytes, alarms, authEnabled, encrypted },
    namespace: isUnavailable(namespace) ? "" : namespace.name,
  };
}

/** Without `rehearsed`, the runbook is marked as not rehearsed. */
export function runbookOf(
  source: RehearsalSource,
  version: string,
  now: number,
  rehearsed: Pick<RunbookInput, "results" | "labDifferences"> = { results: [], labDifferences: [] },
): string {
  const { namespace, profile, check } = source;
  const { results, labDifferences } = rehearsed;
  // The procedure works in the user's cluster, even if the lab cannot rehearse it.
  const isUnrehearsable = isUnavailable(namespace) && profile.controlPlane !== null;
  // A stored result can be from a run that had the encryption keys.
  const wasRehearsed = results.some(({ scenario }) => scenario === "deleted-namespace");
  return runbookText({
    ...procedureInput(source),
    ...(isUnrehearsable && { namespace: "my-namespace" }),
    check,
    results,
    labDifferences: [
      ...labDifferences,
      ...(isUnrehearsable && !wasRehearsed
        ? [`The lab cannot rehearse a deleted namespace, because ${namespace.unavailable}.`]
        : []),
    ],
    writtenAt: now,
    version,
  });
}

/** The runbook's preflight as a file. @returns undefined if the runbook has none, because it has no generic procedures */
export function preflightOf(source: RehearsalSource): string | undefined {
  const { distribution, unsupportedLayout } = source.profile;
  return isVendor(distribution) || unsupportedLayout !== "" ? undefined : preflightFile(procedureInput(source));
}
