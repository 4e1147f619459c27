/**
 * The Kubernetes releases available on lab hosts. One program implements all of them; only the version it reports
 * differs.
 */

/** The release installed on a new host. */
export const KUBERNETES_VERSION = "v1.32.4";
/** The releases in the hosts' package repository, oldest first. */
export const KUBERNETES_RELEASES: readonly string[] = [
  "v1.32.3",
  KUBERNETES_VERSION,
  "v1.32.5",
  "v1.33.0",
  "v1.33.1",
  "v1.33.2",
];
/** Environment variable that holds the image tag in a container. */
export const KUBERNETES_VARIABLE = "QUORUM_LAB_KUBERNETES";

const numbersOf = (version: string): number[] => /^v?(\d+)\.(\d+)\.(\d+)/.exec(version)?.slice(1).map(Number) ?? [];

/** 32 for v1.32.4; NaN for an invalid version. */
export const kubernetesMinor = (version: string): number => numbersOf(version)[1] ?? NaN;

/** Negative if `a` is older. */
export function compareReleases(a: string, b: string): number {
  const theirs = numbersOf(b);
  return (
    numbersOf(a)
      .map((one, at) => one - (theirs[at] ?? 0))
      .find((difference) => difference !== 0) ?? 0
  );
}

/** The User-Agent of a Kubernetes component. */
export const userAgentOf = (program: string, version: string): string =>
  `${program}/${version} (linux/amd64) quorum-lab`;
