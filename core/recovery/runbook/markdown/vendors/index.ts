/** The runbook's sections for a cluster whose etcd the generic procedures must not touch. */
import { type Scenario, type ScenarioResult, SCENARIO_TITLES } from "../../../../contract/rehearsal/state.ts";
import { isVendor, type Vendor } from "../../../../contract/diagnosis/distributions.ts";
import { COPY_BY_HAND, notRunOn, ROLES } from "../../../procedures/index.ts";
import type { Action } from "../../procedure/step.ts";
import type { RunbookInput } from "../input.ts";
import { decidingResult, genericOutcome } from "../outcome.ts";
import { actionBlocks, stepBlocks } from "../steps.ts";
import { k0s } from "./k0s.ts";
import { k3s } from "./k3s.ts";
import { kops } from "./kops.ts";
import { openshift } from "./openshift.ts";
import { rke1 } from "./rke1.ts";
import { talos } from "./talos.ts";
import { GUIDANCE, noCommandsFor, UNSUPPORTED_NEEDS, unsupportedTriage } from "./unsupported.ts";
import { COVERED, type Covered, type PrintedStep, type VendorProcedure, type VendorRunbook } from "./vendor.ts";

const VENDOR_RUNBOOKS: Readonly<Record<Vendor, (input: RunbookInput) => VendorRunbook>> = {
  k3s: (input) => k3s("k3s", input),
  rke2: (input) => k3s("rke2", input),
  rke1,
  talos,
  openshift,
  k0s,
  kops,
};

export interface ManagedRunbook {
  /** Markdown blocks, with a read-only command that shows etcd's state */
  readonly triage: string[];
  /** Markdown: what to have ready, an item each */
  readonly needs: string[];
  /** `status` is for a table cell, and `blocks` begin with the heading. Undefined if the scenario is not covered. */
  section(scenario: Scenario): { status: string; blocks: string[] } | undefined;
}

const WARNINGS: Readonly<Record<Covered, string>> = {
  "total-loss":
    "**Every write since the backup is lost.** Use the newest backup that `quorum-lab backup check` accepts.",
  "lost-quorum": "**First try to start enough of the other members for a majority**, which loses nothing.",
  "replace-member": "**Only while a majority of the members works**, and one member at a time.",
  nospace: "etcd accepts only reads and deletions until its database is below the quota and the alarm is disarmed.",
};

const withRoles = (actions: readonly Action[]): Action[] =>
  actions.map((action) =>
    Object.values<string>(ROLES).includes(action.host) ? { ...action, role: action.host } : action,
  );

const printable = ({ actions, verify, backOut, ...step }: PrintedStep): PrintedStep => ({
  ...step,
  actions: withRoles(actions),
  verify: { ...verify, actions: withRoles(verify.actions) },
  backOut: { ...backOut, actions: withRoles(backOut.actions) },
});

function vendorBlocks(
  vendor: Vendor,
  scenario: Covered,
  procedure: VendorProcedure | string,
  result: ScenarioResult | undefined,
): string[] {
  const notRun = `**Not rehearsed.** ${notRunOn(vendor)}`;
  if (typeof procedure === "string")
    return [`${notRun} ${genericOutcome(result)}`.trim(), COPY_BY_HAND, `${WARNINGS[scenario]} ${procedure}`];
  const { page, note = "", steps } = procedure;
  return [
    `${notRun} These steps follow [the vendor's documentation](${page}), with checks added. Compare them with it for your version. ${genericOutcome(result)}`.trim(),
    `${WARNINGS[scenario]} ${note}`.trim(),
    ...steps.flatMap((step, index) => stepBlocks(index + 1, printable(step), "")),
  ];
}

function sections(
  { results }: RunbookInput,
  status: string,
  blocksOf: (scenario: Covered, result: ScenarioResult | undefined) => string[],
): ManagedRunbook["section"] {
  return (wanted) => {
    const scenario = COVERED.find((one) => one === wanted);
    if (scenario === undefined) return undefined;
    const result = decidingResult(results, scenario);
    const generic =
      result === undefined ? "" : `; a generic recovery of the data ${result.passed ? "worked" : "**failed**"}`;
    return { status: status + generic, blocks: [`## ${SCENARIO_TITLES[scenario]}`, ...blocksOf(scenario, result)] };
  };
}

/** @returns undefined for a cluster that the generic procedures support */
export function managedRunbook(input: RunbookInput): ManagedRunbook | undefined {
  const { distribution, unsupportedLayout } = input.profile;
  if (unsupportedLayout !== "")
    return {
      triage: unsupportedTriage(input),
      needs: [...UNSUPPORTED_NEEDS],
      section: sections(input, "**No commands**", (scenario, result) => [
        `${noCommandsFor(input)} ${genericOutcome(result)}`.trim(),
        COPY_BY_HAND,
        `${WARNINGS[scenario]} ${GUIDANCE[scenario]}`,
      ]),
    };
  if (!isVendor(distribution)) return undefined;
  const { triage, needs, procedures } = VENDOR_RUNBOOKS[distribution](input);
  return {
    triage: [...actionBlocks(withRoles(triage.actions)), triage.reading],
    needs: [...needs],
    section: sections(input, "**Not rehearsed**", (scenario, result) =>
      vendorBlocks(distribution, scenario, procedures[scenario], result),
    ),
  };
}
