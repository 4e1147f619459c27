/** Reads a file of text as records, whether it is a plain log or a log viewer's export. */
import { yieldIfDue } from "../../../../base/platform/time-slice.ts";
import { plural } from "../../../../base/text/numbers.ts";
import { type Chunks, HEAD_BYTES, PeekableChunks, type Task, type TemporaryFiles } from "../../../etcd-files/index.ts";
import { Chronology } from "./exports/chronology.ts";
import { csvExport } from "./exports/csv.ts";
import type { ExportFormat } from "./exports/format.ts";
import { jsonExport } from "./exports/json.ts";
import type { LineBudget } from "./line-budget.ts";
import { decoderFor, LINE_LENGTH_MAX, LineSplitter } from "./lines.ts";
import type { RecordReader } from "./records.ts";

/** Small, because a record that is kept holds on to its piece. */
const PIECE_BYTES = 32 * 1024;
const EXPORT_FORMATS = [jsonExport, csvExport];

export interface ReadingContext extends Task {
  readonly temporary: TemporaryFiles;
  readonly budget: LineBudget;
}

export interface Reading {
  /** what was not read, each the end of a sentence */
  readonly problems: readonly string[];
  /** the name of the export's format; undefined for a plain log */
  readonly format: string | undefined;
}

/** @throws ShortLinesError */
export async function readRecords(
  source: Chunks,
  encoding: string,
  records: RecordReader,
  context: ReadingContext,
): Promise<Reading> {
  const chunks = new PeekableChunks(source);
  try {
    const head = decoderFor(encoding)(await chunks.peek(HEAD_BYTES));
    const format = EXPORT_FORMATS.find((one) => one.recognizes(head));
    const pieces = piecesOf(chunks, encoding, context);
    const { shortened, isComplete } = await (format === undefined
      ? readLines(pieces, records, context)
      : readExport(format, pieces, records, context));
    records.end();
    const problems = [
      ...(shortened > 0
        ? [`of ${plural(shortened, "line")}, only the first ${LINE_LENGTH_MAX / 1024} KiB were read`]
        : []),
      ...(isComplete ? [] : [`the ${format!.name} is truncated, so its newest lines may be missing`]),
    ];
    return { problems, format: format?.name };
  } finally {
    await chunks.close();
  }
}

interface Losses {
  readonly shortened: number;
  readonly isComplete: boolean;
}

async function readLines(
  pieces: AsyncIterable<string>,
  records: RecordReader,
  context: ReadingContext,
): Promise<Losses> {
  const lines = new LineSplitter((line) => records.add(line));
  const check = context.budget.forFile();
  for await (const piece of pieces) {
    lines.write(piece);
    check(records.count, piece.length);
  }
  lines.end();
  return { shortened: lines.shortened, isComplete: true };
}

async function readExport(
  format: ExportFormat,
  pieces: AsyncIterable<string>,
  records: RecordReader,
  context: ReadingContext,
): Promise<Losses> {
  const chronology = new Chronology(context.temporary);
  const check = context.budget.forFile();
  let entries = 0;
  const reader = format.reader((entry) => {
    entries++;
    if (entry !== "") chronology.add(entry);
  });
  for await (const piece of pieces) {
    reader.write(piece);
    check(entries, piece.length);
    await chronology.spillIfFull(piece.length);
  }
  const isComplete = reader.end();
  const checkLines = context.budget.forFile();
  for await (const entry of chronology.entries()) {
    const [text, outer] = typeof entry === "string" ? [entry] : [entry.text, entry];
    for (const line of text.replace(/\r?\n$/, "").split("\n")) records.add(line, outer);
    checkLines(records.count, text.length + (outer?.stamp.length ?? 0));
    await yieldIfDue();
    context.signal?.throwIfAborted();
  }
  return { shortened: reader.shortened, isComplete };
}

async function* piecesOf(chunks: Chunks, encoding: string, { signal }: Task): AsyncGenerator<string> {
  const decode = decoderFor(encoding);
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length; at += PIECE_BYTES) {
      yield decode(chunk.subarray(at, at + PIECE_BYTES));
      await yieldIfDue();
      signal?.throwIfAborted();
    }
  }
}
