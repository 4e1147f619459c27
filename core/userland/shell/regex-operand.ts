/** Builds the regular expression on the right of `=~`, in the form that bash passes to the C library. */

export interface RegexSegment {
  readonly text: string;
  readonly quoted: boolean;
}

/**
 * Quoted text is literal. In a bracket expression a backslash would be another member, so the quotes are just removed.
 */
export function regexOperandOf(pieces: readonly RegexSegment[]): string {
  const text = pieces.map((piece) => piece.text).join("");
  const shape = pieces.map((piece) => (piece.quoted ? "\0".repeat(piece.text.length) : piece.text)).join("");
  return shape.replace(
    /\\.|\[\^?\]?(?:\[([:.=]).*?\1\]|[^\]])*\]|(\0+)/gs,
    (whole, _, quoted: string | undefined, at: number) => {
      const own = text.slice(at, at + whole.length);
      return quoted === undefined ? own : own.replace(/[\\^$.*+?()[{|]/g, "\\$&");
    },
  );
}
