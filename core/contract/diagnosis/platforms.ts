/** What runs a user's etcd. It decides the commands and paths of a recovery. */
import { DISTRIBUTION_NAMES, DISTRIBUTIONS } from "./distributions.ts";

export const PLATFORMS = [...DISTRIBUTIONS, "bitnami", "compose"] as const;
export type Platform = (typeof PLATFORMS)[number];

export const PLATFORM_NAMES: Readonly<Record<Platform, string>> = {
  ...DISTRIBUTION_NAMES,
  bitnami: "Bitnami's chart",
  compose: "Docker Compose",
};

export interface DetectedPlatform {
  readonly id: Platform;
  /** completes "detected from ...", such as "the path /var/lib/rancher/k3s"; "" if the user chose it */
  readonly from: string;
}

/** "K3s, detected from the path /var/lib/rancher/k3s" */
export function platformText({ id, from }: DetectedPlatform): string {
  return `${PLATFORM_NAMES[id]}${from === "" ? "" : `, detected from ${from}`}`;
}
