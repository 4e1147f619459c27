/** strings: prints the printable character sequences in a binary file. */
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";

const USUAL_LENGTH = "4";
const BASES: Readonly<Record<string, number>> = { d: 10, o: 8, x: 16 };

async function strings(call: Tool): Promise<void> {
  const least = call.value("n") ?? USUAL_LENGTH;
  if (!/^[1-9]\d*$/.test(least)) throw new ToolError(`invalid minimum string length ${least}`);
  const radix = BASES[call.value("t") ?? ""];
  for (const file of call.words.length === 0 ? ["-"] : call.words) {
    try {
      const readable = new RegExp(`[\\t\\x20-\\x7e]{${least},}`, "g");
      let [from, left] = [0, ""];
      const show = (text: string): void => {
        const place = (at: number): string =>
          radix === undefined ? "" : `${(from + at).toString(radix).padStart(7)} `;
        call.write(
          [...text.matchAll(readable)]
            .map((match) => `${call.has("f") ? `${file}: ` : ""}${place(match.index)}${match[0]}\n`)
            .join(""),
        );
        from += text.length;
      };
      for await (const piece of call.pieces(file)) {
        // a printable run at the end of a chunk may continue in the next
        const whole = piece.findLastIndex((byte) => byte !== 9 && (byte < 0x20 || byte > 0x7e)) + 1;
        if (whole > 0) show(left + piece.toString("latin1", 0, whole));
        left = (whole > 0 ? "" : left) + piece.toString("latin1", whole);
        await call.io.stdout.drained?.();
      }
      show(left);
    } catch (error) {
      const why = fileError(error);
      call.fail(
        why === "Is a directory"
          ? `Warning: '${file}' is a directory`
          : why === "Permission denied"
            ? `${file}: ${why}`
            : `'${file}': No such file`,
      );
    }
  }
}

const command = tool("strings", "a,all f,print-file-name n,bytes: t,radix:", strings);

export const commands: Commands = {
  // the obsolete form: -8
  strings: (io, shell) => command({ ...io, argv: io.argv.map((word) => word.replace(/^-(?=\d+$)/, "-n")) }, shell),
};
