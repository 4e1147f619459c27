/** factor: prints prime factors. */
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";

async function factorsOf(number: bigint, { io }: Tool): Promise<bigint[]> {
  const factors: bigint[] = [];
  let left = number;
  for (let by = 2n; by * by <= left; by += by === 2n ? 1n : 2n) {
    if ((by & 0xffffn) === 1n) await io.job?.heed();
    while (left % by === 0n) {
      factors.push(by);
      left /= by;
    }
  }
  return left > 1n ? [...factors, left] : factors;
}

async function factor(call: Tool): Promise<void> {
  const numbers =
    call.words.length > 0 ? call.words : (await call.text("-")).split(/\s+/).filter((word) => word !== "");
  for (const word of numbers) {
    if (/^\+?\d+$/.test(word))
      call.io.stdout.write(
        `${BigInt(word)}:${(await factorsOf(BigInt(word), call)).map((one) => ` ${one}`).join("")}\n`,
      );
    else call.fail(`‘${word}’ is not a valid positive integer`);
  }
}

export const commands: Commands = { factor: tool("factor", "h,exponents", factor) };
