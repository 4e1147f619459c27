/** Tab stops, for expand and unexpand. */
import { ToolError, type Tool } from "../shared/tool.ts";

const USUAL_STOP = 8;

/** @returns a function that gives the next tab stop */
export function stopsOf(call: Tool): (column: number) => number {
  const text = call.value("t") ?? String(USUAL_STOP);
  const stops = text.split(/[ ,]+/).map(Number);
  if (stops.some((stop) => !Number.isInteger(stop)))
    throw new ToolError(`tab size contains invalid character(s): ‘${text.replace(/^\d+/, "")}’`);
  if (stops.includes(0)) throw new ToolError("tab size cannot be 0");
  if (stops.length > 1) return (column) => stops.find((stop) => stop > column) ?? column + 1;
  return (column) => (Math.floor(column / stops[0]!) + 1) * stops[0]!;
}
