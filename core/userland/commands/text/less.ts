/** less and more: page through output that is longer than the terminal. */
import { page } from "../../editors/pager.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { existsSync, readFileSync } from "../../../base/platform/permissions/fs.ts";
import { missingFileReason } from "../../../programs/missing-file-reason.ts";

const less: ShellCommand = async (io, shell) => {
  const files = io.argv.filter((word) => !word.startsWith("-") && !word.startsWith("+"));
  const missing = files.find((file) => !existsSync(io.path(file)));
  if (missing !== undefined) {
    io.stderr.write(`${missing}: ${missingFileReason(io, missing)}\n`);
    return 1;
  }
  const parts: Buffer[] = files.map((file) => readFileSync(io.path(file)));
  if (files.length === 0) for await (const part of io.stdin) parts.push(part);
  const content = Buffer.concat(parts);
  const { lend } = shell.terminal;
  if (lend === undefined || !io.stdout.isTerminal) io.stdout.write(content);
  else await lend((whole) => page(content.toString("utf8"), files.at(-1) ?? "", whole, io.signal));
  return 0;
};

export const commands: Commands = { less, more: less, pager: less };
