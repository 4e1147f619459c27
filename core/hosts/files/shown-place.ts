/** Real paths in a text, such as a log line, as those who stand in a tree know them. */

/** @param real a folder of the machine @param shown its path in the tree; "" for the root */
export function withPlaceShown(text: string, real: string, shown: string): string {
  if (real.startsWith("/"))
    return text.includes(real) ? text.replaceAll(`${real}/`, `${shown}/`).replaceAll(real, shown || "/") : text;
  // a path of Windows: its backslashes are doubled in JSON, where a single one begins an escape and ends the path
  const inJson = replaced(text, real.replaceAll("\\", "\\\\"), /^(?:(?:\\\\|\/)[^\\/\s"']+)*/, shown);
  return replaced(inJson, real, /^(?:[\\/][^\\/\s"']+)*/, shown);
}

function replaced(text: string, real: string, below: RegExp, shown: string): string {
  const [first = "", ...rest] = text.split(real);
  return first + rest.map((part) => part.replace(below, (path) => shown + path.replace(/\\+/g, "/") || "/")).join("");
}
