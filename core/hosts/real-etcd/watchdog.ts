/** Makes a real program exit with the lab, even if the lab is killed. The lab's own programs detect that themselves. */
import { spawn } from "node:child_process";

/**
 * Starts a shell that kills the process when its pipe from the lab closes without a line. On Windows, Node.js puts its
 * children in a job, which has the same effect.
 * @returns a function to call when the process has exited
 */
export function killWithLab(pid: number | undefined): () => void {
  if (pid === undefined || process.platform === "win32") return () => undefined;
  const shell = spawn("/bin/sh", ["-c", 'read -r _ || kill -KILL "$0"', String(pid)], {
    stdio: ["pipe", "ignore", "ignore"],
    // In its own session, so that a signal to the lab's process group does not reach it.
    detached: true,
    cwd: "/",
    env: {},
  });
  // Without a shell, the program still exits when the lab is closed.
  shell.on("error", () => undefined);
  shell.stdin?.on("error", () => undefined);
  return () => void shell.stdin?.end("\n");
}
