/** Expands aliases in a line's text before it runs, as bash does. */
import { type Command, forEachChild, parse, type SyntaxNode } from "unbash";

interface Place {
  readonly name: string;
  start: number;
  end: number;
}

/** Finds each word in command position, and the word after an alias that ends in a space. */
function firstWords(
  text: string,
  more: (end: number) => boolean,
): readonly { readonly text: string; readonly pos: number; readonly end: number }[] {
  const found: { text: string; pos: number; end: number }[] = [];
  const visit = (node: SyntaxNode): void => {
    if (node.type === "Command" && node.name !== undefined) {
      const words = [node.name, ...(node as Command).args];
      for (const [at, word] of words.entries()) {
        if (at > 0 && !more(words[at - 1]!.end)) break;
        if (word.type === "Word" && word.parts === undefined && word.text === word.value) found.push(word);
      }
    }
    forEachChild(node, visit);
  };
  visit(parse(text));
  return found.sort((left, right) => left.pos - right.pos);
}

export function withAliases(source: string, aliases: ReadonlyMap<string, string>): string {
  if (aliases.size === 0 || ![...aliases.keys()].some((name) => source.includes(name))) return source;
  /** text that came from an alias, which is not expanded recursively */
  const done: Place[] = [];
  const blanks = new Set<Place>();
  let text = source;
  for (;;) {
    const more = (end: number): boolean =>
      [...blanks].some((place) => place.end === end || text.slice(place.end, end + 1).trim() === "");
    const next = firstWords(text, more).find(
      (word) =>
        aliases.has(word.text) &&
        !done.some(({ name, start, end }) => name === word.text && word.pos >= start && word.end <= end),
    );
    if (next === undefined) return text;
    const value = aliases.get(next.text)!;
    const grown = value.length - (next.end - next.pos);
    text = text.slice(0, next.pos) + value + text.slice(next.end);
    for (const place of done) {
      if (place.start > next.pos) place.start += grown;
      if (place.end >= next.end) place.end += grown;
    }
    const place = { name: next.text, start: next.pos, end: next.pos + value.length };
    done.push(place);
    if (/[ \t]$/.test(value)) blanks.add(place);
  }
}
