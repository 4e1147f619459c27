/** The command that fetches the evidence for a diagnosis. */
import type { FixStep } from "../contract/diagnosis.ts";
import type { Platform } from "../contract/platforms.ts";

export type Need = "etcd-log" | "members" | "alarms" | "disk-latency";

/** @param host where the evidence is, if the input names a host or an address */
export function evidenceStep(need: Need, platform: Platform | undefined, host?: string): FixStep {
  return { text: `${need} ${platform} ${host}`, command: "" };
}
