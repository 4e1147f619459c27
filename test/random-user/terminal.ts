/** Types command lines into a lab's terminals, and reads their results. */
import { stripVTControlCharacters } from "node:util";
import { within } from "../deadline.ts";
import type { AppWindow } from "./app-window.ts";

let lines = 0;

/**
 * Runs a script in a new terminal, which is closed afterward.
 * @returns its output; undefined if the host has no shell, or if the script does not end in time
 */
export async function typed(
  window: AppWindow,
  host: string,
  script: string,
  timeoutMs = 60_000,
): Promise<string | undefined> {
  const opened = await window.attempt("terminal.open", { host, columns: 1000, rows: 50 });
  if (opened === undefined) return undefined;
  const { id } = opened;
  window.output.delete(id);
  const end = `end of line ${++lines}`;
  // The quotes keep the echo of the input from looking like the end.
  const data = `${script}\necho ${end.replace(" ", "'' ")}\n`.replaceAll("\n", "\r");
  const text = (): string => stripVTControlCharacters(window.output.get(id) ?? "").replaceAll("\r", "");
  const isTyped = (await window.attempt("terminal.input", { id, data })) !== undefined;
  if (isTyped) await within(() => text().includes(end) || text().includes(`${host} is powered off;`), { timeoutMs });
  await window.attempt("terminal.close", { id });
  return text().includes(end) ? text() : undefined;
}
