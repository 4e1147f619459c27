import { spawn } from "node:child_process";
import { once } from "node:events";
import { platform } from "node:process";
import { setTimeout as pause } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { limitProcess } from "./limit.ts";

const LIMIT_MS = 1000;

/** Runs this script, and returns whether it exceeded the limit ("over") or exited by itself ("ended"). */
async function outcomeOf(text: string): Promise<"over" | "ended"> {
  const child = spawn(process.execPath, ["-e", text], { stdio: ["ignore", "pipe", "inherit"] });
  const ended = once(child, "exit");
  // startup time does not count
  await once(child.stdout, "data");
  let stop = (): void => {};
  const over = new Promise<"over">((resolve) => {
    stop = limitProcess(child, LIMIT_MS, () => resolve("over"));
  });
  const outcome = await Promise.race([over, ended.then(() => "ended" as const)]);
  stop();
  child.kill("SIGKILL");
  await ended;
  return outcome;
}

describe.concurrent("a seed's process", () => {
  it("exceeds the limit if it computes forever", async () => {
    expect(await outcomeOf("console.log('here'); for (;;);")).toBe("over");
  });

  it("exceeds the limit if it waits forever", async () => {
    expect(await outcomeOf("console.log('here'); setInterval(() => {}, 1e9);")).toBe("over");
  });

  it.skipIf(platform !== "linux")("keeps running while it gets a little CPU time", async () => {
    const text = `
      console.log("here");
      const end = Date.now() + ${3 * LIMIT_MS};
      setInterval(() => {
        const until = process.cpuUsage().user + 4000;
        while (process.cpuUsage().user < until);
        if (Date.now() > end) process.exit();
      }, 100);`;
    expect(await outcomeOf(text)).toBe("ended");
  });
});

it("a seed's process does not exceed the limit because the computer was suspended", async () => {
  const child = spawn(process.execPath, ["-e", "setInterval(() => {}, 1e9)"], { stdio: "ignore" });
  let over = false;
  const stop = limitProcess(child, LIMIT_MS, () => (over = true));
  // the supervising process is suspended too
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2.2 * LIMIT_MS);
  await pause(LIMIT_MS / 4);
  stop();
  child.kill("SIGKILL");
  await once(child, "exit");
  expect(over).toBe(false);
});
