/** Files as they come, piece by piece, with what is laid over a host's own. */
import type { ProgramIo } from "../../../programs/program.ts";
import type { ShellControl } from "./command.ts";
import { endlessDevice } from "./devices.ts";
import { closeSync, openSync, readSync } from "../../../ground/platform/rights/fs.ts";

const PIECE_BYTES = 256 * 1024;

/** A file, or the input for "-". @throws an error of the file system */
export async function* piecesOf(file: string, io: ProgramIo, shell: ShellControl): AsyncGenerator<Buffer> {
  if (file === "-" || file === "/dev/stdin") {
    yield* io.stdin;
    return;
  }
  const make = endlessDevice(file);
  while (make !== undefined && !io.signal.aborted) {
    yield make(PIECE_BYTES);
    // the end of whoever reads is seen
    await new Promise((resolve) => setImmediate(resolve));
  }
  const opened = await open(file, io, shell);
  if (typeof opened !== "number") {
    yield opened;
    return;
  }
  try {
    for (;;) {
      const piece = Buffer.allocUnsafe(PIECE_BYTES);
      const size = readSync(opened, piece, 0, PIECE_BYTES, null);
      if (size === 0) return;
      yield piece.subarray(0, size);
    }
  } finally {
    closeSync(opened);
  }
}

/** @returns the number of an open file; or the contents of what is no file of the host's tree, as programs and devices are */
async function open(file: string, io: ProgramIo, { fileSystem }: ShellControl): Promise<number | Buffer> {
  try {
    return openSync(io.path(file), "r");
  } catch (error) {
    const path = fileSystem.resolvePath(io.cwd, file);
    if (!/^\/(dev|bin|usr\/bin)\/./.test(path) || !(await fileSystem.exists(path))) throw error;
    return Buffer.from(await fileSystem.readFileBuffer(path));
  }
}
