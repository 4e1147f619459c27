/** column: formats a list in as many columns as fit or, with -t, fields as a table. */
import { textWidth } from "../../line-editor/width.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { quotedIfNeeded } from "../shared/quoted.ts";

const USUAL_COLUMNS = 80;
const TAB = 8;

const padded = (text: string, width: number, right: boolean): string => {
  const blanks = " ".repeat(Math.max(0, width - textWidth(text)));
  return right ? blanks + text : text + blanks;
};

/** Avoids spreading, because there is one number per input line. */
const most = (numbers: readonly number[]): number => numbers.reduce((before, one) => Math.max(before, one), 0);

function table(call: Tool, lines: readonly string[]): string {
  const separators = call.value("s");
  const limit = Number(call.value("l") ?? Infinity);
  const fieldsOf = (line: string): string[] => {
    // consecutive spaces count as one separator; other separators count individually
    const fields =
      separators === undefined
        ? line.trim().split(/[ \t]+/)
        : line.split(new RegExp(`[${separators.replace(/[\\\]^-]/g, "\\$&")}]`));
    return fields.length > limit
      ? [...fields.slice(0, limit - 1), fields.slice(limit - 1).join(separators?.[0] ?? " ")]
      : fields;
  };
  const names = call.value("N")?.split(",");
  const rows = [...(names === undefined || call.has("d") ? [] : [names]), ...lines.map(fieldsOf)];
  const count = most(rows.map(({ length }) => length));
  const listed = (option: string): Set<number> =>
    new Set(
      (call.value(option) ?? "")
        .split(",")
        .map((one) =>
          names?.includes(one) === true ? names.indexOf(one) : one === "-1" ? count - 1 : Number(one || 0) - 1,
        ),
    );
  const [right, hidden] = [listed("R"), listed("H")];
  const columns = Array.from({ length: count }, (_, at) => at).filter((at) => !hidden.has(at));
  const widths = columns.map((at) => most(rows.map((row) => textWidth(row[at] ?? ""))));
  const between = call.value("o") ?? "  ";
  return rows
    .map(
      (row) =>
        `${columns.map((at, index) => (index === columns.length - 1 && !right.has(at) ? (row[at] ?? "") : padded(row[at] ?? "", widths[index]!, right.has(at)))).join(between)}\n`,
    )
    .join("");
}

function list(call: Tool, entries: readonly string[]): string {
  const total = Number(call.value("c") ?? call.io.env["COLUMNS"] ?? call.io.stdout.columns ?? USUAL_COLUMNS);
  const width = (Math.floor(most(entries.map(textWidth)) / TAB) + 1) * TAB;
  const columns = Math.max(1, Math.floor(total / width));
  const rows = Math.ceil(entries.length / columns);
  const across = call.has("x");
  return Array.from({ length: rows }, (_, row) => {
    const line = entries.filter((_entry, at) => (across ? Math.floor(at / columns) === row : at % rows === row));
    return `${line.map((entry, at) => (at === line.length - 1 ? entry : entry + "\t".repeat(Math.ceil((width - textWidth(entry)) / TAB)))).join("")}\n`;
  }).join("");
}

async function column(call: Tool): Promise<void> {
  let text = "";
  for (const file of call.words.length === 0 ? ["-"] : call.words) {
    try {
      text += (await call.bytes(file)).toString();
    } catch (error) {
      throw new ToolError(`${quotedIfNeeded(file)}: ${fileError(error)}`);
    }
  }
  const lines = text.split("\n").filter((line) => line.trim() !== "");
  call.io.stdout.write(call.has("t") ? table(call, lines) : list(call, lines));
}

const SPEC =
  "t,table s,separator: o,output-separator: N,table-columns: R,table-right: H,table-hide: l,table-columns-limit: d,table-noheadings c,output-width: x,fillrows";

export const commands: Commands = { column: tool("column", SPEC, column) };
