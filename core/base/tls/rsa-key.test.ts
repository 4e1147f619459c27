import { spawnSync } from "node:child_process";
import { createPublicKey, sign, verify } from "node:crypto";
import { describe, expect, it } from "vitest";
import { rsaKey } from "./rsa-key.ts";
import { hasOpenssl, needsOpenssl } from "./testing/test-ca.ts";

describe("a new RSA key", () => {
  it.each([1024, 2048, 2050])("has %i bits, and signs", async (bits) => {
    const key = await rsaKey(bits);
    expect(key.asymmetricKeyDetails).toEqual({ modulusLength: bits, publicExponent: 65_537n });
    const text = Buffer.from("text");
    expect(verify("sha256", text, createPublicKey(key), sign("sha256", text, key))).toBe(true);
  });

  // a valid signature is not enough: if the CRT parameters are wrong, OpenSSL silently falls back to the private
  // exponent
  it.skipIf(!hasOpenssl)(`has consistent parameters (${needsOpenssl})`, async () => {
    const input = (await rsaKey(2048)).export({ type: "pkcs1", format: "pem" });
    expect(spawnSync("openssl", ["rsa", "-check", "-noout"], { input, encoding: "utf8" }).stdout).toBe("RSA key ok\n");
  });

  it("is rejected if the size is too small", () => expect(rsaKey(8)).rejects.toThrow(/too small/));
});
