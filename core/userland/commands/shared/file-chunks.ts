/** Reads a file in chunks, including the virtual programs and devices overlaid on a host's files. */
import type { ProgramIo } from "../../../programs/program.ts";
import { piecesOf as ownPiecesOf } from "../../tools/text/input.ts";
import type { ShellControl } from "../command.ts";

/** Reads a file, or stdin for "-". @param from the number of bytes to skip @throws a file system error */
export async function* piecesOf(
  file: string,
  io: ProgramIo,
  { fileSystem }: ShellControl,
  from = 0,
): AsyncGenerator<Buffer> {
  try {
    yield* ownPiecesOf(io, file, from);
  } catch (error) {
    // programs and devices are overlays, not real files
    const path = fileSystem.resolvePath(io.cwd, file);
    if (
      (error as NodeJS.ErrnoException).syscall !== "open" ||
      !/^\/(dev|bin|usr\/bin)\/./.test(path) ||
      !(await fileSystem.exists(path))
    )
      throw error;
    yield Buffer.from(await fileSystem.readFileBuffer(path)).subarray(from);
  }
}
