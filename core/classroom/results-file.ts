/** Reads the files that learners hand in: JSON in any usual encoding, also in a gzip file or a zip archive. */
import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { InputError } from "../base/platform/input-text.ts";
import { decodeInput } from "../base/platform/node/decode-input.ts";
import { readInputFile } from "../base/platform/node/input-file.ts";
import { plainLine } from "../base/text/plain-line.ts";
import { parseRecords, type Progress, ProgressError, RECORD_BYTES_MAX } from "../drills/progress.ts";
import { OverviewSize } from "./overview-size.ts";

const ZIP_ENTRIES_MAX = 5000;
/** What macOS adds to an archive. */
const IGNORED = /(^|\/)(__MACOSX\/|\._)/;
/** Read as Latin-1, in any encoding: the bytes of a byte order mark and white space, then a bracket. */
const JSON_START = /^[\xef\xbb\xbf\xfe\xff\s\p{Cc}]*([[{]|$)/u;

export interface Results {
  readonly records: readonly Progress[];
  /** one line for each file that could not be read */
  readonly problems: readonly string[];
}

interface ResultsFile {
  readonly name: string;
  readonly records: readonly Progress[];
}

/** A file that was read, or why it was not. */
type Found = ResultsFile | string;

/** A directory stands for the results in it: the shells of Windows do not expand `*.json`. */
export async function readResultFiles(paths: readonly string[]): Promise<Results> {
  return resultsOf(await readPaths(paths));
}

export async function readResults(bytes: Buffer, file: string): Promise<Results> {
  return resultsOf(await readContent(bytes, plainLine(file)));
}

/** Admits the smallest files first, so that an odd one cannot displace the others. */
function resultsOf(found: readonly Found[]): Results {
  const files = found.filter((one) => typeof one !== "string");
  const problems = found.filter((one) => typeof one === "string");
  const size = new OverviewSize();
  const refused = new Set<ResultsFile>();
  const weighed = files.map((file) => ({ file, weight: OverviewSize.weightOf(file.records) }));
  for (const { file } of weighed.sort((a, b) => a.weight - b.weight)) {
    const problem = size.admit(file.records);
    if (problem === "") continue;
    refused.add(file);
    problems.push(`${file.name} was not added: ${problem}`);
  }
  return { records: files.flatMap((file) => (refused.has(file) ? [] : file.records)), problems };
}

async function readPaths(paths: readonly string[]): Promise<Found[]> {
  const found: Found[][] = [];
  for (const path of paths) {
    try {
      if (!existsSync(path)) found.push([`${plainLine(path)} does not exist`]);
      else if (statSync(path).isDirectory()) found.push(await readDirectory(path));
      else found.push(await readContent(readInputFile(path, RECORD_BYTES_MAX), plainLine(path)));
    } catch (error) {
      if (!(error instanceof InputError || (error instanceof Error && "syscall" in error))) throw error;
      found.push([plainLine(error.message)]);
    }
  }
  return found.flat();
}

async function readDirectory(directory: string): Promise<Found[]> {
  const names = readdirSync(directory).filter((name) => /^[^.].*\.(json|gz|zip)$/i.test(name));
  if (names.length === 0) return [`${plainLine(directory)} contains no .json files`];
  return readPaths(names.sort().map((name) => join(directory, name)));
}

async function readContent(bytes: Buffer, name: string): Promise<Found[]> {
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) return [readGzip(bytes, name)];
  if (bytes.toString("latin1", 0, 2) !== "PK") return [readJson(bytes, name)];
  const found: Found[] = [];
  try {
    for await (const [entry, content] of jsonFilesOf(bytes))
      found.push(readJson(content, `${plainLine(entry)} in ${name}`));
    if (found.length === 0) return [`${name} contains no .json files`];
  } catch (error) {
    found.push(`${name} cannot be unpacked: ${plainLine((error as Error).message)}`);
  }
  return found;
}

function readGzip(bytes: Buffer, name: string): Found {
  let unpacked: Buffer;
  try {
    unpacked = gunzipSync(bytes, { maxOutputLength: RECORD_BYTES_MAX });
  } catch {
    return `${name} cannot be unpacked: it is corrupt or too large`;
  }
  return readJson(unpacked, name);
}

function readJson(bytes: Buffer, name: string): Found {
  try {
    // A message about the encoding or the syntax of a PDF or a picture would not help.
    if (!JSON_START.test(bytes.toString("latin1", 0, 1024))) return `${name} is not a drill record: it is not JSON`;
    return { name, records: parseRecords(decodeInput(bytes, name), name) };
  } catch (error) {
    if (error instanceof ProgressError || error instanceof InputError) return error.message;
    throw error;
  }
}

async function* jsonFilesOf(bytes: Buffer): AsyncGenerator<readonly [string, Buffer]> {
  const zip = await (await import("yauzl")).fromBufferPromise(bytes);
  if (zip.entryCount > ZIP_ENTRIES_MAX) throw new RangeError(`it has more than ${ZIP_ENTRIES_MAX} files`);
  let left = RECORD_BYTES_MAX;
  for await (const entry of zip.eachEntry()) {
    if (!/\.json$/i.test(entry.fileName) || IGNORED.test(entry.fileName)) continue;
    // yauzl stops an entry that exceeds its stated size.
    if ((left -= entry.uncompressedSize) < 0) throw new RangeError("it is too large");
    yield [entry.fileName, await buffer(await zip.openReadStreamPromise(entry))];
  }
}
