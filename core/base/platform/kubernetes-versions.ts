/** The releases of Kubernetes that a lab's hosts can have. One program stands for all of them: what differs is what it says that it is. */

/** What is installed on a new host. */
export const KUBERNETES_VERSION = "v1.32.4";
/** What the hosts' package archive has, oldest first. */
export const KUBERNETES_RELEASES: readonly string[] = [
  "v1.32.3",
  KUBERNETES_VERSION,
  "v1.32.5",
  "v1.33.0",
  "v1.33.1",
  "v1.33.2",
];
/** In a container's environment: the tag of its image. */
export const KUBERNETES_VARIABLE = "QUORUM_LAB_KUBERNETES";

const numbersOf = (version: string): number[] => /^v?(\d+)\.(\d+)\.(\d+)/.exec(version)?.slice(1).map(Number) ?? [];

/** The 32 of v1.32.4; NaN where it is no version. */
export const kubernetesMinor = (version: string): number => numbersOf(version)[1] ?? NaN;

/** Below 0 where `a` is older. */
export function compareReleases(a: string, b: string): number {
  const theirs = numbersOf(b);
  return (
    numbersOf(a)
      .map((one, at) => one - (theirs[at] ?? 0))
      .find((difference) => difference !== 0) ?? 0
  );
}

/** How a part of Kubernetes names itself to an API server. */
export const userAgentOf = (program: string, version: string): string =>
  `${program}/${version} (linux/amd64) quorum-lab`;
