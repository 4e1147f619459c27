/** Describes a service's exit, and decides whether to restart the service. */
import type { UnitFile } from "../../base/systemd/unit-file.ts";
import type { ServiceExit } from "./service-runner.ts";

/**
 * Signals that count as a clean exit for a daemon (systemd.service(5), SuccessExitStatus=). A oneshot command must run
 * to completion.
 */
const ENDING: readonly (string | null)[] = ["SIGHUP", "SIGINT", "SIGTERM", "SIGPIPE"];

export function isClean(end: ServiceExit, of: "daemon" | "command"): boolean {
  return end.failure === "" && (end.code === 0 || (of === "daemon" && ENDING.includes(end.signal)));
}

export function restarts(policy: UnitFile["restart"], end: ServiceExit): boolean {
  switch (policy) {
    case "always":
      return true;
    case "on-success":
      return isClean(end, "daemon");
    case "on-failure":
      return !isClean(end, "daemon");
    case "on-abnormal":
    case "on-abort":
      return end.signal !== null && !isClean(end, "daemon");
    case "no":
      return false;
  }
}

/** The journal's names for exit codes (systemd.exec(5), process exit codes). */
const CODES: Readonly<Record<number, string>> = {
  0: "SUCCESS",
  1: "FAILURE",
  2: "INVALIDARGUMENT",
  3: "NOTIMPLEMENTED",
  4: "NOPERMISSION",
  5: "NOTINSTALLED",
  6: "NOTCONFIGURED",
  7: "NOTRUNNING",
  203: "EXEC",
  216: "GROUP",
  217: "USER",
  238: "STATE_DIRECTORY",
};
const SIGNAL_NUMBERS: Readonly<Record<string, number>> = {
  SIGHUP: 1,
  SIGINT: 2,
  SIGQUIT: 3,
  SIGABRT: 6,
  SIGKILL: 9,
  SIGSEGV: 11,
  SIGTERM: 15,
};

export function exitText(end: ServiceExit): string {
  if (end.failure !== "") return `code=exited, status=203/EXEC: ${end.failure}`;
  if (end.signal !== null)
    return `code=killed, status=${SIGNAL_NUMBERS[end.signal] ?? 0}/${end.signal.replace("SIG", "")}`;
  return `code=exited, status=${end.code ?? 0}/${CODES[end.code ?? 0] ?? "n/a"}`;
}
