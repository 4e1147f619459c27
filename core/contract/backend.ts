/**
 * The interface that a lab offers to a transport: the loopback server, Electron's main process or a test. A transport
 * only validates arguments (`check.ts`), numbers replies and disconnects windows that stop reading.
 */
import type { BackendFrame } from "./protocol.ts";
import type { CommandName } from "./commands.ts";
import type { LabState } from "./state.ts";

export type ChangesFrame = Extract<BackendFrame, { type: "changes" }>;

export interface LabBackend {
  /** The state after frame `seq`. Call this and `subscribe` in the same tick to get every later frame exactly once. */
  snapshot(): { seq: number; state: LabState };
  /**
   * Delivers frames in order, `seq` increasing by one. Returns the unsubscribe function. A listener must not throw.
   * @param isHidden the subscriber shows nothing, so the lab collects no detailed telemetry for it
   */
  subscribe(listener: (frame: ChangesFrame) => void, isHidden?: boolean): () => void;
  /**
   * Executes a command from the UI. `args` have been validated by `check.ts`.
   * @throws CommandError, or any error: the UI receives its message, and its `code` if that is a string
   */
  execute(name: CommandName, args: unknown): Promise<unknown>;
}

/** The backend of one window, which shows one of several labs at a time. */
export interface WindowBackend extends LabBackend {
  /**
   * Called when the window switches to another lab or its lab is reopened. The next frames are that lab's, starting
   * from its snapshot. Only one listener is supported.
   */
  onReplaced(listener: () => void): void;
  /** Call when the window has closed. */
  close(): void;
}

/** A backend with several labs, where each window can show a different one. */
export interface MultiLabBackend {
  forWindow(): WindowBackend;
}

/**
 * A command failed. The codes in use:
 * - transport: "bad-argument", "unknown-command", "busy"
 * - lab: "unknown-host", "unknown-fault", "unknown-terminal", "unavailable" (no member is serving), "user-needed" (auth
 *   is enabled, and the user is missing or lacks permission), "failed"
 * - library: "unknown-lab", "lab-running" (the lab is open, and the command needs it closed), "lab-shown" (a window
 *   shows it), "bad-archive", "no-library"
 * - backups: "unknown-backup", "canceled", "too-large", "too-many", "changed" (the file, since it was opened),
 *   and the other codes of BackupError
 * - drills: "no-drills" (this backend has none), "no-drill" (none is running), "drill-running", "unknown-drill"
 */
export class CommandError extends Error {
  readonly code: string;

  constructor(code: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = "CommandError";
    this.code = code;
  }
}
