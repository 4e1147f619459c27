import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServer } from "node:tls";
import { expect, it, onTestFinished } from "vitest";
import { CertificateAuthority, newPrivateKey, validity } from "../base/tls/certificate-authority.ts";
import type { HostAddress } from "./addresses.ts";
import { HostTree } from "./files/host-tree.ts";
import { accessOf, type ClientAccess, dialerOf } from "./host-access.ts";

const NOW = new Date();
const OLD = CertificateAuthority.make("etcd-ca", NOW, 10);
const NEW = CertificateAuthority.make("etcd-ca", NOW, 10);
const OWN = { host: "m1", address: "127.0.0.1", clientPort: 2379, peerPort: 2380 } as HostAddress;
const SETTINGS = new Map([
  ["listen-client-urls", "https://127.0.0.1:2379"],
  ["cert-file", "/pki/server.crt"],
  ["key-file", "/pki/server.key"],
  ["trusted-ca-file", "/pki/ca.crt"],
]);

function pairOf(ca: CertificateAuthority): { cert: string; key: string } {
  const { publicKey, pem: key } = newPrivateKey();
  const usages = ["server", "client"] as const;
  return { key, cert: ca.issue({ name: "m1", publicKey, hosts: ["127.0.0.1"], usages, ...validity(NOW, 1) }) };
}

/** A host with certificates from the old CA. */
class Host {
  readonly tree = new HostTree(mkdtempSync(join(tmpdir(), "access-")));

  constructor() {
    onTestFinished(() => rmSync(this.tree.root, { recursive: true }));
    mkdirSync(this.tree.real("/pki"));
    this.trust(OLD);
    for (const name of ["server", "healthcheck-client"]) this.issue(name, OLD);
  }
  trust(...cas: CertificateAuthority[]): void {
    writeFileSync(this.tree.real("/pki/ca.crt"), cas.map(({ certificate }) => certificate).join(""));
  }
  issue(name: string, ca: CertificateAuthority): void {
    const { cert, key } = pairOf(ca);
    writeFileSync(this.tree.real(`/pki/${name}.crt`), cert);
    writeFileSync(this.tree.real(`/pki/${name}.key`), key);
  }
  startMember(): ClientAccess {
    return accessOf(OWN, SETTINGS, this.tree);
  }
}

it("uses a client certificate only while the running member trusts its CA", () => {
  const host = new Host();
  const first = host.startMember();
  host.trust(NEW, OLD);
  host.issue("healthcheck-client", NEW);
  expect(first.tls?.cert).toBe("/pki/server.crt");
  expect(host.startMember().tls?.cert).toBe("/pki/healthcheck-client.crt");
  host.trust(NEW);
  host.issue("server", NEW);
  host.issue("healthcheck-client", OLD);
  expect(host.startMember().tls?.cert).toBe("/pki/server.crt");
});

it("verifies a member with the CAs of its start and of the file, and with no other", async () => {
  const host = new Host();
  const access = host.startMember();
  host.trust(NEW);
  const dial = async (signer: CertificateAuthority): Promise<void> => {
    const server = createServer(pairOf(signer), (socket) => socket.on("error", () => undefined));
    onTestFinished(() => void server.close());
    await once(server.listen(0, "127.0.0.1"), "listening");
    const raw = connect((server.address() as AddressInfo).port, "127.0.0.1");
    await once(raw, "connect");
    (await dialerOf(access, host.tree, [])!.handshake(raw, "127.0.0.1")).destroy();
  };
  await dial(OLD);
  await dial(NEW);
  await expect(dial(CertificateAuthority.make("etcd-ca", NOW, 10))).rejects.toThrow(/unknown authority/);
});
