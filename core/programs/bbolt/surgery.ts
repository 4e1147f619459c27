/**
 * bbolt surgery: last-resort repairs of a damaged database. Each operation writes a modified copy and leaves the
 * original unchanged.
 */
import { Database } from "../../etcd/bbolt/database.ts";
import { decodeMetaPage, encodeMetaPage, isBadMeta, type Meta } from "../../etcd/bbolt/meta.ts";
import { pageTypeName, readPageHeader, writePageHeader } from "../../etcd/bbolt/page.ts";
import { programDisk } from "../../base/platform/node/disk.ts";
import { closeSync, copyFileSync, existsSync, openSync, writeSync } from "../../base/platform/permissions/fs.ts";
import { type Command, exactlyOne } from "../cobra/command.ts";
import type { FlagDefinition, FlagSet } from "../cobra/flags.ts";
import { goQuote } from "../go/quote.ts";
import { PageFile } from "./page-file.ts";
import { failure, unsupportedBboltCommand, onFile } from "./source.ts";

interface Outcome {
  /** each is written at the page ID in its header */
  readonly pages: readonly Buffer[];
  readonly said: string;
  readonly finish?: (output: string) => Promise<void>;
}

const ADVICE = "Please consider executing `./bbolt surgery freelist abandon ...`\n";
const pageFlag = (name: string, usage: string): FlagDefinition => ({ name, kind: "uint", default: "0", usage });

/** Validates the operation before it creates the copy. @param own the operation's flags, all required */
function operation(
  name: string,
  short: string,
  own: readonly FlagDefinition[],
  plan: (pages: PageFile, flags: FlagSet) => Outcome,
): Command {
  const definitions: FlagDefinition[] = [
    ...own,
    { name: "output", kind: "string", default: "", usage: "Path of the modified copy" },
  ];
  return {
    use: `${name} <bbolt-file>`,
    short,
    flags: definitions,
    required: definitions.map((flag) => flag.name).sort(),
    refuses: exactlyOne,
    run: onFile((path, flags, io) =>
      PageFile.use(path, async (source) => {
        if (flags.string("output") === "")
          throw failure("output database path wasn't given, specify output database file path with --output option");
        const { pages, said: printed, finish } = plan(source, flags);
        const output = io.path(flags.string("output"));
        const label = name === "abandon" || name === "rebuild" ? `freelist ${name}` : name;
        if (existsSync(output))
          throw failure(`[${label}] copy file failed: output file ${goQuote(flags.string("output"))} already exists`);
        copyFileSync(path, output);
        const file = openSync(output, "r+");
        try {
          for (const page of pages)
            writeSync(file, page, 0, page.length, readPageHeader(page).id * source.meta.pageSize);
        } finally {
          closeSync(file);
        }
        await finish?.(output);
        io.stdout.write(printed);
      }),
    ),
  };
}

function renumbered(page: Buffer, id: number): Buffer {
  writePageHeader(page, { ...readPageHeader(page), id });
  return page;
}

function soundMeta(pages: PageFile, id: number): Meta {
  const meta = decodeMetaPage(pages.read(id));
  if (isBadMeta(meta))
    throw failure(`meta page ${id}: ${meta.problem}: expected ${meta.expected}, found ${meta.found}`);
  return meta;
}

const revertMetaPage = operation("revert-meta-page", "Reverts to the previous commit", [], (pages) => {
  // a damaged meta page is the one to replace
  const txids = [0, 1].map((id) => {
    const meta = decodeMetaPage(pages.read(id));
    return isBadMeta(meta) ? Number.POSITIVE_INFINITY : meta.txid;
  });
  const last = txids[1]! > txids[0]! ? 1 : 0;
  return { pages: [renumbered(pages.read(1 - last), last)], said: "The meta page is reverted.\n" };
});

const copyPage = operation(
  "copy-page",
  "Overwrites one page with another",
  [pageFlag("from-page", "ID of the source page"), pageFlag("to-page", "ID of the page to overwrite")],
  (pages, flags) => {
    const [from, to] = [flags.int("from-page"), flags.int("to-page")];
    if (from === to) throw failure(`'--from-page' and '--to-page' have the same value: ${from}`);
    if (to * pages.meta.pageSize >= pages.file.size()) throw failure(`the file has no page ${to}`);
    const warning = pages.meta.freelist === undefined ? "" : `WARNING: the free list might have changed.\n${ADVICE}`;
    return {
      pages: [renumbered(pages.read(from), to)],
      said: `${warning}The page ${from} was successfully copied to page ${to}\n`,
    };
  },
);

const clearPage = operation(
  "clear-page",
  "Clears a page; its keys are lost",
  [pageFlag("pageId", "ID of a branch or leaf page")],
  (pages, flags) => {
    const id = flags.int("pageId");
    if (id < 2) throw failure(`the pageId must be at least 2, but got ${id}`);
    const page = pages.read(id);
    const header = readPageHeader(page);
    const type = pageTypeName(header.flags);
    if (type !== "leaf" && type !== "branch")
      throw failure(`clear-page command failed: can't clear elements in ${goQuote(type)} page`);
    writePageHeader(page, { ...header, count: 0, overflow: 0 });
    const orphans = header.count > 0 && (type === "branch" || header.overflow > 0);
    const warning = orphans
      ? `WARNING: The clearing has abandoned some pages that are not yet referenced from free list.\n${ADVICE}`
      : "";
    return { pages: [page], said: `${warning}The page (${id}) was cleared\n` };
  },
);

const abandon = operation("abandon", "Discards the stored freelist", [], (pages) => ({
  pages: [0, 1].map((id) => encodeMetaPage({ ...soundMeta(pages, id), freelist: undefined }, id)),
  said: "The freelist was abandoned in both meta pages.\nIt may cause some delay on next startup because bbolt needs to scan the whole db to reconstruct the free list.\n",
}));

const rebuild = operation("rebuild", "Rebuilds the freelist from the pages that no bucket uses", [], ({ meta }) => {
  if (meta.freelist !== undefined)
    throw failure("the file already has freelist, please consider to abandon the freelist to forcibly rebuild it");
  return {
    pages: [],
    said: "The freelist was successfully rebuilt.\n",
    finish: async (output) =>
      (await Database.open(programDisk, output, { storesFreelist: true, growth: "doubling" })).close(),
  };
});

export const surgeryCommand: Command = {
  use: "surgery <subcommand>",
  short: "Repairs pages of a damaged database, writing the result to a copy",
  commands: [
    revertMetaPage,
    copyPage,
    clearPage,
    { use: "freelist <subcommand>", short: "Discards or rebuilds the freelist", commands: [abandon, rebuild] },
    ...["clear-page-elements", "meta"].map(unsupportedBboltCommand),
  ],
};
