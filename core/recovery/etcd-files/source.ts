/** What a backup is read from. */
import { BackupError } from "./backup-error.ts";
import type { DigestOptions } from "./database/digest.ts";
import { type BackupDatabase, openDatabase } from "./database/index.ts";
import { type BackupInput, type InputOptions, openInput } from "./input/index.ts";

export interface BackupSource {
  readonly input: BackupInput;
  readonly database: BackupDatabase;
  /** about what was added to a data directory's database, a sentence each */
  readonly warnings: readonly string[];
  /** Set if the database is the result of a salvage. After `certainUntil`, its records may have wrong revisions. */
  readonly salvage?: { readonly complete: boolean; readonly certainUntil: number };
}

/** @throws BackupError, or the signal's reason */
export async function openSource(path: string, options: InputOptions & DigestOptions): Promise<BackupSource> {
  const input = await openInput(path, options);
  try {
    return { input, database: await openDatabase(input.databasePath, options), warnings: [] };
  } catch (error) {
    input.close();
    throw withName(error, input);
  }
}

export function closeSource({ database, input }: BackupSource): void {
  database.close();
  input.close();
}

export function withName(error: unknown, { file }: BackupInput): unknown {
  return error instanceof BackupError ? new BackupError(error.code, `${file.name}: ${error.message}`) : error;
}
