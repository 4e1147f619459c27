/**
 * Compares the hosts' cfssl with the real one. The same commands give the same output and exit codes. Certificates,
 * CSRs and CRLs match value by value, except for keys, serial numbers and signatures. Each side also uses the CAs and
 * CSRs that the other has created.
 */
import { X509Certificate, createHash, createPrivateKey } from "node:crypto";
import { mkdtempSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServer } from "node:tls";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { TAG, readDer } from "../../core/base/tls/der.ts";
import { revokedSerials } from "../../core/base/tls/revocation-list.ts";
import { hasOpenssl, needsOpenssl } from "../../core/base/tls/testing/test-ca.ts";
import { readPair } from "../../core/base/tls/tls-info.ts";
import { cfssljson } from "../../core/userland/tools/cfssl/cfssljson.ts";
import { cfssl } from "../../core/userland/tools/cfssl/index.ts";
import { isBuilt, realCfssl } from "../peers/go-programs.ts";
import { outcomeOf, run } from "../peers/harness/run.ts";
import { runInDirectory } from "./run-in-directory.ts";

interface Said {
  readonly out: string;
  readonly err: string;
  readonly code: number | null;
}

const OURS = { cfssl, cfssljson };
const PASSWORD = "a secret";
let top: string;
let env: Record<string, string>;

/** @param line starts with the program name. @param input stdin; empty by default */
type Side = (line: string, input?: string, directory?: string) => Promise<Said>;

const ours: Side = async (line, input = "", directory = top) => {
  const [name, ...words] = line.split(" ");
  const stdin = (async function* () {
    yield await Promise.resolve(Buffer.from(input));
  })();
  const { out, err, code } = await runInDirectory(OURS[name as keyof typeof OURS], words, { directory, env, stdin });
  return { out: out.toString(), err, code };
};

const real: Side = async (line, input = "", directory = top) => {
  const [name, ...words] = line.split(" ");
  const { stdout, stderr, code } = await outcomeOf(join(realCfssl.directory, name!), words, {
    cwd: directory,
    env,
    input,
  });
  return { out: stdout, err: stderr, code };
};

const bytesOf = (pem: string): Buffer => Buffer.from(pem.replace(/-----.*-----|^.*: .*$/gm, ""), "base64");

/** Lists all DER values, one per line. Times are collected in `times`; random values are replaced by placeholders. */
function valuesOf(bytes: Buffer, times: number[], keyIds: Set<string> = new Set(), depth = 0): string[] {
  return readDer(bytes).flatMap(({ tag, content }) => {
    const line = (text: string): string => `${" ".repeat(depth)}${tag.toString(16)} ${text}`;
    if ((tag & 0x20) !== 0) return [line(""), ...valuesOf(content, times, keyIds, depth + 1)];
    if (tag === TAG.utcTime || tag === TAG.generalizedTime) {
      const digits = (tag === TAG.utcTime ? "20" : "") + content.toString();
      times.push(Date.parse(digits.replace(/^(....)(..)(..)(..)(..)/, "$1-$2-$3T$4:$5:")));
      return [line("TIME")];
    }
    if (tag === TAG.bitString) {
      keyIds.add(createHash("sha1").update(content.subarray(1)).digest("hex"));
      return [line(depth === 1 ? "SIGNATURE" : `KEY OF ${content.length}`)];
    }
    if (tag === TAG.integer && depth === 2 && content.length > 4)
      return [line(content.length > 8 ? "LONG SERIAL" : "SERIAL")];
    return [line([...keyIds].reduce((text, id) => text.replace(id, "ITS OWN KEY"), content.toString("hex")))];
  });
}

/** Normalizes a result: removes random and time-dependent values, and usage texts, which are worded differently. */
function steady({ out, err, code }: Said, times: number[]): object {
  const stderr = err
    .replace(/^\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d /gm, "TIME ")
    .replace(/serial number \d+/, "serial number N")
    .replace(/^(\t+cfssl|Usage)[^]*/m, "USAGE")
    // The real cfssl prints no newline after this message.
    .replace(/^(Failed to load config file.*)\n/, "$1");
  if (/^MI[\w+/=]+\n$/.test(out)) return { code, stderr, list: valuesOf(Buffer.from(out, "base64"), times) };
  if (!out.startsWith('{"c')) return { code, stderr, out };
  const parts = Object.entries(JSON.parse(out) as Record<string, string>);
  return {
    code,
    stderr,
    parts: parts.map(([name, pem]) => [name, pem.split("\n")[0], name === "key" ? "" : valuesOf(bytesOf(pem), times)]),
  };
}

/** Runs a command on both sides and compares the results. @returns our result */
async function same(line: string, input?: unknown): Promise<Said> {
  const text = typeof input === "string" ? input : JSON.stringify(input);
  const began = Date.now();
  const [wanted, came] = [await real(line, text), await ours(line, text)];
  const [wantedTimes, times]: [number[], number[]] = [[], []];
  expect(steady(came, times)).toEqual(steady(wanted, wantedTimes));
  // Validity starts at a whole minute, and the minute may have changed between the two runs.
  for (const [at, time] of times.entries())
    expect(Math.abs(time - wantedTimes[at]!)).toBeLessThanOrEqual(Date.now() - began + 60_000);
  return came;
}

const textOf = (name: string): string => readFileSync(join(top, name), "utf8");
const partsOf = ({ out }: Said): Readonly<Record<"cert" | "csr" | "key", string>> =>
  JSON.parse(out) as Record<"cert" | "csr" | "key", string>;

const MEMBER = {
  CN: "m1",
  hosts: ["10.0.0.1", "m1", "::1", "localhost"],
  names: [{ C: "DE", L: "Berlin", O: "system:masters", OU: "etcd", ST: "BE" }],
};
const profile = (more: object): object => ({
  expiry: "87600h",
  usages: ["signing", "key encipherment", "server auth", "client auth"],
  ...more,
});
const AUTHORITY = { usages: ["cert sign", "crl sign"], ca_constraint: { is_ca: true } };

const PROFILES = {
  peer: profile({}),
  client: profile({ usages: ["client auth", "no such usage"], expiry: "1h30m", backdate: "48h" }),
  late: profile({ expiry: "876000h" }),
  past: profile({ not_before: "2020-01-01T00:00:00Z", not_after: "2021-01-01T01:00:00+01:00" }),
  ending: profile({ not_after: "2040-06-01T00:00:00.5Z" }),
  linked: profile({
    crl_url: "http://ca/list",
    ocsp_url: "http://ca/ocsp",
    issuer_urls: ["http://ca/a", "http://ca/b"],
    ocsp_no_check: true,
  }),
  ruled: profile({
    policies: [
      { id: "2.23.140.1.2.1" },
      {
        ID: "1.2.3.4",
        Qualifiers: [
          { type: "id-qt-cps", value: "http://ca/rules" },
          { type: "id-qt-unotice", value: "für Übungen" },
        ],
      },
    ],
    ocsp_no_check: true,
    lint_error_level: "reserved",
  }),
  copying: profile({ copy_extensions: true }),
  all: profile({
    usages: [
      "any",
      "code signing",
      "s/mime",
      "timestamping",
      "microsoft sgc",
      "netscape sgc",
      "key agreement",
      "decipher only",
    ],
  }),
  authority: profile(AUTHORITY),
  last: profile({ ...AUTHORITY, ca_constraint: { is_ca: true, max_path_len: 0, max_path_len_zero: true } }),
  deep: profile({ ...AUTHORITY, ca_constraint: { is_ca: true, max_path_len: 2 } }),
};

/** Valid and invalid contents of a CSR file. */
const REQUESTS: readonly unknown[] = [
  MEMBER,
  {},
  { hosts: ["m1"] },
  { CN: "ca", hosts: ["m1"] },
  { CN: "client", hosts: [""] },
  {
    CN: "x",
    hosts: [
      "*.example.com",
      "ann@example.com",
      "spiffe://cluster/etcd",
      "https://10.0.0.1:2379",
      "m1:2379",
      "10.0.0.1:2379",
      "10.0.0.0/24",
    ],
  },
  {
    CN: "x",
    hosts: [" 10.0.0.1", "010.0.0.1", "::ffff:10.0.0.1", "fe80::1%eth0", "[::1]", "m1", "m1", "${IP}", "/a/b"],
  },
  { CN: "system:node:m1", names: [{ O: "b" }, { O: "a", OU: "x & y" }, { O: "*" }] },
  { CN: "证书", names: [{ C: "中国", ST: "北京", L: "", O: "k8s_1" }] },
  { CN: "x", serialnumber: "7", names: [{ E: "ann@example.com", OID: { "1.2.3.4": "more" } }] },
  { CN: "x", names: [{ OID: { "2.5.4.3": "another" } }] },
  { CN: "x", names: [{ OID: { "1.x": "more" } }] },
  {
    cn: "small",
    Hosts: ["m1"],
    Names: [{ c: "DE", ou: "etcd", Street: "passed over" }],
    KEY: { Algo: "ecdsa", Size: 384 },
    unknown: 1,
  },
  { CN: null, hosts: null, names: [null, { O: "a" }], key: null, ca: null },
  { names: [{ O: "a" }, { O: " " }] },
  ...[
    { size: 521 },
    { algo: "ed25519" },
    { algo: "rsa" },
    { algo: "RSA", size: 2048 },
    { size: 2048 },
    { algo: "rsa", size: 9000 },
  ].map((key) => ({
    CN: "x",
    key,
  })),
  ...[
    {},
    { expiry: "876000h", backdate: "24h" },
    { pathlen: 2 },
    { pathlenzero: true },
    { pathlen: 1, pathlenzero: true },
  ].map((ca) => ({ ...MEMBER, ca })),
  ...[{ expiry: "10y" }, { expiry: 10 }, { backdate: "x" }, { pathlenzero: "yes" }].map((ca) => ({ CN: "x", ca })),
  { ...MEMBER, extensions: [{ id: [1, 2, 3, 4], critical: true, value: "BQA=" }] },
  { ...MEMBER, extensions: [{ Id: [2, 5, 29, 17], Value: "MAOCAWE=" }] },
  { CN: "x", crl_url: "http://ca/list" },
  ...[
    { hosts: "m1" },
    { hosts: [1] },
    { CN: true },
    { names: { O: "a" } },
    { names: ["a"] },
    { names: [{ C: 1 }] },
    { key: "rsa" },
    [],
  ],
  ...[{ size: "2048" }, { size: 2.5 }].map((key) => ({ key })),
  ...["", "null", '{"CN": "x",}', '{"CN": "x"} {}', '{"CN": "x" # why\n}', "\uFEFF{}", '{"CN": “x”}', '{"CN": "x"'],
];

const POLICIES: readonly unknown[] = [
  ...[{}, [], "{", { signing: [] }, { signing: {} }, { Signing: { Default: profile({}) } }],
  ...[
    {},
    { expiry: "1h" },
    { expiry: "0s" },
    { expiry: 5 },
    profile({ expiry: "1y" }),
    profile({ backdate: "1d" }),
  ].map((one) => ({
    signing: { default: one },
  })),
  ...[
    null,
    "peer",
    { usages: ["signing"] },
    profile({ usages: [] }),
    profile({ usages: ["serverAuth"] }),
    profile({ usages: "signing" }),
    profile({ expiry: "0s" }),
    profile({ policies: [{ id: "1.2.3", qualifiers: [{ type: "other" }] }] }),
    profile({ not_after: "2030-01-01" }),
    profile({ not_after: 2030 }),
    profile({ ca_constraint: { is_ca: "true" } }),
  ].map((peer) => ({ signing: { profiles: { peer } } })),
  {
    signing: {
      default: { expiry: "1h", crl_url: "http://ca/list", issuer_urls: ["http://ca/a"] },
      profiles: { peer: profile({}) },
    },
  },
];

const BY_CA = "-ca=ca.pem -ca-key=ca-key.pem";

describe.skipIf(!isBuilt(realCfssl) || !hasOpenssl)(
  `cfssl matches the real one (needs cfssl: npm run real-etcd; ${needsOpenssl})`,
  () => {
    beforeAll(async () => {
      top = mkdtempSync(join(tmpdir(), "cfssl-"));
      env = {};
      const make = async (side: Side, name: string, line: string, request: object): Promise<void> => {
        const { out, err } = await side(`cfssl ${line} -`, JSON.stringify(request));
        expect((await side(`cfssljson -bare ${name}`, out)).code, err).toBe(0);
      };
      writeFileSync(
        join(top, "config.json"),
        JSON.stringify({ signing: { default: { expiry: "168h" }, profiles: PROFILES } }),
      );
      writeFileSync(join(top, "subject.json"), JSON.stringify({ CN: "other", names: [{ O: "others" }] }));
      await make(real, "ca", "gencert -initca", { CN: "ca" });
      await make(ours, "own", "gencert -initca", {
        CN: "own",
        names: [{ O: "b" }, { O: "a" }],
        hosts: ["10.0.0.9"],
        key: { algo: "rsa", size: 2048 },
        ca: { pathlen: 1 },
      });
      await make(real, "leaves", "gencert -initca", {
        CN: "leaves",
        key: { algo: "ed25519" },
        ca: { pathlenzero: true, expiry: "100h" },
      });
      await make(real, "m1", `gencert ${BY_CA}`, MEMBER);
      await make(ours, "m2", "genkey", { ...MEMBER, CN: "m2", key: { algo: "ed25519" } });
      const openssl = (line: string): Promise<unknown> => run("openssl", line.split(" "), { cwd: top });
      await openssl("ecparam -genkey -name secp384r1 -out ec.key");
      await openssl(
        "req -new -key ec.key -subj /CN=m3/O=b/O=a/DC=lab/emailAddress=a@b.c -addext subjectAltName=IP:10.0.0.3,DNS:m3 -addext nsComment=hi -out m3.csr",
      );
      await openssl("req -x509 -key ec.key -subj /CN=plain/O=etcd -days 30 -out plain.pem");
      await openssl("pkey -in ca-key.pem -out pkcs8.key");
      await run(
        "openssl",
        ["ec", "-in", "ca-key.pem", "-aes256", "-passout", `pass:${PASSWORD}`, "-out", "locked.key"],
        { cwd: top },
      );
      writeFileSync(join(top, "chain.pem"), textOf("m1.pem") + textOf("ca.pem"));
      writeFileSync(join(top, "windows.pem"), `subject=ca\n${textOf("ca.pem")}\n`.replaceAll("\n", "\r\n"));
      const forged = bytesOf(textOf("m1.csr"));
      forged.write("Bremen", forged.indexOf("Berlin"));
      writeFileSync(
        join(top, "forged.csr"),
        `-----BEGIN CERTIFICATE REQUEST-----\n${forged.toString("base64")}\n-----END CERTIFICATE REQUEST-----\n`,
      );
      env = { CA: textOf("ca.pem"), KEY: textOf("ca-key.pem") };
    });
    afterAll(() => rmSync(top, { recursive: true, force: true }));

    it.each(REQUESTS.map((request) => [request]))("a request of %j", async (request) => {
      for (const line of ["gencert -initca", `gencert ${BY_CA}`, "genkey", "selfsign m1"])
        await same(`cfssl ${line} -`, request);
    });

    it.each(POLICIES.map((policy) => [policy]))("a policy of %j", async (policy) => {
      writeFileSync(join(top, "policy.json"), typeof policy === "string" ? policy : JSON.stringify(policy));
      await same(`cfssl gencert ${BY_CA} -config policy.json -profile peer -`, MEMBER);
    });

    it.each([...Object.keys(PROFILES), "misspelt"])("the profile %s", async (name) => {
      const chosen = `-config=config.json -profile=${name}`;
      await same(`cfssl gencert ${BY_CA} ${chosen} -`, MEMBER);
      await same(`cfssl selfsign ${chosen} m1 -`, MEMBER);
      for (const request of ["m3.csr", "own.csr"]) await same(`cfssl sign ${BY_CA} ${chosen} ${request}`);
    });

    it.each([
      ...[
        "-hostname=a,10.0.0.2",
        "-hostname=a,,b",
        "--cn other",
        "-crl http://ca/list",
        "-loglevel=2",
        "-loglevel 5",
        "-label x",
        "-initca=false",
      ].map((more) => `gencert ${BY_CA} ${more} -`),
      ...[
        "-hostname=a,10.0.0.2",
        "-cn other",
        "-ca-key own-key.pem",
        "-ca-key none.pem",
        "-config config.json -profile peer",
      ].map((more) => `gencert -initca ${more} -`),
      ...[
        "own.pem own-key.pem",
        "leaves.pem leaves-key.pem",
        "plain.pem ec.key",
        "ca.pem pkcs8.key",
        "windows.pem ca-key.pem",
        "env:CA env:KEY",
      ]
        .concat(
          "file:ca.pem file:ca-key.pem",
          "m1.pem m1-key.pem",
          "ca.pem m1-key.pem",
          "ca.pem own-key.pem",
          "ca.pem locked.key",
          "ca-key.pem ca.pem",
        )
        .concat(
          "none.pem ca-key.pem",
          "ca.pem none.pem",
          "chain.pem m1-key.pem",
          "ca.pem ca.pem",
          "ca.pem config.json",
          "env:NONE env:KEY",
          "c:ca.pem a",
          "a:b:c a",
          ". .",
        )
        .flatMap((pair) =>
          ["gencert", "gencert -renewca"].map((command) => `${command} -ca ${pair.replace(" ", " -ca-key ")} -`),
        ),
      ...[
        "",
        "-ca ca.pem ",
        "-config config.json ",
        "-config config.json -ca-key ca-key.pem ",
        "-config none.json ",
      ].flatMap((some) => [`gencert ${some}-`, `sign ${some}m1.csr`]),
      ...[
        "m1.csr",
        "m2.csr",
        "-csr m3.csr",
        "-hostname a,::2 m3.csr",
        "m3.csr subject.json",
        "m1.csr none.json",
        "m1.csr a b",
        "forged.csr",
        "m1.pem",
        "-",
        "none.csr",
      ].map((more) => `sign ${BY_CA} ${more}`),
      ...["own", "leaves"].flatMap((name) =>
        ["ca.csr", "own.csr", "leaves.csr"].map(
          (request) => `sign -ca ${name}.pem -ca-key ${name}-key.pem -config config.json -profile authority ${request}`,
        ),
      ),
      ...[
        "-key m1-key.pem -",
        "-key ec.key -hostname a -",
        "-key m1-key.pem -cert m1.pem",
        "-key own-key.pem -cert own.pem",
        "-key ec.key -cert m1.pem x",
        "-",
      ].map((more) => `gencsr ${more}`),
      ...[
        "genkey -initca -",
        "genkey",
        "genkey a b",
        "genkey none.json",
        "genkey .",
        "selfsign -",
        "selfsign -hostname a -",
        "selfsign a b c",
      ],
      ...[
        `gencert - ${BY_CA}`,
        "gencert -x",
        "gencert -ca",
        "gencert ---ca",
        "gencert -initca=yes -",
        "gencert -loglevel=x",
        "gencert -h",
        "-h",
        "-x",
        "create",
      ],
      ...["print-defaults config", "print-defaults csr", "print-defaults"],
    ])("cfssl %s", async (line) => void (await same(`cfssl ${line}`, MEMBER)));

    it("signs a valid certificate with an encrypted CA key", async () => {
      env["CFSSL_CA_PK_PASSWORD"] = PASSWORD;
      const { cert, key } = partsOf(await same("cfssl gencert -ca ca.pem -ca-key locked.key -", MEMBER));
      delete env["CFSSL_CA_PK_PASSWORD"];
      const certificate = new X509Certificate(cert);
      expect(certificate.verify(new X509Certificate(textOf("ca.pem")).publicKey)).toBe(true);
      expect(certificate.checkPrivateKey(createPrivateKey(key))).toBe(true);
    });

    it("renews a CA so that its certificates stay valid", async () => {
      writeFileSync(join(top, "renewed.pem"), partsOf(await ours(`cfssl gencert -renewca ${BY_CA}`)).cert);
      expect((await run("openssl", ["verify", "-CAfile", "renewed.pem", "m1.pem"], { cwd: top })).stdout).toBe(
        "m1.pem: OK\n",
      );
    });

    it("writes Ed25519 keys with cfssl's own PEM label, which a member reads as Go does", () => {
      expect(textOf("leaves-key.pem")).toContain("BEGIN Ed25519 PRIVATE KEY");
      expect(
        createPrivateKey(readPair(join(top, "leaves.pem"), join(top, "leaves-key.pem")).key).asymmetricKeyType,
      ).toBe("ed25519");
    });

    it("generates a CRL that etcd's --client-crl-file accepts", async () => {
      const { serialNumber } = new X509Certificate(textOf("m1.pem"));
      const serials = `${BigInt(`0x${serialNumber}`)}\n\n255\n`;
      const list = Buffer.from((await same("cfssl gencrl - ca.pem ca-key.pem", serials)).out, "base64");
      expect([...revokedSerials(list)]).toEqual([serialNumber.toLowerCase(), "ff"]);
      writeFileSync(join(top, "list.der"), list);
      expect(
        (await run("openssl", "crl -inform der -in list.der -CAfile ca.pem -noout".split(" "), { cwd: top })).stderr,
      ).toBe("verify OK\n");
      for (const rest of [
        "own.pem own-key.pem 3600",
        "plain.pem ec.key",
        "ca.pem ca-key.pem 1h",
        "ca.pem",
        "none.pem ca-key.pem",
        "ca.pem ca.pem",
      ])
        await same(`cfssl gencrl - ${rest}`, "1\n");
      await same("cfssl gencrl - own.pem own-key.pem");
    });

    it("rejects a non-decimal serial number, where the real one revokes its leading digits", async () => {
      expect(await ours("cfssl gencrl - ca.pem ca-key.pem", "7F3A\n")).toEqual({
        code: 1,
        out: "",
        err: '"7F3A" is not a serial number: write it in decimal, as certinfo prints it\n',
      });
    });

    it("rejects a non-ASCII host name, on which the real one panics", async () => {
      const [wanted, came] = await Promise.all(
        [real, ours].map((side) => side("cfssl genkey -", '{"hosts": ["bücher.example"]}')),
      );
      const why = 'failed to generate a CSR: x509: "bücher.example" cannot be encoded as an IA5String\n';
      expect(wanted!.err).toContain(why);
      expect(wanted!.err).toContain("\npanic: ");
      expect(came).toMatchObject({ code: 1, out: "", err: expect.stringContaining(why) as string });
    });

    it("prints the contents of a certificate or a CSR", async () => {
      for (const file of [
        "ca.pem",
        "own.pem",
        "leaves.pem",
        "m1.pem",
        "plain.pem",
        "windows.pem",
        "chain.pem",
        "m1.csr",
        "config.json",
        "none.pem",
      ])
        await same(`cfssl certinfo -cert ${file}`);
      await same(
        "cfssl certinfo -cert -",
        partsOf(await real(`cfssl gencert ${BY_CA} -`, JSON.stringify({ CN: "<a&b>", hosts: ["a, DNS:b", "::1"] })))
          .cert,
      );
      for (const line of ["cfssl certinfo", "cfssl certinfo -csr config.json"]) await same(line);
      for (const file of ["m1.csr", "m2.csr", "m3.csr", "own.csr"]) {
        const [wanted, came] = await Promise.all(
          [real, ours].map(async (side) => JSON.parse((await side(`cfssl certinfo -csr ${file}`)).out) as object),
        );
        expect(wanted).toMatchObject(came!);
        expect(Object.keys(wanted!).filter((name) => !(name in came!))).toEqual([
          "RawTBSCertificateRequest",
          "RawSignatureAlgorithm",
          "PublicKey",
          "Attributes",
          "URIs",
        ]);
      }
    });

    it("prints the certificate that a server presents", async () => {
      const server = createServer({ cert: textOf("m1.pem"), key: textOf("m1-key.pem") });
      await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
      const line = `cfssl certinfo -domain 127.0.0.1:${(server.address() as AddressInfo).port}`;
      try {
        expect((await same(line)).out).toContain('"common_name": "m1"');
      } finally {
        await new Promise((resolve) => server.close(resolve));
      }
    });

    it.each([
      ["-bare a", { cert: "c", key: "k", csr: "r" }],
      ["-bare", { certificate: "c", private_key: "k", certificate_request: "r" }],
      ["-bare a -", { cert: "", certificate: "c", key: "k" }],
      ["-bare -stdout", { cert: "c", key: "k" }],
      ["a -bare", { cert: "c" }],
      ["a", { success: true, result: { cert: "c" } }],
      ["a", { success: false, errors: [{ message: "no" }] }],
      ["-bare none/a", { cert: "c" }],
      ["-bare -f none.json a", {}],
      ["-bare a", ""],
      ["-bare a", "null"],
      ["-bare a", []],
      ["a", []],
      ["-bare a", "2026/12/30 10:00:00 [INFO] received CSR"],
      ["-x", {}],
    ])("cfssljson %s of %j", async (line, input) => {
      const made: object[] = [];
      for (const side of [real, ours]) {
        const directory = mkdtempSync(join(top, "written-"));
        const { out, err, code } = await side(
          `cfssljson ${line}`,
          typeof input === "string" ? input : JSON.stringify(input),
          directory,
        );
        const files = readdirSync(directory).map((name) => [
          name,
          statSync(join(directory, name)).mode,
          readFileSync(join(directory, name), "utf8"),
        ]);
        made.push({ said: steady({ out, err, code }, []), files });
      }
      expect(made[1]).toEqual(made[0]);
    });
  },
);
