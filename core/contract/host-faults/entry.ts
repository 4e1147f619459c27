/** A fault of one host: its disk, its files, its clock. Each is a file of this folder that exports one as `fault`, and is found by itself. */
import type { DiskFault } from "../../base/probe/faults.ts";
import type { Amount } from "../link-faults/entry.ts";
import type { PartName } from "../parts.ts";

interface Common {
  /** its place in lists */
  readonly at: number;
  /** `fault VERB A` in the terminal */
  readonly verb: string;
  /** what that takes after the host */
  readonly words?: string;
  /** a line in the usage of `fault` */
  readonly usage: string;
  /** it befalls this part and not the member, and is offered where there is one */
  readonly part?: PartName;
  /** worse than slow or skewed: told in red */
  readonly hard: boolean;
  /** the member does without some of its disk, which explains what it does next */
  readonly ofDisk: boolean;
  readonly window: {
    readonly icon: string;
    /** in the menu of this host */
    readonly menu: string;
    title(host: string): string;
    /** its name in one short word */
    readonly badge: string;
    /** it begins a group in menus */
    readonly separated?: boolean;
    /** its line in menus is red */
    readonly tone?: "bad";
  };
}

/** What the member's disk does from then on: core/etcd/server/faulty-disk.ts. */
export interface DiskFaultEntry extends Common {
  readonly does: "disk";
  /** absent: there is no more or less of it */
  readonly amount?: Amount & { /** of the slider */ readonly label: string; readonly hint: string };
  /** while it is in force */
  text(host: string, amount: number): string;
  /** what `dmesg` shows of it */
  readonly kernel?: readonly string[];
  apply(disk: DiskFault, amount: number): DiskFault;
}

/** Damage to files, which the file of the same name in core/lab/faults/damage does. */
export interface FileFaultEntry extends Common {
  readonly does: "damage";
}

/** One that asks for more than an amount, with a command and a dialog of its own. */
export interface AskingFaultEntry extends Common {
  readonly does: "flip" | "skew";
}

export type HostFaultEntry = DiskFaultEntry | FileFaultEntry | AskingFaultEntry;
