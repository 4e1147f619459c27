/** Runs bcrypt in a worker thread, which starts on first use and stops with the member. */
import { Worker } from "node:worker_threads";
import { threadFile } from "../../../base/platform/node/thread-files.ts";
import { bcryptCost, type Passwords } from "../../auth/passwords.ts";
import { Code, EtcdError, StatusError } from "../../../base/proto/errors.ts";

/** Queue limit. At the default cost the thread handles about ten passwords a second. */
const WAITING_MAX = 1000;
/**
 * bcrypt ignores further bytes. etcd refuses to hash a longer password, but still checks one against an existing hash.
 */
const PASSWORD_BYTES_MAX = 72;

/** A job for the thread: hash the password at this cost, or compare it with this hash. */
type Question = { readonly password: string } & ({ readonly cost: number } | { readonly hash: string });

interface Waiting {
  readonly resolve: (answer: string | boolean) => void;
  readonly reject: (error: Error) => void;
}

export class PasswordWorker implements Passwords {
  private worker: Worker | undefined;
  private readonly waiting = new Map<number, Waiting>();
  private last = 0;
  private closed = false;

  async hash(password: string, cost: number): Promise<Buffer> {
    if (Buffer.byteLength(password) > PASSWORD_BYTES_MAX)
      throw new StatusError(Code.Unknown, `bcrypt: password length exceeds ${PASSWORD_BYTES_MAX} bytes`);
    return Buffer.from((await this.ask({ password, cost })) as string);
  }

  async matches(hash: Buffer, password: string): Promise<boolean> {
    const text = hash.toString("latin1");
    const cost = Number(/^\$2[aby]\$(\d\d)\$[./A-Za-z0-9]{53}$/.exec(text)?.[1]);
    return cost >= bcryptCost.min && cost <= bcryptCost.max && (await this.ask({ password, hash: text })) === true;
  }

  async close(): Promise<void> {
    this.closed = true;
    this.fail(new EtcdError("Stopped"));
    await this.worker?.terminate();
  }

  private ask(question: Question): Promise<string | boolean> {
    if (this.closed) return Promise.reject(new EtcdError("Stopped"));
    if (this.waiting.size >= WAITING_MAX) return Promise.reject(new EtcdError("TooManyRequests"));
    const worker = (this.worker ??= this.start());
    const id = ++this.last;
    return new Promise((resolve, reject) => {
      this.waiting.set(id, { resolve, reject });
      worker.ref();
      worker.postMessage({ id, ...question });
    });
  }

  private start(): Worker {
    const worker = new Worker(threadFile(new URL("password-thread.mjs", import.meta.url)), { name: "bcrypt" });
    worker.on("message", ({ id, answer }: { readonly id: number; readonly answer: string | boolean }) => {
      const waiting = this.waiting.get(id);
      this.waiting.delete(id);
      // an idle thread must not keep the process alive
      if (this.waiting.size === 0) worker.unref();
      waiting?.resolve(answer);
    });
    worker.on("error", (error: Error) => {
      this.worker = undefined;
      this.fail(error);
    });
    return worker;
  }

  private fail(error: Error): void {
    for (const { reject } of this.waiting.values()) reject(error);
    this.waiting.clear();
  }
}
