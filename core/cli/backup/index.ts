/** `quorum-lab backup`: loads the subcommand, and turns failures into exit codes. */
import { BackupError } from "../../recovery/etcd-files/index.ts";
import { plainJson } from "../../base/text/plain-json.ts";
import { plainLine } from "../../base/text/plain-line.ts";
import { lastWord } from "../syntax/definition.ts";
import type { CommandInput } from "../syntax/input.ts";
import { ProcessCall } from "./call.ts";
import type { BackupCommand } from "./command.ts";

const COMMANDS = new Map<string, () => Promise<BackupCommand>>([
  ["check", async () => (await import("./check.ts")).check],
  ["size", async () => (await import("./size.ts")).size],
  ["get", async () => (await import("./get.ts")).get],
  ["history", async () => (await import("./history.ts")).history],
  ["undo", async () => (await import("./undo.ts")).undo],
  ["extract", async () => (await import("./extract.ts")).extract],
  ["diff", async () => (await import("./diff.ts")).diff],
  ["serve", async () => (await import("./serve.ts")).serve],
  ["rehearse", async () => (await import("./rehearse.ts")).rehearse],
]);

/** @returns the exit code @throws UsageError */
export async function runBackup(input: CommandInput, signal: AbortSignal): Promise<number> {
  return runCommand(await COMMANDS.get(lastWord(input.command))!(), input, signal);
}

/** Also for the top-level commands that read a user's files. @returns the exit code @throws UsageError */
export async function runCommand(command: BackupCommand, input: CommandInput, signal: AbortSignal): Promise<number> {
  const call = new ProcessCall(input, signal);
  // A second Ctrl-C exits at once, and must not leave a temporary copy behind.
  const close = (): void => call.close();
  process.once("exit", close);
  let outputClosed = false;
  process.stdout.once("error", () => (outputClosed = true));
  try {
    return (await command.run(call)) || Number(call.hasUsedDamagedFile);
  } catch (error) {
    close();
    // as if SIGPIPE, SIGINT or SIGTERM had ended it
    if (signal.aborted) return outputClosed ? 141 : signal.reason === "SIGINT" ? 130 : 143;
    if (!(error instanceof BackupError)) throw error;
    process.stderr.write(`quorum-lab: ${plainLine(error.message)}\n`);
    if (call.json) process.stdout.write(`${plainJson({ error: { code: error.code, message: error.message } })}\n`);
    return command.failureCode ?? 1;
  } finally {
    close();
  }
}
