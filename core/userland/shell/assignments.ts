/** Assignments before a command or after `declare`: `name=value`, `name[key]=value`, `name=(a b)`. */
import type { Assignment } from "unbash";
import { addAll } from "../../base/platform/long-lists.ts";
import type { Expander } from "./expansion.ts";
import { traceQuoted } from "./quote.ts";
import { wordOf } from "./syntax.ts";
import type { ExpandedAssignment } from "./variables.ts";

/** Expands an assignment. */
export async function expandAssignment(node: Assignment, words: Expander): Promise<ExpandedAssignment> {
  const { name, value, append = false } = node;
  const index = node.index === undefined ? undefined : await words.index(name, node.index);
  if (value.type === "Word") return { name, index, append, value: await words.text(value, "assignment") };
  const elements: [string | undefined, string][] = [];
  for (const element of value.elements) {
    const keyed = /^\[((?:[^\][]|\[[^\]]*\])*)\]=([\s\S]*)$/.exec(element.text);
    if (keyed === null)
      addAll(
        elements,
        (await words.fields(element)).map((text): [undefined, string] => [undefined, text]),
      );
    else
      elements.push([
        await words.text(wordOf(keyed[1] === "" ? "''" : keyed[1]!)),
        await words.text(wordOf(keyed[2] === "" ? "''" : keyed[2]!), "assignment"),
      ]);
  }
  return { name, index, append, value: elements };
}

/** Formats an assignment as an argument of the command that it follows. */
export function textOf({ name, index, append, value }: ExpandedAssignment): string {
  const start = `${name}${index === undefined ? "" : `[${index}]`}${append ? "+" : ""}=`;
  return start + (typeof value === "string" ? value : `(${value.map(([, text]) => traceQuoted(text)).join(" ")})`);
}
