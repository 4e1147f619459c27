import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { connect, createServer } from "node:tls";
import { expect, it } from "vitest";
import { CertificateAuthority, newPrivateKey, validity } from "./certificate-authority.ts";
import { PURPOSE, chainProblem, type PeerChain, peerChain } from "./chain-problem.ts";

const DAY_MS = 86_400_000;
const NOW = Date.now();
const day = (count: number): number => NOW + count * DAY_MS;
const trusted = CertificateAuthority.make("ca", new Date(NOW), 1000);

/** The chain that a client trusting one CA gets from a server whose certificate is valid for a year from `from`. */
async function chainOf(from: number, by = trusted, usage: "server" | "client" = "server"): Promise<PeerChain> {
  const { publicKey, pem: key } = newPrivateKey();
  const cert = by.issue({
    name: "server",
    publicKey,
    hosts: ["127.0.0.1"],
    usages: [usage],
    ...validity(new Date(day(from)), 365),
  });
  const server = createServer({ cert: cert + by.certificate, key }, (socket) => socket.on("error", () => undefined));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const socket = connect({
    host: "127.0.0.1",
    port: (server.address() as AddressInfo).port,
    ca: trusted.certificate,
    rejectUnauthorized: false,
  });
  await once(socket, "secureConnect");
  const chain = peerChain(socket, trusted.certificate, PURPOSE.server);
  socket.destroy();
  await once(server.close(), "close");
  return chain;
}

const codesOn = (chain: PeerChain, ...days: number[]): (string | undefined)[] =>
  days.map((one) => chainProblem(chain, day(one))?.code);

it("validity is checked against the given time, not the system clock", async () => {
  expect(codesOn(await chainOf(0), -2, 0, 400)).toEqual(["CERT_NOT_YET_VALID", undefined, "CERT_HAS_EXPIRED"]);
  expect(codesOn(await chainOf(400), 0, 400)).toEqual(["CERT_NOT_YET_VALID", undefined]);
});

it("a certificate expires with its CA", async () => {
  expect(codesOn(await chainOf(900), 999, 1001)).toEqual([undefined, "CERT_HAS_EXPIRED"]);
});

it("an error about dates does not hide a foreign CA or the wrong usage", async () => {
  const foreign = await chainOf(400, CertificateAuthority.make("ca", new Date(NOW), 1000));
  expect(chainProblem(foreign, day(400))?.text).toBe("x509: certificate signed by unknown authority");
  expect(codesOn(await chainOf(400, trusted, "client"), 400)).toEqual(["INVALID_PURPOSE"]);
});
