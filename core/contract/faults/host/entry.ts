/**
 * A fault of one host's disk, files or clock. Each is a file in this directory that exports `fault`; the build adds it
 * to the generated catalog.ts.
 */
import type { DiskFault } from "../../../base/probe/faults.ts";
import type { Amount } from "../link/entry.ts";
import type { ComponentName } from "../../control-plane/components.ts";

interface Common {
  /** sort position in lists */
  readonly at: number;
  /** `fault VERB A` in the terminal */
  readonly verb: string;
  /** the arguments after the host, as shown in the usage */
  readonly words?: string;
  /** its description in the usage of `fault` */
  readonly usage: string;
  /** the fault affects this component instead of the member, and is offered only on hosts that have it */
  readonly part?: ComponentName;
  /** more severe than slowness or skew: shown in red */
  readonly hard: boolean;
  /** the fault affects the member's storage, so it can explain the member's later events */
  readonly ofDisk: boolean;
  readonly window: {
    readonly icon: string;
    /** label in the host's menu */
    readonly menu: string;
    title(host: string): string;
    /** short label */
    readonly badge: string;
    /** starts a new group in menus */
    readonly separated?: boolean;
    /** its menu item is red */
    readonly tone?: "bad";
  };
}

/** Changes how the member's disk behaves. Implemented by the faulty disk in core/etcd/server. */
export interface DiskFaultEntry extends Common {
  readonly does: "disk";
  /** absent if the fault has no magnitude */
  readonly amount?: Amount & { /** the slider's label and help text */ readonly label: string; readonly hint: string };
  /** describes the fault while it is active */
  text(host: string, amount: number): string;
  /** lines that `dmesg` shows */
  readonly kernel?: readonly string[];
  apply(disk: DiskFault, amount: number): DiskFault;
}

/** Damages files. Implemented by the file of the same name in core/lab/faults/damage. */
export interface FileFaultEntry extends Common {
  readonly does: "damage";
}

/** A fault that needs more than an amount, and has its own command and dialog. */
export interface DialogFaultEntry extends Common {
  readonly does: "flip" | "skew";
}

export type HostFaultEntry = DiskFaultEntry | FileFaultEntry | DialogFaultEntry;
