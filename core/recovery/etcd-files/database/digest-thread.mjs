/** The worker thread of digest.ts. Plain JavaScript, so that Node.js can also run it unbundled. */
import { createHash } from "node:crypto";
import { readSync } from "node:fs";
import { parentPort, workerData } from "node:worker_threads";

const { fd, bytes, hashed } = workerData;
const hash = createHash("sha256");
const chunk = Buffer.allocUnsafe(256 * 1024);
for (let at = 0; at < bytes;) {
  const count = readSync(fd, chunk, 0, Math.min(chunk.length, bytes - at), at);
  if (count === 0) break;
  hash.update(chunk.subarray(0, count));
  hashed[0] = at += count;
}
parentPort.postMessage(hash.digest("hex"));
