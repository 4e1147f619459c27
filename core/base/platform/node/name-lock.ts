/**
 * A lock by a name that one process can have and that the kernel frees when it dies: an abstract socket, or a pipe on Windows. It keeps
 * programs of ours apart where file locks cannot be taken, and those that came before this one knew no other. It holds in one network namespace
 * only, and says nothing to a real etcd.
 */
import { createServer } from "node:net";
import type { HeldLock } from "../disk.ts";
import type { FileIdentity } from "./file-lock.ts";

/** @returns "taken" when another process has it; undefined where the system has no such names */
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
