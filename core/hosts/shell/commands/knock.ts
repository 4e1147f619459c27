/** Whether somebody answers at a port, and how soon. */
import { connect } from "node:net";

/** @returns undefined where nobody answers. A refusal is an answer, too. */
export function knock(host: string, port: number, timeoutMs: number): Promise<{ readonly open: boolean; readonly ms: number } | undefined> {
  return new Promise((resolve) => {
    const socket = connect({ host, port });
    const started = performance.now();
    const end = (open: boolean | undefined): void => {
      socket.destroy();
      resolve(open === undefined ? undefined : { open, ms: performance.now() - started });
    };
    socket.setTimeout(timeoutMs, () => end(undefined));
    socket.once("connect", () => end(true));
    socket.once("error", (error: NodeJS.ErrnoException) => end(error.code === "ECONNREFUSED" ? false : undefined));
  });
}
