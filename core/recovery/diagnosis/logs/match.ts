/** Finds the entry of `messages.ts` for a record. */
import { type Message, MESSAGES } from "./messages.ts";
import type { Meaning } from "./problems.ts";
import { programOf } from "./programs.ts";
import { structuredMessage } from "./reading/fields.ts";
import type { LogRecord } from "./reading/records.ts";
import { withoutPayload } from "./redaction.ts";
import { UNKNOWN_FAILURE } from "./rules/etcd.ts";
import { message, report } from "./rules/message.ts";
import { Surroundings } from "./surroundings.ts";
import { WordingIndex } from "./wording-index.ts";

const ABOUT_ETCD =
  /etcd(?!\.io\/bbolt)|:23(?:79|80)\b|member[-/](?:id|wal|snap)|rafthttp|embed[:/]|osutil|mvcc|ServerName|"server-name"|remote-peer|for peer|request (?:cluster|sent was)|ROUND_TRIPPER_/;
const OTHER_PROGRAM = /^(?:systemd|kernel|kube|containerd|dockerd|crio|sshd|rsyslog|consul|vault|influx)/;
/** klog and logrus. K3s and RKE2 write them into the same stream as etcd's records. */
const OTHER_FORMAT = /^(?:[IWEF]\d{4} |time="|[A-Z]{4}\[\d)/;
/** klog, Patroni, the end of an error of gRPC, and etcd's Go client. */
const CLIENT_FORMAT = /^(?:[IWEF]\d{4} |[\d-]{10} [\d:]{8},\d{3} |\}\. Err|\{"level".{1,160}retry_interceptor\.go)/;
const ETCD_FORMAT = /^(?:\{"level"|[\d-]{10} [\d:.]{8,15} [A-Z] \| |panic: |fatal error: )/;
const FATAL_LEVEL = /^(?:\{"level": ?"(?:fatal|panic)"|[\d-]{10} [\d:.]{8,15} C \| |panic: |fatal error: )/;
/** Bitnami's scripts. Its other images have their own name in the place of "etcd". */
const SCRIPT_ERROR = /^(?:etcd )?[\d:.]{8,12} ERROR {1,2}==> /;

const INDEX = new WordingIndex(MESSAGES);
const FRAMES = { etcd: message("etcd-frame", []), other: report("other-frame", []) } as const;
/** Shows for how long the log of the kubelet or the API server went on after its last report about etcd. */
const LATER_LINE = report("ignored", []);

/** Whether a program that uses or watches etcd wrote the record. */
export function isFromOutside({ outside }: Message, { text, program }: LogRecord): boolean {
  return outside === true || CLIENT_FORMAT.test(text) || /^(?:kube|patroni)/.test(program);
}

/** One for each host or pod, because some messages depend on those before them. */
export class Matcher {
  private readonly seen = new Set<Meaning>();
  private readonly surroundings = new Surroundings();
  private hasReports = false;

  match(record: LogRecord): Message | undefined {
    this.surroundings.enter(record.text);
    const found = this.find(record);
    this.surroundings.leave(record.text);
    if (found !== undefined) this.seen.add(found.means);
    this.hasReports ||= found?.outside === true;
    return (
      found ?? (this.hasReports && record.stamp !== "" && CLIENT_FORMAT.test(record.text) ? LATER_LINE : undefined)
    );
  }

  private find(record: LogRecord): Message | undefined {
    const { text, program } = record;
    const isUnrelated =
      OTHER_PROGRAM.test(program) &&
      !ABOUT_ETCD.test(text) &&
      !/Etcd/.test(text) &&
      !this.surroundings.isInside("etcd-connection");
    if (isUnrelated && !program.startsWith("kube") && program !== "kernel") return undefined;
    const subject = withoutPayload((text.endsWith("}") && structuredMessage(text)) || text);
    const known = INDEX.entriesIn(subject).find(
      (candidate) => (candidate.outside === true || !isUnrelated) && this.applies(candidate, record),
    );
    if (known !== undefined || isUnrelated) return known;
    if (this.isFailure(record)) return UNKNOWN_FAILURE;
    const owner = this.surroundings.ownerOfFrame(text);
    return owner && FRAMES[owner];
  }

  private isFailure(record: LogRecord): boolean {
    const { text } = record;
    if (SCRIPT_ERROR.test(text)) return this.seen.size > 0 || this.isEtcd(record);
    return FATAL_LEVEL.test(text) && (text.startsWith("panic") || this.isEtcd(record));
  }

  private applies(candidate: Message, record: LogRecord): boolean {
    const { afterPanic, after, inside, notInside, writer, generic } = candidate;
    if (candidate.with?.test(record.text) === false || afterPanic?.test(this.surroundings.panic) === false)
      return false;
    if (after !== undefined && !this.seen.has(after)) return false;
    if (writer !== undefined && programOf(record) !== writer) return false;
    if (inside !== undefined && !this.surroundings.isInside(inside)) return false;
    if (notInside !== undefined && this.surroundings.isInside(notInside)) return false;
    return generic !== true || this.isEtcd(record);
  }

  private isEtcd({ text, program }: LogRecord): boolean {
    if (this.surroundings.isInside("etcd-connection")) return true;
    // These mention etcd in passing, as in the name of a pod or a snapshot.
    if (OTHER_FORMAT.test(text) || OTHER_PROGRAM.test(program))
      return /:23(?:79|80)\b|\/member\/|start\w{0,3} etcd/.test(text);
    if (program.includes("etcd") || ABOUT_ETCD.test(text)) return true;
    return ETCD_FORMAT.test(text) && (this.seen.size > 0 || /"(?:wal|backend|snap)\/|\| (?:wal|snap):/.test(text));
  }
}
