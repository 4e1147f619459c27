/**
 * Compares the hosts' openssl with the real one. The same commands, run in two directories, give the same output, exit
 * codes, files and modes, except for keys, serial numbers and times. Each side can read the other's files.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect, createServer } from "node:tls";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { plainAddressBook } from "../../core/base/platform/address-book.ts";
import { hasOpenssl, needsOpenssl } from "../../core/base/tls/testing/test-ca.ts";
import { openssl } from "../../core/userland/tools/openssl/index.ts";
import { scenario } from "../scenario.ts";

interface Said {
  readonly out: string;
  readonly err: string;
  readonly code: number;
}

const wordsOf = (line: string): string[] =>
  (line.match(/(?:"[^"]*"|[^\s"])+/g) ?? []).map((word) => word.replaceAll('"', ""));

async function ours(directory: string, line: string, input = ""): Promise<Said> {
  const output = { out: "", err: "" };
  const stream = (name: "out" | "err") => ({
    isTerminal: false,
    write: (data: Buffer | string) => void (output[name] += data.toString("latin1")),
  });
  const code = await openssl({
    argv: wordsOf(line),
    env: {},
    cwd: directory,
    stdin: (async function* () {
      if (input !== "") yield Buffer.from(input);
    })(),
    stdinIsTerminal: false,
    stdout: stream("out"),
    stderr: stream("err"),
    path: (name) => join(directory, name),
    addressBook: plainAddressBook,
    signal: new AbortController().signal,
  });
  return { ...output, code };
}

function real(directory: string, line: string, input = ""): Said {
  const ran = spawnSync("openssl", wordsOf(line), { cwd: directory, input, encoding: "latin1" });
  return { out: ran.stdout, err: ran.stderr, code: ran.status ?? -1 };
}

/** Removes random and time-dependent values, openssl's error stack and its progress output. */
function steady(text: string): string {
  return text
    .replace(/^(?:[\dA-F]+:)?error:.*\n/gm, "")
    .replace(/^[.+*]+\n/gm, "")
    .replace(/(-----BEGIN [A-Z ]+-----\n)[^-]+/g, "$1")
    .replace(/[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d \d{4} GMT/g, "TIME")
    .replace(/^( *)(?:[\da-f]{2}:)+(?:[\da-f]{2})?\n(?:\1(?:[\da-f]{2}:)*(?:[\da-f]{2})?\n)*/gm, "$1BYTES\n")
    .replace(/(?:[\dA-F]{2}:){19}[\dA-F]{2}/g, "NUMBER")
    .replace(/^(?:( *serial[:=])|(Modulus=))[\dA-F:]+$/gm, "$1$2NUMBER");
}

/** Lists each file's mode, name and first PEM label. */
const filesOf = (directory: string): string[] =>
  readdirSync(directory)
    .sort()
    .map((name) => {
      const [block = ""] = /-----BEGIN [A-Z ]+/.exec(readFileSync(join(directory, name), "latin1")) ?? [];
      return `${(statSync(join(directory, name)).mode & 0o777).toString(8)} ${name} ${block}`;
    });

const CONFIG = `host = a
[ req ]
default_bits = 2048
prompt = no
default_md = sha256
req_extensions = v3_req
distinguished_name = req_distinguished_name

[ req_distinguished_name ]
C = DE
ST = Berlin
O = "Acme, Inc."   # in quotes
OU = etcd
CN = m1

[ v3_req ]
basicConstraints = CA:FALSE
keyUsage = nonRepudiation, digitalSignature, keyEncipherment
extendedKeyUsage = serverAuth, clientAuth
subjectAltName = @alt_names

[ alt_names ]
DNS.1 = m1
DNS.2 = localhost
IP.1 = 127.0.0.1
IP.2 = ::1

[ v3_ca ]
subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid:always,issuer
basicConstraints = critical, CA:TRUE, pathlen:0
keyUsage = critical, digitalSignature, cRLSign, keyCertSign

[ node-0 ]
distinguished_name = node-0_distinguished_name
prompt = no
req_extensions = node-0_req_extensions

[ node-0_distinguished_name ]
CN = system:node:node-0
O = system:nodes

[ node-0_req_extensions ]
basicConstraints = CA:FALSE
extendedKeyUsage = clientAuth, serverAuth
keyUsage = critical, digitalSignature, keyEncipherment
nsCertType = client
nsComment = "Node-0 Certificate"
subjectAltName = DNS:node-0, IP:127.0.0.1
subjectKeyIdentifier = hash

[ v3_client ]
extendedKeyUsage = clientAuth
keyUsage = digitalSignature

[ v3_full ]
authorityKeyIdentifier=keyid,issuer:always
basicConstraints=CA:FALSE
keyUsage=keyEncipherment,dataEncipherment
extendedKeyUsage=serverAuth,clientAuth,codeSigning
subjectAltName=DNS:$host,email:a@b.c,URI:http://x.y/
nsCertType=server
nsComment="made by hand"
`;

/** Commands, in order. In a pair, the second element is the command's stdin. */
const LINES: readonly (string | readonly [line: string, input: string])[] = [
  // keys
  "genrsa -out rsa.key 2048",
  "genrsa -traditional -out old.key",
  "genrsa -aes256 -passout pass:secret -out locked.key 2048",
  "genrsa abc",
  "ecparam -name prime256v1 -genkey -noout -out ec.key",
  "ecparam -name secp384r1 -genkey",
  "ecparam -name nonsense -genkey",
  "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out ec8.key",
  "genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:2048 -out rsa8.key",
  "genpkey -algorithm ED25519 -out ed.key",
  "genpkey -algorithm EC",
  "genpkey",
  "rsa -in rsa.key -check -noout",
  "rsa -in rsa.key -noout -modulus",
  "rsa -in rsa.key -noout -text",
  "rsa -in rsa.key -pubout -out rsa.pub",
  "rsa -in rsa.key -traditional -out old2.key",
  "rsa -in locked.key -passin pass:secret -out open.key",
  "rsa -in locked.key -passin pass:wrong -noout",
  "rsa -in ec.key",
  "rsa -in missing.key",
  "pkey -in ec.key",
  "pkey -in ed.key -text",
  "pkey -in ec.key -noout -text -check",
  "pkey -in ec.key -pubout -out ec.pub",
  "pkey -pubin -in ec.pub -noout -text",
  "pkey -in steady.cnf",
  "ec -in ec8.key -text",
  "ec -in ec8.key -check -noout",
  "ec -in ec8.key -pubout",
  // a CA, and a CSR from a configuration file
  'req -x509 -new -nodes -key rsa.key -subj "/O=etcd/CN=etcd-ca" -days 3650 -out ca.crt',
  "x509 -in ca.crt -noout -text",
  "req -new -key ec.key -config steady.cnf -out m1.csr",
  "req -in m1.csr -noout -text -verify -subject",
  "x509 -req -in m1.csr -CA ca.crt -CAkey rsa.key -CAcreateserial -out m1.crt -days 365 -sha256 -extfile steady.cnf -extensions v3_req",
  "x509 -in m1.crt -noout -text",
  "x509 -req -in m1.csr -CA ca.crt -CAkey rsa.key -out full.crt -extfile steady.cnf -extensions v3_full",
  "x509 -in full.crt -noout -text -certopt no_pubkey,no_sigdump",
  "x509 -req -in m1.csr -CA ca.crt -CAkey rsa.key -set_serial 0x1234 -out bare.crt",
  "x509 -in bare.crt -noout -text -serial -certopt no_pubkey,no_sigdump",
  "x509 -req -in m1.csr -CA ca.crt -CAkey rsa.key -copy_extensions copy -out copied.crt",
  "x509 -in copied.crt -noout -text -certopt no_pubkey,no_sigdump",
  "x509 -req -in m1.csr -signkey ec.key -out self.crt",
  "x509 -in self.crt -noout -subject -issuer -dates -pubkey -modulus",
  "x509 -in m1.crt -noout -ext subjectAltName -checkhost m1 -checkip 10.0.0.1",
  "x509 -in m1.crt -outform der -out m1.der",
  "x509 -in m1.der -inform der -noout -subject",
  "x509 -in m1.crt -noout -subject -issuer -nameopt RFC2253",
  "x509 -in m1.crt -noout -subject -nameopt compat -hash -issuer_hash",
  "genrsa -out missing/ca.key",
  "pkey -in rsa.key -out missing/ca.key",
  "x509 -in ca.crt -out missing/ca.crt",
  // "Kubernetes The Hard Way": a section of the configuration for each certificate
  "req -new -key ec8.key -sha256 -config steady.cnf -section node-0 -out node-0.csr",
  "x509 -req -days 3653 -in node-0.csr -copy_extensions copyall -sha256 -CA ca.crt -CAkey rsa.key -CAcreateserial -out node-0.crt",
  "x509 -in node-0.crt -noout -text -certopt no_pubkey,no_sigdump",
  // the public key by which kubeadm identifies a CA
  "x509 -pubkey -in ca.crt -out ca.pub",
  "rsa -pubin -in ca.pub -outform der -out ca.der",
  "pkey -pubin -in ca.der -noout -text",
  "pkey -pubin -in ca.pub -out ca2.pub",
  "rsa -in rsa.key -noout -modulus -out modulus",
  "ec -in ec.key -noout -text -out ec.txt",
  "pkey -in ec.key -outform der -out ec.der",
  "ec -in ec.der -noout -text",
  // an intermediate CA, with its key and CSR from one command
  'req -newkey rsa:2048 -nodes -keyout sub.key -subj "/CN=sub" -out sub.csr',
  "x509 -req -in sub.csr -CA ca.crt -CAkey rsa.key -out sub.crt -extfile steady.cnf -extensions v3_ca",
  "x509 -req -in m1.csr -CA sub.crt -CAkey sub.key -out below.crt -extfile steady.cnf -extensions v3_req",
  'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout own.key -out own.crt -subj "/CN=own" -addext "subjectAltName=DNS:own,IP:127.0.0.1"',
  "x509 -in own.crt -noout -text -certopt no_pubkey,no_sigdump",
  'req -new -key ec.key -subj "/O=a+OU=b/CN=x\\/y/nonsense=1/L=" -addext keyUsage=critical,digitalSignature -noout -text -reqopt no_pubkey,no_sigdump',
  "req -x509 -new -key ec.key -config steady.cnf -extensions v3_ca -noout -text -reqopt no_pubkey,no_sigdump",
  // errors
  "req -new -key missing.key -subj /CN=a",
  "req -new -key ec.key -subj CN=a",
  "req -new -key ec.key -subj /C=Germany",
  "req -new -key ec.key -config missing.cnf",
  "req -new -key ec.key -config steady.cnf -reqexts nonsense",
  "req -new -key ec.key -subj /CN=a -addext nonsense=1",
  "req -new -key ec.key -subj /CN=a -addext subjectAltName=IP:1.2.3",
  "req -new -key ec.key -config steady.cnf -reqexts v3_full",
  "req -x509 -new -key ec.key -subj /CN=a -set_serial nonsense",
  "req -in ca.crt",
  "req -in missing.csr",
  "req -nonsense",
  "x509 -req -in m1.csr",
  "x509 -req -in ca.crt -CA ca.crt -CAkey rsa.key",
  "x509 -req -in m1.csr -CA ca.crt -CAkey ec.key",
  "x509 -req -in m1.csr -CA missing.crt -CAkey ec.key",
  "x509 -req -in m1.csr -CA ca.crt -CAkey missing.key",
  "x509 -req -in m1.csr -CA ca.crt -CAkey rsa.key -CAserial missing.srl",
  "x509 -req -in m1.csr -CA ca.crt -CAkey rsa.key -extfile missing.cnf",
  "x509 -req -in m1.csr -CA ca.crt -CAkey rsa.key -extfile steady.cnf -extensions nonsense",
  "x509 -req -in m1.csr -CA ca.crt -CAkey rsa.key -days many",
  "x509 -req -in m1.csr -CA ca.crt -CAkey rsa.key -set_serial nonsense",
  "x509 -in missing.crt -noout",
  "x509 -in",
  "req -in damaged.csr -noout",
  "x509 -req -in damaged.csr -signkey ec.key",
  "x509 -in damaged.crt -noout",
  "pkey -in damaged.key",
  "verify -CAfile damaged.crt m1.crt",
  "verify -CAfile ca.crt damaged.crt",
  "req -new -key ec.key -config damaged.cnf",
  "x509 -req -in m1.csr -CA ca.crt -CAkey rsa.key -extfile damaged.cnf",
  // verification
  "verify -CAfile ca.crt m1.crt ca.crt own.crt",
  "verify m1.crt",
  "verify own.crt",
  "verify -CAfile own.crt own.crt m1.crt",
  "verify -CAfile ca.crt -purpose sslserver m1.crt",
  "verify -CAfile ca.crt -purpose sslclient -verify_hostname m2 m1.crt",
  "verify -CAfile ca.crt -purpose nonsense m1.crt",
  "verify -CAfile ca.crt below.crt",
  "verify -CAfile ca.crt -untrusted sub.crt -show_chain below.crt",
  "verify -CAfile sub.crt below.crt",
  "verify -CAfile sub.crt -partial_chain below.crt",
  "verify -untrusted ca.crt m1.crt",
  "verify -CAfile missing.crt m1.crt",
  "verify -CAfile ca.crt missing.crt",
  "x509 -req -in m1.csr -CA m1.crt -CAkey ec.key -out bad.crt",
  "verify -CAfile ca.crt -untrusted m1.crt bad.crt",
  "x509 -req -in m1.csr -CA ca.crt -CAkey rsa.key -days -1 -out ended.crt",
  "verify -CAfile ca.crt ended.crt",
  'req -x509 -new -key ec.key -subj "/O=etcd/CN=etcd-ca" -out other-ca.crt',
  "verify -CAfile other-ca.crt m1.crt bare.crt",
  "x509 -req -in m1.csr -CA ca.crt -CAkey rsa.key -days -1 -extfile steady.cnf -extensions v3_client -out client.crt",
  "verify -CAfile ca.crt -purpose sslclient client.crt",
  "verify -CAfile ca.crt -purpose sslserver client.crt",
  // the intermediate CA has pathlen:0
  "x509 -req -in node-0.csr -CA sub.crt -CAkey sub.key -extfile steady.cnf -extensions v3_ca -out deep.crt",
  "x509 -req -in m1.csr -CA deep.crt -CAkey ec8.key -out deepest.crt",
  "verify -CAfile ca.crt -untrusted sub.crt -untrusted deep.crt deepest.crt",
  "verify -CAfile ca.crt -untrusted deep.crt deepest.crt",
  // prompts
  ["req -new -key ec.key -noout -subject", "DE\nBerlin\n.\nAcme\n\nm1\n\n\n\n"],
  ["req -new -key ec.key -noout -text -reqopt no_pubkey,no_sigdump", "Germany\nDE\n\n\n\n\n\n\nsecret\nacme company\n"],
  ["req -new -key ec.key", "DE\n"],
  // digests
  "dgst -sha256 steady.cnf",
  "dgst steady.cnf missing",
  "dgst -sha256 -r steady.cnf",
  "dgst -sha256 -hmac key steady.cnf",
  "dgst -sha256 -sign ec.key -out signature steady.cnf",
  "dgst -sha256 -verify ec.pub -signature signature steady.cnf",
  "dgst -sha256 -verify ec.pub -signature signature ca.crt",
  ["dgst -sha1 -c", "abc"],
  "rand -nonsense",
  "rand x",
];

describe.skipIf(!hasOpenssl)(`openssl of a host and the real one (${needsOpenssl})`, () => {
  const root = hasOpenssl ? mkdtempSync(join(tmpdir(), "quorum-openssl-real-")) : "";
  const directories = { ours: join(root, "ours"), real: join(root, "real") };
  afterAll(() => rmSync(root, { recursive: true, force: true }));
  beforeAll(() => {
    for (const directory of Object.values(directories)) {
      mkdirSync(directory);
      writeFileSync(join(directory, "steady.cnf"), CONFIG);
      const damaged = (what: string): string =>
        `-----BEGIN ${what}-----\nMIIBdamaged0000000000\n-----END ${what}-----\n`;
      for (const [name, what] of Object.entries({ csr: "CERTIFICATE REQUEST", crt: "CERTIFICATE", key: "PRIVATE KEY" }))
        writeFileSync(join(directory, `damaged.${name}`), damaged(what));
      writeFileSync(join(directory, "damaged.cnf"), "[ req ]\nprompt = no\nno equals sign\n");
    }
  });

  scenario("run a script in which each line uses the files of earlier lines", 180_000, (step) => {
    for (const [line, input] of LINES.map((one) => (typeof one === "string" ? ([one, ""] as const) : one)))
      step(line, async () => {
        const [mine, theirs] = [await ours(directories.ours, line, input), real(directories.real, line, input)];
        expect({ out: steady(mine.out), err: steady(mine.err), code: mine.code }).toEqual({
          out: steady(theirs.out),
          err: steady(theirs.err),
          code: theirs.code,
        });
      });

    step("leave the same files with the same modes", () => {
      expect(filesOf(directories.ours)).toEqual(filesOf(directories.real));
    });

    step("read each other's files", async () => {
      const checks = [
        "verify -CAfile ca.crt m1.crt full.crt copied.crt",
        "verify -CAfile ca.crt -untrusted sub.crt -purpose sslserver below.crt",
        "req -in m1.csr -noout -verify",
        ...["rsa", "old", "ec", "ec8", "rsa8", "ed", "sub", "open"].map((name) => `pkey -in ${name}.key -noout -check`),
        "rsa -in locked.key -passin pass:secret -noout -check",
        "dgst -sha256 -verify ec.pub -signature signature steady.cnf",
      ];
      for (const line of checks) {
        expect(real(directories.ours, line), line).toMatchObject({ code: 0 });
        expect(await ours(directories.real, line), line).toMatchObject({ code: 0 });
      }
      const sum = "dgst -sha256 -hex ca.der";
      expect(await ours(directories.real, sum)).toEqual(real(directories.real, sum));
      // Both also print them identically.
      cpSync(directories.real, join(root, "copy"), { recursive: true });
      for (const name of readdirSync(directories.real).filter((file) => /^(?!damaged).*\.(crt|csr)$/.test(file))) {
        const line = `${name.endsWith(".csr") ? "req" : "x509"} -in ${name} -text`;
        expect((await ours(join(root, "copy"), line)).out, line).toBe(real(directories.real, line).out);
      }
    });
  });
});

/** Creates a CA and signs a server and a peer certificate, as guides do. */
const BY_HAND = [
  "genrsa -out ca.key 2048",
  "req -x509 -new -key ca.key -subj /CN=etcd-ca -days 10 -out ca.crt",
  ...["server", "peer"].flatMap((name) => [
    `ecparam -name prime256v1 -genkey -noout -out ${name}.key`,
    `req -new -key ${name}.key -subj /CN=${name} -out ${name}.csr`,
    `x509 -req -in ${name}.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 5 -extfile names.ext -out ${name}.crt`,
  ]),
];

describe("manually created certificates", () => {
  const directory = mkdtempSync(join(tmpdir(), "quorum-by-hand-"));
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  it("let a server and a peer trust each other", async () => {
    writeFileSync(
      join(directory, "names.ext"),
      "extendedKeyUsage=serverAuth,clientAuth\nsubjectAltName=DNS:localhost,IP:127.0.0.1\n",
    );
    for (const line of BY_HAND) expect(await ours(directory, line), line).toMatchObject({ code: 0 });
    const file = (name: string): Buffer => readFileSync(join(directory, name));
    const credentials = (name: string) => ({ ca: file("ca.crt"), cert: file(`${name}.crt`), key: file(`${name}.key`) });
    const server = createServer({ ...credentials("server"), requestCert: true, rejectUnauthorized: true }, (socket) =>
      socket.end(String(socket.getPeerCertificate().subject.CN)),
    );
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    try {
      const socket = connect({
        ...credentials("peer"),
        host: "127.0.0.1",
        port: (server.address() as AddressInfo).port,
      });
      let output = "";
      for await (const part of socket) output += String(part);
      expect(output).toBe("peer");
      expect(socket.authorized).toBe(true);
    } finally {
      server.close();
    }
  });
});
