/** Shared by mount, umount, findmnt and lsblk: table layout, disk sizes and the exit code for a failure. */
import { diskOf } from "../shared/disk-space.ts";
import { ToolError, type Tool } from "../shared/tool.ts";

export const MOUNT_FAILED = 32;
const RIGHT = /^(SIZE|USED|AVAIL|USE%|RM|RO|ROTA|FSAVAIL|FSUSE%)$/;

export type Row = Readonly<Record<string, string>>;

/** Formats a table like util-linux. @param usual the default columns, which -o replaces or, with +, extends */
export function table(call: Tool, usual: string, rows: readonly Row[]): void {
  const names = (call.value("o")?.replace(/^\+/, `${usual},`) ?? usual).toUpperCase().split(",");
  const wrong = names.find((name) => rows[0]![name] === undefined);
  if (wrong !== undefined) throw new ToolError(`unknown column: ${wrong}`);
  const cells = [...(call.has("n") ? [] : [names]), ...rows.map((row) => names.map((name) => row[name]!))];
  const widths = names.map((_, at) => (call.has("r") ? 0 : Math.max(...cells.map((row) => row[at]!.length))));
  const cell = (text: string, at: number): string =>
    RIGHT.test(names[at]!) ? text.padStart(widths[at]!) : at === names.length - 1 ? text : text.padEnd(widths[at]!);
  call.io.stdout.write(cells.map((row) => `${row.map(cell).join(" ")}\n`).join(""));
}

export function sizes(call: Tool): Row {
  const { blocks, bfree, bavail, bsize } = diskOf(call, "/");
  const shown = (count: number): string =>
    call.has("b") ? String(count * bsize) : `${Number(((count * bsize) / 1024 ** 3).toFixed(1))}G`;
  return {
    SIZE: shown(blocks),
    USED: shown(blocks - bfree),
    AVAIL: shown(bavail),
    "USE%": `${Math.round((100 * (blocks - bfree)) / blocks)}%`,
  };
}

export const TABLE = "o,output: n,noheadings r,raw l,list b,bytes";
