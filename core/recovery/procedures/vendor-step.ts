/** A vendor's steps, in a form from which both a fix and the runbook are printed. */
import type { FixStep } from "../../contract/diagnosis/report.ts";
import { step } from "./steps.ts";

/** In place of a host that is chosen during the incident. No host name has a space. */
export const ROLES = {
  survivor: "the survivor",
  restored: "the host that you restore on",
  others: "each of the other members",
  controlPlane: "each control-plane node",
  healthy: "one healthy member",
  replaced: "the host that you replace",
} as const;

/** Its text is also Markdown, so it has nothing from the user's input. */
export interface VendorStep extends FixStep {
  /** its heading in the runbook */
  readonly title: string;
  /** absent for the operator's own computer */
  readonly role?: (typeof ROLES)[keyof typeof ROLES];
}

/** The steps in their order. The runbook adds its guards and back-outs by name. */
export type VendorSteps<Name extends string> = Readonly<Record<Name, VendorStep>>;

export const asStep = ({ role, text, command }: FixStep & { readonly role?: string }): FixStep =>
  step(role === undefined ? text : `On ${role}: ${text}`, command);

export const asSteps = (steps: VendorSteps<string>): FixStep[] => Object.values(steps).map(asStep);
