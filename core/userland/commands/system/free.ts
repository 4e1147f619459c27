/** free: reports memory usage. All hosts of a lab share your computer's memory. */
import { freemem, totalmem } from "node:os";
import { SWAP_BYTES, usedSwaps } from "../../kernel/settings.ts";
import type { Commands } from "../command.ts";
import { pause } from "../../../base/platform/pause.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";

const POWERS: Readonly<Record<string, number>> = {
  b: 0,
  k: 1,
  m: 2,
  g: 3,
  tebi: 4,
  kilo: 1,
  mega: 2,
  giga: 3,
  tera: 4,
};
const FREE =
  "b,bytes k,kibi m,mebi g,gibi tebi kilo mega giga tera h,human si l,lohi t,total w,wide s,seconds: c,count: version,V";

/** At most three digits, with a decimal place if it fits. */
function human(bytes: number, base: number): string {
  const power = [0, 1, 2, 3].find((one) => bytes / base ** one < 1000) ?? 4;
  const value = bytes / base ** power;
  return `${power > 0 && value < 9.95 ? value.toFixed(1) : Math.floor(value)}${"BKMGT"[power]!}${power > 0 && base === 1024 ? "i" : ""}`;
}

function memoryTable(call: Tool): void {
  const unit = call.last(...Object.keys(POWERS)) ?? "k";
  const base = call.has("si") || (unit.length > 1 && unit !== "tebi") ? 1000 : 1024;
  const shown = (bytes: number): string =>
    call.has("h") ? human(bytes, base) : String(Math.floor(bytes / base ** POWERS[unit]!));
  const line = (title: string, cells: readonly string[]): void =>
    call.write(`${title.padEnd(8)}${cells.map((cell) => ` ${cell.padStart(11)}`).join("")}\n`);
  const [total, left, swap] = [totalmem(), freemem(), usedSwaps(call.shell.host.files).length * SWAP_BYTES];
  line("", [
    "total",
    "used",
    "free",
    "shared",
    ...(call.has("w") ? ["buffers", "cache"] : ["buff/cache"]),
    "available",
  ]);
  line("Mem:", [total, total - left, left, 0, 0, ...(call.has("w") ? [0] : []), left].map(shown));
  if (call.has("l")) {
    line("Low:", [total, total - left, left].map(shown));
    line("High:", [0, 0, 0].map(shown));
  }
  line("Swap:", [swap, 0, swap].map(shown));
  if (call.has("t")) line("Total:", [total + swap, total - left, left + swap].map(shown));
}

async function free(call: Tool): Promise<void> {
  const [seconds, count] = [Number(call.value("s") ?? 1), Number(call.value("c") ?? (call.has("s") ? Infinity : 1))];
  if (!(seconds > 0 && count >= 1)) throw new ToolError("seconds and count must be positive numbers");
  for (let done = 1; !call.io.signal.aborted; done++) {
    memoryTable(call);
    if (done >= count) return;
    call.write("\n");
    await pause(seconds * 1000, call.io.signal);
  }
}

export const commands: Commands = { free: tool("free", FREE, free) };
