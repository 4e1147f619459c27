/**
 * Version order, as in `sort -V` and `ls -v`: digits compare as numbers, a tilde sorts first, and letters sort before
 * other characters.
 */

const weight = (char: string | undefined): number =>
  char === undefined || /\d/.test(char)
    ? 0
    : char === "~"
      ? -1
      : /[A-Za-z]/.test(char)
        ? char.charCodeAt(0)
        : char.charCodeAt(0) + 256;

function compare(a: string, b: string): number {
  let [x, y] = [0, 0];
  while (x < a.length || y < b.length) {
    while ((x < a.length && !/\d/.test(a[x]!)) || (y < b.length && !/\d/.test(b[y]!))) {
      const found = weight(a[x]) - weight(b[y]);
      if (found !== 0) return found;
      x++;
      y++;
    }
    const [left, right] = [/^\d*/.exec(a.slice(x))![0], /^\d*/.exec(b.slice(y))![0]];
    const [one, other] = [left.replace(/^0+/, ""), right.replace(/^0+/, "")];
    const found = one.length - other.length || (one < other ? -1 : one > other ? 1 : 0);
    if (found !== 0) return found;
    x += left.length;
    y += right.length;
  }
  return 0;
}

/** File suffixes are compared only if the names are otherwise equal. */
const withoutEndings = (text: string): string => text.replace(/(?:\.[A-Za-z~][A-Za-z0-9~]*)*$/, "");

export function compareVersions(a: string, b: string): number {
  if (a === b) return 0;
  const hidden = Number(b.startsWith(".")) - Number(a.startsWith("."));
  return hidden || compare(withoutEndings(a), withoutEndings(b)) || compare(a, b);
}
