/** Reads one file as a stream, and separates the members whose lines it has. */
import type { Chunks } from "../../etcd-files/index.ts";
import { factOf } from "./facts.ts";
import { LastErrors } from "./last-errors.ts";
import { Matcher } from "./match.ts";
import { isRecognized, type MemberLog, MemberLogBuilder } from "./member-log.ts";
import type { Message } from "./messages.ts";
import { type Sign, SignReader } from "./platform.ts";
import { componentAt } from "./pod-logs.ts";
import { type Program, programOf } from "./programs.ts";
import { type ReadingContext, readRecords } from "./reading/index.ts";
import { type LogRecord, RecordReader } from "./reading/records.ts";
import { FatalLines } from "./rules/fatal.ts";

const MEMBERS_MAX = 64;
const UNASSIGNED_MAX = 8;
/** The programs of a file show in its first records, and looking at every record is slow. */
const IDENTIFIED_MAX = 2000;

interface Member {
  readonly log: MemberLogBuilder;
  readonly matcher: Matcher;
  readonly source: string;
  name?: string | undefined;
  id?: string | undefined;
}

/** @returns at least one log, which has no tallies if nothing was recognized @throws ShortLinesError */
export async function readLog(
  file: string,
  chunks: Chunks,
  encoding: string,
  context: ReadingContext,
): Promise<{ logs: MemberLog[]; notes: string[] }> {
  const members = new Members(file);
  const platform = new SignReader();
  const program = componentAt(file);
  const records = new RecordReader(
    (record) => members.add(program === undefined || record.program !== "" ? record : { ...record, program }),
    (line) => platform.add(line),
  );
  const { problems, format } = await readRecords(chunks, encoding, records, context);
  const logs = members.finish(platform.signs);
  const notes = problems.map((problem) => `${file}: ${problem}.`);
  if (format !== undefined && logs.some(isRecognized))
    notes.push(`${file} is a ${format} export. Its line numbers count the lines of the log, from the oldest.`);
  if (members.overflowed) notes.push(`${file}: only the lines of the first ${MEMBERS_MAX} members were read.`);
  return { logs, notes };
}

class Members {
  overflowed = false;
  private readonly members: Member[] = [];
  private current: Member | undefined;
  /** for the records of sources that have had no message of etcd yet */
  private matcher = new Matcher();
  private unassignedLines = 0;
  /** fatal lines before the first line that shows a host, as in the heading of `systemctl status` */
  private readonly unassigned: ((member: Member) => void)[] = [];
  private order = 0;
  private records = 0;
  private readonly programs = new Set<Program>();
  private readonly fatalLines = new FatalLines();
  private readonly errors = new LastErrors();

  constructor(private readonly file: string) {}

  add(record: LogRecord): void {
    // A line without a prefix, such as that of a stack, belongs to the member before it.
    let member = record.source === "" ? this.current : this.members.find(({ source }) => source === record.source);
    const message = record.text === "" ? undefined : (member?.matcher ?? this.matcher).match(record);
    if (message !== undefined) {
      member ??= this.create(record.source);
      if (member?.source === "") member = this.identify(member, record, message);
      member?.log.add(record, message, this.order++);
      this.current = member;
    }
    for (const fatal of this.fatalLines.in(record)) {
      if (record.source !== "") member ??= this.current = this.create(record.source);
      const order = this.order++;
      const add = ({ log }: Member): void => log.add(fatal.record, fatal.message, order, fatal.topic);
      if (member !== undefined) add(member);
      else if (this.unassigned.push(add) > UNASSIGNED_MAX) this.unassigned.shift();
    }
    this.errors.add(record);
    const program = this.records++ < IDENTIFIED_MAX ? programOf(record) : undefined;
    if (program !== undefined) this.programs.add(program);
    if (member === undefined) this.unassignedLines += record.lines;
    else member.log.lines += record.lines;
  }

  finish(signs: ReadonlySet<Sign>): MemberLog[] {
    const first = this.members[0] ?? this.create("")!;
    first.log.lines += this.unassignedLines;
    for (const add of this.unassigned) add(first);
    const logs = this.members.map(({ log }) => log.finish(signs, this.programs));
    return logs.with(0, { ...logs[0]!, errors: this.errors.finish(this.file) });
  }

  /** In logs that were pasted one after the other, only names and IDs show where the next member begins. */
  private identify(current: Member, { text }: LogRecord, { means }: Message): Member | undefined {
    const name = means === "process-started" || means === "settings" ? factOf(text, "name") : undefined;
    const [fact, value] = name === undefined ? (["id", factOf(text, "id")] as const) : (["name", name] as const);
    if (value === undefined) return current;
    const isSame = (current[fact] ?? value) === value;
    const member = isSame ? current : (this.members.find((other) => other[fact] === value) ?? this.create(""));
    if (member === undefined) return undefined;
    // A member that was replaced keeps its name, and starts with a new ID.
    member.id = undefined;
    member[fact] = value;
    return member;
  }

  private create(source: string): Member | undefined {
    this.overflowed = this.members.length === MEMBERS_MAX;
    if (this.overflowed) return undefined;
    const member = { log: new MemberLogBuilder(this.file, source), matcher: this.matcher, source };
    this.matcher = new Matcher();
    this.members.push(member);
    return member;
  }
}
