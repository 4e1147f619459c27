/** The messages for file and connection errors, as the C library and Go print them. */

const WORDS: Readonly<Record<string, string>> = {
  ENOENT: "No such file or directory",
  EACCES: "Permission denied",
  EPERM: "Operation not permitted",
  EEXIST: "File exists",
  EISDIR: "Is a directory",
  ENOTDIR: "Not a directory",
  ENOSPC: "No space left on device",
  EDQUOT: "Disk quota exceeded",
  EFBIG: "File too large",
  ENOTEMPTY: "Directory not empty",
  EXDEV: "Invalid cross-device link",
  EIO: "Input/output error",
  EROFS: "Read-only file system",
  EMFILE: "Too many open files",
  ENOMEM: "Cannot allocate memory",
  ELOOP: "Too many levels of symbolic links",
  ENAMETOOLONG: "File name too long",
  ECONNREFUSED: "Connection refused",
  ECONNRESET: "Connection reset by peer",
  EHOSTUNREACH: "No route to host",
  ENETUNREACH: "Network is unreachable",
};

/** A full disk, or an exhausted quota. */
export const isOutOfSpace = (error: unknown): error is Error =>
  ["ENOSPC", "EDQUOT"].includes((error as NodeJS.ErrnoException | undefined)?.code ?? "");

export function fileError(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  return WORDS[code ?? ""] ?? message;
}

/** Go's message, which is the C library's in lower case. @returns undefined if the error code is not in the table */
export function goErrnoText(error: unknown): string | undefined {
  return WORDS[(error as NodeJS.ErrnoException).code ?? ""]?.toLowerCase();
}

/** Only the error description, without the code, call and path that Node adds. */
export function goError(error: unknown): string {
  const { message } = error as Error;
  return goErrnoText(error) ?? /^E[A-Z0-9]+: (.+?), \w+/.exec(message)?.[1] ?? message;
}

/** "open NAME: no such file or directory" */
export function readErrorText(name: string, error: unknown): string {
  return `${(error as NodeJS.ErrnoException).code === "EISDIR" ? "read" : "open"} ${name}: ${goError(error)}`;
}
