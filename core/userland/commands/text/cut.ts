/** cut: selects fields, characters or bytes from each line. */
import type { Commands } from "../command.ts";
import { linesOf, ToolError, type Tool, tool } from "../shared/tool.ts";

/** One-based positions, inclusive. */
type Range = readonly [from: number, to: number];

/** "2", "1,3-", "-4" @returns sorted ranges without overlaps */
function rangesOf(list: string, isField: boolean): Range[] {
  const ranges = list.split(/[, ]/).map((one): Range => {
    const [, from, dash, to] = /^(\d*)(-?)(\d*)$/.exec(one) ?? [];
    if (from === undefined)
      throw new ToolError(isField ? `invalid field value ‘${one}’` : `invalid byte/character position ‘${one}’`, true);
    if (dash === "-" && from === "" && to === "") throw new ToolError("invalid range with no endpoint: -", true);
    if (from === "0" || to === "0" || one === "")
      throw new ToolError(
        isField ? "fields are numbered from 1" : "byte/character positions are numbered from 1",
        true,
      );
    const range: Range = [Number(from || 1), dash === "" ? Number(from) : Number(to || Infinity)];
    if (range[0] > range[1]) throw new ToolError("invalid decreasing range", true);
    return range;
  });
  const merged: Range[] = [];
  for (const [from, to] of ranges.sort((a, b) => a[0] - b[0])) {
    const before = merged.at(-1);
    if (before !== undefined && from <= before[1]) merged[merged.length - 1] = [before[0], Math.max(before[1], to)];
    else merged.push([from, to]);
  }
  return merged;
}

/** The complement of the ranges. */
function othersThan(ranges: readonly Range[]): Range[] {
  const ends = [0, ...ranges.map(([, to]) => to)];
  return ends.map((end, at): Range => [end + 1, (ranges[at]?.[0] ?? Infinity) - 1]).filter(([from, to]) => from <= to);
}

function cutter(call: Tool): (line: string) => string | undefined {
  const kinds = call.given.filter(({ name }) => /^[bcf]$/.test(name));
  const kind = kinds[0];
  if (kind === undefined) throw new ToolError("you must specify a list of bytes, characters, or fields", true);
  if (kinds.length > 1) throw new ToolError("only one list may be specified", true);
  const isField = kind.name === "f";
  const listed = rangesOf(kind.value!, isField);
  const given = call.value("d");
  if (given !== undefined && !isField)
    throw new ToolError("an input delimiter may be specified only when operating on fields", true);
  if (call.has("s") && !isField)
    throw new ToolError("suppressing non-delimited lines makes sense\n\tonly when operating on fields", true);
  const delimiter = Buffer.from(given === "" ? "\0" : (given ?? "\t")).toString("latin1");
  if ([...(given ?? "\t")].length > 1) throw new ToolError("the delimiter must be a single character", true);
  const between = call.value("output-delimiter");
  const ranges = call.has("complement") ? othersThan(listed) : listed;
  if (!isField) return (line) => ranges.flatMap(([from, to]) => line.slice(from - 1, to) || []).join(between ?? "");
  return (line) => {
    if (!line.includes(delimiter)) return call.has("s") ? undefined : line;
    const fields = line.split(delimiter);
    return ranges.flatMap(([from, to]) => fields.slice(from - 1, to)).join(between ?? delimiter);
  };
}

async function cut(call: Tool): Promise<void> {
  const part = cutter(call);
  const end = call.has("z") ? "\0" : "\n";
  for await (const text of call.lines(end)) {
    const lines = linesOf(text, end).map(part);
    call.write(lines.map((line) => (line === undefined ? "" : line + end)).join(""));
  }
}

export const commands: Commands = {
  cut: tool(
    "cut",
    "b,bytes: c,characters: d,delimiter: f,fields: n complement s,only-delimited output-delimiter: z,zero-terminated",
    cut,
  ),
};
