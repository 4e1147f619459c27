/** Tells an author about Markdown that the UI would show as plain text, because it is nested too deeply. */
import { MARKDOWN_DEPTH_MAX } from "../../contract/drills/state.ts";

const MARKERS = new RegExp(`^(?:[ \\t]*(?:>|(?:[-*+]|\\d{1,9}[.)])[ \\t])){${MARKDOWN_DEPTH_MAX + 1}}`);
/** `- - - -` is a horizontal rule. */
const RULE = /^[-* \t]*$/;
const FENCE = /^ *(```|~~~)/;

/** Reports the first line outside of code blocks that opens too many block quotes and lists. */
export function reportDeepMarkdown(text: string, say: (line: number, message: string) => void): void {
  let inCode = false;
  for (const [at, line] of text.split("\n").entries()) {
    if (FENCE.test(line)) inCode = !inCode;
    else if (!inCode && MARKERS.test(line) && !RULE.test(line))
      return say(at + 1, `has block quotes or lists that are nested more than ${MARKDOWN_DEPTH_MAX} levels deep`);
  }
}
