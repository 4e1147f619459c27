/**
 * The preflight: one block that defines the runbook's facts and functions in a host's shell, and compares the facts with
 * that host. Every block of a procedure begins with `checked`, so it does nothing in a shell where the preflight has not
 * passed, or where that of another runbook has.
 */
import { createHash } from "node:crypto";
import type { ProcedureInput } from "../step.ts";
import { CLUSTER, MEMBERSHIP } from "./cluster.ts";
import { comparison } from "./comparison.ts";
import { editFunctions } from "./edit-settings.ts";
import { facts } from "./facts.ts";
import { MEMBER_DATA, RESTORE, SURVIVOR } from "./member-data.ts";
import { READ_SETTINGS } from "./read-settings.ts";
import { sh } from "./script.ts";
import { serviceFunctions } from "./service.ts";

const GUARDS = sh`
refuse() { echo "REFUSED: $1" >&2; return 1; }
accepted() { [[ " $ACCEPT " = *" $1 "* ]]; }
checked() {
  [ "$PASSED" = "$1" ] || refuse "The preflight of this runbook has not passed in this shell." || return
  [[ " $ROLES " = *" $2 "* ]] || refuse "This block is for a $2 host, and this host is: $ROLES." || return
  [[ -z $EXPIRED || $3 = renewal ]] || refuse "Renew the expired certificates first, and paste the preflight again."
}
retry() {
  local said until=$((SECONDS + \${PATIENCE:-120}))
  until said=$("$@" 2>&1); do [ "$SECONDS" -lt "$until" ] || { echo "$said" >&2; return 1; }; sleep 0.5; done
  [ -z "$said" ] || echo "$said"
}
`;

/** Differs between runbooks whose facts differ. */
export function runbookId(input: ProcedureInput): string {
  return createHash("sha256").update(facts(input)).digest("hex").slice(0, 6);
}

/** The functions, without running any. */
export function preflightDefinitions(input: ProcedureInput): string {
  const { profile } = input;
  const hasPeers = profile.members.length + profile.learners.length > 1;
  return [
    `# What the runbook believes.\nRUNBOOK=${runbookId(input)}\n${facts(input)}\n${GUARDS}`,
    READ_SETTINGS,
    serviceFunctions(profile),
    editFunctions(profile.service),
    [MEMBER_DATA, RESTORE, ...(hasPeers ? [SURVIVOR] : [])].join("\n"),
    CLUSTER,
    ...(hasPeers ? [MEMBERSHIP] : []),
    comparison(profile),
  ].join("\n\n");
}

export const preflightScript = (input: ProcedureInput): string => `${preflightDefinitions(input)}\n\npreflight`;
