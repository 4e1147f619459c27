/** Formats bytes as colon-separated hex pairs, as openssl does. */

export function colons(bytes: Buffer, upper = false): string {
  const hex = bytes.toString("hex").replace(/..(?=.)/g, "$&:");
  return upper ? hex.toUpperCase() : hex;
}

/** Rows of `perRow` bytes. All but the last end with a colon. */
export function hexRows(bytes: Buffer, perRow: number, indent: number): string[] {
  const lines: string[] = [];
  for (let at = 0; at < bytes.length; at += perRow) {
    lines.push(
      `${" ".repeat(indent)}${colons(bytes.subarray(at, at + perRow))}${at + perRow < bytes.length ? ":" : ""}`,
    );
  }
  return lines;
}
