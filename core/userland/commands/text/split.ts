/** split: splits a file into several files. */
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { writeWithUmask } from "../shared/umask.ts";
import { bytesOf } from "../shared/sizes.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { quotedIfNeeded, quoted } from "../shared/quoted.ts";

const SPEC =
  "a,suffix-length: additional-suffix: b,bytes: C,line-bytes: d,numeric-suffixes:: x,hex-suffixes:: e,elide-empty-files l,lines: n,number: t,separator: verbose";

const NAME_MAX = 255;
const PARTS_MAX = 100_000;

/** aa, ab, ..., zz; or digits */
function suffixOf(at: number, length: number, digits: string): string {
  let [text, left] = ["", at];
  for (let place = 0; place < length; place++) {
    text = digits[left % digits.length]! + text;
    left = Math.floor(left / digits.length);
  }
  if (left > 0) throw new ToolError("output file suffixes exhausted");
  return text;
}

function amount(text: string, what: string): number {
  const size = bytesOf(text);
  if (size === undefined || size === 0)
    throw new ToolError(`invalid number of ${what}: ‘${text}’${size === 0 ? ": Numerical result out of range" : ""}`);
  return size;
}

function partsOf(call: Tool, data: string): string[] {
  const how = call.given.filter(({ name }) => ["b", "C", "l", "n"].includes(name));
  if (how.length > 1) throw new ToolError("cannot split in more than one way", true);
  const { name, value } = how[0] ?? { name: "l", value: "1000" };
  const pieces = (size: number): string[] =>
    Array.from({ length: Math.ceil(data.length / size) }, (_, at) => data.slice(at * size, (at + 1) * size));
  if (name === "b") return pieces(amount(value!, "bytes"));
  const lines = data.match(/[^\n]*\n|[^\n]+$/g) ?? [];
  if (name === "l") {
    const count = amount(value!, "lines");
    return Array.from({ length: Math.ceil(lines.length / count) }, (_, at) =>
      lines.slice(at * count, (at + 1) * count).join(""),
    );
  }
  if (name === "C") {
    const size = amount(value!, "bytes");
    const parts: string[] = [];
    for (const line of lines) {
      if (parts.length > 0 && parts.at(-1)!.length + line.length <= size) parts[parts.length - 1] += line;
      else for (let at = 0; at < line.length; at += size) parts.push(line.slice(at, at + size));
    }
    return parts;
  }
  const [, kind, digits] = /^(?:([lr])\/)?(\d+)$/.exec(value!) ?? [];
  const count = Number(digits);
  if (!(count > 0 && count <= PARTS_MAX)) throw new ToolError(`invalid number of chunks: ‘${value!}’`);
  if (kind === "r")
    return Array.from({ length: count }, (_, at) => lines.filter((_line, index) => index % count === at).join(""));
  const size = Math.max(1, Math.floor(data.length / count));
  const parts = Array.from({ length: count }, (_, at) =>
    kind === "l" ? "" : data.slice(at * size, at === count - 1 ? data.length : (at + 1) * size),
  );
  if (kind !== "l") return parts;
  // a line belongs to the part in which it starts
  let at = 0;
  for (const line of lines) {
    parts[Math.min(count - 1, Math.floor(at / size))] += line;
    at += line.length;
  }
  return parts;
}

async function split(call: Tool): Promise<void> {
  call.noMoreThan(2);
  const file = call.words[0] ?? "-";
  const data = await call.text(file).catch((error: unknown) => {
    const why = fileError(error);
    throw new ToolError(
      why === "Is a directory" ? `${quotedIfNeeded(file)}: ${why}` : `cannot open ${quoted(file)} for reading: ${why}`,
    );
  });
  const numbered = call.last("d", "x");
  const digits = numbered === "d" ? "0123456789" : numbered === "x" ? "0123456789abcdef" : "abcdefghijklmnopqrstuvwxyz";
  const parts = partsOf(call, data).filter((part) => part !== "" || !call.has("e"));
  const first = Number(call.value(numbered ?? "") ?? 0);
  const given = call.value("a");
  let length = Number(given ?? 2);
  if (!(length >= 0 && length <= NAME_MAX)) throw new ToolError(`invalid suffix length: ‘${given!}’`);
  // without a suffix length, suffixes grow as needed
  if (given === undefined && numbered !== undefined) while (digits.length ** length < parts.length + first) length++;
  for (const [at, part] of parts.entries()) {
    const name = `${call.words[1] ?? "x"}${suffixOf(first + at, length, digits)}${call.value("additional-suffix") ?? ""}`;
    if (call.has("verbose")) call.io.stdout.write(`creating file ${quoted(name)}\n`);
    writeWithUmask(call.io, name, Buffer.from(part, "latin1"));
    await call.io.job?.heed();
  }
}

export const commands: Commands = { split: tool("split", SPEC, split) };
