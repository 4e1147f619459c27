import { PassThrough } from "node:stream";
import { describe, expect, test } from "vitest";
import type { ProgramIo } from "../program.ts";
import { type Command, runCommand } from "./command.ts";

/** Runs a small command tree on `argv`, and returns the name and arguments of the command that ran. */
async function ran(argv: readonly string[]): Promise<string | undefined> {
  let seen: string | undefined;
  const leaf = (use: string, flags: Command["flags"] = []): Command => ({
    use,
    short: use,
    flags,
    run: (parsed) => {
      seen = [use.split(" ")[0], ...parsed.args].join(" ");
      return Promise.resolve(0);
    },
  });
  const root: Command = {
    use: "ctl",
    short: "a tree",
    inherited: [
      { name: "write-out", shorthand: "w", kind: "string", default: "simple", usage: "" },
      { name: "hex", kind: "bool", default: "false", usage: "" },
    ],
    commands: [
      leaf("get <key>", [{ name: "consistency", kind: "string", default: "l", usage: "" }]),
      leaf("snapshot"),
      leaf("version"),
    ],
  };
  const io = {
    argv,
    env: {},
    cwd: "/",
    stdin: new PassThrough(),
    stdout: new PassThrough(),
    stderr: new PassThrough(),
  } as unknown as ProgramIo;
  await runCommand(root, io, { help: () => "help\n", usage: () => "help\n", usageToStdout: true });
  return seen;
}

describe("finding the command among its flags", () => {
  test("accepts a command's flag and its value before the command name", async () => {
    expect(await ran(["--consistency", "s", "get", "a"])).toBe("get a");
    expect(await ran(["--consistency=s", "get", "a"])).toBe("get a");
  });
  test("does not consume a value after a boolean root flag", async () => {
    expect(await ran(["--hex", "version"])).toBe("version");
    expect(await ran(["-w", "json", "version"])).toBe("version");
    expect(await ran(["-wjson", "version"])).toBe("version");
  });
  test("accepts an unambiguous prefix of a command name", async () => {
    expect(await ran(["sn"])).toBe("snapshot");
  });
  test("treats what follows the command as its arguments, including a lone dash", async () => {
    expect(await ran(["get", "-", "b"])).toBe("get - b");
  });
});
