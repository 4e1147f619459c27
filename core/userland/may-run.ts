/** Whether a file of this mode may be run. On Windows every file may: the bit is lost of all that a host was made with, or that came from another system. */
export function mayRun(mode: number): boolean {
  return process.platform === "win32" || (mode & 0o111) !== 0;
}
