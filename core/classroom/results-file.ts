/** Reads the files that learners hand in: JSON in any usual encoding, also in a gzip file or a zip archive. */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { decodeText } from "../base/platform/decode-text.ts";
import { parseRecords, type Progress, ProgressError } from "../drills/progress.ts";
import { plain } from "./manifest.ts";

/** After unpacking, for a file or a whole archive. */
export const UNPACKED_BYTES_MAX = 32 * 1024 ** 2;
const ZIP_ENTRIES_MAX = 5000;
/** What macOS adds to an archive. */
const IGNORED = /(^|\/)(__MACOSX\/|\._)/;

export interface Results {
  readonly records: readonly Progress[];
  /** one line for each file that could not be read */
  readonly problems: readonly string[];
}

/** A directory stands for the results in it: the shells of Windows do not expand `*.json`. */
export async function readResultFiles(paths: readonly string[]): Promise<Results> {
  const found: Results[] = [];
  for (const path of paths) {
    try {
      if (!existsSync(path)) found.push(failure(`${plain(path)} does not exist`));
      else if (statSync(path).isDirectory()) found.push(await readDirectory(path));
      else if (statSync(path).size > UNPACKED_BYTES_MAX) found.push(failure(`${plain(path)} is too large`));
      else found.push(await readResults(readFileSync(path), path));
    } catch (error) {
      if (!(error instanceof Error && "syscall" in error)) throw error;
      found.push(failure(plain(error.message)));
    }
  }
  return combined(found);
}

async function readDirectory(directory: string): Promise<Results> {
  const names = readdirSync(directory).filter((name) => /^[^.].*\.(json|gz|zip)$/i.test(name));
  if (names.length === 0) return failure(`${plain(directory)} contains no .json files`);
  return readResultFiles(names.sort().map((name) => join(directory, name)));
}

export async function readResults(bytes: Buffer, file: string): Promise<Results> {
  const name = plain(file);
  if (bytes.toString("latin1", 0, 2) !== "PK") return readOne(bytes, name);
  const found: Results[] = [];
  try {
    for await (const [entry, content] of jsonFilesOf(bytes)) found.push(readOne(content, `${plain(entry)} in ${name}`));
    if (found.length === 0) return failure(`${name} contains no .json files`);
  } catch (error) {
    found.push(failure(`${name} cannot be unpacked: ${plain((error as Error).message)}`));
  }
  return combined(found);
}

function combined(found: readonly Results[]): Results {
  return { records: found.flatMap((one) => one.records), problems: found.flatMap((one) => one.problems) };
}

const failure = (problem: string): Results => ({ records: [], problems: [problem] });

function readOne(bytes: Buffer, name: string): Results {
  let unpacked = bytes;
  try {
    if (bytes[0] === 0x1f && bytes[1] === 0x8b) unpacked = gunzipSync(bytes, { maxOutputLength: UNPACKED_BYTES_MAX });
  } catch {
    return failure(`${name} cannot be unpacked: it is corrupt or too large`);
  }
  const text = decode(unpacked);
  // A parser's message about a PDF or a picture would not help.
  if (!/^\s*([[{]|$)/.test(text)) return failure(`${name} is not a drill record: it is not JSON`);
  try {
    return { records: parseRecords(text, name), problems: [] };
  } catch (error) {
    if (error instanceof ProgressError) return failure(error.message);
    throw error;
  }
}

/** JSON begins with an ASCII character, which shows UTF-16 without a byte order mark. */
function decode(bytes: Buffer): string {
  if (bytes[0] === 0 || bytes[1] === 0) return new TextDecoder(bytes[0] === 0 ? "utf-16be" : "utf-16le").decode(bytes);
  const text = decodeText(bytes);
  const isLegacy = bytes[0]! < 0x80 && text.includes("\uFFFD") && !bytes.includes("\uFFFD");
  return isLegacy ? new TextDecoder("windows-1252").decode(bytes) : text;
}

async function* jsonFilesOf(bytes: Buffer): AsyncGenerator<readonly [string, Buffer]> {
  const zip = await (await import("yauzl")).fromBufferPromise(bytes);
  if (zip.entryCount > ZIP_ENTRIES_MAX) throw new RangeError(`it has more than ${ZIP_ENTRIES_MAX} files`);
  let left = UNPACKED_BYTES_MAX;
  for await (const entry of zip.eachEntry()) {
    if (!/\.json$/i.test(entry.fileName) || IGNORED.test(entry.fileName)) continue;
    // yauzl stops an entry that exceeds its stated size.
    if ((left -= entry.uncompressedSize) < 0) throw new RangeError("it is too large");
    yield [entry.fileName, await buffer(await zip.openReadStreamPromise(entry))];
  }
}
