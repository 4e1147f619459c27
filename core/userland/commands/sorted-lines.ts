/** uniq, comm and join: lines that stand in order. */
import { fileError } from "../../base/platform/system-words.ts";
import type { Commands } from "./command.ts";
import { writeMade } from "./made.ts";
import { linesOf, Refusal, type Tool, tool } from "./tool.ts";
import { named } from "./quoted.ts";

const byBytes = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

async function readLines(call: Tool, file: string, end: string): Promise<string[]> {
  try {
    return linesOf(await call.text(file), end);
  } catch (error) {
    throw new Refusal(`${named(file)}: ${fileError(error)}`);
  }
}

function countOf(call: Tool, option: string, what: string): number {
  const text = call.value(option) ?? "0";
  if (!/^\d+$/.test(text)) throw new Refusal(`${text}: invalid number of ${what}`);
  return Number(text);
}

async function uniq(call: Tool): Promise<void> {
  call.noMoreThan(2);
  const [fields, chars] = [countOf(call, "f", "fields to skip"), countOf(call, "s", "bytes to skip")];
  const width = call.has("w") ? countOf(call, "w", "bytes to compare") : undefined;
  const key = (line: string): string => {
    let at = 0;
    for (let field = 0; field < fields && at < line.length; field++)
      at += /^[ \t]*[^ \t]*/.exec(line.slice(at))![0].length;
    const part = line.slice(at + chars).slice(0, width);
    return call.has("i") ? part.toLowerCase() : part;
  };
  const end = call.has("z") ? "\0" : "\n";
  const shown = (group: readonly string[]): string => {
    if (group.length > 1 ? call.has("u") : call.has("d") || call.has("D")) return "";
    if (call.has("D")) return group.map((line) => line + end).join("");
    return `${call.has("c") ? `${String(group.length).padStart(7)} ` : ""}${group[0]!}${end}`;
  };
  const [input, output = "-"] = call.words;
  const parts: string[] = [];
  const write = (text: string): void => void (output === "-" ? call.write(text) : parts.push(text));
  let group: string[] = [];
  let before: string | undefined;
  call.words.splice(0, 2, input ?? "-");
  for await (const text of call.lines(end)) {
    let made = "";
    for (const line of linesOf(text, end)) {
      const own = key(line);
      if (own !== before && group.length > 0) made += shown(group);
      if (own === before) group.push(line);
      else group = [line];
      before = own;
    }
    write(made);
  }
  if (group.length > 0) write(shown(group));
  if (output !== "-") writeMade(call.io, output, Buffer.from(parts.join(""), "latin1"));
}

async function comm(call: Tool): Promise<void> {
  const files = [call.operand(0), call.operand(1)];
  call.noMoreThan(2);
  const end = call.has("z") ? "\0" : "\n";
  const [a, b] = [await readLines(call, files[0]!, end), await readLines(call, files[1]!, end)];
  const between = call.value("output-delimiter") ?? "\t";
  const hidden = ["1", "2", "3"].map((column) => call.has(column));
  const starts = ["", hidden[0] ? "" : between, (hidden[0] ? "" : between) + (hidden[1] ? "" : between)];
  const counts: [number, number, number] = [0, 0, 0];
  const shown: string[] = [];
  const put = (column: 0 | 1 | 2, line: string): void => {
    counts[column]++;
    if (!hidden[column]) shown.push(starts[column]! + line + end);
  };
  for (let [x, y] = [0, 0]; x < a.length || y < b.length;) {
    const order = x === a.length ? 1 : y === b.length ? -1 : byBytes(a[x]!, b[y]!);
    if (order < 0) put(0, a[x++]!);
    else if (order > 0) put(1, b[y++]!);
    else {
      put(2, a[x++]!);
      y++;
    }
  }
  if (call.has("total")) shown.push(`${[...counts, "total"].join(between)}${end}`);
  call.write(shown.join(""));
  // nobody minds the order while all lines have their like
  if (call.has("nocheck-order") || counts[0] + counts[1] === 0) return;
  for (const [at, lines] of [a, b].entries())
    if (lines.some((line, index) => index > 0 && lines[index - 1]! > line))
      call.fail(`file ${at + 1} is not in sorted order`);
  if (call.code !== 0) call.fail("input is not in sorted order");
}

interface Row {
  readonly key: string;
  readonly fields: readonly string[];
}

async function join(call: Tool): Promise<void> {
  const files = [call.operand(0), call.operand(1)];
  call.noMoreThan(2);
  const separator = call.value("t");
  const end = call.has("z") ? "\0" : "\n";
  const both = call.value("j") ?? "1";
  const keys = [call.value("1") ?? both, call.value("2") ?? both].map((text) => {
    if (!/^[1-9]\d*$/.test(text)) throw new Refusal(`invalid field number: ‘${text}’`);
    return Number(text) - 1;
  });
  const rows = async (at: 0 | 1): Promise<Row[]> =>
    (await readLines(call, files[at]!, end)).map((line) => {
      const fields = separator === undefined ? line.trim().split(/[ \t]+/) : line.split(separator);
      const key = fields[keys[at]!] ?? "";
      return { key: call.has("i") ? key.toLowerCase() : key, fields };
    });
  const [a, b] = [await rows(0), await rows(1)];
  const empty = call.value("e") ?? "";
  /** `auto`: as many fields of each file as its first line has */
  const fieldsOf = (first: Row | undefined, at: number): string[] =>
    (first?.fields ?? []).flatMap((_, index) => (index === keys[at] ? [] : `${at + 1}.${index + 1}`));
  const format =
    call.value("o") === "auto" ? ["0", ...fieldsOf(a[0], 0), ...fieldsOf(b[0], 1)] : call.value("o")?.split(/[ ,]+/);
  const shown: string[] = [];
  const show = (one: Row | undefined, other: Row | undefined): void => {
    const key = (one ?? other)!.fields[keys[one === undefined ? 1 : 0]!] ?? "";
    const rest = (row: Row | undefined, at: number): readonly string[] =>
      row?.fields.filter((_, index) => index !== keys[at]) ?? [];
    const fields =
      format === undefined
        ? [key, ...rest(one, 0), ...rest(other, 1)]
        : format.map((what) =>
            what === "0" ? key : ((what.startsWith("1") ? one : other)?.fields[Number(what.slice(2)) - 1] ?? ""),
          );
    shown.push(fields.map((field) => field || empty).join(separator ?? " ") + end);
  };
  const alone = (file: string): boolean => [...call.values("a"), ...call.values("v")].includes(file);
  if (call.has("header") && a.length + b.length > 0) show(a.shift(), b.shift());
  /** lines that were read when the first one without its like was found: nobody minds the order of those */
  let paired: readonly [number, number] | undefined;
  for (let [x, y] = [0, 0]; x < a.length || y < b.length;) {
    const order = x === a.length ? 1 : y === b.length ? -1 : byBytes(a[x]!.key, b[y]!.key);
    if (order !== 0) paired ??= order < 0 ? [x + 1, y] : [x, y + 1];
    if (order < 0) {
      if (alone("1")) show(a[x], undefined);
      x++;
    } else if (order > 0) {
      if (alone("2")) show(undefined, b[y]);
      y++;
    } else {
      const { key } = a[x]!;
      let after = y;
      while (b[after]?.key === key) after++;
      for (; a[x]?.key === key; x++) if (!call.has("v")) for (const row of b.slice(y, after)) show(a[x], row);
      y = after;
    }
  }
  call.write(shown.join(""));
  if (paired === undefined || call.has("nocheck-order")) return;
  for (const [at, lines] of [a, b].entries()) {
    const wrong = lines.findIndex((row, index) => index > paired![at]! && lines[index - 1]!.key > row.key);
    if (wrong > 0)
      call.fail(
        `${files[at]!}:${wrong + 1}: is not sorted: ${Buffer.from(lines[wrong]!.fields.join(separator ?? " "), "latin1").toString()}`,
      );
  }
  if (call.code !== 0) call.fail("input is not in sorted order");
}

export const commands: Commands = {
  uniq: tool(
    "uniq",
    "c,count d,repeated D,all-repeated:: u,unique i,ignore-case f,skip-fields: s,skip-chars: w,check-chars: z,zero-terminated",
    uniq,
  ),
  comm: tool("comm", "1 2 3 z,zero-terminated total output-delimiter: check-order nocheck-order", comm),
  join: tool("join", "a: e: i,ignore-case j: o: t: v: 1: 2: z,zero-terminated check-order nocheck-order header", join),
};
