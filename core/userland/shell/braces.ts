/** Brace expansion: `a{b,c}` and `{1..9}` turn one word into several, before any other expansion. */

/** The end of the quote, expansion or escaped character that starts at `at`. */
function skipped(text: string, at: number): number {
  const char = text[at];
  if (char === "\\") return at + 2;
  if (char === "'") return endOf(text, "'", at + 1);
  if (char === '"') {
    let next = at + 1;
    while (next < text.length && text[next] !== '"')
      next = text[next] === "\\" ? next + 2 : text[next] === "$" ? skipped(text, next) : next + 1;
    return next + 1;
  }
  if (char === "`") return endOf(text, "`", at + 1);
  const open = char === "$" ? text[at + 1] : undefined;
  if (open !== "(" && open !== "{") return at + 1;
  const close = open === "(" ? ")" : "}";
  let depth = 0;
  for (let next = at + 1; next < text.length;) {
    if (text[next] === open) depth++;
    else if (text[next] === close && --depth === 0) return next + 1;
    next = text[next] === open || text[next] === close ? next + 1 : skipped(text, next);
  }
  return text.length;
}

function endOf(text: string, char: string, from: number): number {
  const end = text.indexOf(char, from);
  return end < 0 ? text.length : end + 1;
}

interface Braces {
  readonly start: number;
  readonly end: number;
  readonly parts: readonly string[];
}

function firstBraces(text: string): Braces | undefined {
  for (let start = 0; start < text.length; start = skipped(text, start)) {
    if (text[start] !== "{") continue;
    const found = bracesAt(text, start);
    if (found !== undefined) return found;
  }
  return undefined;
}

function bracesAt(text: string, start: number): Braces | undefined {
  const parts: string[] = [];
  let depth = 0;
  let from = start + 1;
  for (let at = start; at < text.length;) {
    const char = text[at]!;
    if (char === "{") depth++;
    else if (char === "," && depth === 1) {
      parts.push(text.slice(from, at));
      from = at + 1;
    } else if (char === "}" && --depth === 0) {
      parts.push(text.slice(from, at));
      const made = parts.length > 1 ? parts : sequence(parts[0]!);
      return made === undefined ? undefined : { start, end: at + 1, parts: made };
    }
    at = char === "{" || char === "}" || char === "," ? at + 1 : skipped(text, at);
  }
  return undefined;
}

const WORDS_MAX = 2_000_000;

function mustBeFew(words: number): void {
  if (words > WORDS_MAX) throw new RangeError("too many words");
}

function sequence(text: string): string[] | undefined {
  const [, first, last, by] = /^(-?\d+|[A-Za-z])\.\.(-?\d+|[A-Za-z])(?:\.\.(-?\d+))?$/.exec(text) ?? [];
  if (first === undefined || last === undefined || /\d/.test(first) !== /\d/.test(last)) return undefined;
  const numbers = /\d/.test(first);
  const [start, end] = numbers ? [Number(first), Number(last)] : [first.charCodeAt(0), last.charCodeAt(0)];
  const step = Math.max(1, Math.abs(Number(by ?? 1)));
  mustBeFew(Math.abs(end - start) / step);
  const width = [first, last].some((one) => /^-?0\d/.test(one)) ? Math.max(first.length, last.length) : 0;
  const padded = (value: number): string =>
    value < 0 ? `-${String(-value).padStart(width - 1, "0")}` : String(value).padStart(width, "0");
  const made: string[] = [];
  for (let value = start; start <= end ? value <= end : value >= end; value += start <= end ? step : -step)
    made.push(numbers ? padded(value) : String.fromCharCode(value));
  return made;
}

/** @returns at least one word @throws RangeError if there would be millions */
export function expandBraces(text: string): string[] {
  const braces = firstBraces(text);
  if (braces === undefined) return [text];
  const rest = expandBraces(text.slice(braces.end));
  const before = text.slice(0, braces.start);
  const inner = braces.parts.flatMap(expandBraces);
  mustBeFew(inner.length * rest.length);
  return inner.flatMap((one) => rest.map((after) => before + one + after));
}
