/** sed: the stream editor. */
import type { Program, ProgramIo } from "../../../programs/program.ts";
import { textOf } from "../text/bytes.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import { isStandardInput, piecesOf, wholeOf } from "../text/input.ts";
import { SedError } from "./errors.ts";
import { HELP, VERSION } from "./help.ts";
import { Input } from "./input.ts";
import { Interpreter } from "./interpreter.ts";
import { readCommandLine, type ScriptPart, type SedOptions, UsageError } from "./options.ts";
import { readScript } from "./script.ts";
import type { Part } from "./script-text.ts";

async function wholeText(io: ProgramIo, name: string): Promise<string> {
  return textOf(await wholeOf(piecesOf(io, name)));
}

async function readPart(part: ScriptPart, io: ProgramIo): Promise<Part> {
  if ("text" in part) return { text: part.text, file: undefined };
  try {
    return { text: (await wholeText(io, part.file)).replace(/\n$/, ""), file: part.file };
  } catch (error) {
    throw new SedError(`couldn't open file ${part.file}: ${fileError(error)}`);
  }
}

async function edit(options: SedOptions, io: ProgramIo): Promise<number> {
  const parts: Part[] = [];
  for (const part of options.script) parts.push(await readPart(part, io));
  const script = readScript(parts, options);
  if (options.inPlace !== undefined && options.files.length === 0) throw new SedError("no input files");
  const insertsInput = script.commands.some(
    ({ action }) => action.letter === "r" && isStandardInput(action.file) && action.file !== "-",
  );
  const input = new Input(io, options);
  const code = await new Interpreter(script, options, input, io, insertsInput ? await wholeText(io, "-") : "").run();
  return code || input.code;
}

export const sed: Program = async (io) => {
  try {
    const options = readCommandLine(io.argv);
    if (options.asks === undefined) return await edit(options, io);
    io.stdout.write(options.asks === "help" ? HELP : VERSION);
    return 0;
  } catch (error) {
    if (error instanceof UsageError) io.stderr.write(error.message);
    else if (error instanceof SedError) io.stderr.write(`sed: ${error.message}\n`);
    else throw error;
    return error instanceof SedError ? error.code : 1;
  }
};
