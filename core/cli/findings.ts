/** What `backup check` and `check` share: how findings are printed, and which of them set the exit code. */
import { plural } from "../base/text/numbers.ts";
import { plainLine } from "../base/text/plain-line.ts";
import type { Finding, FindingStatus } from "../contract/backups/report.ts";
import { type DetectedPlatform, platformText } from "../contract/diagnosis/platforms.ts";
import { stepLines } from "../recovery/procedures/index.ts";
import { UsageError } from "./syntax/usage-error.ts";
import { table } from "./backup/table.ts";

/**
 * Reads the values of --fail-on and --ignore.
 * @returns whether a finding makes the command exit with 1
 * @throws UsageError
 */
export function failureTest(
  failOn: string | undefined,
  ignore: readonly string[],
  ruleIds: readonly string[],
): (finding: Finding) => boolean {
  if (failOn !== undefined && failOn !== "error" && failOn !== "warning")
    throw new UsageError("--fail-on takes error or warning");
  const ignored = ignore.flatMap((rules) => rules.split(","));
  const unknown = ignored.find((rule) => !ruleIds.includes(rule));
  if (unknown !== undefined) throw new UsageError(`--ignore: no rule "${unknown}"; there are ${ruleIds.join(", ")}`);
  return ({ rule, status }) => (status === "error" || status === failOn) && !ignored.includes(rule);
}

interface Report {
  readonly verdict: string;
  readonly platform?: DetectedPlatform;
  readonly findings: readonly Finding[];
}

/** @param overview is printed between the verdict and the findings */
export function findingsText({ verdict, platform, findings }: Report, ...overview: string[]): string {
  if (findings.length === 0) return `${plainLine(verdict)}\n`;
  const having = (...statuses: FindingStatus[]): Finding[] =>
    findings.filter(({ status }) => statuses.includes(status));
  const count = (status: FindingStatus): number => having(status).length;
  const brief = having("not-checked", "passed").map(({ status, rule, message }) => [
    status === "passed" ? "ok" : "--",
    rule,
    message,
  ]);
  const totals = [
    plural(count("error"), "error"),
    plural(count("warning"), "warning"),
    `${count("not-checked")} not checked`,
    `${count("passed")} passed`,
  ];
  return [
    [verdict, ...(platform ? [`Platform: ${platformText(platform)}`] : [])]
      .map((line) => `${plainLine(line)}\n`)
      .join(""),
    ...overview,
    ...having("error", "warning", "info").map(findingText),
    ...(brief.length > 0 ? [table(brief)] : []),
    `${totals.join(", ")}\n`,
  ].join("\n");
}

function findingText({ status, rule, message, evidence, threshold, fix, steps = [] }: Finding): string {
  const label = status === "info" ? "Next" : "Fix";
  const details = [
    ...evidence,
    ...(threshold === "" ? [] : [`Threshold: ${threshold}`]),
    ...(fix === "" ? [] : [steps.length > 0 ? `${label}:` : `${label}: ${fix}`]),
  ];
  return [
    ...[`${status.toUpperCase()} ${rule}: ${message}`, ...details.map((line) => `    ${line}`)].map(plainLine),
    ...steps.flatMap((step, index) => stepLines(step, `${String(index + 1).padStart(7)}. `)),
  ]
    .map((line) => `${line}\n`)
    .join("");
}
