/** bbolt pages and page: print the on-disk page layout. */
import { decodeBucketHeader } from "../../etcd/bbolt/bucket.ts";
import type { Database } from "../../etcd/bbolt/database.ts";
import { BboltError } from "../../etcd/bbolt/errors.ts";
import { decodeFreelist } from "../../etcd/bbolt/freelist.ts";
import { BUCKET_FLAG, openPage, PAGE_HEADER_BYTES, pageTypeName, readPageHeader } from "../../etcd/bbolt/page.ts";
import { reachablePages } from "../../etcd/bbolt/reachability.ts";
import { atLeast, type Command, exactlyOne, ExitError } from "../cobra/command.ts";
import { goQuote, isGoPrintable } from "../go/quote.ts";
import { printAll } from "../print-all.ts";
import { formatFlag, lineOf } from "./formats.ts";
import { PageFile } from "./page-file.ts";
import { failure, onFile, withReadTransaction } from "./source.ts";

type Text = Buffer | string;

const row = (id: string, type: string, items: string, overflow: string): string =>
  `${id.padEnd(8)} ${type.padEnd(10)} ${items.padEnd(6)} ${overflow.padEnd(6)}\n`;

async function freePagesOf(database: Database): Promise<(id: number) => boolean> {
  const stored = database.storedFreePages();
  if (stored !== undefined) return Set.prototype.has.bind(new Set(stored));
  const reached = await reachablePages(database.diskFile, database.path, database.meta);
  return (id) => id >= 2 && !reached.has(id);
}

function* tableOf({ diskFile, meta }: Database, isFree: (id: number) => boolean): Iterable<Text> {
  yield row("ID", "TYPE", "ITEMS", "OVRFLW") + row("=".repeat(8), "=".repeat(10), "=".repeat(6), "=".repeat(6));
  const bytes = Buffer.alloc(PAGE_HEADER_BYTES);
  for (let id = 0; id < meta.hwm; id++) {
    if (isFree(id)) {
      yield row(String(id), "free", "", "");
      continue;
    }
    diskFile.readSync(bytes, id * meta.pageSize);
    const { flags, count, overflow } = readPageHeader(bytes);
    yield row(String(id), pageTypeName(flags), String(count), overflow === 0 ? "" : String(overflow));
    id += overflow;
  }
}

/** Prints the meta page as stored, even if it is invalid. */
function metaText(page: Buffer): string {
  const body = page.subarray(PAGE_HEADER_BYTES);
  const hex = (value: number | bigint, digits: number): string => value.toString(16).padStart(digits, "0");
  const fields = {
    Version: body.readUInt32LE(4),
    "Page Size": `${body.readUInt32LE(8)} bytes`,
    Flags: hex(body.readUInt32LE(12), 8),
    Root: `<pgid=${body.readBigUInt64LE(16)}>`,
    Freelist: `<pgid=${body.readBigUInt64LE(32)}>`,
    HWM: `<pgid=${body.readBigUInt64LE(40)}>`,
    "Txn ID": body.readBigUInt64LE(48),
    Checksum: hex(body.readBigUInt64LE(56), 16),
  };
  return Object.entries(fields)
    .map(([name, value]) => `${`${name}:`.padEnd(12)}${value}\n`)
    .join("");
}

/** @param name the file name as the user gave it */
function* pageText(pages: PageFile, name: string, id: number, format: string): Generator<Text, number> {
  const bytes = pages.read(id);
  const { flags, overflow } = readPageHeader(bytes);
  const type = pageTypeName(flags);
  const offset = id * pages.meta.pageSize;
  yield `Page ID:    ${id}\nPage Type:  ${type}\nTotal Size: ${bytes.length} bytes\nOverflow pages: ${overflow}\n`;
  if (type === "meta") yield `${metaText(bytes)}\n`;
  else if (type === "freelist") {
    const ids = decodeFreelist(bytes, id, Number.POSITIVE_INFINITY, name, offset);
    yield `Item Count: ${ids.length}\nOverflow: ${overflow}\n\n${ids.map((free) => `${free}\n`).join("")}\n`;
  } else if (type === "leaf" || type === "branch") {
    const page = openPage(bytes, id, { path: name, offset });
    yield `Item Count: ${page.count}\n\n`;
    for (let index = 0; index < page.count; index++) {
      const key = page.keyAt(index);
      const lead = `${isGoPrintable(key) ? goQuote(key) : key.toString("hex")}: `;
      if (!page.leaf) yield `${lead}<pgid=${page.pgidAt(index)}>\n`;
      else if (page.flagsAt(index) !== BUCKET_FLAG) yield lineOf(page.valueAt(index), format, lead);
      else {
        const { rootPage, sequence } = decodeBucketHeader(page.valueAt(index), name, offset);
        yield `${lead}<pgid=${rootPage},seq=${sequence}>\n`;
      }
    }
    yield "\n";
  }
  return overflow;
}

/** An unreadable page does not prevent printing the others. @param ids empty for all pages */
function* pagesText(pages: PageFile, name: string, ids: readonly number[], format: string): Iterable<Text> {
  const all = ids.length === 0;
  for (let at = 0; at < (all ? pages.meta.hwm : ids.length); at++) {
    const id = all ? at : ids[at]!;
    if (at > 0) yield `${"=".repeat(47)}\n`;
    try {
      const overflow = yield* pageText(pages, name, id, format);
      if (all) at += overflow;
    } catch (error) {
      if (!(error instanceof ExitError || error instanceof BboltError)) throw error;
      // the typo is upstream's
      yield `Prining page ${id} failed: ${error.message}. Continuing...\n`;
    }
  }
}

export const pageCommands: readonly Command[] = [
  {
    use: "pages <bbolt-file>",
    short: "Lists the pages with their types and item counts",
    refuses: exactlyOne,
    run: withReadTransaction(async (_transaction, _flags, io, database) =>
      printAll(io, tableOf(database, await freePagesOf(database))),
    ),
  },
  {
    use: "page <bbolt-file> [pageid...]",
    short: "Prints the contents of a page",
    flags: [{ name: "all", kind: "bool", default: "false", usage: "Print all pages" }, formatFlag("format-value")],
    refuses: atLeast(1),
    run: onFile((path, flags, io) => {
      const [name, ...ids] = flags.args;
      const wrong = ids.find((id) => !/^\d+$/.test(id));
      if (wrong !== undefined) throw failure(`strconv.ParseUint: parsing ${goQuote(wrong)}: invalid syntax`);
      if (flags.bool("all") === ids.length > 0)
        throw failure(ids.length > 0 ? "invalid args: either use '--all' or 'pageid...'" : "page id required");
      return PageFile.use(path, (pages) =>
        printAll(io, pagesText(pages, name!, ids.map(Number), flags.string("format-value"))),
      );
    }),
  },
];
