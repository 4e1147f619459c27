/** Runs one of our programs in a real directory. The commands that it spawns run as real processes. */
import { spawn } from "node:child_process";
import { resolve } from "node:path";
import { loopbackBook } from "../../core/userland/testing/loopback-book.ts";
import type { ChildStreams, Program, ProgramOutput } from "../../core/programs/program.ts";

export interface Outcome {
  readonly out: Buffer;
  readonly err: string;
  readonly code: number;
}

class Kept implements ProgramOutput {
  readonly isTerminal = false;
  private readonly parts: Buffer[] = [];

  constructor(private readonly see?: (data: Buffer) => void) {}

  write(data: Buffer | string): void {
    this.parts.push(Buffer.from(data));
    this.see?.(this.parts.at(-1)!);
  }
  all(): Buffer {
    return Buffer.concat(this.parts);
  }
}

export interface RunOptions {
  readonly directory: string;
  readonly env: Readonly<Record<string, string>>;
  readonly stdin: AsyncIterable<Buffer>;
  readonly signal?: AbortSignal;
  /** Receives the program's stdout as it is written. */
  readonly onOutput?: (data: Buffer) => void;
}

export async function runInDirectory(program: Program, argv: readonly string[], place: RunOptions): Promise<Outcome> {
  const { directory, env, stdin } = place;
  const [stdout, stderr] = [new Kept(place.onOutput), new Kept()];
  const running = new Set<number>();
  const run = async (
    words: readonly string[],
    more: Readonly<Record<string, string>>,
    streams: ChildStreams = {},
  ): Promise<number> => {
    const child = spawn(words[0]!, words.slice(1), { cwd: directory, env: { ...env, ...more }, detached: true });
    running.add(child.pid!);
    child.stdout.on("data", (data: Buffer) => (streams.stdout ?? stdout).write(data));
    child.stderr.on("data", (data: Buffer) => (streams.stderr ?? stderr).write(data));
    // A command may exit before it has read all its input.
    child.stdin.on("error", () => undefined);
    const ended = new Promise<number>((done) =>
      child.once("close", (code) => (running.delete(child.pid!), done(code ?? 1))),
    );
    if (streams.stdin !== undefined) for await (const part of streams.stdin) child.stdin.write(part);
    child.stdin.end();
    return ended;
  };
  const code = await program({
    argv,
    env,
    cwd: directory,
    stdin,
    stdinIsTerminal: false,
    stdout,
    stderr,
    path: (name) => resolve(directory, name),
    addressBook: loopbackBook,
    signal: place.signal ?? new AbortController().signal,
    spawn: run,
  });
  for (const group of running) endGroup(group);
  return { out: stdout.all(), err: stderr.all().toString(), code };
}

/** Kills a child and its descendants. Each child has its own process group. */
function endGroup(group: number): void {
  try {
    process.kill(-group);
  } catch {
    // The process has already exited, but its streams are still open.
  }
}
