/** comm: compares two sorted files line by line. */
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { byBytes, readLines } from "./sorted-lines.ts";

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
  // the order is not checked as long as all lines are paired
  if (call.has("nocheck-order") || counts[0] + counts[1] === 0) return;
  for (const [at, lines] of [a, b].entries())
    if (lines.some((line, index) => index > 0 && lines[index - 1]! > line))
      call.fail(`file ${at + 1} is not in sorted order`);
  if (call.code !== 0) call.fail("input is not in sorted order");
}

export const commands: Commands = {
  comm: tool("comm", "1 2 3 z,zero-terminated total output-delimiter: check-order nocheck-order", comm),
};
