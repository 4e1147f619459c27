import { X509Certificate } from "node:crypto";
import { expect, it } from "vitest";
import { CertificateAuthority } from "../../../base/tls/certificate-authority.ts";
import { DEFAULT_CLUSTER } from "../configuration.ts";
import type { KubeadmHost } from "../host.ts";
import { loadCa } from "./certificates.ts";

it("signs with the first CA of a bundle, and refuses the key of another with kubeadm's error", () => {
  const first = CertificateAuthority.make("etcd-ca", new Date(), 1);
  const second = CertificateAuthority.make("etcd-ca", new Date(), 1);
  const withKeyOf = ({ keyPem }: CertificateAuthority): CertificateAuthority => {
    const read = (path: string): string => (path.endsWith(".key") ? keyPem : first.certificate + second.certificate);
    return loadCa({ has: () => true, read } as Partial<KubeadmHost> as KubeadmHost, DEFAULT_CLUSTER, "etcd-ca");
  };
  expect(withKeyOf(first).issued(new X509Certificate(first.certificate))).toBe(true);
  expect(() => withKeyOf(second)).toThrow(
    "unable to sign certificate: x509: provided PrivateKey doesn't match parent's PublicKey",
  );
});
