/**
 * Tells FILE from the paths of `--config a b c`, whose further paths arrive as operands. FILE is the first operand, so
 * in `--config a b FILE` it would be b. The order alone cannot decide that, because `--config a FILE b` is valid.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { looksLikeBackup } from "../../backup/input/index.ts";
import type { CommandInput } from "../../command-line/input.ts";
import { UsageError } from "../../command-line/usage-error.ts";

/** @throws UsageError if another operand may be the backup that the user means */
export async function fileAndConfigPaths(input: CommandInput): Promise<{ file: string; configPaths: string[] }> {
  const [file = "", ...others] = input.operands;
  const before = operandsBeforeConfig(input);
  if (before === undefined && others.length > 0) throw new UsageError(`${input.command.name} takes one FILE`);
  const rival = await findBackup(before === 0 ? others : input.operands.slice(1, before), file);
  if (rival !== undefined) throw orderError(input, `cannot tell whether the backup is ${file} or ${rival}`);
  return { file, configPaths: [...input.list("config"), ...others] };
}

/** Call it when FILE cannot be read, before reporting that. @throws UsageError if FILE is probably not the backup */
export async function rejectMisplacedFile(input: CommandInput): Promise<void> {
  const [file = "", ...others] = input.operands;
  if (await isBackup(file)) return;
  const values = ["config", "token-file", "encryption-config"].flatMap((option) => input.list(option));
  const backup = await findBackup([...values, ...others], file);
  if (backup !== undefined) throw orderError(input, `${file} is not a backup, but ${backup} appears to be one`);
  if (operandsBeforeConfig(input) === 0 && others.length > 0)
    throw orderError(input, "cannot tell which path after --config is the backup");
}

/** Undefined without --config. */
function operandsBeforeConfig(input: CommandInput): number | undefined {
  return input.options.find(({ name }) => name === "config")?.position;
}

async function isBackup(path: string): Promise<boolean> {
  return existsSync(join(path, "member", "snap")) || (await looksLikeBackup(path));
}

async function findBackup(paths: readonly string[], except: string): Promise<string | undefined> {
  for (const path of paths) if (path !== except && (await isBackup(path))) return path;
  return undefined;
}

function orderError({ command }: CommandInput, problem: string): UsageError {
  return new UsageError(`${problem}; put one backup first: quorum-lab ${command.name} FILE [OPTIONS]`);
}
