/** A fault of one direction of a link. Each is a file of this folder that exports one as `fault`, and is found by itself. */
import type { LinkFault } from "../../base/probe/faults.ts";

/** How much of it there is. */
export interface Amount {
  /** in the usage of `fault`, and what is missing where it is not given */
  readonly word: "MS" | "PERCENT" | "BYTES";
  readonly unit: "milliseconds" | "percent" | "bytes a second";
  /** what one of these is to the fault itself */
  readonly one: number;
  /** in the fault's own measure */
  readonly highest: number;
  /** of the window's slider */
  readonly usual: number;
  readonly most: number;
  readonly step: number;
}

export const share: Amount = { word: "PERCENT", unit: "percent", one: 0.01, highest: 1, usual: 20, most: 100, step: 1 };

export const percent = (amount: number): string => `${Math.round(amount * 1000) / 10}%`;

export interface LinkFaultEntry {
  /** its place in lists */
  readonly at: number;
  /** absent: there is no more or less of it */
  readonly amount?: Amount;
  /** a line in the usage of `fault` */
  readonly usage: string;
  /** while it is in force */
  text(from: string, to: string, amount: number): string;
  /** what the member that sends does from then on; core/etcd/peer/link-faults.ts does it */
  apply(link: LinkFault, amount: number): LinkFault;
  readonly window: {
    readonly icon: string;
    /** in a menu of this link */
    readonly menu: string;
    title(from: string, to: string): string;
    /** its name in one short word */
    readonly badge: string;
    /** at the link itself, where that says more than the badge */
    readonly mark?: (amount: number) => string;
    /** of the slider, and what follows from it */
    readonly label?: string;
    readonly hint?: string;
  };
}
