/** Finds what an expression matches in steps that no text can multiply: all ways are followed at once. */
import { largest } from "../../ground/platform/long-lists.ts";
import type { Node } from "./tree.ts";

export class Ends {
  private readonly characters = new Map<string, RegExp>();

  /** @param flags of all its parts */
  constructor(
    private readonly node: Node,
    private readonly flags: string,
  ) {}

  /** Whether it matches anywhere in the text. */
  isIn(text: string): boolean {
    return this.of(this.node, new Set(Array.from({ length: text.length + 1 }, (_, start) => start)), text).size > 0;
  }

  /** Where the longest match that begins at `start` ends; undefined: there is none. */
  from(start: number, text: string): number | undefined {
    const ends = this.of(this.node, new Set([start]), text);
    return ends.size === 0 ? undefined : largest(ends);
  }

  private of(node: Node, starts: ReadonlySet<number>, text: string): ReadonlySet<number> {
    switch (node.kind) {
      case "one":
      case "edge": {
        const ends = new Set<number>();
        const pattern = this.single(node.source);
        for (const start of starts) {
          pattern.lastIndex = start;
          if (pattern.test(text)) ends.add(pattern.lastIndex);
        }
        return ends;
      }
      case "sequence":
        return node.parts.reduce((ends, part) => (ends.size === 0 ? ends : this.of(part, ends, text)), starts);
      case "choice":
        return new Set(node.parts.flatMap((part) => [...this.of(part, starts, text)]));
      case "repeat": {
        const ends = new Set(node.min === 0 ? starts : []);
        let last = starts;
        for (let count = 1; count <= node.max && last.size > 0; count++) {
          const next = this.of(node.of, last, text);
          // places that are known lead nowhere new
          last = count <= node.min ? next : new Set([...next].filter((end) => !ends.has(end)));
          if (count >= node.min) for (const end of last) ends.add(end);
        }
        return ends;
      }
    }
  }

  private single(source: string): RegExp {
    let pattern = this.characters.get(source);
    if (pattern === undefined) {
      pattern = new RegExp(source, `y${this.flags}`);
      this.characters.set(source, pattern);
    }
    return pattern;
  }
}
