import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { CertificateAuthority, newPrivateKey, validity } from "../../base/tls/certificate-authority.ts";
import { HostTree } from "../../hosts/files/host-tree.ts";
import { certificateMap } from "./certificate-map.ts";

const PKI = "/etc/kubernetes/pki/etcd";

it("finds a certificate's CA at any position of a bundle", () => {
  const files = new HostTree(mkdtempSync(join(tmpdir(), "certificate-map-")));
  onTestFinished(() => rmSync(files.root, { recursive: true }));
  const now = new Date();
  const [first, second] = [CertificateAuthority.make("ca", now, 1), CertificateAuthority.make("ca", now, 1)];
  const { publicKey } = newPrivateKey();
  mkdirSync(files.real(PKI), { recursive: true });
  const peer = second.issue({ name: "m1", publicKey, hosts: [], usages: ["client"], ...validity(now, 1) });
  writeFileSync(files.real(`${PKI}/peer.crt`), peer);
  const authorityWith = (bundle: string): string | undefined => {
    writeFileSync(files.real(`${PKI}/ca.crt`), bundle);
    return certificateMap(files).find(({ path }) => path.endsWith("peer.crt"))?.authority;
  };
  expect(authorityWith(first.certificate + second.certificate)).toBe(`${PKI}/ca.crt`);
  expect(authorityWith(first.certificate)).toBe("");
});
