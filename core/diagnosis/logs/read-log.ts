/** Reads one file as a stream, and separates the members whose lines it has. */
import type { Chunks } from "../../etcd-files/input/chunks.ts";
import type { Task } from "../../etcd-files/task.ts";
import { yieldIfDue } from "../../base/platform/time-slice.ts";
import { plural } from "../../base/text/numbers.ts";
import { factOf } from "./facts.ts";
import { Matcher } from "./match.ts";
import { type MemberLog, MemberLogBuilder } from "./member-log.ts";
import type { Message } from "./messages.ts";
import { type Sign, SignReader } from "./platform.ts";
import { LINE_LENGTH_MAX, LineSplitter } from "./reading/lines.ts";
import { type LogRecord, RecordReader } from "./reading/records.ts";

/** Small, because a record that is kept holds on to its piece. */
const PIECE_BYTES = 32 * 1024;
const MEMBERS_MAX = 64;

interface Member {
  readonly log: MemberLogBuilder;
  readonly matcher: Matcher;
  readonly source: string;
  name?: string | undefined;
  id?: string | undefined;
}

/** @returns at least one log, which has no tallies if nothing was recognized */
export async function readLog(
  file: string,
  chunks: Chunks,
  encoding: string,
  task: Task,
): Promise<{ logs: MemberLog[]; notes: string[] }> {
  const members = new Members(file);
  const records = new RecordReader((record) => members.add(record));
  const platform = new SignReader();
  const lines = new LineSplitter(encoding, (line) => {
    platform.add(line);
    records.add(line);
  });
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length; at += PIECE_BYTES) {
      lines.write(chunk.subarray(at, at + PIECE_BYTES));
      await yieldIfDue();
      task.signal?.throwIfAborted();
    }
  }
  lines.end();
  records.end();
  const notes: string[] = [];
  if (lines.shortened > 0)
    notes.push(
      `${file}: of ${plural(lines.shortened, "line")}, only the first ${LINE_LENGTH_MAX / 1024} KiB were read.`,
    );
  if (members.overflowed) notes.push(`${file}: only the lines of the first ${MEMBERS_MAX} members were read.`);
  return { logs: members.finish(platform.signs), notes };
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
