/** The self-test's report as text, which the command prints and the UI copies. */
import { plural } from "../../base/text/numbers.ts";
import { SELF_TEST_CHECKS, type SelfTestCheck, type SelfTestReport } from "./report.ts";

const STATUS_WIDTH = "not checked  ".length;
const TITLE_WIDTH = Math.max(...Object.values(SELF_TEST_CHECKS).map((title) => title.length)) + 2;

export function reportHeading({ version, commit, node, electron, platform }: SelfTestReport): string {
  const runtime = `Node.js ${node}${electron === null ? "" : `, Electron ${electron}`}`;
  return `Self-test of Quorum Lab ${version}${commit === "" ? "" : ` (commit ${commit})`}
${platform.os} ${platform.release} ${platform.arch}, ${plural(platform.cpus, "CPU")}, ${runtime}\n\n`;
}

export function checkText({ id, status, detail, remedy }: SelfTestCheck): string {
  const label = status === "failed" ? "FAILED" : status;
  const line = `${label.padEnd(STATUS_WIDTH)}${SELF_TEST_CHECKS[id].padEnd(TITLE_WIDTH)}${detail}\n`;
  return remedy === undefined ? line : `${line}${" ".repeat(STATUS_WIDTH)}Fix: ${remedy}\n`;
}

export function reportVerdict({ result, checks, seconds }: SelfTestReport): string {
  const titles = (status: SelfTestCheck["status"]): string =>
    checks.flatMap((check) => (check.status === status ? [SELF_TEST_CHECKS[check.id]] : [])).join(", ");
  const unchecked = titles("not checked");
  switch (result) {
    case "running":
      return "The self-test is running.";
    case "canceled":
      return "The self-test was canceled.";
    case "failed":
      return `The self-test failed: ${titles("failed")}.`;
    case "passed":
      return `The self-test passed in ${seconds} s.${unchecked === "" ? "" : ` Not checked: ${unchecked}.`}`;
  }
}

export function reportText(report: SelfTestReport): string {
  return `${reportHeading(report)}${report.checks.map(checkText).join("")}\n${reportVerdict(report)}\n`;
}
