/** host: looks up the lab's host names and addresses. */
import type { Commands, ShellCommand } from "../command.ts";
import { answer } from "./dns-lookup.ts";

const host: ShellCommand = (io, shell) => {
  const name = io.argv.filter((word) => !word.startsWith("-")).at(-1) ?? "";
  const [address] = answer({ name, type: "A" }, shell).values;
  io.stdout.write(address === undefined ? `Host ${name} not found: 3(NXDOMAIN)\n` : `${name} has address ${address}\n`);
  return Promise.resolve(address === undefined ? 1 : 0);
};

export const commands: Commands = { host };
