/** What can be the matter with a file or a connection, in the words of the C library and of Go. */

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

export function fileError(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  return WORDS[code ?? ""] ?? message;
}

/** Go has the same words, without the capital. @returns undefined where it is no error of the system that has words here */
export function goWords(error: unknown): string | undefined {
  return WORDS[(error as NodeJS.ErrnoException).code ?? ""]?.toLowerCase();
}

/** The system's words alone: node puts the code before them, and call and path behind. */
export function goError(error: unknown): string {
  const { message } = error as Error;
  return goWords(error) ?? /^E[A-Z0-9]+: (.+?), \w+/.exec(message)?.[1] ?? message;
}

/** "open NAME: no such file or directory" */
export function unreadWords(name: string, error: unknown): string {
  return `${(error as NodeJS.ErrnoException).code === "EISDIR" ? "read" : "open"} ${name}: ${goError(error)}`;
}
