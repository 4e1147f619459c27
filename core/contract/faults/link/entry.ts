/**
 * A fault on one direction of a link. Each is a file in this directory that exports `fault`; the build adds it to the
 * generated catalog.ts.
 */
import type { LinkFault } from "../../../base/probe/faults.ts";

/** The magnitude of a fault. */
export interface Amount {
  /** the placeholder in the usage of `fault`, and the unit that the error for a missing amount names */
  readonly word: "MS" | "PERCENT" | "BYTES";
  readonly unit: "milliseconds" | "percent" | "bytes per second";
  /** converts `unit` to the fault's internal unit */
  readonly one: number;
  /** the maximum, in the internal unit */
  readonly highest: number;
  /** default, maximum and step of the UI's slider */
  readonly usual: number;
  readonly most: number;
  readonly step: number;
}

export const probability: Amount = {
  word: "PERCENT",
  unit: "percent",
  one: 0.01,
  highest: 1,
  usual: 20,
  most: 100,
  step: 1,
};

export const percent = (amount: number): string => `${Math.round(amount * 1000) / 10}%`;

export interface LinkFaultEntry {
  /** sort position in lists */
  readonly at: number;
  /** absent if the fault has no magnitude */
  readonly amount?: Amount;
  /** its description in the usage of `fault` */
  readonly usage: string;
  /** describes the fault while it is active */
  text(from: string, to: string, amount: number): string;
  /** updates the link settings of the sending member, whose peer transport (core/etcd/peer) applies them */
  apply(link: LinkFault, amount: number): LinkFault;
  readonly window: {
    readonly icon: string;
    /** label in the link's menu */
    readonly menu: string;
    title(from: string, to: string): string;
    /** short label */
    readonly badge: string;
    /** label drawn on the link, if it is more informative than the badge */
    readonly mark?: (amount: number) => string;
    /** the slider's label and help text */
    readonly label?: string;
    readonly hint?: string;
  };
}
