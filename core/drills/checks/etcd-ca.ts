/** Shared by the checks of a rotation of etcd's CA. */
import type { CertificateAuthority } from "../../base/tls/certificate-authority.ts";
import type { ClusterInspector } from "./cluster-inspector.ts";
import { type Side, SIDES } from "./listeners.ts";

interface Port {
  readonly host: string;
  readonly side: Side;
}

/** @throws Error if the drill did not start with a CA and its key */
export function oldCa({ initialEtcdCa }: ClusterInspector): CertificateAuthority {
  if (initialEtcdCa === undefined) throw new Error("not checked, because etcd had no CA with a key at the start");
  return initialEtcdCa;
}

/** The first port of these hosts' members that does, or does not, trust the CA. @throws Error if one does not respond */
export async function findPort(
  inspector: ClusterInspector,
  hosts: readonly string[],
  ca: CertificateAuthority,
  isTrusted: boolean,
): Promise<Port | undefined> {
  for (const host of hosts)
    for (const side of SIDES) if ((await inspector.trusts(host, side, ca)) === isTrusted) return { host, side };
  return undefined;
}
