/** Formats file system errors as Go programs do. */
import { goError } from "../../base/platform/errno-text.ts";

/** @returns undefined for an error of another kind */
export function goFileError(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const { code, path, dest } = error as NodeJS.ErrnoException & { readonly dest?: string };
  return code === undefined || path === undefined ? undefined : `open ${dest ?? path}: ${goError(error)}`;
}
