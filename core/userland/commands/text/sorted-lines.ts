/** Shared by comm and join: reading lines and comparing them bytewise. */
import { fileError } from "../../../base/platform/errno-text.ts";
import { linesOf, ToolError, type Tool } from "../shared/tool.ts";
import { quotedIfNeeded } from "../shared/quoted.ts";

export const byBytes = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

export async function readLines(call: Tool, file: string, end: string): Promise<string[]> {
  try {
    return linesOf(await call.text(file), end);
  } catch (error) {
    throw new ToolError(`${quotedIfNeeded(file)}: ${fileError(error)}`);
  }
}
