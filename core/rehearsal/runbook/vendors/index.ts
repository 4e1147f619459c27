/** The runbook's sections for a cluster whose etcd the generic procedures must not touch. */
import {
  DISTRIBUTION_NAMES,
  isVendor,
  type Scenario,
  SCENARIO_TITLES,
  type Vendor,
} from "../../../contract/rehearsal.ts";
import type { RunbookInput } from "../input.ts";
import { genericOutcome } from "../outcome.ts";
import { stepBlocks } from "../steps.ts";
import type { ProcedureInput } from "../../procedure/step.ts";
import { k0s } from "./k0s.ts";
import { k3s } from "./k3s.ts";
import { kops } from "./kops.ts";
import { openshift } from "./openshift.ts";
import { rke1 } from "./rke1.ts";
import { talos } from "./talos.ts";
import type { VendorProcedures } from "./vendor.ts";

export const VENDOR_PROCEDURES: Readonly<Record<Vendor, (input: ProcedureInput) => VendorProcedures>> = {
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

/** @returns undefined for a cluster that the generic procedures support */
export function managedRunbook(input: RunbookInput): ManagedRunbook | undefined {
  const { distribution } = input.profile;
  if (!isVendor(distribution)) return undefined;
  const vendor = VENDOR_PROCEDURES[distribution](input);
  const page = `[the ${DISTRIBUTION_NAMES[distribution]} documentation](${vendor.page})`;
  return {
    triage: [],
    needs: [...vendor.needs],
    section(scenario) {
      if (scenario !== "total-loss" && scenario !== "lost-quorum") return undefined;
      const steps = (scenario === "total-loss" ? vendor.totalLoss : vendor.lostQuorum) ?? [];
      const result = input.results.findLast((one) => one.scenario === scenario);
      return {
        status: "**Not rehearsed**",
        blocks: [
          `## ${SCENARIO_TITLES[scenario]}`,
          `**Not rehearsed.** These steps follow ${page}. ${genericOutcome(result)}`.trim(),
          ...steps.flatMap((step, index) => stepBlocks(index + 1, step, "")),
        ],
      };
    },
  };
}
