/** The rule on the expiry of the certificates that the check saw. Peer certificates are not among them. */
import { controlPlaneExpiry, Expiries } from "../../findings/expiry.ts";
import type { Result } from "../../findings/result.ts";
import type { Cluster } from "../cluster.ts";

export function certificates({ observation }: Cluster): Result | undefined {
  if (observation.certificates.length === 0) return undefined;
  const expiries = new Expiries();
  for (const { source, pem } of observation.certificates) expiries.add(source, pem);
  const fix = "Renew them, and check the peer certificates too. With kubeadm: kubeadm certs check-expiration";
  return controlPlaneExpiry(expiries, observation.atMs, fix);
}
