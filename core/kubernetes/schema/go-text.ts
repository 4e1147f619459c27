/**
 * Formats JSON values as Go does, for error messages that include a value and for output that must match byte for byte.
 */
import { isPlainObject } from "../../base/proto/plain-object.ts";
import { jsonText } from "./json-text.ts";

/** With %v: `map[a:1 b:[x y]]` */
export function goText(value: unknown): string {
  if (value === null || value === undefined) return "<nil>";
  if (Array.isArray(value)) return `[${value.map(goText).join(" ")}]`;
  if (isPlainObject(value))
    return `map[${Object.keys(value)
      .sort()
      .map((key) => `${key}:${goText(value[key])}`)
      .join(" ")}]`;
  return String(value as string | number | boolean);
}

/** With %#v: `map[string]interface {}{"a":1}` */
export function goSource(value: unknown): string {
  if (value === null || value === undefined) return "interface {}(nil)";
  if (Array.isArray(value)) return `[]interface {}{${value.map(goSource).join(", ")}}`;
  if (isPlainObject(value))
    return `map[string]interface {}{${Object.keys(value)
      .sort()
      .map((key) => `${JSON.stringify(key)}:${goSource(value[key])}`)
      .join(", ")}}`;
  return jsonText(value);
}

/** As Go's encoding/json writes it: `<`, `>` and `&` escaped. */
export function goJson(value: unknown, indent = "", escaped = /[<>&\u2028\u2029]/g): string {
  const text = jsonText(value, indent);
  return text.replace(escaped, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`);
}
