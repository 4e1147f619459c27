/** Sanitizes untrusted text, so that it cannot break or disguise a line, move the cursor or set a terminal's title. */

/** Control and format characters, and line separators. A joiner after a non-ASCII character is part of a script or emoji. */
const CONTROLS = /(?:(?!(?<=\P{ASCII})\p{Join_Control})[\p{Cc}\p{Cf}\u2028\u2029])+/gu;

/** Replaces each run of such characters with a space. */
export function plainLine(text: string): string {
  return text.replace(CONTROLS, " ");
}

/** Replaces each such character with U+FFFD, where a reader must see that the text is not exact. */
export function markedLine(text: string): string {
  return text.replace(CONTROLS, (run) => run.replace(/./gsu, "\ufffd"));
}
