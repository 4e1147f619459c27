import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import type { AddressBook } from "../../base/platform/address-book.ts";
import { CertificateAuthority, newPrivateKey, validity } from "../../base/tls/certificate-authority.ts";
import { TlsAcceptor } from "../../base/tls/tls-acceptor.ts";
import { noTls } from "../../base/tls/tls-info.ts";
import { trustsCa } from "./ca-probe.ts";

const NOW = new Date();
const BOOK = { resolve: (address) => address } as AddressBook;
const newCa = (): CertificateAuthority => CertificateAuthority.make("etcd-ca", NOW, 10);

async function listen(onSocket: (socket: Socket) => void): Promise<string> {
  const server = createServer(onSocket);
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

it("distinguishes the CAs that a peer port trusts from another CA of the same name", async () => {
  const [first, second] = [newCa(), newCa()];
  const directory = mkdtempSync(join(tmpdir(), "ca-probe-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = (name: string, text: string): string => {
    writeFileSync(join(directory, name), text);
    return join(directory, name);
  };
  const { publicKey, pem } = newPrivateKey();
  const acceptor = new TlsAcceptor({
    info: {
      ...noTls,
      certFile: file("crt", first.issue({ name: "m1", publicKey, hosts: [], usages: ["server"], ...validity(NOW, 1) })),
      keyFile: file("key", pem),
      trustedCaFile: file("ca", first.certificate + second.certificate),
    },
    checkSan: true,
    protocols: [],
    accepted: (socket) => socket.on("error", () => undefined).once("data", () => socket.end("HTTP/1.1 200 OK\r\n\r\n")),
    rejected: () => undefined,
  });
  const url = await listen((socket) => acceptor.accept(socket));
  const trusted = await Promise.all([first, second, newCa()].map((ca) => trustsCa(url, ca, BOOK, NOW.getTime())));
  expect(trusted).toEqual([true, true, false]);
});

it("does not take a closed connection for a refusal", async () => {
  const url = await listen((socket) => socket.destroy());
  await expect(trustsCa(url, newCa(), BOOK, NOW.getTime())).rejects.toThrow(/^not checked, because/);
});
