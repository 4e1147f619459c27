import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { type RequestOptions, createServer, get } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { plainAddressBook } from "../platform/address-book.ts";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { dialErrorText } from "./dial-errors.ts";
import { HttpsAgent } from "./https-agent.ts";
import { type Pair, TestCa, hasOpenssl, needsOpenssl } from "./testing/test-ca.ts";

describe.skipIf(!hasOpenssl)(`HTTPS with Go's certificate verification (${needsOpenssl})`, () => {
  let directory: string;
  let authority: TestCa;
  beforeAll(() => {
    directory = mkdtempSync(join(tmpdir(), "https-agent-"));
    authority = new TestCa(directory);
  });
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  /** Makes two connections with one agent. @returns both results, and the number of requests that the server saw */
  async function asked({ certFile, keyFile }: Pair, options: RequestOptions = {}): Promise<readonly [string, number]> {
    let seen = 0;
    const server = createServer(
      { cert: readFileSync(certFile), key: readFileSync(keyFile) },
      (_, response) => void (seen++, response.end()),
    );
    await once(server.listen(0, "127.0.0.1"), "listening");
    const ca = readFileSync(authority.caFile);
    const how = {
      host: "127.0.0.1",
      port: (server.address() as AddressInfo).port,
      ca,
      book: plainAddressBook,
      agent: new HttpsAgent(ca),
      ...options,
    };
    const ask = (): Promise<string> =>
      once(get(how), "response").then(
        ([answer]) => `${(answer as IncomingMessage).resume().statusCode}`,
        (error: Error) => dialErrorText(error, "127.0.0.1").replace("tls: failed to verify certificate: x509: ", ""),
      );
    const [first, second] = [await ask(), await ask()];
    await once(server.close(), "close");
    expect(second.slice(0, 40)).toBe(first.slice(0, 40));
    return [first, seen];
  }

  it.each(["/CN=server", "/CN=ca"])(
    "a server with the subject %s gets a request only if verification passes",
    async (subject) => {
      expect(await asked(authority.issue("good", { subject }))).toEqual(["200", 2]);
      expect(await asked(authority.issue("other", { subject, names: "IP:10.0.0.1" }))).toEqual([
        "certificate is valid for 10.0.0.1, not 127.0.0.1",
        0,
      ]);
      expect(await asked(authority.issue("old", { subject, days: -1 }))).toEqual([
        expect.stringContaining("certificate has expired"),
        0,
      ]);
      const forged = new TestCa(mkdtempSync(join(directory, "other-"))).issue("forged", { subject });
      expect(await asked(forged)).toEqual(["certificate signed by unknown authority", 0]);
      expect(await asked(forged, { rejectUnauthorized: false })).toEqual(["200", 2]);
    },
  );

  it.each([
    ["extendedKeyUsage=serverAuth\nnsCertType=client", "200"],
    ["extendedKeyUsage=anyExtendedKeyUsage", "200"],
    ["extendedKeyUsage=clientAuth\nnsCertType=server", "certificate specifies an incompatible key usage"],
  ])("only the extended key usage says what a certificate is for: %j", async (usage, result) => {
    expect((await asked(authority.issue("server", { usage })))[0]).toBe(result);
  });

  it("an ignored nsCertType does not hide a foreign CA or a wrong name", async () => {
    const usage = "nsCertType=client";
    const forged = new TestCa(mkdtempSync(join(directory, "other-"))).issue("forged", { usage });
    expect(await asked(forged)).toEqual(["certificate signed by unknown authority", 0]);
    expect(await asked(authority.issue("other", { usage, names: "IP:10.0.0.1" }))).toEqual([
      "certificate is valid for 10.0.0.1, not 127.0.0.1",
      0,
    ]);
  });
});
