/**
 * The preflight: one script that defines the runbook's facts and functions in a host's shell, and compares the facts with
 * that host. Every block of a procedure begins with `checked`, so it does nothing in a shell where the preflight has not
 * passed, or where that of another runbook has.
 */
import { createHash } from "node:crypto";
import { PREFLIGHT_HEADING } from "../../../../contract/rehearsal/state.ts";
import type { ProcedureInput } from "../step.ts";
import { facts } from "./facts.ts";
import { shellFunctions } from "./functions.ts";

const INTRODUCTION = `${PREFLIGHT_HEADING}
# Paste it into bash as root, or save it and run: source FILE
# It sets variables and defines functions. Only its last line runs one, which changes nothing.`;

/** Differs between runbooks whose facts differ. */
export function runbookId(input: ProcedureInput): string {
  return createHash("sha256").update(facts(input)).digest("hex").slice(0, 6);
}

/** The functions, without running any. */
export function preflightDefinitions(input: ProcedureInput): string {
  return [INTRODUCTION, `RUNBOOK=${runbookId(input)}`, facts(input), shellFunctions(input.profile)].join("\n\n");
}

export const preflightScript = (input: ProcedureInput): string => `${preflightDefinitions(input)}\n\npreflight`;

/** The same text as the runbook's block, for `source`. */
export const preflightFile = (input: ProcedureInput): string => `${preflightScript(input)} && echo OK\n`;
