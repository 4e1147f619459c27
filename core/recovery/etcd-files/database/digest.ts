/** Verifies the SHA-256 that `etcdctl snapshot save` appends to a database. Only a restore does so in etcd itself. */
import { createHash } from "node:crypto";
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { threadFile } from "../../../base/platform/node/thread-files.ts";
import { DIGEST_BYTES, hasDigest } from "../../../base/platform/snapshot-digest.ts";
import type { Task } from "../task.ts";
import type { PageFile } from "./page-file.ts";

/** Below this size, starting a thread takes longer than hashing. */
const THREAD_BYTES_MIN = 8 * 1024 * 1024;
const PROGRESS_MS = 100;

export interface Digest {
  readonly status: "valid" | "invalid" | "none" | "unverified";
  /** hex; "" if there is none */
  readonly stored: string;
  readonly computed: string;
}

export interface DigestOptions {
  /** false: the file is not hashed, and a digest that it has is "unverified" */
  readonly verifyDigest?: boolean;
}

export interface DigestCheck {
  readonly result: Promise<Digest>;
  /** from 0 to 1 */
  progress(): number;
  /** Must have finished before the file is closed. */
  stop(): Promise<unknown>;
}

/** For a caller that has nothing else to do meanwhile. @throws the signal's reason */
export async function digestOf(file: PageFile, task: Task): Promise<Digest> {
  const check = startDigestCheck(file, {});
  try {
    const report = (): void =>
      task.onProgress?.({ phase: "reading", done: check.progress() * file.bytes, total: file.bytes });
    return await waitFor(check.result, task, report);
  } finally {
    await check.stop();
  }
}

/** A large file is hashed in a thread while the caller reads its pages. */
export function startDigestCheck(file: PageFile, options: DigestOptions): DigestCheck {
  const finished = (digest: Digest): DigestCheck => ({
    result: Promise.resolve(digest),
    progress: () => 1,
    stop: () => Promise.resolve(),
  });
  if (!hasDigest(file.bytes)) return finished({ status: "none", stored: "", computed: "" });
  const bytes = file.bytes - DIGEST_BYTES;
  const stored = file.read(bytes, DIGEST_BYTES).toString("hex");
  if (options.verifyDigest === false) return finished({ status: "unverified", stored, computed: "" });
  const compare = (computed: string): Digest => ({
    status: computed === stored ? "valid" : "invalid",
    stored,
    computed,
  });
  if (bytes < THREAD_BYTES_MIN)
    return finished(compare(createHash("sha256").update(file.read(0, bytes)).digest("hex")));
  const hashed = new Float64Array(new SharedArrayBuffer(8));
  const worker = new Worker(threadFile(new URL("digest-thread.mjs", import.meta.url)), {
    workerData: { fd: file.fd, bytes, hashed },
  });
  const result = once(worker, "message").then(([hex]) => compare(hex as string));
  // The caller awaits it only after reading the pages.
  result.catch(() => {});
  return { result, progress: () => hashed[0]! / bytes, stop: () => worker.terminate() };
}

/** Waits for the digest, and meanwhile reports progress and stays cancelable. */
export function waitFor(digest: Promise<Digest>, { signal }: Task, report: () => void): Promise<Digest> {
  let timer: NodeJS.Timeout;
  return new Promise<Digest>((resolve, reject) => {
    timer = setInterval(() => (signal?.aborted === true ? reject(signal.reason) : report()), PROGRESS_MS);
    digest.then(resolve, reject);
  }).finally(() => clearInterval(timer));
}
