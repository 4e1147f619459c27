/** Tests both ends of TLS: which connections are accepted or rejected, and the error that each end reports. */
import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, type Server, connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import tls from "node:tls";
import { afterAll, afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { TestCa, hasOpenssl, needsOpenssl, replacePair } from "./testing/test-ca.ts";
import { CertificateAuthority, newPrivateKey, validity } from "./certificate-authority.ts";
import { subjectName } from "./requests.ts";
import { pem } from "./self-signed.ts";
import { signCertificate, signerOf } from "./signed.ts";
import { TlsDialer } from "./tls-dial.ts";
import { type Rejection, TlsAcceptor, verifiedCommonName } from "./tls-acceptor.ts";
import { type TlsInfo, noTls } from "./tls-info.ts";
import { tlsErrorText } from "./tls-errors.ts";

describe.skipIf(!hasOpenssl)(`TLS (${needsOpenssl})`, () => {
  const directory = hasOpenssl ? mkdtempSync(join(tmpdir(), "tls-gate-")) : "";
  afterAll(() => rmSync(directory, { recursive: true, force: true }));
  const make = <T>(value: () => T): T => (hasOpenssl ? value() : (undefined as T));
  const authority = make(() => new TestCa(directory));
  const stranger = make(() => new TestCa(directory, "stranger"));
  const [one, two, expired, foreign, elsewhere] = make(() => [
    authority.issue("one"),
    authority.issue("two"),
    authority.issue("expired", { days: -1 }),
    stranger.issue("foreign"),
    authority.issue("elsewhere", { names: "IP:10.1.2.3" }),
  ])!;
  const servers: Server[] = [];
  afterEach(() => {
    for (const server of servers.splice(0)) server.close();
  });

  interface Outcome {
    readonly rejections: Rejection[];
    readonly accepted: { readonly protocol: string | false | null; readonly commonName: string | undefined }[];
    dial(info: Partial<TlsInfo>, host?: string, protocols?: readonly string[]): Promise<string>;
    port: number;
  }

  async function serve(info: Partial<TlsInfo>, checkSan = false): Promise<Outcome> {
    const outcome: Outcome = {
      rejections: [],
      accepted: [],
      port: 0,
      /** what the client received: the server's greeting, or the error */
      async dial(client, host = "localhost", protocols = ["h2"]) {
        const raw = connect(this.port, "127.0.0.1");
        await once(raw, "connect");
        try {
          const socket = await new TlsDialer(
            { ...noTls, trustedCaFile: authority.caFile, ...client },
            protocols,
          ).handshake(raw, host);
          return await new Promise<string>((resolve) => {
            socket.once("data", (data: Buffer) => resolve(data.toString()));
            socket.once("error", (error) => resolve(tlsErrorText(error) ?? error.message));
            socket.once("close", () => resolve("closed"));
          });
        } catch (error) {
          return (error as Error).message;
        } finally {
          raw.destroy();
        }
      },
    };
    const gate = new TlsAcceptor({
      info: { ...noTls, ...one, ...info },
      checkSan,
      protocols: ["h2", "http/1.1"],
      accepted: (socket) => {
        outcome.accepted.push({ protocol: socket.alpnProtocol, commonName: verifiedCommonName(socket) });
        socket.on("error", () => socket.destroy());
        socket.end("hello");
      },
      rejected: (rejection) => outcome.rejections.push(rejection),
    });
    const server = createServer((socket) => gate.accept(socket));
    servers.push(server);
    server.listen(0, "127.0.0.1");
    await once(server, "listening");
    outcome.port = (server.address() as AddressInfo).port;
    return outcome;
  }

  const until = async (condition: () => boolean): Promise<void> => {
    while (!condition()) await new Promise((resolve) => setTimeout(resolve, 5));
  };
  const mutual = (): Partial<TlsInfo> => ({ trustedCaFile: authority.caFile, clientCertAuth: true });

  it("tries every CA of a bundle that has the issuer's name, as Go does", async () => {
    const now = new Date();
    const keys = [newPrivateKey(), newPrivateKey(), newPrivateKey()];
    const trustedCaFile = join(directory, "bundle.crt");
    const bundle = keys.slice(0, 2).map((key) => CertificateAuthority.make("etcd-ca", now, 1, key).certificate);
    writeFileSync(trustedCaFile, bundle.join(""));
    const server = await serve({ trustedCaFile });
    const [subject, issuer] = ["client", "etcd-ca"].map((name) => subjectName({ name, organizations: [] }));
    const received: string[] = [];
    for (const { key } of keys) {
      const own = newPrivateKey();
      const pair = { certFile: join(directory, "bare.crt"), keyFile: join(directory, "bare.key") };
      // without extensions, nothing but the signature tells the CAs apart
      const body = {
        subject: subject!,
        issuer: issuer!,
        serial: Buffer.from([1]),
        ...validity(now, 1),
        extensions: [],
      };
      writeFileSync(pair.certFile, pem("CERTIFICATE", signCertificate({ ...body, ...own }, signerOf(key))));
      writeFileSync(pair.keyFile, own.pem);
      received.push(await server.dial(pair));
    }
    expect(received.map((text) => text === "hello")).toEqual([true, true, false]);
  });

  it("accepts a client that trusts the server, and negotiates the protocol", async () => {
    const gate = await serve({});
    expect(await gate.dial({})).toBe("hello");
    expect(await gate.dial({}, "127.0.0.1", ["http/1.1"])).toBe("hello");
    expect(await gate.dial({}, "localhost", [])).toBe("hello");
    expect(gate.accepted.map(({ protocol }) => protocol)).toEqual(["h2", "http/1.1", false]);
    expect(await gate.dial({}, "localhost", ["spdy/3"])).toBe("remote error: tls: no application protocol");
  });

  it("both sides report an error if the client does not trust the server", async () => {
    const gate = await serve({});
    expect(await gate.dial({ trustedCaFile: stranger.caFile })).toBe(
      "tls: failed to verify certificate: x509: certificate signed by unknown authority",
    );
    expect(await gate.dial({}, "other")).toBe(
      "tls: failed to verify certificate: x509: certificate is valid for localhost, not other",
    );
    await until(() => gate.rejections.length === 2);
    expect(gate.rejections.map(({ error }) => error)).toEqual([
      "remote error: tls: bad certificate",
      "remote error: tls: bad certificate",
    ]);
    expect(await gate.dial({ trustedCaFile: stranger.caFile, insecureSkipVerify: true })).toBe("hello");
  });

  it.each(["TLSv1.2", "TLSv1.3"] as const)(
    "requires a client certificate from its CA, and sends the reason for a rejection (%s)",
    async (maxVersion) => {
      const gate = await serve(mutual());
      expect(await gate.dial({ ...two, maxVersion })).toBe("hello");
      expect(gate.accepted).toEqual([{ protocol: "h2", commonName: "two" }]);
      expect(await gate.dial({ maxVersion })).toBe(
        `remote error: tls: ${maxVersion === "TLSv1.3" ? "certificate required" : "bad certificate"}`,
      );
      expect(await gate.dial({ ...foreign, maxVersion })).toBe("remote error: tls: unknown certificate authority");
      expect(await gate.dial({ ...expired, maxVersion })).toBe("remote error: tls: expired certificate");
      expect(gate.rejections.map(({ error }) => error)).toEqual([
        "tls: client didn't provide a certificate",
        "tls: failed to verify certificate: x509: certificate signed by unknown authority",
        expect.stringMatching(
          /^tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time \S+Z is after \S+Z$/,
        ),
      ]);
      expect(gate.rejections[1]).toMatchObject({
        serverName: "localhost",
        names: { dnsNames: ["localhost"], ipAddresses: ["127.0.0.1"] },
        remote: expect.stringMatching(/^127\.0\.0\.1:\d+$/) as string,
      });
      expect(gate.accepted).toHaveLength(1);
    },
  );

  it("verifies a certificate with the same subject as its CA like any other", async () => {
    const subject = "/CN=ca";
    const namesake = authority.issue("namesake", { subject });
    const gate = await serve({ ...mutual(), ...namesake });
    expect(await gate.dial(namesake)).toBe("hello");
    expect(await gate.dial(authority.issue("old-namesake", { subject, days: -1 }))).toBe(
      "remote error: tls: expired certificate",
    );
    expect(await gate.dial(stranger.issue("impostor", { subject }))).toBe(
      "remote error: tls: unknown certificate authority",
    );
  });

  it("supports allowed common names or allowed hostnames, but not both", async () => {
    const byName = await serve({ ...mutual(), allowedCns: ["two", "three"] });
    expect(await byName.dial(two)).toBe("hello");
    expect(await byName.dial(one)).toBe("remote error: tls: bad certificate");
    const byHost = await serve({ ...mutual(), allowedHostnames: ["10.1.2.3"] });
    expect(await byHost.dial(elsewhere)).toBe("hello");
    expect(await byHost.dial(one)).toBe("remote error: tls: bad certificate");
    expect([...byName.rejections, ...byHost.rejections].map(({ error }) => error)).toEqual([
      "client certificate authentication failed",
      "client certificate authentication failed",
    ]);
    await expect(serve({ ...mutual(), allowedCns: ["a"], allowedHostnames: ["b"] })).rejects.toThrow(
      'AllowedCNs and AllowedHostnames are mutually exclusive (cns=["a"], hostnames=["b"])',
    );
  });

  it("closes the connection if SAN verification is on and the client's address does not match", async () => {
    const gate = await serve(mutual(), true);
    expect(await gate.dial(two)).toBe("hello");
    expect(await gate.dial(elsewhere)).toMatch(/^(closed|EOF)$/);
    await until(() => gate.rejections.length === 1);
    expect(gate.rejections[0]!.error).toBe("x509: certificate is valid for 10.1.2.3, not 127.0.0.1");
    const lenient = await serve({ ...mutual(), skipClientSanVerify: true }, true);
    expect(await lenient.dial(elsewhere)).toBe("hello");
  });

  it("rejects revoked certificates, and rereads the CRL for each handshake", async () => {
    const gate = await serve({ ...mutual(), crlFile: authority.revoke(two) });
    expect(await gate.dial(one)).toBe("hello");
    expect(await gate.dial(two)).toMatch(/^(closed|EOF)$/);
    await until(() => gate.rejections.length === 1);
    expect(gate.rejections[0]!.error).toMatch(/^transport: certificate serial [0-9a-f]+ revoked$/);
    writeFileSync(join(directory, "ca-revoked.crl"), "no list");
    expect(await gate.dial(one)).toMatch(/^(closed|EOF)$/);
    await until(() => gate.rejections.length === 2);
    expect(gate.rejections[1]!.error).toBe("x509: malformed crl");
  });

  it("exchanges keys with X25519, as Go does, even if the system prefers the much slower P-384", async () => {
    const usual = tls.DEFAULT_ECDH_CURVE;
    onTestFinished(() => void Object.assign(tls, { DEFAULT_ECDH_CURVE: usual }));
    Object.assign(tls, { DEFAULT_ECDH_CURVE: "P-384:X25519" });
    const raw = connect((await serve({ maxVersion: "TLSv1.2" })).port, "127.0.0.1");
    await once(raw, "connect");
    const socket = await new TlsDialer({ ...noTls, trustedCaFile: authority.caFile }, []).handshake(raw, "localhost");
    expect(socket.getEphemeralKeyInfo()).toMatchObject({ name: "X25519" });
    socket.destroy();
  });

  it("verifies the signature of a rejected certificate once, on either side, however often it is presented", async () => {
    const stale = authority.issue("stale", { days: -1 });
    const [asServer, asClient] = [await serve(stale), await serve(mutual())];
    const verify = vi.spyOn(X509Certificate.prototype, "verify");
    onTestFinished(() => verify.mockRestore());
    const counts: number[] = [];
    for (let round = 0; round < 3; round++) {
      expect(await asServer.dial({})).toContain("certificate has expired");
      expect(await asClient.dial(stale)).toBe("remote error: tls: expired certificate");
      counts.push(verify.mock.calls.length);
    }
    expect(counts).toEqual([1, 1, 1]);
    replacePair(stale, one);
    expect([await asServer.dial({}), await asClient.dial(stale)]).toEqual(["hello", "hello"]);
  });

  it("serves a renewed certificate from the next handshake, and none while the files are invalid", async () => {
    const pair = authority.issue("renewed");
    const gate = await serve(pair);
    expect(await gate.dial({}, "127.0.0.1")).toBe("hello");
    replacePair(pair, elsewhere);
    expect(await gate.dial({}, "127.0.0.1")).toContain("x509: certificate is valid for 10.1.2.3, not 127.0.0.1");
    writeFileSync(pair.keyFile, "no key");
    expect(await gate.dial({}, "10.1.2.3")).toBe("remote error: tls: internal error");
    expect(gate.rejections.at(-1)!.error).toBe("tls: failed to find any PEM data in key input");
    rmSync(pair.certFile);
    expect(await gate.dial({}, "10.1.2.3")).toBe("remote error: tls: internal error");
    expect(gate.rejections.at(-1)!.error).toBe(`open ${pair.certFile}: no such file or directory`);
    replacePair(pair, one);
    expect(await gate.dial({}, "127.0.0.1")).toBe("hello");
  });

  it("rereads the client certificate for each handshake too", async () => {
    const pair = authority.issue("client");
    const gate = await serve(mutual());
    const dialer = new TlsDialer({ ...noTls, ...pair, trustedCaFile: authority.caFile }, []);
    const names: (string | undefined)[] = [];
    for (const next of [pair, two]) {
      replacePair(pair, next);
      const raw = connect(gate.port, "127.0.0.1");
      await once(raw, "connect");
      const socket = await dialer.handshake(raw, "localhost");
      await once(socket, "data");
      names.push(gate.accepted.at(-1)!.commonName);
      socket.destroy();
    }
    expect(names).toEqual(["client", "two"]);
  });

  it("negotiates versions and cipher suites, or reports why it cannot", async () => {
    const only13 = await serve({ minVersion: "TLSv1.3" });
    expect(await only13.dial({ maxVersion: "TLSv1.2" })).toBe("remote error: tls: protocol version not supported");
    const suites = await serve({ maxVersion: "TLSv1.2", cipherSuites: ["TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"] });
    expect(await suites.dial({ cipherSuites: ["TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"] })).toBe("hello");
    expect(await suites.dial({ cipherSuites: ["TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"] })).toBe(
      "remote error: tls: handshake failure",
    );
    expect([...only13.rejections, ...suites.rejections].map(({ error }) => error)).toEqual([
      "tls: client offered only unsupported versions",
      "tls: no cipher suite supported by both client and server",
    ]);
  });

  it("distinguishes a plaintext client from one that disconnects", async () => {
    const gate = await serve({});
    const plain = connect(gate.port, "127.0.0.1", () => plain.write("GET /health HTTP/1.1\r\n\r\n"));
    plain.on("error", () => undefined);
    await until(() => gate.rejections.length === 1);
    const gone = connect(gate.port, "127.0.0.1", () => gone.end());
    await until(() => gate.rejections.length === 2);
    expect(gate.rejections.map(({ error }) => error)).toEqual([
      "tls: first record does not look like a TLS handshake",
      "EOF",
    ]);
    plain.destroy();
  });

  it("rejects unusable files immediately, with Go's error messages", () => {
    const dial = (info: Partial<TlsInfo>) => (): TlsDialer => new TlsDialer({ ...noTls, ...info }, []);
    expect(dial({ certFile: one.certFile })).toThrow(
      `KeyFile and CertFile must both be present[key: , cert: ${one.certFile}]`,
    );
    expect(dial({ certFile: one.certFile, keyFile: two.keyFile })).toThrow(
      "tls: private key does not match public key",
    );
    expect(dial({ certFile: one.keyFile, keyFile: one.certFile })).toThrow("PEM inputs may have been switched");
    expect(dial({ certFile: one.certFile, keyFile: one.certFile })).toThrow(
      "tls: found a certificate rather than a key in the PEM for the private key",
    );
    expect(dial({ certFile: "/none.crt", keyFile: "/none.key" })).toThrow("open /none.crt: no such file or directory");
    expect(dial({ trustedCaFile: "/none.crt" })).toThrow("open /none.crt: no such file or directory");
    expect(dial({ ...one, clientCertFile: one.certFile })).toThrow(
      "ClientKeyFile and ClientCertFile must both be present or both absent",
    );
  });
});
