/** How any program says that it gives up. A record can be such a line, and have another meaning too. */
import { programNamed, programOf } from "../programs.ts";
import type { LogRecord } from "../reading/records.ts";
import { type Message, report } from "./message.ts";

const FATAL_LINE = report("fatal-line", []);
const UNIT_FAILED = report("unit-failed", []);
/** `systemctl status` prints the present state above the unit's older lines. */
export const UNIT_IS_DOWN = report("unit-failed", []);
/** systemd failed before it executed the unit's command. */
export const UNIT_NOT_STARTED = report("unit-failed", []);
const LINE_BEFORE_EXIT = report("line-before-exit", []);

const FATAL = new RegExp(
  `^(?:${[
    // zap and capnslog
    String.raw`\{"level": ?"(?:fatal|d?panic)"|[\d-]{10} [\d:.]{8,15} C \| `,
    // klog, and how Kubernetes' commands end since 1.23
    String.raw`F\d{4} \d|E\d{4} [^\]]{1,80}\] "command failed"`,
    // logrus
    String.raw`(?:time="[^"]{1,40}" )?level=(?:fatal|panic) |(?:FATA|PANI)\[`,
    // Go
    "panic: |fatal error: ",
    // Cobra, kubeadm, kubectl and talosctl
    String.raw`(?:[Ee]rror|ERROR): |error execution phase |\[ERROR \S{1,80}\]: |healthcheck error: `,
    "Error from server|Unable to connect to the server|The connection to the server ",
    // Ansible, minikube, containerd, and logs with a level after the time
    String.raw`fatal: |\S{1,2} {1,2}Exiting due to |containerd: |[\d/:.,\s+TZ-]{0,40}\[?(?:FATAL|CRITICAL)\b`,
  ].join("|")})`,
);
const UNIT = String.raw`([\w.@-]{1,64})\.service`;
const UNIT_FAILURE = new RegExp(
  String.raw`^${UNIT}: (?:Failed with result|[Mm]ain process exited, code=(?:dumped|exited, status=[1-9]|killed, status=(?!15)))|^(?:Job for|Unit) ${UNIT} (?:failed|entered failed)`,
);
/** `microk8s inspect` */
const NOT_RUNNING = /^FAIL: {1,4}Service ([\w.@-]{1,64}) is not running/;
/** K3s and RKE2 exit when their containerd does. */
const RUNTIME_EXIT = /^containerd: |msg="containerd exited: /;
const STATUS_HEADING = new RegExp(String.raw`^(?:\S{1,3} )?${UNIT} - `);
/** systemd.exec(5), "Process Exit Codes": the codes from 200 are systemd's own, and name the step that failed. */
export const FAILED_STEP = /(?:Failed at step |code=exited,? status=2[0-4]\d\/)([A-Z_]{2,32})\b/;
const ABOUT_UNIT = new RegExp(`^${UNIT}: |^Main PID: `);
const STATUS_DOWN = /^Active: (?:failed|activating \(auto-restart\))/;

interface Finding {
  readonly record: LogRecord;
  readonly message: Message;
  /** a `Program`, the name of another process or unit, or "" */
  readonly topic: string;
}

const NOTHING: readonly Finding[] = [];

/** One for each file. */
export class FatalLines {
  private previous: LogRecord | undefined;
  private unit = "";

  in(record: LogRecord): readonly Finding[] {
    const { text, program } = record;
    const about = FAILED_STEP.test(text) ? ABOUT_UNIT.exec(text) : null;
    const unit = about === null ? "" : (about[1] ?? this.unit);
    if (unit !== "") return [{ record, message: UNIT_NOT_STARTED, topic: programNamed(unit) ?? unit }];
    if (text.includes(".service")) {
      this.unit = STATUS_HEADING.exec(text)?.[1] ?? this.unit;
      const failed = UNIT_FAILURE.exec(text);
      if (failed !== null) return this.failureOf(failed[1] ?? failed[2]!, record);
    }
    const down = this.unit !== "" && STATUS_DOWN.test(text) ? this.unit : NOT_RUNNING.exec(text)?.[1];
    if (down !== undefined) return [{ record, message: UNIT_IS_DOWN, topic: programNamed(down) ?? down }];
    const { previous } = this;
    if (program !== "systemd" && text !== "") this.previous = record;
    // Go prints the panics of deferred calls below the first panic, which has the reason.
    const followsPanic = previous?.line === record.line - 1 && previous.text.startsWith("panic: ");
    if (!FATAL.test(text) || (followsPanic && text.startsWith("panic: "))) return NOTHING;
    return [{ record, message: FATAL_LINE, topic: writerOf(record) }];
  }

  private failureOf(unit: string, record: LogRecord): Finding[] {
    const { previous } = this;
    const topic = programNamed(unit) ?? unit;
    const isOwn = previous?.source === record.source && previous.program !== "" && writerOf(previous) === topic;
    if (isOwn) this.previous = undefined;
    const before = isOwn ? [{ record: previous, message: LINE_BEFORE_EXIT, topic }] : [];
    return [...before, { record, message: UNIT_FAILED, topic }];
  }
}

function writerOf(record: LogRecord): string {
  const program = RUNTIME_EXIT.test(record.text) ? "runtime" : programOf(record);
  if (program !== undefined && program !== "kubernetes") return program;
  return /^[\w.@-]{1,64}$/.test(record.program) ? record.program : "";
}
