/** GNU base64 and base32, which wrap their output at 76 characters. */
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { quotedIfNeeded } from "../shared/quoted.ts";

const LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

interface Code {
  readonly encode: (data: Buffer) => string;
  readonly decode: (text: string) => Buffer;
  /** matches fully decodable text */
  readonly whole: RegExp;
  readonly foreign: RegExp;
}

const base64: Code = {
  encode: (data) => data.toString("base64"),
  decode: (text) => Buffer.from(text, "base64"),
  whole: /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?/,
  foreign: /[^A-Za-z0-9+/=]/g,
};

const base32: Code = {
  encode: (data) => {
    const bits = [...data].map((byte) => byte.toString(2).padStart(8, "0")).join("");
    const text = (bits.match(/.{1,5}/g) ?? [])
      .map((five) => LETTERS[Number.parseInt(five.padEnd(5, "0"), 2)]!)
      .join("");
    return text.padEnd(Math.ceil(text.length / 8) * 8, "=");
  },
  decode: (text) => {
    const bits = [...text.replaceAll("=", "")]
      .map((letter) => LETTERS.indexOf(letter).toString(2).padStart(5, "0"))
      .join("");
    return Buffer.from((bits.match(/.{8}/g) ?? []).map((byte) => Number.parseInt(byte, 2)));
  },
  whole: /^(?:[A-Z2-7]{8})*(?:[A-Z2-7]{2}={6}|[A-Z2-7]{4}={4}|[A-Z2-7]{5}={3}|[A-Z2-7]{7}=)?/,
  foreign: /[^A-Z2-7=]/g,
};

/** A multiple of the group size of both encodings. */
const GROUP_BYTES = 15;

async function written(call: Tool, file: string, encode: Code["encode"], width: number): Promise<void> {
  let bytes: Buffer = Buffer.alloc(0);
  let row = "";
  const put = (text: string): void => {
    const all = row + text;
    const whole = width === 0 ? all.length : all.length - (all.length % width);
    row = all.slice(whole);
    call.write(width === 0 ? all : all.slice(0, whole).replace(new RegExp(`.{${width}}`, "g"), "$&\n"));
  };
  for await (const piece of call.pieces(file)) {
    bytes = Buffer.concat([bytes, piece]);
    const whole = bytes.length - (bytes.length % GROUP_BYTES);
    put(encode(bytes.subarray(0, whole)));
    bytes = bytes.subarray(whole);
    await call.io.stdout.drained?.();
  }
  put(encode(bytes));
  if (row !== "") call.write(`${row}\n`);
}

async function read(call: Tool, file: string, { decode, whole, foreign }: Code): Promise<void> {
  const text = (await call.text(file)).replace(call.has("i") ? foreign : /\n/g, "");
  const right = whole.exec(text)![0];
  // print the decodable part of the remainder before the error
  const rest = /^[A-Za-z0-9+/]*/.exec(text.slice(right.length))![0];
  call.io.stdout.write(decode(right + rest));
  if (right !== text) throw new ToolError("invalid input");
}

const coder =
  (code: Code) =>
  async (call: Tool): Promise<void> => {
    call.noMoreThan(1);
    const width = call.value("w") ?? "76";
    if (!/^\d+$/.test(width)) throw new ToolError(`invalid wrap size: ‘${width}’`);
    const file = call.words[0] ?? "-";
    try {
      await (call.has("d") ? read(call, file, code) : written(call, file, code.encode, Number(width)));
    } catch (error) {
      if (error instanceof ToolError || call.io.signal.aborted) throw error;
      const why = fileError(error);
      throw new ToolError(why === "Is a directory" ? `read error: ${why}` : `${quotedIfNeeded(file)}: ${why}`);
    }
  };

const SPEC = "d,decode i,ignore-garbage w,wrap:";

export const commands: Commands = {
  base64: tool("base64", SPEC, coder(base64)),
  base32: tool("base32", SPEC, coder(base32)),
};
