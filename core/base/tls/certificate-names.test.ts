import { describe, expect, it } from "vitest";
import { type HostAddressBook, plainAddressBook } from "../platform/address-book.ts";
import { type CertificateNames, hostnameProblem } from "./certificate-names.ts";
import { cipherList, cipherSuiteProblem } from "./cipher-suites.ts";
import { DerError, TAG, der, derInteger, derTime, readDer } from "./der.ts";
import { hostProblem } from "./peer-host-names.ts";
import { revokedSerials } from "./revocation-list.ts";
import { tlsErrorText } from "./tls-errors.ts";

const names = (dnsNames: string[], ipAddresses: string[], commonName = ""): CertificateNames => ({
  dnsNames,
  ipAddresses,
  commonName,
  serial: "01",
});

describe("hostname verification, with Go's error messages", () => {
  it.each([
    [names(["localhost"], ["127.0.0.1"]), "localhost", undefined],
    [names(["localhost"], ["127.0.0.1"]), "127.0.0.1", undefined],
    [names([], ["::1"]), "[0:0::1]", undefined],
    [names(["*.example.com"], []), "m1.EXAMPLE.com.", undefined],
    [
      names(["*.example.com"], []),
      "a.b.example.com",
      "x509: certificate is valid for *.example.com, not a.b.example.com",
    ],
    [names(["a", "b"], []), "c", "x509: certificate is valid for a, b, not c"],
    [
      names(["a"], []),
      "10.0.0.1",
      "x509: cannot validate certificate for 10.0.0.1 because it doesn't contain any IP SANs",
    ],
    [
      names(["a"], ["10.0.0.2", "10.0.0.3"]),
      "10.0.0.1",
      "x509: certificate is valid for 10.0.0.2, 10.0.0.3, not 10.0.0.1",
    ],
    [names([], [], "m1"), "m1", "x509: certificate relies on legacy Common Name field, use SANs instead"],
    [names([], ["10.0.0.1"]), "m1", "x509: certificate is not valid for any names, but wanted to match m1"],
  ])("%j and %s", (certificate, host, problem) => expect(hostnameProblem(certificate, host)).toBe(problem));

  it("matches an IP address by resolving the certificate's DNS names", async () => {
    expect(await hostProblem(names([], []), "10.9.8.7")).toBeUndefined();
    expect(await hostProblem(names(["localhost"], ["10.0.0.1"]), "::ffff:127.0.0.1")).toBeUndefined();
    expect(await hostProblem(names([], ["10.0.0.1"]), "127.0.0.1")).toBe(
      "x509: certificate is valid for 10.0.0.1, not 127.0.0.1",
    );
  });

  it("in a lab, a client at 127.0.0.1 may be any lab host", async () => {
    const hosts: Record<string, string> = { "127.0.1.2": "127.0.1.2", "b.lab.test": "127.0.1.2", m3: "127.0.1.3" };
    const book: HostAddressBook = {
      ...plainAddressBook,
      resolve: ({ host, port }) => ({ host: hosts[host]!, port }),
      names: { has: (name) => name in hosts, all: () => Object.keys(hosts) },
    };
    const noDns = () => Promise.resolve({ found: false, error: undefined });
    for (const own of [names([], ["127.0.1.2"]), names(["b.lab.test"], []), names(["*.lab.test"], ["10.0.0.1"])]) {
      for (const from of ["127.0.0.1", "127.0.1.2"]) expect(await hostProblem(own, from, book)).toBeUndefined();
      expect(await hostProblem(own, "127.0.1.3", book, noDns)).toContain("127.0.1.3");
    }
    // a name that only the system resolver knows
    expect(await hostProblem(names(["localhost"], []), "127.0.0.1", book)).toBeUndefined();
    expect(await hostProblem(names([], ["10.0.0.1"]), "127.0.0.1", book)).toBe(
      "x509: certificate is valid for 10.0.0.1, not 127.0.0.1",
    );
    expect(await hostProblem(names(["other.test"], []), "127.0.0.1", book, noDns)).toBe(
      'tls: "127.0.0.1" does not match any of DNSNames ["other.test"]',
    );
  });
});

describe("DER", () => {
  it("round-trips", () => {
    const long = Buffer.alloc(300, 7);
    const [outer] = readDer(der(TAG.sequence, derInteger(Buffer.from([0, 0x80])), der(TAG.octetString, long)));
    expect(readDer(outer!.content)).toEqual([
      { tag: TAG.integer, content: Buffer.from([0, 0x80]) },
      { tag: TAG.octetString, content: long },
    ]);
    expect(derTime(new Date("2049-12-31T23:59:59Z")).subarray(2).toString()).toBe("491231235959Z");
    expect(derTime(new Date("2050-01-01T00:00:00Z")).subarray(2).toString()).toBe("20500101000000Z");
  });
  it.each(["30", "3005", "30840000ffff00", "3080", "30ff"])("%s is refused", (hex) =>
    expect(() => readDer(Buffer.from(hex, "hex"))).toThrow(DerError),
  );
  it("rejects an invalid or PEM-encoded certificate revocation list", () => {
    for (const text of ["", "0", "-----BEGIN X509 CRL-----\n", "\x30\x03\x02\x01\x01"])
      expect(() => revokedSerials(Buffer.from(text, "latin1"))).toThrow("x509: malformed crl");
  });
});

describe("cipher suites by Go's names", () => {
  it("are classified as known, unknown, or too weak for the TLS library", () => {
    expect(
      cipherSuiteProblem([
        "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
        "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305",
        "TLS_AES_128_GCM_SHA256",
      ]),
    ).toBeUndefined();
    expect(cipherSuiteProblem(["not_existing"])).toBe('unexpected TLS cipher suite "not_existing"');
    expect(cipherSuiteProblem(["TLS_ECDHE_RSA_WITH_RC4_128_SHA"])).toContain("too weak");
  });
  it("are converted to the library's cipher list, which always has all TLS 1.3 suites", () => {
    expect(cipherList(["TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384"])).toBe(
      "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256:ECDHE-RSA-AES256-GCM-SHA384",
    );
    expect(cipherSuiteProblem([])).toBeUndefined();
    expect(cipherList([])).toContain("ECDHE-ECDSA-CHACHA20-POLY1305");
  });
});

describe("TLS library errors as Go's error messages", () => {
  it.each([
    [
      { code: "ERR_SSL_SSLV3_ALERT_BAD_CERTIFICATE", message: "...:SSL alert number 42" },
      "remote error: tls: bad certificate",
    ],
    [
      { code: "ERR_SSL_TLSV1_ALERT_UNKNOWN_CA", message: "...:SSL alert number 48" },
      "remote error: tls: unknown certificate authority",
    ],
    [
      { code: "ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED", message: "...:SSL alert number 116" },
      "remote error: tls: certificate required",
    ],
    [
      { code: "ERR_SSL_WRONG_VERSION_NUMBER", message: "wrong version number" },
      "tls: first record does not look like a TLS handshake",
    ],
    [{ code: "ECONNRESET", message: "socket hang up" }, "EOF"],
    [{ code: "ECONNREFUSED", message: "connect ECONNREFUSED" }, undefined],
  ])("%j", ({ code, message }, words) => expect(tlsErrorText(Object.assign(new Error(message), { code }))).toBe(words));
});
