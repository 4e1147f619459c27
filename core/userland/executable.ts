/**
 * Whether a file with a given mode is executable. On Windows every file is, because files that a host was created with
 * or that came from another system lose the execute bit there.
 */
export function isExecutableMode(mode: number): boolean {
  return process.platform === "win32" || (mode & 0o111) !== 0;
}
