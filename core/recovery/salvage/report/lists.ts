/** Parts of sentences and commands. Lists must stay short. */
import { formatCount } from "../../../base/text/numbers.ts";
import { quote } from "../../../base/text/shell-quote.ts";
import type { Ranges } from "../ranges.ts";

const NAMED_MAX = 10;

/** A path in a command. */
export const argument = (path: string): string => quote(path.startsWith("-") ? `./${path}` : path);

export function shortList(items: readonly string[]): string {
  const more = items.length > NAMED_MAX ? ` and ${formatCount(items.length - NAMED_MAX)} more` : "";
  return items.slice(0, NAMED_MAX).join(", ") + more;
}

/** "revisions 5, 8 to 12" */
export function revisionsText(ranges: Ranges): string {
  const parts = ranges.map(({ from, to }) =>
    from === to ? `${from}` : to === Infinity ? `from ${from} on` : `${from} to ${to}`,
  );
  return `${ranges[0]?.from === ranges.at(-1)?.to ? "revision" : "revisions"} ${shortList(parts)}`;
}
