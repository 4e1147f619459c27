/**
 * The error text for a file that a newer release wrote. Such a file is never overwritten, because that would lose the
 * data that this release does not understand.
 */

/**
 * @param version the version found in the file
 * @param known the newest version that this release reads
 * @returns "" if this release supports the version, or if it is not a number
 */
export function laterFormat(version: unknown, known: number): string {
  if (typeof version !== "number" || version <= known) return "";
  return `was written by a later release of Quorum Lab: its format version is ${version}, and this release reads up to ${known}`;
}
