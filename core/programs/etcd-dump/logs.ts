/**
 * etcd-dump-logs: prints the entries of a member's WAL as in etcd 3.6 (tools/etcd-dump-logs), with -start-index and
 * -end-index as in 3.7. It is read-only and takes no lock, so the member may be running.
 */
import { idHex } from "../../base/proto/id-hex.ts";
import { posix } from "node:path";
import { Snapshotter } from "../../etcd/snap/snapshotter.ts";
import { readWal, validSnapshotEntries, withSegments } from "../../etcd/wal/read-records.ts";
import { segmentsOf } from "../../etcd/wal/segment-name.ts";
import { WalError } from "../../etcd/wal/wal-error.ts";
import { programDisk } from "../../base/platform/node/disk.ts";
import type { ConfState, Entry, Snapshot } from "../../base/proto/gen/raftpb.ts";
import { Metadata } from "../../base/proto/gen/v2pb.ts";
import { printAll } from "../print-all.ts";
import type { Program, ProgramIo } from "../program.ts";
import { describeEntry, ENTRY_TYPES, recordLine } from "./entries.ts";
import { runToExitCode, withFatalErrors, fatal, log } from "./fatal.ts";

const ALL_TYPES = "Normal,ConfigChange";

const FLAGS = new Map<string, readonly [kind: "uint" | "string" | "", usage: string]>([
  ["end-index", ["uint", "Index at which to stop (exclusive)"]],
  [
    "entry-type",
    ["string", `Comma-separated entry types to print: ${ENTRY_TYPES.join(", ")} (default "${ALL_TYPES}")`],
  ],
  ["raw", ["", "Print every raw WAL record"]],
  ["start-index", ["uint", "Index at which to start; defaults to the first index after the last snapshot"]],
  ["start-snap", ["string", "Name of the .snap file to start from"]],
  ["wal-dir", ["string", "WAL directory, if it is not DATA-DIR/member/wal"]],
]);

const USAGE = `Usage of etcd-dump-logs:\n${[...FLAGS].map(([name, [kind, usage]]) => `${`  -${name} ${kind}`.trimEnd()}\n    \t${usage}\n`).join("")}`;

type Flags = ReadonlyMap<string, string>;

/**
 * Parses flags as Go does, but also after the data directory. @returns an error message on failure; "" if help was
 * requested
 */
function readArguments(argv: readonly string[]): { readonly flags: Flags; readonly words: readonly string[] } | string {
  const flags = new Map<string, string>();
  const words: string[] = [];
  for (let at = 0; at < argv.length; at++) {
    const [, name, joined] = /^--?([^=]+)(?:=(.*))?$/s.exec(argv[at]!) ?? [];
    if (name === undefined) {
      words.push(argv[at]!);
      continue;
    }
    const kind = FLAGS.get(name)?.[0];
    if (kind === undefined) return name === "h" || name === "help" ? "" : `flag provided but not defined: -${name}\n`;
    const value = joined ?? (kind === "" ? "true" : argv[++at]);
    if (value === undefined) return `flag needs an argument: -${name}\n`;
    if (kind === "uint" && !/^\d+$/.test(value)) return `invalid value "${value}" for flag -${name}: parse error\n`;
    flags.set(name, value);
  }
  return { flags, words };
}

function confStateJson({ voters, learners, votersOutgoing, learnersNext, autoLeave }: ConfState): string {
  const lists = Object.entries({ voters, learners, voters_outgoing: votersOutgoing, learners_next: learnersNext });
  return `{${lists.map(([name, ids]) => (ids.length === 0 ? "" : `"${name}":[${ids.join(",")}],`)).join("")}"auto_leave":${autoLeave}}`;
}

/** @param name the snapshot's file name; undefined for the newest */
async function snapshotIn(directory: string, name: string | undefined, io: ProgramIo): Promise<Snapshot | undefined> {
  const file = name ?? (await programDisk.list(io.path(directory))).toSorted().findLast((one) => one.endsWith(".snap"));
  // `load` would rename a damaged snapshot file
  return file === undefined
    ? undefined
    : new Snapshotter(programDisk, io.path(directory)).read(io.path(posix.join(directory, file)));
}

/** Prints where the entries start. @returns the position before the first entry */
async function beginning(
  dataDir: string,
  wal: string,
  flags: Flags,
  io: ProgramIo,
): Promise<{ index: number; term: number }> {
  const start = flags.get("start-index");
  if (start !== undefined) {
    io.stdout.write(`Start dumping log entries from index ${start}.\n`);
    const index = Math.max(0, Number(start) - 1);
    // the WAL rejects a different term if it has a snapshot record at that index
    const recorded = await withFatalErrors("Failed reading WAL: ", () => validSnapshotEntries(programDisk, wal));
    return recorded.find((one) => one.index === index) ?? { index, term: 0 };
  }
  const found = (
    await withFatalErrors("Failed loading snapshot: ", () =>
      snapshotIn(posix.join(dataDir, "member/snap"), flags.get("start-snap"), io),
    )
  )?.metadata;
  const reported =
    found &&
    `term=${found.term} index=${found.index} nodes=[${found.confState.voters.map(idHex).join(" ")}] confstate=${confStateJson(found.confState)}`;
  io.stdout.write(`Snapshot:\n${reported ?? "empty"}\nStart dumping log entries from snapshot.\n`);
  return found ?? { index: 0, term: 0 };
}

function* entryLines(entries: readonly Entry[], wanted: string): Iterable<string> {
  const last = entries.at(-1);
  yield `WAL entries: ${entries.length}\n${last === undefined ? "" : `lastIndex=${last.index}\n`}term\t     index\ttype\tdata\n`;
  const names = wanted.split(",");
  let count = 0;
  for (const entry of entries) {
    const { types, text } = describeEntry(entry);
    if (!types.some((type) => names.includes(type))) continue;
    count++;
    yield `${String(entry.term).padStart(4)}\t${String(entry.index).padStart(10)}\t${text}\n`;
  }
  yield `\nEntry types (${wanted}) count is : ${count}\n`;
}

async function dumpEntries(dataDir: string, wal: string, flags: Flags, io: ProgramIo): Promise<void> {
  const after = await beginning(dataDir, wal, flags, io);
  const { metadata, hardState, entries } = await withFatalErrors("Failed reading WAL: ", () =>
    readWal(programDisk, wal, after),
  );
  const { nodeID, clusterID } = Metadata.decode(metadata ?? Buffer.alloc(0));
  const { term, commit, vote } = hardState;
  io.stdout.write(
    `WAL metadata:\nnodeID=${idHex(nodeID)} clusterID=${idHex(clusterID)} term=${term} commitIndex=${commit} vote=${idHex(vote)}\n`,
  );
  const wanted = flags.get("entry-type") ?? ALL_TYPES;
  for (const name of wanted.split(","))
    if (!ENTRY_TYPES.includes(name))
      log(
        io,
        `[${name}] is not a valid entry-type, ignored.\nPlease set entry-type to one or more of the following:\n${ENTRY_TYPES.join(", ")}`,
      );
  const end = Number(flags.get("end-index") ?? Number.POSITIVE_INFINITY);
  await printAll(
    io,
    entryLines(
      entries.filter(({ index }) => index < end),
      wanted,
    ),
  );
}

/** Prints the records up to the first corruption, and reports that. */
async function dumpRecords(wal: string, from: number, io: ProgramIo): Promise<void> {
  const lines: string[] = [];
  try {
    await withSegments(programDisk, wal, segmentsOf(await programDisk.list(wal), wal), (decoder) => {
      for (let record = decoder.next(); record !== undefined; record = decoder.next())
        lines.push(recordLine(record, from));
    });
    lines.push("EOF: All entries were processed.\n");
  } catch (error) {
    if (!(error instanceof WalError) || error.code !== "wal.torn") throw error;
    lines.push(`ErrUnexpectedEOF: The last record might be corrupted, error: ${error.message}.\n`);
  } finally {
    await printAll(io, lines);
  }
}

export const etcdDumpLogs: Program = async (io) => {
  const given = readArguments(io.argv);
  if (typeof given === "string") {
    io.stderr.write(`${given}${USAGE}`);
    return given === "" ? 0 : 2;
  }
  const { flags, words } = given;
  return runToExitCode(io, async () => {
    const [dataDir] = words;
    if (dataDir === undefined || words.length > 1)
      throw fatal(`Must provide data-dir argument (got [${words.join(" ")}])`);
    if (flags.has("start-snap") && flags.has("start-index"))
      throw fatal("start-snap and start-index flags cannot be used together.");
    const wal = io.path(flags.get("wal-dir") ?? posix.join(dataDir, "member/wal"));
    if (flags.get("raw") !== "true") return dumpEntries(dataDir, wal, flags, io);
    if (flags.has("start-snap") || flags.has("entry-type"))
      throw fatal("Flags --entry-type, --stream-decoder, --entrytype not supported in the RAW mode.");
    return withFatalErrors("Error: Reading failed: ", () =>
      dumpRecords(wal, Number(flags.get("start-index") ?? 0), io),
    );
  });
};
