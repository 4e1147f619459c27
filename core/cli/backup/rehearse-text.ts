/** What `quorum-lab backup rehearse` prints. */
import { plural } from "../../base/text/numbers.ts";
import { plainLine } from "../../base/text/plain-line.ts";
import {
  type ClusterProfile,
  SCENARIO_TITLES,
  type ScenarioResult,
  type StepResult,
  unsupportedLayoutNotice,
} from "../../contract/rehearsal/state.ts";
import { DISTRIBUTION_NAMES, isVendor } from "../../contract/diagnosis/distributions.ts";
import type { Rehearsal } from "../../rehearsal/index.ts";

const linesOf = (lines: readonly string[]): string => lines.map((line) => `${plainLine(line)}\n`).join("");
const section = (title: string, items: readonly string[]): string[] =>
  items.length === 0 ? [] : ["", title, ...items.map((item) => `  - ${item}`)];

/** Without a plan, there is no lab to describe. */
export function profileText({ source, plan }: Pick<Rehearsal, "source"> & Partial<Pick<Rehearsal, "plan">>): string {
  const { profile, check } = source;
  const inLab = (at: number): string =>
    plan === undefined ? "" : `  (${at < profile.members.length ? `m${at + 1} in` : "a learner, not in"} the lab)`;
  const { distribution, etcdVersion, members, learners, unsupportedLayout, conflicts, assumptions } = profile;
  const name = DISTRIBUTION_NAMES[distribution];
  const [nameWidth, hostWidth] = (["name", "host"] as const).map((field) =>
    Math.max(...[...members, ...learners].map((one) => one[field].length)),
  );
  return linesOf([
    `${check.backup.file.name}: ${unsupportedLayout || name}, etcd ${etcdVersion}, ${plural(members.length, "member")}`,
    ...[...members, ...learners].map(
      (member, at) =>
        `  ${member.name.padEnd(nameWidth!)}  on ${member.host.padEnd(hostWidth!)}  ${member.peerUrls[0]}${inLab(at)}`,
    ),
    ...section(
      "Errors that backup check reports:",
      check.findings.flatMap(({ status, message }) => (status === "error" ? message : [])),
    ),
    ...section("Conflicting evidence:", conflicts),
    ...section("Assumed (--config, --distribution and --set replace assumptions):", assumptions),
    ...(plan === undefined ? [] : labLines(profile, plan.differences)),
  ]);
}

function labLines({ distribution, unsupportedLayout }: ClusterProfile, differences: readonly string[]): string[] {
  return [
    ...section("Different in the lab:", differences),
    "",
    ...(unsupportedLayout === "" ? [] : [unsupportedLayoutNotice(unsupportedLayout)]),
    ...(isVendor(distribution) && unsupportedLayout === ""
      ? [
          `The lab tests that the data restores. The runbook has ${DISTRIBUTION_NAMES[distribution]}'s own procedure, which is not rehearsed.`,
        ]
      : []),
    "The lab holds a full copy of your data, including its Secrets. Only your user can read it.",
  ];
}

export function stepLine({ title, seconds, problem }: StepResult): string {
  return linesOf([
    `  ${problem === "" ? "ok    " : "FAILED"} ${seconds.toFixed(1).padStart(6)} s  ${title}`,
    ...(problem === "" ? [] : [`      ${problem}`]),
  ]);
}

export function resultText({ scenario, passed, points, seconds, checks }: ScenarioResult): string {
  return linesOf([
    ...checks.map(({ name, passed: ok, reason }) => `  [${ok ? "x" : " "}] ${name}: ${reason}`),
    `${SCENARIO_TITLES[scenario]}: ${passed ? "passed" : "not passed"}, ${points} points, ${seconds.toFixed(1)} s in the lab.`,
  ]);
}
