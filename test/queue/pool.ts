/** Vitest's pool of child processes, in which a worker waits with its file until the budget has room for it. */
import { availableParallelism, cpus } from "node:os";
import { posix } from "node:path";
import { ForksPoolWorker, type PoolOptions, type PoolRunnerInitializer, type WorkerRequest } from "vitest/node";
import { Budget } from "./budget.ts";
import { costOf, loadOf } from "./costs.ts";

/** Each worker needs memory for its modules, and most files start several processes more. */
const cores = Math.min(availableParallelism(), 4);
export const MAX_WORKERS = 4 * cores;
const OBSERVATION_MS = 1000;
const REMINDER_MINUTES = 10;
const NAME = "budgeted";

const budget = new Budget(cores);

const idleMs = (): number => cpus().reduce((sum, { times }) => sum + times.idle, 0);
let last = { idle: idleMs(), at: performance.now() };
setInterval(() => {
  const now = { idle: idleMs(), at: performance.now() };
  budget.observeIdle((now.idle - last.idle) / (now.at - last.at));
  last = now;
}, OBSERVATION_MS).unref();

class BudgetedWorker extends ForksPoolWorker {
  override readonly name = NAME;
  private readonly root: string;
  private endBooking: (() => void) | undefined;
  private reminder: NodeJS.Timeout | undefined;

  constructor(options: PoolOptions) {
    super(options);
    this.root = options.project.config.root;
  }

  override async start(): Promise<void> {
    await super.start();
    this.on("message", (message: { type?: string }) => message.type === "testfileFinished" && this.release());
    this.on("exit", () => this.release());
  }

  override send(request: WorkerRequest): void {
    if (request.type !== "run") return super.send(request);
    const file = posix.relative(this.root, request.context.files[0]!.filepath);
    this.endBooking = budget.book(loadOf(costOf(file)), () => {
      // A file is reported only when it ends, so a file that hangs would never be named.
      const remind = (): boolean => process.stdout.write(`still running: ${file}\n`);
      this.reminder = setInterval(remind, REMINDER_MINUTES * 60_000).unref();
      super.send(request);
    });
  }

  override stop(): Promise<void> {
    this.release();
    return super.stop();
  }

  private release(): void {
    clearInterval(this.reminder);
    this.endBooking?.();
  }
}

export const budgetedPool: PoolRunnerInitializer = {
  name: NAME,
  createPoolWorker: (options) => new BudgetedWorker(options),
};
