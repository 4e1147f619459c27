/** The interface between the service manager and a unit's program, which runs, signals readiness and exits. */
import type { User } from "../../base/platform/permissions/user.ts";

export interface RunningService {
  /** undefined for services that have no process of their own */
  readonly pid: number | undefined;
  /** Resolves when it has done what it can do alone, and begins to wait for other hosts. Absent if that is unknown. */
  readonly loaded?: Promise<void> | undefined;
  /** Resolves when it is ready. Never rejects, and may never resolve. */
  readonly ready: Promise<void>;
  /** Resolves when it has exited. */
  readonly ended: Promise<ServiceExit>;
  /** Stopped by SIGSTOP. Absent if it cannot be stopped. */
  readonly paused?: boolean;
  /** systemd's Status: line */
  status(): string;
  /** Asks it to exit, and kills it after `graceMs`; 0 kills immediately. */
  stop(graceMs: number): void;
  signal(signal: NodeJS.Signals): boolean;
}

export interface ServiceExit {
  readonly code: number | null;
  readonly signal: string | null;
  /** why it never ran; "" otherwise */
  readonly failure: string;
  /** It was killed because it did not exit within its grace period. */
  readonly overdue?: boolean;
}

export interface StartedAs {
  readonly user: User;
  /** Type=notify: it is not ready until it sends READY=1. */
  readonly notifies?: boolean;
}

/** Starts a unit's command. Returns undefined if the host has no such program. */
export type StartProgram = (
  command: readonly string[],
  environment: Readonly<Record<string, string>>,
  workingDirectory: string,
  log: (text: string, tag?: string) => void,
  how: StartedAs,
) => RunningService | undefined;
