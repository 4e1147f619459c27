/** df: reports disk usage. All hosts of a lab share your computer's disk. */
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { DISK } from "../../kernel/machine.ts";
import { quotedIfNeeded } from "../shared/quoted.ts";
import { bytesOf, shortSize } from "../shared/sizes.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { diskOf } from "../shared/disk-space.ts";

/** The column names of --output. */
type Field =
  | "source"
  | "fstype"
  | "itotal"
  | "iused"
  | "iavail"
  | "ipcent"
  | "size"
  | "used"
  | "avail"
  | "pcent"
  | "file"
  | "target";

const TITLES: Readonly<Record<Field, string>> = {
  source: "Filesystem",
  fstype: "Type",
  itotal: "Inodes",
  iused: "IUsed",
  iavail: "IFree",
  ipcent: "IUse%",
  size: "1K-blocks",
  used: "Used",
  avail: "Available",
  pcent: "Use%",
  file: "File",
  target: "Mounted on",
};
const LEFT: ReadonlySet<Field> = new Set(["source", "fstype", "file", "target"]);
const ALL = Object.keys(TITLES) as Field[];

function fieldsOf(call: Tool): readonly Field[] {
  if (call.has("output")) {
    const given = call.value("output")?.split(",") ?? ALL;
    const wrong = given.find((one) => !(one in TITLES));
    if (wrong !== undefined) throw new ToolError(`option --output: field ‘${wrong}’ unknown`, true);
    return given as Field[];
  }
  const counts: readonly Field[] = call.has("i")
    ? ["itotal", "iused", "iavail", "ipcent"]
    : ["size", "used", "avail", "pcent"];
  return ["source", ...(call.has("T") ? (["fstype"] as const) : []), ...counts, "target"];
}

/** The block size in bytes, and its column title. */
function blockOf(call: Tool): { readonly bytes: number; readonly title: string } {
  const given = call.value("B");
  if (call.has("m")) return { bytes: 1024 ** 2, title: "1M-blocks" };
  if (given === undefined) return { bytes: 1024, title: call.has("P") ? "1024-blocks" : "1K-blocks" };
  const bytes = bytesOf(given.replace(/^(?=[a-zA-Z])/, "1"));
  if (bytes === undefined || bytes === 0) throw new ToolError(`invalid --block-size argument '${given}'`);
  return { bytes, title: `${given.replace(/^(?=[a-zA-Z])/, "1")}${/^\d+$/.test(given) ? "B" : ""}-blocks` };
}

const percent = (used: number, all: number): string => (all === 0 ? "-" : `${Math.ceil((100 * used) / all)}%`);

function df(call: Tool): void {
  const { io } = call;
  const fields = fieldsOf(call);
  const block = blockOf(call);
  const short = call.has("h") || call.has("H");
  const shown = (bytes: number): string =>
    short ? shortSize(bytes, call.has("H") ? 1000 : 1024) : String(Math.ceil(bytes / block.bytes));
  const title = (field: Field): string => {
    if (field === "size") return short ? "Size" : block.title;
    if (field === "avail") return short || call.has("output") ? "Avail" : TITLES.avail;
    return field === "pcent" && call.has("P") ? "Capacity" : TITLES[field];
  };
  if (call.values("x").includes(DISK.type) || (call.has("t") && !call.values("t").includes(DISK.type)))
    throw new ToolError("no file systems processed");
  const rows = [fields.map(title)];
  for (const path of call.words.length === 0 ? ["/"] : call.words) {
    let disk;
    try {
      disk = diskOf(call, path);
    } catch (error) {
      call.fail(`${quotedIfNeeded(path)}: ${fileError(error)}`);
      continue;
    }
    const size = disk.blocks * disk.bsize;
    const free = disk.bavail * disk.bsize;
    const used = size - disk.bfree * disk.bsize;
    const taken = disk.files - disk.ffree;
    const row: Readonly<Record<Field, string>> = {
      source: DISK.source,
      fstype: DISK.type,
      itotal: String(disk.files),
      iused: String(taken),
      iavail: String(disk.ffree),
      ipcent: percent(taken, disk.files),
      size: shown(size),
      used: shown(used),
      avail: shown(free),
      pcent: percent(used, used + free),
      file: call.words.length === 0 ? "-" : path,
      target: "/",
    };
    rows.push(fields.map((field) => row[field]));
  }
  if (rows.length === 1) return;
  const widths = fields.map((field, at) =>
    Math.max(
      ...rows.map((row) => row[at]!.length),
      field === "source" ? 14 : field === "size" || field === "used" || field === "avail" ? 5 : 0,
    ),
  );
  const cell = (text: string, at: number): string => {
    if (!LEFT.has(fields[at]!)) return text.padStart(widths[at]!);
    return at === fields.length - 1 ? text : text.padEnd(widths[at]!);
  };
  io.stdout.write(rows.map((row) => `${row.map(cell).join(" ")}\n`).join(""));
}

const SPEC =
  "a,all B,block-size: h,human-readable H,si i,inodes k l,local m output:: P,portability T,print-type t,type: x,exclude-type: sync no-sync";

export const commands: Commands = { df: tool("df", SPEC, df) };
