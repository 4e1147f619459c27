/** The last fatal line of each program in a log, whether or not a rule knows its error. */
import { type History, interval } from "./history.ts";
import type { Hit } from "./member-log.ts";
import { isExitLine, isFatal, isSymptom, type Meaning } from "./problems.ts";
import { isProgram } from "./programs.ts";
import { FAILED_STEP, UNIT_IS_DOWN, UNIT_NOT_STARTED } from "./rules/fatal.ts";

/** A program that keeps failing does so again sooner. The kubelet's longest back-off is five minutes. */
const QUIET_MS = 10 * 60_000;
/** systemd reports an exit within this time after the program's own fatal line. */
const EXIT_MS = 60_000;
/** These say only that something else did not answer. */
const WAITED =
  /leader ?election lost|deadline exceeded|timed out|timeout|connection refused|PostStartHook|unhealthy cluster/i;
const UNIT = /([\w.@-]{1,64})\.service|^FAIL: {1,4}Service ([\w.@-]{1,64})/;
/** Each of these starts whether or not the others run. */
const INDEPENDENT: readonly (string | undefined)[] = ["kubelet", "api-server", "controller-manager", "scheduler"];
const SAYS_NO_MORE: readonly Meaning[] = ["fatal-error", "server-exited", "other-program-crashed"];

export interface Exit {
  /** a `Program`, the name of another process or unit, or "" */
  readonly program: string;
  /** the fatal line; or systemd's line about the unit, followed by the unit's last line */
  readonly lines: readonly [Hit, ...Hit[]];
  /** systemd reports that its unit failed. */
  readonly isUnit: boolean;
  /** The log goes on to show that the program ran again. */
  readonly isOver: boolean;
  /** The line has an error of the program's own, and not the failure of something that it needs. */
  readonly hasReason: boolean;
  /** systemd's name for the step at which it failed to start the program, such as EXEC */
  readonly failedStep?: string | undefined;
  /** the unit, if a line names it */
  readonly unit?: string | undefined;
}

/** The newest comes first. */
export function exitsOf(history: History): Exit[] {
  const programs = new Set([...history.all("fatal-line"), ...history.all("unit-failed")].map(({ topic }) => topic));
  return [...programs]
    .map((program) => exitOf(history, program))
    .sort((a, b) => (history.isAfter(a.lines[0], b.lines[0]) ? -1 : 1));
}

function exitOf(history: History, topic: string): Exit {
  const [fatal, failed] = [history.last("fatal-line", topic), history.last("unit-failed", topic)];
  const failures = history.all("unit-failed").filter((hit) => hit.topic === topic);
  const isDown = failures.some(({ message }) => message === UNIT_IS_DOWN);
  const unit = failures.map(({ text }) => UNIT.exec(text)?.slice(1).find(Boolean)).findLast(Boolean);
  const notStarted = failedStart(failures);
  if (notStarted !== undefined && history.isAfter(notStarted, fatal))
    return {
      program: topic,
      lines: [notStarted],
      isUnit: true,
      isOver: !isDown && isOver(history, notStarted, topic),
      hasReason: true,
      failedStep: FAILED_STEP.exec(notStarted.text)?.[1],
      unit,
    };
  if (fatal === undefined || interval(fatal, failed) > EXIT_MS) {
    const before = history.last("line-before-exit", topic);
    const isLast = before !== undefined && history.isAfter(failed, before) && !(interval(before, failed) > QUIET_MS);
    const lines: Exit["lines"] = isLast ? [failed!, before] : [failed!];
    return {
      program: topic,
      lines,
      isUnit: true,
      isOver: !isDown && isOver(history, failed!, topic),
      hasReason: false,
      unit,
    };
  }
  const known = otherMeaningOf(history, fatal);
  const isOfEtcd = known !== undefined && !known.outside && (isFatal(known.means) || known.means === "fatal-error");
  const program = isOfEtcd ? "etcd" : topic || onlyProgram(history, fatal);
  const isSymptomLine = known !== undefined && isSymptom(known.means) && !SAYS_NO_MORE.includes(known.means);
  return {
    program,
    lines: [fatal],
    isUnit: failed !== undefined,
    isOver: !isDown && isOver(history, isOfEtcd ? known : fatal, program),
    unit,
    hasReason: !isSymptomLine && !WAITED.test(fatal.text),
  };
}

/** The line that says most about the unit's last exit, if systemd did not start the program that time. */
function failedStart(failures: readonly Hit[]): Hit | undefined {
  const lastRun = failures.findLastIndex(({ message, text }) => message !== UNIT_NOT_STARTED && /status=\d/.test(text));
  const [last, before] = failures
    .slice(lastRun + 1)
    .filter(({ message }) => message === UNIT_NOT_STARTED)
    .reverse();
  return [last, before].find((hit) => hit?.text.includes("Failed at step")) ?? last;
}

function otherMeaningOf({ tallies }: History, { file, line }: Hit): Hit | undefined {
  return tallies
    .flatMap(({ hits }) => hits)
    .find((hit) => hit.file === file && hit.line === line && !isExitLine(hit.means));
}

/** etcd's own fatal lines show their program, so a line beside them is from a client. */
function onlyProgram({ programs }: History, { text }: Hit): string {
  const [only, ...others] = [...programs].filter((program) => program !== "kubernetes" && program !== "etcd");
  const isTool = only === "kubectl" && !text.startsWith("error: ");
  return only === undefined || others.length > 0 || isTool ? "" : only;
}

/** K3s and RKE2 start a temporary etcd before each failure, so a healthy etcd does not end another program's error. */
function isOver(history: History, hit: Hit, program: string): boolean {
  if (program === "etcd") return history.isOver(hit);
  const recoveries: readonly Meaning[] = isProgram(program) ? ["component-ready"] : ["ready", "endpoint-healthy"];
  const isOwn = ({ writer }: Hit): boolean =>
    writer === program || !INDEPENDENT.includes(writer) || !INDEPENDENT.includes(program);
  return (
    recoveries.some((means) => history.isAfter(history.all(means).findLast(isOwn), hit)) ||
    interval(hit, history.end) > QUIET_MS
  );
}
