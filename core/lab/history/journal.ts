/**
 * The recording of an open lab, written as it happens so that it survives a kill. The open segment is a file of JSON
 * lines, and a sealed segment is compressed. Nothing is hidden yet, so these files never leave the lab.
 */
import { appendFileSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { InputError } from "../../base/platform/input-text.ts";
import { MEBIBYTE, readInputFile } from "../../base/platform/node/input-file.ts";
import { replaceFile } from "../../base/platform/node/replace-file.ts";
import { SchemaError, validate } from "../../base/schema/validate.ts";
import { CommandError } from "../../contract/backend.ts";
import { readSegment } from "../../contract/recording/file.ts";
import { keyFacts, type KeyFacts } from "../../contract/recording/keys.ts";
import { pack, readMember, RecordingError, unpack } from "../../contract/recording/pack.ts";
import type { Segment } from "../../contract/recording/state.ts";
import {
  hasDirectory,
  JOURNAL,
  makeDirectory,
  type NumberedFile,
  numberedFiles,
  problemOf,
  tryWriting,
} from "./files.ts";

const OPEN = ".jsonl";
const SEALED = ".gz";
const KEYS = ".keys";
const FILE_BYTES_MAX = 64 * MEBIBYTE;

/** The store's contents, in compressed parts as in a recording file. */
export interface PackedKeys {
  readonly facts: KeyFacts;
  readonly parts: readonly Uint8Array<ArrayBuffer>[];
}

export class JournalWriter {
  /** the segment that has missed a line, so that its later lines would not apply */
  private interrupted = 0;
  private hasDirectory = false;

  constructor(private readonly lab: string) {}

  append(id: number, line: string): void {
    if (id === this.interrupted) return;
    if (!tryWriting(() => appendFileSync(this.pathOf(id, OPEN), `${line}\n`, { mode: 0o600 }))) this.interrupted = id;
  }

  /** @returns whether it was written */
  seal(id: number, packed: Buffer): boolean {
    return tryWriting(() => {
      replaceFile(this.pathOf(id, SEALED), packed, 0o600);
      rmSync(this.pathOf(id, OPEN), { force: true });
    });
  }

  /** @throws CommandError "gone" */
  readSealed(id: number): Buffer {
    try {
      return readFileSync(this.pathOf(id, SEALED));
    } catch (error) {
      throw new CommandError("gone", `this part of the recording cannot be read from ${JOURNAL}: ${problemOf(error)}`);
    }
  }

  drop(id: number): void {
    tryWriting(() => [OPEN, SEALED].forEach((extension) => rmSync(this.pathOf(id, extension), { force: true })));
  }

  /** @param keys undefined removes them */
  async setKeys(keys: PackedKeys | undefined): Promise<void> {
    const content = keys && Buffer.concat([await pack(JSON.stringify(keys.facts)), ...keys.parts]);
    tryWriting(() =>
      content ? replaceFile(this.pathOf(1, KEYS), content, 0o600) : rmSync(this.pathOf(1, KEYS), { force: true }),
    );
  }

  private pathOf(id: number, extension: string): string {
    if (!this.hasDirectory) makeDirectory(this.lab, JOURNAL);
    this.hasDirectory = true;
    return join(this.lab, JOURNAL, `${id}${extension}`);
  }
}

const isDamage = (error: unknown): boolean =>
  [RecordingError, InputError, SchemaError, SyntaxError].some((kind) => error instanceof kind);

const bytesOf = ({ path }: NumberedFile): Uint8Array<ArrayBuffer> =>
  new Uint8Array(readInputFile(path, FILE_BYTES_MAX));

/** The files of the segments, oldest first. */
export function journalSegments(lab: string): NumberedFile[] {
  const files = [...numberedFiles(lab, JOURNAL, OPEN), ...numberedFiles(lab, JOURNAL, SEALED)];
  return [...new Map(files.map((file) => [file.number, file])).values()].sort((a, b) => a.number - b.number);
}

/** @returns undefined if it is damaged. A torn tail loses only its own lines. */
export async function readJournalSegment(
  file: NumberedFile,
): Promise<{ readonly segment: Segment; readonly chars: number } | undefined> {
  try {
    const bytes = bytesOf(file);
    const stored = file.path.endsWith(SEALED)
      ? await unpack(readMember(bytes, 0, file.path), file.path)
      : new TextDecoder().decode(bytes);
    // After a power loss, the end of a file can be zeros.
    const [text = ""] = stored.split("\0", 1);
    return { segment: readSegment(text.slice(0, text.lastIndexOf("\n") + 1), file.path, 0), chars: text.length };
  } catch (error) {
    if (!isDamage(error)) throw error;
    return undefined;
  }
}

/** @returns undefined if there are none, or if they are damaged */
export async function readJournalKeys(
  lab: string,
  edit: (part: Uint8Array<ArrayBuffer>) => Promise<Uint8Array<ArrayBuffer>>,
): Promise<PackedKeys | undefined> {
  const [file] = numberedFiles(lab, JOURNAL, KEYS);
  if (file === undefined) return undefined;
  try {
    const bytes = bytesOf(file);
    let member = readMember(bytes, 0, file.path);
    const facts = validate(keyFacts, JSON.parse(await unpack(member, file.path)));
    const parts: Uint8Array<ArrayBuffer>[] = [];
    while (member.end < bytes.length) {
      member = readMember(bytes, member.end, file.path);
      parts.push(await edit(bytes.slice(member.offset, member.end)));
    }
    return { facts, parts };
  } catch (error) {
    if (!isDamage(error)) throw error;
    return undefined;
  }
}

export function removeJournal(lab: string): void {
  if (hasDirectory(lab, "run")) rmSync(join(lab, JOURNAL), { recursive: true, force: true });
}
