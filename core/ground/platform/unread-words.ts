/** Why a file could not be read, as Go says it. */

const WORDS: Readonly<Record<string, string>> = {
  ENOENT: "no such file or directory",
  EACCES: "permission denied",
  EISDIR: "is a directory",
  ENOTDIR: "not a directory",
};

/** "open NAME: no such file or directory" */
export function unreadWords(name: string, error: unknown): string {
  const { code = "", message } = error as NodeJS.ErrnoException;
  return `${code === "EISDIR" ? "read" : "open"} ${name}: ${WORDS[code] ?? message}`;
}
