/** UI text for the glossary. The definitions are in core/contract/glossary/terms.ts. */
import { plural } from "../../core/base/text/numbers.ts";

export const glossaryText = {
  title: "Glossary",
  search: "Search the glossary",
  list: "Terms",
  tooltip: "Definition",
  staticPod: "static pod",
  count: (n: number) => plural(n, "term"),
  noMatch: (query: string) => `No term matches "${query}".`,
  aliases: (aliases: readonly string[]) => `Related: ${aliases.join(", ")}`,
  paletteEntry: (name: string) => `Glossary: ${name}`,
} as const;
