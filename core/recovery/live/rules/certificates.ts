/** The rule on the expiry of the certificates that the check saw. Peer certificates are not among them. */
import { controlPlaneExpiry, Expiries, type Result } from "../../findings/index.ts";
import { renewalFix } from "../../procedures/index.ts";
import type { Cluster } from "../cluster.ts";

export function certificates({ observation, platform }: Cluster): Result | undefined {
  if (observation.certificates.length === 0) return undefined;
  const expiries = new Expiries();
  for (const { source, pem } of observation.certificates) expiries.add(source, pem);
  const fix = `Check the peer certificates too. ${renewalFix(platform)}`;
  return controlPlaneExpiry(expiries, observation.atMs, fix);
}
