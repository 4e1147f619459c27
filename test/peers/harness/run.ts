/**
 * Runs a program until it exits. A small helper process spawns it, because Node.js spawns by forking, and forking the
 * large test process costs more than running most of the thousands of programs that the tests start.
 */
import { type ChildProcess, fork } from "node:child_process";
import { fileURLToPath } from "node:url";

export interface RunOptions {
  readonly cwd?: string;
  /** the complete environment; defaults to this process's */
  readonly env?: NodeJS.ProcessEnv;
  /** standard input; defaults to /dev/null */
  readonly input?: string;
  /** after this time, it is killed with all its descendants */
  readonly limitMs?: number;
  /** the encoding of input and output */
  readonly encoding?: "utf8" | "latin1";
}

export interface RunRequest extends RunOptions {
  readonly id: number;
  readonly program: string;
  readonly args: readonly string[];
}

export interface RunResult {
  /** null if a signal killed it */
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly stdout: string;
  readonly stderr: string;
}

type Answer = RunResult | { readonly failure: string };

const waiting = new Map<number, (answer: Answer) => void>();
let errands = 0;
let starter: ChildProcess | undefined;

function startStarter(): ChildProcess {
  const child = fork(fileURLToPath(new URL("starter.mjs", import.meta.url)), {
    execArgv: [],
    env: {},
    stdio: ["ignore", "ignore", "inherit", "ipc"],
  });
  child.on("message", ({ id, ...answer }: Answer & { readonly id: number }) => waiting.get(id)?.(answer));
  child.on("exit", () => {
    starter = undefined;
    for (const report of waiting.values()) report({ failure: "the process that starts programs has ended" });
  });
  return child;
}

/** The helper process keeps this one alive only while a response is pending. */
function holdWhileWaiting(): void {
  for (const handle of [starter, starter?.channel]) handle?.[waiting.size > 0 ? "ref" : "unref"]();
}

/** Resolves for any exit code or signal. @throws if the program could not be started */
export async function runUntilExit(
  program: string,
  args: readonly string[],
  options: RunOptions = {},
): Promise<RunResult> {
  const id = ++errands;
  const answer = await new Promise<Answer>((resolve) => {
    waiting.set(id, resolve);
    starter ??= startStarter();
    holdWhileWaiting();
    starter.send({
      id,
      program,
      args,
      cwd: process.cwd(),
      env: process.env,
      encoding: "utf8",
      ...options,
    } satisfies RunRequest);
  });
  waiting.delete(id);
  holdWhileWaiting();
  if ("failure" in answer) throw new Error(answer.failure);
  return answer;
}

/** Like `runUntilExit` without the signal, for comparing the outcomes of two programs. */
export async function outcomeOf(
  program: string,
  args: readonly string[],
  options?: RunOptions,
): Promise<Omit<RunResult, "signal">> {
  const { code, stdout, stderr } = await runUntilExit(program, args, options);
  return { code, stdout, stderr };
}

/** @throws an Error with the fields of `Ended`, unless it exits with 0 */
export async function run(program: string, args: readonly string[], options?: RunOptions): Promise<RunResult> {
  const ended = await runUntilExit(program, args, options);
  if (ended.code === 0) return ended;
  throw Object.assign(
    new Error(`${[program, ...args].join(" ")} ended with ${ended.code ?? ended.signal}\n${ended.stderr}`),
    ended,
  );
}
