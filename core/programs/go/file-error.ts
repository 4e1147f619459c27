/** What Go's programs say of a file that the system does not let them have. */
import { DiskError } from "../../ground/platform/disk.ts";

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: "no such file or directory",
  EACCES: "permission denied",
  EISDIR: "is a directory",
  ENOTDIR: "not a directory",
  ENOSPC: "no space left on device",
  ELOOP: "too many levels of symbolic links",
  ENAMETOOLONG: "file name too long",
};

/** @returns undefined for an error of another kind */
export function goFileError(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const { code, path, dest } = error as NodeJS.ErrnoException & { readonly dest?: string };
  if (code === undefined || path === undefined) return undefined;
  const reason = REASONS[code];
  if (reason !== undefined) return `open ${dest ?? path}: ${reason}`;
  return error instanceof DiskError || "syscall" in error ? error.message : undefined;
}
