/** The shell's interface to a host's service manager, used by systemctl and related commands. */

export type UnitActivity = "active" | "inactive" | "failed" | "activating" | "deactivating";

export interface UnitStatus {
  /** with its suffix: etcd.service */
  readonly name: string;
  readonly description: string;
  /** as the host sees it */
  readonly file: string;
  readonly enabled: boolean;
  readonly activity: UnitActivity;
  readonly substate: string;
  /** wall-clock ms of the last change of activity */
  readonly since: number;
  readonly pid: number | null;
  readonly command: string;
  /** the status that the service reports (systemd's Status:); "" if none */
  readonly statusText: string;
  /** exit code or signal of the last run; "" until a run has finished */
  readonly result: string;
  /** systemd's result: success, exit-code, signal, timeout or resources */
  readonly outcome?: string;
  /** automatic restarts since the last manual start */
  readonly restarts?: number;
  /** of the last main process that exited */
  readonly lastPid?: number;
  /** the unit's files are invalid: it keeps running as before, but cannot be started again */
  readonly flaw?: { readonly state: "bad-setting" | "error"; readonly reason: string };
  /** the unit file has changed on disk since it was loaded */
  readonly stale: boolean;
  /** files of its drop-ins */
  readonly dropIns?: readonly string[];
  /** static: no other unit can want it; if absent, `enabled` applies */
  readonly fileState?: "enabled" | "disabled" | "static" | "masked";
  /** timers that start it */
  readonly triggeredBy?: readonly string[];
  readonly user?: string;
  /** "NAME=value" for each variable that the unit sets, followed by its environment files */
  readonly environment?: readonly string[];
  readonly environmentFiles?: readonly { readonly path: string; readonly optional: boolean }[];
  /** for a timer: the unit it starts, and its next and last trigger times in wall-clock ms */
  readonly timer?: { readonly triggers: string; readonly next: number | null; readonly last: number | null };
}

export interface UnitVerification {
  readonly complaints: readonly string[];
  /** the unit could be started */
  readonly sound: boolean;
  /** the programs that the unit runs */
  readonly programs: readonly string[];
}

/** Operations take a unit's name with or without `.service`. @throws UnitError */
export interface ServiceControl {
  list(): readonly UnitStatus[];
  status(name: string): UnitStatus;
  start(name: string): Promise<void>;
  stop(name: string): Promise<void>;
  restart(name: string): Promise<void>;
  /** Runs the unit's ExecReload. @returns false if it has none */
  reloadUnit(name: string): Promise<boolean>;
  kill(name: string, signal: NodeJS.Signals): void;
  /** @returns the links that were created or removed, as paths on the host */
  setEnabled(name: string, enabled: boolean): readonly string[];
  /** @returns whether that changed anything */
  setMasked(name: string, masked: boolean): boolean;
  /** Checks a unit file without loading it. @param file a path on the host @throws UnitError if it does not exist */
  verify(file: string): UnitVerification;
  /** reads the unit files again */
  reload(): void;
  resetFailed(name?: string): void;
  /** the unit's text */
  text(name: string): string;
  /** the unit file and its drop-ins, as paths on the host, with their current contents */
  files(name: string): readonly { readonly file: string; readonly text: string }[];
}

export class UnitError extends Error {
  /** @param code systemctl's exit code: 1 if the operation failed, 4 or 5 if there is no such unit */
  constructor(
    readonly code: number,
    message: string,
  ) {
    super(message);
    this.name = "UnitError";
  }
}
