/** As Go's encoding/json writes it: `<`, `>` and `&` escaped. */
export function goJson(value: unknown, indent = ""): string {
  const text = indent === "" ? JSON.stringify(value) : JSON.stringify(value, undefined, indent);
  return text.replace(/[<>&\u2028\u2029]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`);
}
