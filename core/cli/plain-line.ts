/** Text of somebody else's file for a terminal: no character in it moves the cursor, sets a title or answers for the user. */
export function plainLine(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}]+/gu, " ");
}
