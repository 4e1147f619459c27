/** cfssljson: writes the files contained in cfssl's JSON output. */
import { writeFileSync } from "../../../base/platform/permissions/fs.ts";
import { goError } from "../../../base/platform/errno-text.ts";
import {
  UnmarshalError,
  any,
  bool,
  mapOf,
  sliceOf,
  string,
  struct,
  unmarshal,
} from "../../../programs/go/unmarshal.ts";
import type { Program, ProgramIo } from "../../../programs/program.ts";
import { finish, readInput } from "./call.ts";
import { VERSION } from "./defaults.ts";
import { CfsslError } from "./errors.ts";
import { readFlags } from "./flags.ts";

const USAGE = "Usage of cfssljson: cfssl ... | cfssljson [-bare] [-stdout] [-f FILE] NAME";

/** A response from the cfssl server. */
const RESPONSE = struct("main.Response", {
  success: bool,
  result: mapOf(any),
  errors: sliceOf(struct("main.ResponseMessage", { message: string })),
});

/** For each part: its field names (current, then legacy), its file name suffix, and its file mode. */
const PARTS = [
  ["cert", "certificate", ".pem", 0o664],
  ["key", "private_key", "-key.pem", 0o600],
  ["csr", "certificate_request", ".csr", 0o644],
] as const;

/** @param bare the parts are not wrapped in a server response */
async function partsIn(io: ProgramIo, file: string, bare: boolean): Promise<ReadonlyMap<string, unknown>> {
  const text = await readInput(io, file).catch((error: Error) => {
    throw new CfsslError(`Failed to read input: ${error.message}`);
  });
  try {
    if (bare) return unmarshal(text, mapOf(any));
    const { success, result, errors } = unmarshal(text, RESPONSE);
    if (!success) throw new CfsslError(["Request failed:", ...errors.map(({ message }) => `\t${message}`)].join("\n"));
    return result;
  } catch (error) {
    throw error instanceof UnmarshalError ? new CfsslError(`Failed to parse input: ${error.message}`) : error;
  }
}

function save(io: ProgramIo, name: string, text: string, mode: number): void {
  try {
    writeFileSync(io.path(name), text, { mode });
  } catch (error) {
    throw new CfsslError(`open ${name}: ${goError(error)}`);
  }
}

export const cfssljson: Program = (io) =>
  finish(io, async () => {
    const flags = readFlags(io.argv, { f: "text", bare: "switch", stdout: "switch", version: "switch" }, USAGE);
    if (flags.has("version")) return io.stdout.write(VERSION);
    const [name = "cert"] = flags.args;
    const parts = await partsIn(io, flags.value("f") || "-", flags.has("bare"));
    for (const [part, older, end, mode] of PARTS) {
      const text = parts.get(part) ?? parts.get(older) ?? "";
      if (typeof text !== "string") throw new CfsslError(`Failed to parse input: "${part}" is not a string`);
      if (text === "") continue;
      if (flags.has("stdout")) io.stdout.write(`${text}\n`);
      else save(io, name + end, text, mode);
    }
  });
