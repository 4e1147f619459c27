/** Compares the lab's openssl with the real one: the same certificate must produce the same text. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { plainAddressBook } from "../../../base/platform/address-book.ts";
import { CertificateAuthority, newPrivateKey, validity } from "../../../base/tls/certificate-authority.ts";
import { hasOpenssl, needsOpenssl } from "../../../base/tls/testing/test-ca.ts";
import { openssl } from "./index.ts";

const directory = mkdtempSync(join(tmpdir(), "quorum-openssl-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const authority = CertificateAuthority.make("etcd-ca", new Date(), 3650);
const { publicKey } = newPrivateKey();
writeFileSync(join(directory, "ca.crt"), authority.certificate);
writeFileSync(
  join(directory, "m1.crt"),
  authority.issue({
    name: "m1",
    organizations: ["system:masters"],
    publicKey,
    hosts: ["m1", "127.0.1.1"],
    usages: ["server", "client"],
    ...validity(new Date(), 365),
  }),
);

async function ours(argv: readonly string[]): Promise<string> {
  let out = "";
  const write = (data: Buffer | string): void => void (out += data.toString());
  const stream = { write, isTerminal: false };
  await openssl({
    argv,
    env: {},
    cwd: directory,
    stdin: (async function* () {})(),
    stdinIsTerminal: false,
    stdout: stream,
    stderr: stream,
    path: (name) => join(directory, name),
    addressBook: plainAddressBook,
    signal: new AbortController().signal,
  });
  return out;
}

describe.skipIf(!hasOpenssl)(`openssl matches the real openssl (${needsOpenssl})`, () => {
  it.each([
    "x509 -noout -text -in m1.crt",
    "x509 -noout -text -in ca.crt",
    "x509 -noout -subject -issuer -dates -serial -in m1.crt",
    "x509 -in m1.crt -noout -enddate -fingerprint -sha256",
    "x509 -noout -in m1.crt -ext subjectAltName,keyUsage",
    "x509 -noout -in m1.crt -checkend 3600",
    "x509 -in m1.crt",
    "verify -CAfile ca.crt m1.crt",
  ])("%s", async (line) => {
    const theirs = execFileSync("openssl", line.split(" "), { cwd: directory, encoding: "utf8" });
    expect(await ours(line.split(" "))).toBe(theirs);
  });
});
