/** Runs the real jq with the caller's files and streams. */
import type { ProgramIo } from "../../../programs/program.ts";
import { type ThreadResponse, type ThreadRequest, runInThread } from "./threads.ts";

const INTERRUPTED = 130;

/** An open file: its next chunk, already requested, and the rest. */
interface Reading {
  first?: IteratorResult<Buffer> | undefined;
  readonly pieces: AsyncIterator<Buffer>;
}

/** @param piecesOf reads a file by name, and may throw a file system error */
export async function jq(io: ProgramIo, piecesOf: (name: string) => AsyncIterable<Buffer>): Promise<number> {
  const files = new Map<number, Reading>();
  let last = 2;

  async function open(name: string): Promise<ThreadResponse> {
    const pieces = piecesOf(name)[Symbol.asyncIterator]();
    // an error on opening the file surfaces with its first chunk
    const first = await pieces.next();
    files.set(++last, { first, pieces });
    return { descriptor: last };
  }

  async function read(descriptor: number): Promise<ThreadResponse> {
    const file = files.get(descriptor) ?? { pieces: io.stdin[Symbol.asyncIterator]() };
    files.set(descriptor, file);
    let piece = file.first ?? (await file.pieces.next());
    file.first = undefined;
    while (piece.done !== true && piece.value.length === 0) piece = await file.pieces.next();
    // copy, or the view's whole underlying buffer would be sent
    return { bytes: new Uint8Array(piece.done === true ? [] : piece.value) };
  }

  function close(descriptor: number): void {
    // not awaited, because a pending read would delay it until the next chunk
    if (descriptor > 2) void files.get(descriptor)?.pieces.return?.();
    files.delete(descriptor);
  }

  async function answer(question: ThreadRequest): Promise<ThreadResponse> {
    if (question.kind === "open") return open(question.name).catch(failure);
    if (question.kind === "read") return read(question.descriptor).catch(failure);
    if (question.kind === "write") {
      const output = question.descriptor === 1 ? io.stdout : io.stderr;
      output.write(Buffer.from(question.bytes));
      await output.drained?.();
    } else close(question.descriptor);
    return {};
  }

  const variables = Object.entries(io.env).flatMap(([name, value]) =>
    value === undefined ? [] : [`${name}=${value}`],
  );
  const terminals = [io.stdinIsTerminal, io.stdout.isTerminal, io.stderr.isTerminal];
  try {
    return (await runInThread({ argv: io.argv, variables, terminals }, answer, io.signal)) ?? INTERRUPTED;
  } finally {
    for (const descriptor of files.keys()) close(descriptor);
  }
}

const failure = (error: unknown): ThreadResponse => ({ error: (error as NodeJS.ErrnoException).code ?? "EIO" });
