/** cmp: reports the first byte at which two files differ. */
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { statOf } from "../shared/file-lookup.ts";
import { bytesOf } from "../shared/sizes.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";

/** A byte as `cmp -b` shows it. */
function shown(byte: number): string {
  if (byte >= 128) return `M-${shown(byte - 128)}`;
  return byte === 127 ? "^?" : byte < 32 ? `^${String.fromCharCode(byte + 64)}` : String.fromCharCode(byte);
}

/** One input, with the data that has been read but not yet compared. */
class Side {
  data: Buffer = Buffer.alloc(0);
  private readonly pieces: AsyncGenerator<Buffer>;

  constructor(
    call: Tool,
    readonly name: string,
    private skip: number,
  ) {
    this.pieces = call.pieces(name);
  }

  /** The buffer stays empty at end of file. */
  async fill(): Promise<void> {
    while (this.data.length === 0) {
      const next = await this.pieces.next().catch((error: unknown) => {
        throw new ToolError(`${this.name}: ${fileError(error)}`);
      });
      if (next.done === true) return;
      this.data = next.value.subarray(this.skip);
      this.skip = Math.max(0, this.skip - next.value.length);
    }
  }

  take(count: number): Buffer {
    const taken = this.data.subarray(0, count);
    this.data = this.data.subarray(count);
    return taken;
  }

  close(): Promise<unknown> {
    return this.pieces.return(undefined);
  }
}

/** Reads no more of either input than necessary. @throws Refusal */
export async function sameBytes(call: Tool, first: string, second: string): Promise<boolean> {
  const [one, other] = [new Side(call, first, 0), new Side(call, second, 0)];
  try {
    for (;;) {
      await one.fill();
      await other.fill();
      const count = Math.min(one.data.length, other.data.length);
      if (count === 0) return one.data.length === other.data.length;
      if (!one.take(count).equals(other.take(count))) return false;
      await call.io.stdout.drained?.();
    }
  } finally {
    await Promise.all([one.close(), other.close()]);
  }
}

function bytesText(call: Tool, x: number, y: number): string {
  const [left, right] = [x, y].map((byte) => byte.toString(8).padStart(3));
  return call.has("b")
    ? `${left} ${call.has("l") ? shown(x).padEnd(4) : shown(x)} ${right} ${shown(y)}`
    : `${left} ${right}`;
}

/** The number of digits in the largest possible offset. */
const WIDTH_MAX = 19;

async function compare(call: Tool, one: Side, other: Side, limit: number): Promise<number> {
  const most = Math.min(
    limit,
    ...[one, other].map(({ name }) => (name === "-" ? undefined : statOf(call.io, name)?.size) ?? Infinity),
  );
  const width = most === Infinity ? WIDTH_MAX : String(most).length;
  let [done, line, last, differs] = [0, 1, 0, false];
  while (done < limit) {
    await one.fill();
    await other.fill();
    const count = Math.min(one.data.length, other.data.length, limit - done);
    if (count === 0) break;
    const [left, right] = [one.take(count), other.take(count)];
    const listed: string[] = [];
    for (let at = 0; at < count; at++) {
      const [x, y] = [left[at]!, right[at]!];
      if (x !== y) {
        differs = true;
        if (call.has("s")) return 1;
        if (!call.has("l")) {
          call.write(
            `${one.name} ${other.name} differ: byte ${done + at + 1}, line ${line}${call.has("b") ? ` is ${bytesText(call, x, y)}` : ""}\n`,
          );
          return 1;
        }
        listed.push(`${String(done + at + 1).padStart(width)} ${bytesText(call, x, y)}\n`);
      }
      if (x === 10) line++;
    }
    call.write(listed.join(""));
    await call.io.stdout.drained?.();
    [done, last] = [done + count, left[count - 1]!];
  }
  if (done === limit || one.data.length === other.data.length) return differs ? 1 : 0;
  if (call.has("s")) return 1;
  const { name } = one.data.length === 0 ? one : other;
  const place = call.has("l") ? "" : last === 10 ? `, line ${line - 1}` : `, in line ${line}`;
  call.io.stderr.write(
    done === 0 ? `cmp: EOF on ${name} which is empty\n` : `cmp: EOF on ${name} after byte ${done}${place}\n`,
  );
  return 1;
}

async function cmp(call: Tool): Promise<number> {
  const [first, second = "-", skipFirst, skipSecond] = call.words;
  if (first === undefined) throw new ToolError("missing operand after 'cmp'", true);
  const [, a, b] = /^([^:]*)(?::(.*))?$/.exec(call.value("i") ?? "0")!;
  const one = new Side(call, first, bytesOf(skipFirst ?? a!) ?? 0);
  const other = new Side(call, second, bytesOf(skipSecond ?? b ?? a!) ?? 0);
  try {
    return await compare(call, one, other, bytesOf(call.value("n") ?? "") ?? Infinity);
  } catch (error) {
    if (error instanceof ToolError && call.has("s")) return 2;
    throw error;
  } finally {
    await Promise.all([one.close(), other.close()]);
  }
}

export const commands: Commands = {
  cmp: tool("cmp", "b,print-bytes i,ignore-initial: l,verbose n,bytes: s,quiet,silent", cmp, 2),
};
