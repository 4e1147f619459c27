/** What is said of a stored file that a later release wrote. It stays as it is: whoever wrote over it would lose what this release does not know. */

/**
 * @param version as the file has it
 * @param known the latest that this release reads
 * @returns "" when this release knows it, or when it is no version at all
 */
export function laterFormat(version: unknown, known: number): string {
  if (typeof version !== "number" || version <= known) return "";
  return `was written by a later release of Quorum Lab: it has version ${version} of its format, and this release reads up to ${known}`;
}
