/** Reads the passphrase for a private key or file, from the source given by -passin or -passout, or from a prompt. */
import { ExitError } from "../../../programs/cobra/command.ts";
import { askPassword } from "../../../programs/password-prompt.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { OpensslError } from "./options.ts";
import { readFileSync } from "../../../base/platform/permissions/fs.ts";

/** @param source in openssl's syntax: pass:WORDS, env:NAME or file:PATH */
function passPhraseFrom(io: ProgramIo, source: string): string {
  const [, kind = "", rest = ""] = /^(pass|env|file):(.*)$/s.exec(source) ?? [];
  const words =
    kind === "pass" ? rest : kind === "env" ? io.env[rest] : kind === "file" ? firstLineOf(io, rest) : undefined;
  if (words === undefined)
    throw new OpensslError(`Invalid password argument, starting with "${source.slice(0, 5)}"\nError getting passwords`);
  return words;
}

function firstLineOf(io: ProgramIo, file: string): string {
  try {
    return readFileSync(io.path(file), "utf8").split(/\r?\n/)[0]!;
  } catch {
    throw new OpensslError(`Can't open file ${file}\nError getting password`);
  }
}

/** Prompts are kept out of stdout, which may be a pipe. */
const ask = async (io: ProgramIo, prompt: string): Promise<string> => {
  try {
    return await askPassword({ ...io, stdout: io.stderr }, prompt);
  } catch (error) {
    if (error instanceof ExitError) throw error;
    // stdin is at EOF
    return "";
  }
};

/** For decrypting a key. */
export function inputPassphrase(io: ProgramIo, source: string | undefined, file: string): Promise<string> {
  return source === undefined ? ask(io, `Enter pass phrase for ${file}:`) : Promise.resolve(passPhraseFrom(io, source));
}

const LEAST = 4;

/** For encrypting a key. The passphrase is prompted for twice. */
export async function outputPassphrase(io: ProgramIo, source: string | undefined): Promise<string> {
  if (source !== undefined) return passPhraseFrom(io, source);
  const first = await ask(io, "Enter PEM pass phrase:");
  if (first.length < LEAST)
    throw new OpensslError("Error writing key: the pass phrase must have at least 4 characters");
  if ((await ask(io, "Verifying - Enter PEM pass phrase:")) !== first)
    throw new OpensslError("Verify failure\nError writing key");
  return first;
}

/** For `enc`. */
export async function encryptionPassword(
  io: ProgramIo,
  source: string | undefined,
  cipher: string,
  opens: boolean,
): Promise<string> {
  if (source !== undefined) return passPhraseFrom(io, source);
  const prompt = `enter ${cipher.toUpperCase()} ${opens ? "de" : "en"}cryption password:`;
  const first = await ask(io, prompt);
  if (first === "") throw new OpensslError("bad password read");
  if (!opens && (await ask(io, `Verifying - ${prompt}`)) !== first)
    throw new OpensslError("Verify failure\nbad password read");
  return first;
}
