/** Server, cluster and storage versions such as "3.6.14", with only the operations that etcd needs. */

export interface Version {
  readonly major: number;
  readonly minor: number;
  readonly patch: number;
}

/** undefined unless the text is MAJOR.MINOR.PATCH. A pre-release or build suffix is ignored. */
export function parseVersion(text: string | undefined): Version | undefined {
  const parts = /^(\d+)\.(\d+)\.(\d+)(?:[-+].*)?$/.exec(text ?? "");
  return parts === null ? undefined : { major: Number(parts[1]), minor: Number(parts[2]), patch: Number(parts[3]) };
}

/** Returns a negative number, zero or a positive number, like a sort comparator. */
export function compareVersions(a: Version, b: Version): number {
  return a.major - b.major || a.minor - b.minor || a.patch - b.patch;
}

/** Whether `version` is lower than `than`; false if either is missing or invalid. */
export function isLower(version: string | undefined, than: string | undefined): boolean {
  const [a, b] = [parseVersion(version), parseVersion(than)];
  return a !== undefined && b !== undefined && compareVersions(a, b) < 0;
}

/** The cluster version for a server version: the same, with patch 0. */
export function clusterVersionOf(version: Version): Version {
  return { ...version, patch: 0 };
}

export function printVersion(version: Version): string {
  return `${version.major}.${version.minor}.${version.patch}`;
}

export function sameMinor(a: Version, b: Version): boolean {
  return a.major === b.major && a.minor === b.minor;
}

/** The previous minor version, the only one that a cluster can be downgraded to. */
export function downgradeTargetOf(version: Version): Version {
  return { major: version.major, minor: version.minor - 1, patch: 0 };
}

/** Whether the change is allowed: any upgrade within a major version, or one minor down (server/etcdserver/version). */
export function isClusterVersionChange(from: Version, to: Version): boolean {
  const a = clusterVersionOf(from);
  const b = clusterVersionOf(to);
  return compareVersions(b, downgradeTargetOf(a)) === 0 || (a.major === b.major && compareVersions(a, b) < 0);
}
