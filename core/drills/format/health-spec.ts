/** Reads the front matter that decides which parts of the shared health check a drill gets. */

/** The ID of the health check in reports and in wrong solutions. */
export const HEALTH_CHECK = "cluster-health";
export const HEALTH_CHECK_NAME = "The cluster is healthy";

/** In the order in which they are checked; `run/health` has the probe for each. */
export const HEALTH_PARTS = [
  "members",
  "member-ids",
  "units",
  "control-plane",
  "old-watch",
  "api-servers",
  "deployment",
  "load-balancer",
] as const;

export type HealthPart = (typeof HEALTH_PARTS)[number];

export interface HealthSpec {
  /** The parts that the drill opts out of, each with its reason. */
  readonly skipped: Readonly<Partial<Record<HealthPart, string>>>;
}

const VERSION = 2;

/** @returns undefined for a drill of version 1, whose solutions were written without the health check */
export function readHealth(
  head: Readonly<Record<string, unknown>>,
  say: (field: string, message: string) => void,
): HealthSpec | undefined {
  const { version = 1, "skip-health": skipped } = head;
  if (version === 1) {
    if (skipped !== undefined) say("skip-health", `skip-health requires version: ${VERSION}`);
    return undefined;
  }
  if (version !== VERSION)
    say("version", `version must be 1 or ${VERSION}; a later version needs a newer release of Quorum Lab`);
  if (skipped === undefined) return { skipped: {} };
  if (typeof skipped !== "object" || skipped === null || Array.isArray(skipped)) {
    say("skip-health", "skip-health must be a map from a part of the health check to the reason for skipping it");
    return { skipped: {} };
  }
  for (const [part, reason] of Object.entries(skipped))
    if (!HEALTH_PARTS.some((one) => one === part))
      say("skip-health", `skip-health: ${part} is not one of ${HEALTH_PARTS.join(", ")}`);
    else if (typeof reason !== "string" || reason.trim() === "")
      say("skip-health", `skip-health: ${part} needs a reason`);
  return { skipped };
}
