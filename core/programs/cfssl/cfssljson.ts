/** cfssljson: the files that are in what cfssl prints. */
import type { Program, ProgramIo } from "../program.ts";
import { parseJson, readInput } from "./files.ts";
import { CfsslError, readFlags } from "./flags.ts";
import { VERSION } from "./index.ts";
import { writeFileSync } from "../../ground/platform/rights/fs.ts";
import { goError } from "../../ground/platform/system-words.ts";

interface Answer {
  readonly success?: boolean;
  readonly result?: Readonly<Record<string, string>>;
  readonly errors?: readonly { readonly message: string }[];
}

/** Names of a part, the older one second; the end of its file's name, and the file's mode. */
const PARTS = [
  ["cert", "certificate", ".pem", 0o664],
  ["key", "private_key", "-key.pem", 0o600],
  ["csr", "certificate_request", ".csr", 0o644],
] as const;

/** @param bare the parts are not wrapped in the answer of cfssl's server */
async function partsIn(io: ProgramIo, file: string, bare: boolean): Promise<Readonly<Record<string, string>>> {
  let answer: Answer & Readonly<Record<string, string>>;
  try {
    answer = parseJson(await readInput(io, file)) as Answer & Readonly<Record<string, string>>;
  } catch (error) {
    const { message } = error as Error;
    throw new CfsslError(`Failed to ${message.startsWith("open ") ? "read" : "parse"} input: ${message}`);
  }
  if (bare) return answer;
  if (answer.success !== true) throw new CfsslError(["Request failed:", ...(answer.errors ?? []).map(({ message }) => `\t${message}`)].join("\n"));
  return answer.result ?? {};
}

export const cfssljson: Program = async (io) => {
  try {
    const flags = readFlags(io.argv, ["f"], ["bare", "stdout", "version"]);
    if (flags.has("version")) {
      io.stdout.write(VERSION);
      return 0;
    }
    const [name = "cert"] = flags.args;
    const parts = await partsIn(io, flags.value("f") || "-", flags.has("bare"));
    for (const [part, older, end, mode] of PARTS) {
      const text = parts[part] ?? parts[older] ?? "";
      if (text === "") continue;
      if (flags.has("stdout")) io.stdout.write(`${text}\n`);
      else save(io, name + end, text, mode);
    }
    return 0;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (!(error instanceof CfsslError) && code === undefined) throw error;
    io.stderr.write(`${(error as Error).message}\n`);
    return error instanceof CfsslError ? error.exitCode : 1;
  }
};

function save(io: ProgramIo, name: string, text: string, mode: number): void {
  try {
    writeFileSync(io.path(name), text, { mode });
  } catch (error) {
    throw new CfsslError(`open ${name}: ${goError(error)}`);
  }
}
