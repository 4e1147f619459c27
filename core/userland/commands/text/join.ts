/** join: joins the lines of two sorted files on a common field. */
import type { Commands } from "../command.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { byBytes, readLines } from "./sorted-lines.ts";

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
    if (!/^[1-9]\d*$/.test(text)) throw new ToolError(`invalid field number: ‘${text}’`);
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
  /** lines read up to the first unpaired line; their order is not checked */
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
  join: tool("join", "a: e: i,ignore-case j: o: t: v: 1: 2: z,zero-terminated check-order nocheck-order header", join),
};
