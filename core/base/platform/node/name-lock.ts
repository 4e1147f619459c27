/**
 * A named lock that one process can hold and that the kernel releases when the process exits: an abstract socket, or a
 * named pipe on Windows. It separates our programs where file locks are unavailable, and it is the only lock that older
 * builds take. It works within one network namespace only, and upstream etcd ignores it.
 */
import { createServer } from "node:net";
import type { HeldLock } from "../disk.ts";
import type { FileIdentity } from "./file-lock.ts";

/** @returns "taken" if another process holds it; undefined if the system has no such names */
export async function lockByName({ dev, ino }: FileIdentity): Promise<HeldLock | "taken" | undefined> {
  const name = `quorum-lab-lock-${dev}-${ino}`;
  const address =
    process.platform === "linux" ? `\0${name}` : process.platform === "win32" ? `\\\\.\\pipe\\${name}` : undefined;
  if (address === undefined) return undefined;
  const server = createServer();
  const isOurs = await new Promise<boolean>((resolve, reject) => {
    server.once("error", (error: NodeJS.ErrnoException) =>
      error.code === "EADDRINUSE" ? resolve(false) : reject(error),
    );
    server.listen(address, () => resolve(true));
  });
  if (!isOurs) return "taken";
  server.unref();
  return { release: () => new Promise((resolve) => server.close(() => resolve())) };
}
