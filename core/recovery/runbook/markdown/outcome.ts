/**
 * What the rehearsal showed. A step's `problem` and a check's `reason` are left out: they can quote a command's output,
 * and kubectl's errors can quote a Secret.
 */
import { plain } from "../../../base/text/markdown.ts";
import type { Scenario, ScenarioResult } from "../../../contract/rehearsal/state.ts";

function duration(seconds: number): string {
  if (seconds < 1) return "under 1 s";
  const whole = Math.round(seconds);
  return whole < 120 ? `${whole} s` : `${Math.floor(whole / 60)} min ${whole % 60} s`;
}

type Results = readonly ScenarioResult[];

const newest = (results: Results, scenario: Scenario, mode: ScenarioResult["mode"]): ScenarioResult | undefined =>
  results.findLast((one) => one.scenario === scenario && one.mode === mode);

/** Only an unattended run tests the runbook's commands, so a try by hand does not take its place. */
export function decidingResult(results: Results, scenario: Scenario): ScenarioResult | undefined {
  return newest(results, scenario, "auto") ?? newest(results, scenario, "manual");
}

/** What follows the deciding result in the table: its date, and a try by hand. @param today "2027-01-05", in UTC */
export function outcomeNotes(results: Results, scenario: Scenario, today: string): string {
  const [deciding, byHand] = [decidingResult(results, scenario), newest(results, scenario, "manual")];
  const dateOf = ({ finishedAt }: ScenarioResult): string =>
    finishedAt.startsWith(today) ? "" : ` (${plain(finishedAt.slice(0, 10))})`;
  if (deciding === undefined) return "";
  if (byHand === undefined || byHand === deciding) return dateOf(deciding);
  return `${dateOf(deciding)}. A try by hand ${byHand.passed ? "passed" : "failed"}${dateOf(byHand)}`;
}

export function shortOutcome(result: ScenarioResult | undefined): string {
  if (result === undefined) return "**Not rehearsed**";
  if (result.mode === "manual")
    return `${result.passed ? "Passed" : "**Failed**"} by hand; these commands were not run`;
  return result.passed ? `Passed, ${duration(result.seconds)} in the lab` : "**Failed**";
}

export function outcome(result: ScenarioResult | undefined): string {
  if (result === undefined) return "**Not rehearsed.** These commands have not been run with this backup.";
  const failed = result.checks.filter(({ passed }) => !passed).map(({ name }) => plain(name));
  const checks = failed.length > 0 ? ` Checks that failed: ${failed.join("; ")}.` : "";
  const time = `Time in the lab: ${duration(result.seconds)}.`;
  if (result.mode === "manual")
    return `**Rehearsed by hand, and ${result.passed ? "passed" : "failed"}.** The commands below are not the ones that were run.${checks} ${time}`;
  if (result.passed) return `**Rehearsed, and passed.** These steps were run in a lab, with its own addresses. ${time}`;
  const step = result.steps.find(({ problem }) => problem !== "");
  const where = step === undefined ? "" : ` It stopped at "${plain(step.title)}".`;
  return `**The rehearsal failed. Do not rely on these steps until it passes.**${where}${checks}`;
}

/** For a vendor: the lab recovers the data in the generic way. */
export function genericOutcome(result: ScenarioResult | undefined): string {
  if (result === undefined) return "";
  const how = result.mode === "manual" ? ", done by hand," : "";
  return result.passed
    ? `A generic recovery of the same data${how} passed in the lab, which tests the backup but not these steps.`
    : `**A generic recovery of the same data${how} failed in the lab.**`;
}

export function stepOutcome(result: ScenarioResult | undefined, id: string): string {
  if (result?.mode !== "auto") return "";
  const step = result.steps.find((one) => one.id === id);
  if (step === undefined) return "_Not run in the lab._";
  return step.problem === "" ? `_Time in the lab: ${duration(step.seconds)}._` : "**This step failed in the lab.**";
}
