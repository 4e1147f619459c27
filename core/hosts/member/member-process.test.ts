/** Tests the spawning of member processes. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { spawnNodeMember } from "./member-process.ts";

it.skipIf(process.platform !== "linux")(
  "a member is in no shell's job, so a paused one outlives the shell that started its lab",
  async () => {
    const member = spawnNodeMember({ program: "/bin/sleep", args: ["30"], cwd: "/", env: {} });
    const ended = new Promise((resolve) => member.onExit(resolve));
    try {
      // proc(5): the name in parentheses is followed by state, parent, process group and session
      const [, , group, session] = readFileSync(`/proc/${member.pid!}/stat`, "utf8")
        .replace(/^.*\) /s, "")
        .split(" ");
      expect([Number(group), Number(session)]).toEqual([member.pid, member.pid]);
    } finally {
      member.kill("SIGKILL");
      await ended;
    }
  },
);
