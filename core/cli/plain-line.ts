/** Sanitizes untrusted text for a terminal, so that it cannot move the cursor, set the title or inject input. */
export function plainLine(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}]+/gu, " ");
}
