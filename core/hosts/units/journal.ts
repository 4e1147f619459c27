/**
 * A host's journal: the output of its services, with the latest lines in memory and size-limited JSON Lines files on
 * disk.
 */
import { appendFileSync, existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import * as v from "valibot";
import type { Clock, Timer } from "../../base/platform/clock.ts";
import { decodeText } from "../../base/platform/decode-text.ts";
import { isOutOfSpace } from "../../base/platform/errno-text.ts";
import { parseJsonLines } from "../../base/schema/json-lines.ts";
import type { JournalAccess, JournalLine } from "../../userland/world.ts";

export const JOURNAL_VERSION = 1;
const LINES_IN_MEMORY = 4000;
const FILE_BYTES_MAX = 2 * 1024 * 1024;
const LINE_CHARS_MAX = 8192;
const FLUSH_MS = 200;

const lineSchema = v.object({
  at: v.number(),
  unit: v.string(),
  pid: v.number(),
  text: v.string(),
  tag: v.exactOptional(v.string()),
  level: v.exactOptional(v.number()),
} satisfies Record<keyof JournalLine, v.GenericSchema>);

export class Journal implements JournalAccess {
  /** How often the computer's disk had no space. The lines of those writes are only in memory. */
  failedWrites = 0;
  private lines: JournalLine[];
  private pending: JournalLine[] = [];
  private timer: Timer | undefined;
  private bytes: number;
  private readonly listeners = new Set<(line: JournalLine) => void>();
  private closed = false;
  private mayBeTorn = false;

  constructor(
    private readonly file: string,
    private readonly clock: Clock,
  ) {
    mkdirSync(dirname(file), { recursive: true });
    this.lines = [...load(`${file}.1`), ...load(file)].slice(-LINES_IN_MEMORY);
    this.bytes = existsSync(file) ? statSync(file).size : 0;
  }

  add(unit: string, pid: number, text: string, tag?: string, level?: number): void {
    const kept = text.length > LINE_CHARS_MAX ? `${text.slice(0, LINE_CHARS_MAX)}…` : text;
    const line: JournalLine = {
      at: this.clock.now(),
      unit,
      pid,
      text: kept,
      ...(tag !== undefined && { tag }),
      ...(level !== undefined && { level }),
    };
    this.lines.push(line);
    if (this.lines.length > LINES_IN_MEMORY * 1.25) this.lines = this.lines.slice(-LINES_IN_MEMORY);
    this.pending.push(line);
    if (!this.closed) this.timer ??= this.clock.after(FLUSH_MS, () => this.flush());
    for (const listener of this.listeners) listener(line);
  }

  read(unit?: string): Promise<readonly JournalLine[]> {
    return Promise.resolve(unit === undefined ? this.lines.slice() : this.lines.filter((line) => line.unit === unit));
  }

  /** The latest line of a unit. */
  last(unit: string): JournalLine | undefined {
    return this.lines.findLast((line) => line.unit === unit);
  }

  follow(listener: (line: JournalLine) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Output of scripts that outlive their host is dropped, because the lab directory may be deleted by then. */
  close(): void {
    this.flush();
    this.closed = true;
  }

  flush(): void {
    this.timer?.cancel();
    this.timer = undefined;
    if (this.pending.length === 0) return;
    const lines: object[] = this.pending;
    this.pending = [];
    try {
      this.append(lines);
      this.mayBeTorn = false;
    } catch (error) {
      if (!isOutOfSpace(error)) throw error;
      this.failedWrites++;
      this.mayBeTorn = true;
    }
  }

  private append(lines: object[]): void {
    if (this.bytes > FILE_BYTES_MAX) {
      renameSync(this.file, `${this.file}.1`);
      this.bytes = 0;
    }
    if (this.bytes === 0) lines[0] = { version: JOURNAL_VERSION, ...lines[0] };
    const text = lines.map((line) => `${JSON.stringify(line)}\n`).join("");
    if (this.bytes === 0) writeFileSync(this.file, text);
    else appendFileSync(this.file, this.mayBeTorn ? `\n${text}` : text);
    this.bytes += Buffer.byteLength(text);
  }
}

function load(file: string): JournalLine[] {
  return existsSync(file) ? parseJsonLines(lineSchema, decodeText(readFileSync(file))) : [];
}
