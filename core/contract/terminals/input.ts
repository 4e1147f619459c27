/** How much input a terminal accepts, and how the UI splits it into commands. */

/** The largest `data` of one `terminal.input` command. */
export const INPUT_CHARS_MAX = 256 * 1024;

/** The largest paste. The UI rejects a larger one as a whole, because a truncated script or file does harm. */
export const PASTE_CHARS_MAX = 4 * 1024 * 1024;

/** Parts that each fit into one command. A surrogate pair is never split. */
export function inputParts(data: string): string[] {
  const parts: string[] = [];
  for (let start = 0; start < data.length;) {
    let end = start + INPUT_CHARS_MAX;
    if ((data.codePointAt(end - 1) ?? 0) > 0xff_ff) end -= 1;
    parts.push(data.slice(start, end));
    start = end;
  }
  return parts;
}
