/** File input and output for openssl commands. */
import { fileError } from "../../../base/platform/errno-text.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { OpensslError } from "./options.ts";
import { readFileSync, writeFileSync } from "../../../base/platform/permissions/fs.ts";

const isStdin = (file: string | undefined): file is undefined | "-" =>
  file === undefined || file === "-" || file === "/dev/stdin";

async function stdinOf(io: ProgramIo): Promise<Buffer> {
  const parts: Buffer[] = [];
  for await (const part of io.stdin) parts.push(part);
  return Buffer.concat(parts);
}

/** Reads a file or stdin as bytes. @param then what openssl adds to the error if the file cannot be opened */
export async function openInput(io: ProgramIo, file: string | undefined, then = ""): Promise<Buffer> {
  if (isStdin(file)) return stdinOf(io);
  try {
    return readFileSync(io.path(file));
  } catch (error) {
    throw new OpensslError(`Can't open "${file}" for reading, ${fileError(error)}${then === "" ? "" : `\n${then}`}`, {
      cause: error,
    });
  }
}

/** Reads a key or a certificate as text. @param what openssl's name for it, such as "private key" */
export async function loadText(io: ProgramIo, file: string | undefined, what: string, then = ""): Promise<string> {
  if (isStdin(file)) return (await stdinOf(io)).toString("latin1");
  try {
    return readFileSync(io.path(file), "latin1");
  } catch {
    throw new OpensslError(
      `Could not open file or uri for loading ${what} from ${file}${then === "" ? "" : `\n${then}`}`,
    );
  }
}

function write(io: ProgramIo, file: string | undefined, data: string | Buffer, mode: number, prefix: string): void {
  if (file === "/dev/null") return;
  if (file === undefined || file === "-" || file === "/dev/stdout") {
    io.stdout.write(data);
    return;
  }
  try {
    writeFileSync(io.path(file), data, { mode });
  } catch (error) {
    throw new OpensslError(`${prefix}Can't open "${file}" for writing, ${fileError(error)}`);
  }
}

/** Writes to a file or to stdout. */
export function writeOutput(io: ProgramIo, file: string | undefined, data: string | Buffer): void {
  write(io, file, data, 0o644, "");
}

/** Writes a private key. A new file is accessible only to its owner; an existing file keeps its mode. */
export function writePrivate(io: ProgramIo, command: string, file: string | undefined, data: string | Buffer): void {
  write(io, file, data, 0o600, `${command}: `);
}

/** The DER contents of the PEM blocks with this label. */
export function pemBlocks(text: string, label: string): Buffer[] {
  const block = new RegExp(`-----BEGIN (?:${label})-----\\s+([A-Za-z0-9+/=\\s]+)-----END`, "g");
  return [...text.matchAll(block)].map((match) => Buffer.from(match[1]!, "base64"));
}
