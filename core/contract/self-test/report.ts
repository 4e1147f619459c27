/** The report of the self-test, which tries whether labs run on this computer. */
import type { MemberView } from "../members/state.ts";

/** Follows the message of a lab that failed to start. */
export const SELF_TEST_ADVICE = "To test whether labs can run on this computer, run: quorum-lab info --check";

/** A member has failed, and none has ever reported its Raft state. */
export function hasFailedToStart(members: readonly MemberView[]): boolean {
  return members.some(({ process }) => process === "failed") && members.every(({ raft }) => raft === null);
}

/** In the order in which they run. */
export const SELF_TEST_CHECKS = {
  keyboard: "Keyboard",
  memory: "Memory",
  "labs-directory": "Labs directory",
  "temporary-directory": "Temporary directory",
  "disk-speed": "Disk speed",
  ports: "Ports",
  members: "Start three members",
  terminal: "Lab terminal",
  kill: "Kill a member",
  restore: "Restore a snapshot",
  kubernetes: "Start Kubernetes",
  pod: "Run a pod",
  cleanup: "Clean up",
} as const;

export type SelfTestCheckId = keyof typeof SELF_TEST_CHECKS;

export interface SelfTestOutcome {
  readonly status: "passed" | "failed" | "not checked";
  /** what was observed, the cause of the failure, or why it was not checked */
  readonly detail: string;
  /** present if it failed */
  readonly remedy?: string;
}

export interface SelfTestCheck extends SelfTestOutcome {
  readonly id: SelfTestCheckId;
}

/** Each is absent if it was not measured. */
export interface SelfTestMeasurements {
  /** the computer's memory, or the lower limit of its container */
  totalMemoryBytes?: number;
  freeMemoryBytes?: number;
  /** on the disk of the labs, as are the times of fsync */
  freeDiskBytes?: number;
  fsyncMedianMs?: number;
  fsyncSlowestMs?: number;
}

/** It has no user name, host name or path of the computer. */
export interface SelfTestReport {
  /** passed: every check passed, except that the keyboard may be unchecked */
  readonly result: "running" | "passed" | "failed" | "canceled";
  readonly version: string;
  readonly commit: string;
  readonly node: string;
  readonly electron: string | null;
  readonly platform: { readonly os: string; readonly release: string; readonly arch: string; readonly cpus: number };
  readonly seconds: number;
  readonly measurements: Readonly<SelfTestMeasurements>;
  /** the checks that have finished */
  readonly checks: readonly SelfTestCheck[];
  /** the checks that have not; the first is in progress */
  readonly pending: readonly SelfTestCheckId[];
}
