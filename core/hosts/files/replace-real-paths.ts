/** Replaces real paths in a text, such as a log line, with the paths that a host or container sees. */

/**
 * @param real a real directory
 * @param shown its path on the host or in the container; "" for the root
 */
export function replaceRealPaths(text: string, real: string, shown: string): string {
  if (real.startsWith("/"))
    return text.includes(real) ? text.replaceAll(`${real}/`, `${shown}/`).replaceAll(real, shown || "/") : text;
  // A Windows path. JSON doubles its backslashes; there, a single backslash starts an escape and so terminates the
  // path.
  const inJson = replaced(text, real.replaceAll("\\", "\\\\"), /^(?:(?:\\\\|\/)[^\\/\s"']+)*/, shown);
  return replaced(inJson, real, /^(?:[\\/][^\\/\s"']+)*/, shown);
}

function replaced(text: string, real: string, below: RegExp, shown: string): string {
  const [first = "", ...rest] = text.split(real);
  return first + rest.map((part) => part.replace(below, (path) => shown + path.replace(/\\+/g, "/") || "/")).join("");
}
