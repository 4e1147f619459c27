/** Whether a decoded JSON or YAML value is an object, as opposed to an array, a scalar or null. */
export function isPlainObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
