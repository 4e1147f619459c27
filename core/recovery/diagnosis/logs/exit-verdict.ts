/** What the verdict says about a fatal line that no rule knows. */
import type { Exit } from "./exits.ts";
import { isProgram, PROGRAM_NAMES } from "./programs.ts";

/** systemd.exec(5), "Process Exit Codes". */
const FAILED_STEPS: Readonly<Record<string, string>> = {
  EXEC: "The file in ExecStart= or another Exec setting is missing, or cannot be executed.",
  CHDIR: "The directory in WorkingDirectory= is missing or not accessible.",
  USER: "systemd cannot find or change to the user in User=.",
  GROUP: "systemd cannot find or change to the group in Group=.",
  LIMITS: "systemd cannot set a resource limit, such as LimitNOFILE=.",
  NAMESPACE: "systemd cannot set up the unit's namespaces, such as the mounts for ReadWritePaths=.",
};

/** These neither run etcd nor connect to it. */
const WITHOUT_ETCD: readonly string[] = ["kubelet", "runtime", "controller-manager", "scheduler"];

/** bbolt's errors for a damaged file. containerd keeps its metadata in bbolt too. */
const DAMAGED_PAGES =
  /invalid (?:freelist page|page type|database)|already freed|reachable pages|[Pp]age expected to be|checksum error/;

export const hasDamagedDatabase = ({ program, lines: [{ text }] }: Exit): boolean =>
  program === "runtime" && DAMAGED_PAGES.test(text);

const hasOwnError = ({ program, lines: [{ text }], hasReason }: Exit): boolean =>
  hasReason && program !== "etcd" && !/etcd|:23(?:79|80)\b/i.test(text);

/** An error can be etcd's without naming it, so the program or the subject of the error must rule that out. */
const isOutsideEtcd = (exit: Exit): boolean =>
  hasOwnError(exit) &&
  (WITHOUT_ETCD.includes(exit.program) || (isProgram(exit.program) && /unknown flag|cgroup/.test(exit.lines[0].text)));

export function exitText(exit: Exit): string {
  const [{ means, text }, before] = exit.lines;
  const name = isProgram(exit.program) ? PROGRAM_NAMES[exit.program] : exit.program || "A program";
  if (exit.failedStep !== undefined) {
    const meaning = FAILED_STEPS[exit.failedStep] ?? 'See "Process Exit Codes" in `man systemd.exec`.';
    return `${name} did not run, because systemd failed at its step ${exit.failedStep}. ${meaning} The line is: ${text}`;
  }
  if (hasDamagedDatabase(exit)) return `The container runtime's own database is corrupt, and not etcd's: ${text}`;
  if (means === "unit-failed")
    return `${name} has failed: ${text}${before === undefined ? "" : ` Its last line is: ${before.text}`}`;
  return `${name} ended with ${isOutsideEtcd(exit) ? "an error that is not etcd's" : "this error"}: ${text}`;
}
