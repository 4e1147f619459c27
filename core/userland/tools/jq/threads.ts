/**
 * The worker threads that run jq, so that an infinite filter blocks nothing else and Ctrl-C can stop it. An idle thread
 * is kept for the next call.
 */
import { MessageChannel, Worker } from "node:worker_threads";
import { threadFile } from "../../../base/platform/node/thread-files.ts";

export interface Run {
  readonly argv: readonly string[];
  /** NAME=value */
  readonly variables: readonly string[];
  /** by descriptor */
  readonly terminals: readonly boolean[];
}

/** A blocking request from jq. */
export type ThreadRequest =
  | { readonly kind: "open"; readonly name: string }
  | { readonly kind: "read" | "close"; readonly descriptor: number }
  | { readonly kind: "write"; readonly descriptor: number; readonly bytes: Uint8Array };

/** No bytes means EOF. An error is a code such as ENOENT. */
export interface ThreadResponse {
  readonly descriptor?: number;
  readonly bytes?: Uint8Array;
  readonly error?: string;
}

/** enough for `jq | jq` */
const IDLE_MAX = 2;
/** Idle threads use memory, and a new one starts in about 100 ms. */
const IDLE_MS = 60_000;

const idle = new Set<JqThread>();

class JqThread {
  private readonly answered = new Int32Array(new SharedArrayBuffer(4));
  private readonly channel = new MessageChannel();
  private readonly worker = new Worker(threadFile(new URL("jq-thread.mjs", import.meta.url)), {
    name: "jq",
    workerData: { answered: this.answered, answers: this.channel.port2 },
    transferList: [this.channel.port2],
  });
  private resting: NodeJS.Timeout | undefined;

  run(
    run: Run,
    answer: (question: ThreadRequest) => Promise<ThreadResponse>,
    signal: AbortSignal,
  ): Promise<number | undefined> {
    const { worker } = this;
    idle.delete(this);
    clearTimeout(this.resting);
    worker.ref();
    return new Promise((resolve, reject) => {
      const leave = (isSound: boolean): void => {
        worker.removeAllListeners("message").off("error", fail);
        signal.removeEventListener("abort", abort);
        if (isSound && idle.size < IDLE_MAX) this.rest();
        else this.end();
      };
      const fail = (error: Error): void => {
        leave(false);
        reject(error);
      };
      const abort = (): void => {
        leave(false);
        resolve(undefined);
      };
      signal.addEventListener("abort", abort);
      worker
        .on("error", fail)
        .on("message", (output: ThreadRequest | { readonly kind: "exit"; readonly code: number }) => {
          if (output.kind !== "exit") return void answer(output).then((one) => this.report(one), fail);
          leave(true);
          resolve(output.code);
        });
      worker.postMessage(run);
    });
  }

  private report(answer: ThreadResponse): void {
    this.channel.port1.postMessage(answer);
    Atomics.store(this.answered, 0, 1);
    Atomics.notify(this.answered, 0);
  }

  private rest(): void {
    idle.add(this);
    this.worker.unref();
    this.resting = setTimeout(() => this.end(), IDLE_MS).unref();
  }

  private end(): void {
    idle.delete(this);
    this.channel.port1.close();
    void this.worker.terminate();
  }
}

/** @returns the exit code, or undefined if `signal` aborted the run */
export function runInThread(
  run: Run,
  answer: (question: ThreadRequest) => Promise<ThreadResponse>,
  signal: AbortSignal,
): Promise<number | undefined> {
  if (signal.aborted) return Promise.resolve(undefined);
  const [thread = new JqThread()] = idle;
  return thread.run(run, answer, signal);
}
