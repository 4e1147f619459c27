/** KYAML, the YAML dialect of `-o kyaml`: braces and brackets as in JSON, trailing commas, and mostly unquoted keys. */
import { jsonText } from "../../../kubernetes/schema/json-text.ts";
import { yamlText } from "../../../kubernetes/schema/yaml-text.ts";
import { byText, isPlainObject } from "../objects/json.ts";

const INDENT = "  ";
const WORD = /^(?![-./])[\p{L}\p{N}_./-]+(?<![-./])$/u;
/** Words that some parser reads as null, a boolean or a number. */
const RESERVED = /^(?:null|t|true|f|false|y|yes|n|no|on|off|inf|infinity|nan)$/i;
const SPECIAL = /["\\]|[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/gu;
/** The characters with a short escape, and the letters of those escapes. */
const [SHORT, LETTERS] = ['"\\\0\x07\b\t\n\v\f\r\x1b\x85\xa0\u2028\u2029', '"\\0abtnvfreN_LP'];

function escape(char: string): string {
  if (SHORT.includes(char)) return `\\${LETTERS[SHORT.indexOf(char)]!}`;
  const code = char.codePointAt(0)!;
  const [letter, digits] = code < 0x80 ? ["x", 2] : code <= 0xffff ? ["u", 4] : ["U", 8];
  return `\\${letter}${code.toString(16).padStart(digits, "0")}`;
}

const keyText = (key: string): string =>
  WORD.test(key) && !RESERVED.test(key) && !yamlText(key).startsWith('"') ? key : `"${key.replace(SPECIAL, escape)}"`;

/** Each line of a multi-line string is folded with a backslash, which also protects its leading white space. */
function stringText(text: string, indent: string): string {
  const escaped = (part: string): string => part.replace(SPECIAL, (char) => (char === "\t" ? char : escape(char)));
  if (!text.includes("\n")) return `"${escaped(text)}"`;
  const lines = text.split(/(?<=\n)/).map((line) => `${indent}${/^[ \t]/.test(line) ? "\\" : " "}${escaped(line)}\\\n`);
  return `"\\\n${lines.join("")}${indent}"`;
}

/** @param indent that of the line on which the value begins */
function valueText(value: unknown, indent: string): string {
  const inner = indent + INDENT;
  const block = (lines: readonly string[]): string =>
    lines.length === 0 ? "" : `\n${lines.map((line) => `${inner}${line},\n`).join("")}${indent}`;
  if (typeof value === "string") return stringText(value, inner);
  if (Array.isArray(value))
    return value.every((item) => Array.isArray(item) || isPlainObject(item))
      ? `[${value.map((item) => valueText(item, indent)).join(", ")}]`
      : `[${block(value.map((item) => valueText(item, inner)))}]`;
  if (!isPlainObject(value)) return jsonText(value);
  const keys = Object.keys(value).filter((key) => value[key] !== undefined);
  return `{${block(keys.sort(byText).map((key) => `${keyText(key)}: ${valueText(value[key], inner)}`))}}`;
}

/** A document, with its separator. */
export const kyamlText = (value: unknown): string => `---\n${valueText(value, "")}\n`;
