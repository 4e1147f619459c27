/** Reads one file as a stream, and separates the members whose lines it has. */
import type { Chunks } from "../../etcd-files/index.ts";
import { factOf } from "./facts.ts";
import { Matcher } from "./match.ts";
import { type MemberLog, MemberLogBuilder } from "./member-log.ts";
import type { Message } from "./messages.ts";
import { type Sign, SignReader } from "./platform.ts";
import { type ReadingContext, readRecords } from "./reading/index.ts";
import { type LogRecord, RecordReader } from "./reading/records.ts";

const MEMBERS_MAX = 64;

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
  const records = new RecordReader(
    (record) => members.add(record),
    (line) => platform.add(line),
  );
  const { problems, format } = await readRecords(chunks, encoding, records, context);
  const logs = members.finish(platform.signs);
  const notes = problems.map((problem) => `${file}: ${problem}.`);
  if (format !== undefined && logs.some(({ tallies }) => tallies.length > 0))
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
  private order = 0;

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
    if (member === undefined) this.unassignedLines += record.lines;
    else member.log.lines += record.lines;
  }

  finish(signs: ReadonlySet<Sign>): MemberLog[] {
    (this.members[0] ?? this.create("")!).log.lines += this.unassignedLines;
    return this.members.map(({ log }) => log.finish(signs));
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
