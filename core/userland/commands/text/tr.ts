/** tr: translates, squeezes or deletes characters. */
import { addAll } from "../../../base/platform/long-lists.ts";
import type { Commands } from "../command.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";

const ESCAPES: Readonly<Record<string, number>> = { a: 7, b: 8, f: 12, n: 10, r: 13, t: 9, v: 11, "\\": 92 };
const CLASSES: Readonly<Record<string, RegExp>> = {
  alnum: /[A-Za-z0-9]/,
  alpha: /[A-Za-z]/,
  blank: /[ \t]/,
  cntrl: /[\x00-\x1f\x7f]/,
  digit: /\d/,
  graph: /[\x21-\x7e]/,
  lower: /[a-z]/,
  print: /[\x20-\x7e]/,
  punct: /[!-/:-@[-`{-~]/,
  space: /[ \t-\r]/,
  upper: /[A-Z]/,
  xdigit: /[0-9A-Fa-f]/,
};
const BYTES = Array.from({ length: 256 }, (_, byte) => byte);

interface Listed {
  readonly bytes: number[];
  /** `[x*]`: repeated to match the length of the other set */
  readonly filler?: { readonly at: number; readonly byte: number };
}

/** `a-z`, `[:digit:]`, `\n`, `\012`, `[x*5]` */
function listOf(text: string): Listed {
  const set = Buffer.from(text).toString("latin1");
  const bytes: number[] = [];
  let filler: Listed["filler"];
  let at = 0;
  const one = (): number => {
    const [whole, octal, letter] = /^\\(?:([0-7]{1,3})|([\s\S]))/.exec(set.slice(at, at + 4)) ?? [set[at]!];
    at += whole.length;
    return octal !== undefined
      ? Number.parseInt(octal, 8) & 255
      : letter !== undefined
        ? (ESCAPES[letter] ?? letter.charCodeAt(0))
        : whole.charCodeAt(0);
  };
  while (at < set.length) {
    const named = /^\[:(\w*):\]/.exec(set.slice(at));
    if (named !== null) {
      const known = Object.hasOwn(CLASSES, named[1]!) ? CLASSES[named[1]!] : undefined;
      if (known === undefined) throw new ToolError(`invalid character class ‘${named[1]!}’`);
      bytes.push(...BYTES.filter((byte) => known.test(String.fromCharCode(byte))));
      at += named[0].length;
      continue;
    }
    const repeated = /^\[(\\?[\s\S])\*(\d*)\]/.exec(set.slice(at));
    if (repeated !== null) {
      at++;
      const byte = one();
      at += repeated[0].length - 1 - repeated[1]!.length;
      const count = Number.parseInt(repeated[2] || "0", repeated[2]!.startsWith("0") ? 8 : 10);
      if (count === 0) filler = { at: bytes.length, byte };
      else
        addAll(
          bytes,
          Array.from({ length: count }, () => byte),
        );
      continue;
    }
    const start = at;
    const from = one();
    if (set[at] !== "-" || at + 1 >= set.length) {
      bytes.push(from);
      continue;
    }
    at++;
    const to = one();
    if (to < from)
      throw new ToolError(`range-endpoints of '${set.slice(start, at)}' are in reverse collating sequence order`);
    bytes.push(...BYTES.slice(from, to + 1));
  }
  return filler === undefined ? { bytes } : { bytes, filler };
}

function operands(call: Tool): readonly [string, string | undefined] {
  const [first, second, more] = call.words;
  if (first === undefined) throw new ToolError("missing operand", true);
  const [deletes, squeezes] = [call.has("d"), call.has("s")];
  if (second === undefined && deletes === squeezes)
    throw new ToolError(
      `missing operand after ‘${first}’\n${deletes ? "Two strings must be given when both deleting and squeezing repeats." : "Two strings must be given when translating."}`,
      true,
    );
  if (second !== undefined && deletes && !squeezes)
    throw new ToolError(
      `extra operand ‘${second}’\nOnly one string may be given when deleting without squeezing repeats.`,
      true,
    );
  if (more !== undefined) throw new ToolError(`extra operand ‘${more}’`, true);
  return [first, second];
}

/** The translation table, by byte. */
function tableOf(call: Tool, from: readonly number[], second: string): number[] {
  const { bytes, filler } = listOf(second);
  const to = [...bytes];
  if (filler !== undefined)
    to.splice(filler.at, 0, ...Array.from({ length: Math.max(0, from.length - to.length) }, () => filler.byte));
  if (to.length === 0 && !call.has("t")) throw new ToolError("when not truncating set1, string2 must be non-empty");
  const table = [...BYTES];
  for (const [at, byte] of from.entries()) if (at < to.length || !call.has("t")) table[byte] = to[at] ?? to.at(-1)!;
  return table;
}

async function tr(call: Tool): Promise<void> {
  const [first, second] = operands(call);
  const given = listOf(first).bytes;
  const from = call.has("c") ? BYTES.filter((byte) => !given.includes(byte)) : given;
  const deleted = new Set(call.has("d") ? from : []);
  const table = call.has("d") || second === undefined ? BYTES : tableOf(call, from, second);
  const squeezed = new Set(!call.has("s") ? [] : second === undefined ? from : listOf(second).bytes);
  let before = -1;
  for await (const piece of call.io.stdin) {
    const kept = Buffer.allocUnsafe(piece.length);
    let length = 0;
    for (const byte of piece) {
      if (deleted.has(byte)) continue;
      const made = table[byte]!;
      if (made === before && squeezed.has(made)) continue;
      before = made;
      kept[length++] = made;
    }
    call.io.stdout.write(kept.subarray(0, length));
    await call.io.stdout.drained?.();
  }
}

export const commands: Commands = { tr: tool("tr", "c,C,complement d,delete s,squeeze-repeats t,truncate-set1", tr) };
