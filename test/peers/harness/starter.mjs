/** The helper process that spawns programs for run.ts. It kills any that are still running when its parent exits. */
import { spawn } from "node:child_process";

/** @type {Set<() => void>} */
const ends = new Set();

process.on(
  "message",
  (/** @type {import("./run.ts").RunRequest} */ { id, program, args, cwd, env, input, limitMs, encoding }) => {
    // a separate process group, so that all descendants can be killed and none can prompt on a terminal
    const detached = limitMs !== undefined && process.platform !== "win32";
    const child = spawn(program, args, {
      cwd,
      env,
      detached,
      stdio: [input === undefined ? "ignore" : "pipe", "pipe", "pipe"],
    });
    child.on("error", (error) => process.send({ id, failure: error.message }));
    const { pid } = child;
    if (pid === undefined) return;

    const end = () => {
      try {
        process.kill(detached ? -pid : pid, "SIGKILL");
      } catch {
        // it has just exited
      }
    };
    ends.add(end);
    const limit = limitMs === undefined ? undefined : setTimeout(end, limitMs);
    const output = { stdout: "", stderr: "" };
    for (const name of ["stdout", "stderr"])
      child[name].setEncoding(encoding).on("data", (text) => (output[name] += text));
    // a program that does not read its input may exit before the write
    child.stdin?.on("error", () => undefined).end(input, encoding);
    child.on("close", (code, signal) => {
      clearTimeout(limit);
      ends.delete(end);
      process.send({ id, code, signal, ...output });
    });
  },
);

process.on("exit", () => ends.forEach((end) => end()));
for (const event of ["disconnect", "SIGINT", "SIGTERM"]) process.on(event, () => process.exit());
