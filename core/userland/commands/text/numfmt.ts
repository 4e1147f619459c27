/** numfmt: converts numbers to and from human-readable sizes. */
import type { Commands } from "../command.ts";
import { linesOf, ToolError, type Tool, tool } from "../shared/tool.ts";
import { decimals } from "./decimals.ts";

const UNITS = "KMGTPEZY";

function read(call: Tool, text: string): number {
  const [, digits, unit = "", i = ""] = /^(-?\d+(?:\.\d+)?)(?: ?([KMGTPEZYk])(i?))?$/.exec(text) ?? [];
  const from = call.value("from") ?? "none";
  if (digits === undefined)
    throw new ToolError(/^-?\d/.test(text) ? `invalid suffix in input: ‘${text}’` : `invalid number: ‘${text}’`);
  if (unit !== "" && from === "none")
    throw new ToolError(`rejecting suffix in input: ‘${text}’ (consider using --from)`);
  if (from === "iec-i" && unit !== "" && i === "")
    throw new ToolError(`missing 'i' suffix in input: ‘${text}’ (e.g Ki/Mi/Gi)`);
  const base = from === "si" || (from === "auto" && i === "") ? 1000 : 1024;
  return Number(digits) * base ** (UNITS.indexOf(unit.toUpperCase() || "-") + 1) * Number(call.value("from-unit") ?? 1);
}

const ROUNDED: Readonly<Record<string, (value: number) => number>> = {
  up: Math.ceil,
  down: Math.floor,
  "from-zero": (value) => Math.sign(value) * Math.ceil(Math.abs(value)),
  "towards-zero": Math.trunc,
  nearest: (value) => Math.sign(value) * Math.round(Math.abs(value)),
};

function written(call: Tool, value: number): string {
  const to = call.value("to") ?? "none";
  const round = ROUNDED[call.value("round") ?? "from-zero"]!;
  const [, flags = "", width = "", precision] = /%([0' -]*)(\d*)(?:\.(\d+))?f/.exec(call.value("format") ?? "") ?? [];
  const cut = (number: number, places: number): string =>
    (round(Number((number * 10 ** places).toPrecision(15))) / 10 ** places).toFixed(places);
  let left = value / Number(call.value("to-unit") ?? 1);
  let unit = 0;
  let text: string;
  if (to === "none") text = cut(left, precision === undefined ? decimals(String(left)) : Number(precision));
  else {
    const base = to === "si" ? 1000 : 1024;
    while (Math.abs(left) >= base) {
      left /= base;
      unit++;
    }
    const places = precision !== undefined ? Number(precision) : unit > 0 && Math.abs(left) < 10 ? 1 : 0;
    text = cut(left, places);
    if (Math.abs(Number(text)) >= base) {
      text = cut(left / base, precision === undefined ? 1 : places);
      unit++;
    } else if (precision === undefined && unit > 0 && places === 1 && Math.abs(Number(text)) >= 10) text = cut(left, 0);
    text += unit === 0 ? "" : `${UNITS[unit - 1]!}${to === "iec-i" ? "i" : ""}`;
  }
  text += call.value("suffix") ?? "";
  const frame = (call.value("format") ?? "%f").split(/%[0' -]*\d*(?:\.\d+)?f/);
  text = flags.includes("-")
    ? text.padEnd(Number(width))
    : text.padStart(Number(width), flags.includes("0") ? "0" : " ");
  const padding = Number(call.value("padding") ?? 0);
  return (frame[0] ?? "") + (padding < 0 ? text.padEnd(-padding) : text.padStart(padding)) + (frame[1] ?? "");
}

async function numfmt(call: Tool): Promise<number> {
  const separator = call.value("d");
  const fields = call.value("field") ?? "1";
  const isWanted = (field: number): boolean =>
    fields.split(",").some((one) => {
      const [, from, dash, to] = /^(\d*)(-?)(\d*)$/.exec(one) ?? [];
      return dash === "" ? Number(from) === field : field >= Number(from) && (to === "" || field <= Number(to));
    });
  const suffix = call.value("suffix") ?? "";
  const one = (text: string): string =>
    written(call, read(call, suffix !== "" && text.endsWith(suffix) ? text.slice(0, -suffix.length) : text));
  const line = (text: string): string => {
    if (separator !== undefined)
      return text
        .split(separator)
        .map((field, at) => (isWanted(at + 1) ? one(field) : field))
        .join(separator);
    let count = 0;
    // fields after the first keep their original width, including spaces
    return text.replace(/(\s*)(\S+)/g, (whole, blanks: string, field: string) => {
      if (!isWanted(++count)) return whole;
      const made = one(field);
      return count === 1 ? made.padStart(blanks === "" ? 0 : whole.length) : ` ${made.padStart(whole.length - 1)}`;
    });
  };
  const header = call.has("header") ? Number(call.value("header") ?? 1) : 0;
  const lines = call.words.length > 0 ? call.words : linesOf((await call.bytes("-")).toString());
  let code = 0;
  for (const [at, text] of lines.entries()) {
    try {
      call.io.stdout.write(`${at < header && call.words.length === 0 ? text : line(text)}\n`);
    } catch (error) {
      const how = call.value("invalid") ?? "abort";
      if (!(error instanceof ToolError) || how === "abort") throw error;
      if (how !== "ignore") call.fail(error.message);
      call.io.stdout.write(`${text}\n`);
      code = how === "fail" ? 2 : 0;
    }
  }
  return code;
}

export const commands: Commands = {
  numfmt: tool(
    "numfmt",
    "d,delimiter: field: format: from: from-unit: header:: invalid: padding: round: suffix: to: to-unit: z,zero-terminated",
    numfmt,
    2,
  ),
};
