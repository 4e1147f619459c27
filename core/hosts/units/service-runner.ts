/** What a unit's program is to the service manager: something that runs, says when it is ready, and ends. */
import type { User } from "../../base/platform/permissions/user.ts";

export interface RunningService {
  /** undefined for services that are no process of their own */
  readonly pid: number | undefined;
  /** resolves when it serves; never rejects, and may never resolve */
  readonly ready: Promise<void>;
  /** once */
  readonly ended: Promise<ServiceEnd>;
  /** systemd's Status: line */
  status(): string;
  /** asks it to end; it is killed when it does not within `graceMs`, at once where that is 0 */
  stop(graceMs: number): void;
  signal(signal: NodeJS.Signals): boolean;
}

export interface ServiceEnd {
  readonly code: number | null;
  readonly signal: string | null;
  /** why it never ran; "" otherwise */
  readonly failure: string;
  /** it was killed because it had not ended in time when it was asked to */
  readonly overdue?: boolean;
}

export interface StartedAs {
  readonly user: User;
  /** Type=notify: it is not ready until it says so */
  readonly notifies?: boolean;
}

/** Starts a unit's command; undefined when there is no such program on the host. */
export type StartProgram = (
  command: readonly string[],
  environment: Readonly<Record<string, string>>,
  workingDirectory: string,
  log: (text: string) => void,
  how: StartedAs,
) => RunningService | undefined;
