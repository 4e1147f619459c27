/**
 * Runs the commands of certificate guides verbatim on a host: etcd's "Generate self-signed certificates" and
 * Kubernetes' "Generate Certificates Manually". Only placeholders in angle brackets and the files that the guides show
 * are filled in.
 */
import { X509Certificate } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import { PURPOSE } from "../../core/base/tls/chain-problem.ts";
import { hasOpenssl, needsOpenssl, openssl } from "../../core/base/tls/testing/test-ca.ts";
import { labPrograms } from "../../core/userland/programs.ts";
import { ShellSession } from "../../core/userland/shell-session.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import { runLines, smallWorld } from "../../core/userland/testing/small-world.ts";

const written = (name: string, text: string): string => `cat > ${name} <<'EOF'\n${text}\nEOF`;

const profile = (...purposes: string[]) => ({ expiry: "43800h", usages: ["signing", "key encipherment", ...purposes] });
const CA_CONFIG = JSON.stringify({
  signing: {
    default: { expiry: "43800h" },
    profiles: {
      server: profile("server auth"),
      client: profile("client auth"),
      peer: profile("server auth", "client auth"),
    },
  },
});

const ETCD = [
  `mkdir ~/bin
curl -s -L -o ~/bin/cfssl https://pkg.cfssl.org/R1.2/cfssl_linux-amd64
curl -s -L -o ~/bin/cfssljson https://pkg.cfssl.org/R1.2/cfssljson_linux-amd64
chmod +x ~/bin/{cfssl,cfssljson}
export PATH=$PATH:~/bin`,
  `mkdir ~/cfssl
cd ~/cfssl
cfssl print-defaults config > ca-config.json
cfssl print-defaults csr > ca-csr.json`,
  written("ca-config.json", CA_CONFIG),
  "cfssl gencert -initca ca-csr.json | cfssljson -bare ca -",
  "cfssl print-defaults csr > server.json",
  "cfssl gencert -ca=ca.pem -ca-key=ca-key.pem -config=ca-config.json -profile=server server.json | cfssljson -bare server",
  `echo '{"CN":"member1","hosts":[""],"key":{"algo":"rsa","size":2048}}' | cfssl gencert -ca=ca.pem -ca-key=ca-key.pem -config=ca-config.json -profile=peer -hostname="192.168.122.101,ext.example.com,member1.local,member1" - | cfssljson -bare member1`,
  `echo '{"CN":"client","hosts":[""],"key":{"algo":"rsa","size":2048}}' | cfssl gencert -ca=ca.pem -ca-key=ca-key.pem -config=ca-config.json -profile=client - | cfssljson -bare client`,
  `openssl x509 -in ca.pem -text -noout
openssl x509 -in server.pem -text -noout
openssl x509 -in client.pem -text -noout`,
];

const CSR_CONF = `[ req ]
default_bits = 2048
prompt = no
default_md = sha256
req_extensions = req_ext
distinguished_name = dn

[ dn ]
C = DE
ST = Berlin
L = Berlin
O = Acme
OU = Ops
CN = 10.0.0.1

[ req_ext ]
subjectAltName = @alt_names

[ alt_names ]
DNS.1 = kubernetes
DNS.2 = kubernetes.default
DNS.3 = kubernetes.default.svc
DNS.4 = kubernetes.default.svc.cluster
DNS.5 = kubernetes.default.svc.cluster.local
IP.1 = 10.0.0.1
IP.2 = 10.96.0.1

[ v3_ext ]
authorityKeyIdentifier=keyid,issuer:always
basicConstraints=CA:FALSE
keyUsage=keyEncipherment,dataEncipherment
extendedKeyUsage=serverAuth,clientAuth
subjectAltName=@alt_names`;

const KUBERNETES_OPENSSL = [
  "openssl genrsa -out ca.key 2048",
  'openssl req -x509 -new -nodes -key ca.key -subj "/CN=${MASTER_IP}" -days 10000 -out ca.crt',
  "openssl genrsa -out server.key 2048",
  written("csr.conf", CSR_CONF),
  "openssl req -new -key server.key -out server.csr -config csr.conf",
  `openssl x509 -req -in server.csr -CA ca.crt -CAkey ca.key \\
    -CAcreateserial -out server.crt -days 10000 \\
    -extensions v3_ext -extfile csr.conf`,
  "openssl req  -noout -text -in ./server.csr",
  "openssl x509  -noout -text -in ./server.crt",
  `sudo cp ca.crt /usr/local/share/ca-certificates/kubernetes.crt
sudo update-ca-certificates`,
  "openssl verify server.crt",
];

const names = [{ C: "DE", ST: "Berlin", L: "Berlin", O: "Acme", OU: "Ops" }];
const key = { algo: "rsa", size: 2048 };
const usages = ["signing", "key encipherment", "server auth", "client auth"];
const KUBERNETES_CFSSL = [
  `curl -L https://github.com/cloudflare/cfssl/releases/download/v1.5.0/cfssl_1.5.0_linux_amd64 -o cfssl
chmod +x cfssl
curl -L https://github.com/cloudflare/cfssl/releases/download/v1.5.0/cfssljson_1.5.0_linux_amd64 -o cfssljson
chmod +x cfssljson
curl -L https://github.com/cloudflare/cfssl/releases/download/v1.5.0/cfssl-certinfo_1.5.0_linux_amd64 -o cfssl-certinfo
chmod +x cfssl-certinfo`,
  `mkdir cert
cd cert
../cfssl print-defaults config > config.json
../cfssl print-defaults csr > csr.json`,
  written(
    "ca-config.json",
    JSON.stringify({
      signing: { default: { expiry: "8760h" }, profiles: { kubernetes: { usages, expiry: "8760h" } } },
    }),
  ),
  written("ca-csr.json", JSON.stringify({ CN: "kubernetes", key, names })),
  "../cfssl gencert -initca ca-csr.json | ../cfssljson -bare ca",
  written(
    "server-csr.json",
    JSON.stringify({ CN: "kubernetes", hosts: ["127.0.0.1", "10.0.0.1", "kubernetes.default.svc"], key, names }),
  ),
  `../cfssl gencert -ca=ca.pem -ca-key=ca-key.pem \\
     --config=ca-config.json -profile=kubernetes \\
     server-csr.json | ../cfssljson -bare server`,
  "../cfssl-certinfo -cert server.pem",
];

describe("certificate guides", () => {
  let world: ReturnType<typeof smallWorld> | undefined;
  afterEach(() => world?.remove());

  /** @returns the output, and a function that resolves the names of created files */
  async function typed(
    lines: readonly string[],
    directory: string,
  ): Promise<{ readonly out: string; readonly err: string; file(name: string): string }> {
    world = smallWorld(labPrograms);
    const { out, err, code } = await runLines(world, ...lines);
    expect(code, err).toBe(0);
    const root = join(world.directory, "m1/root", directory);
    return { out, err, file: (name) => join(root, name) };
  }

  /**
   * Verifies certificates with the real openssl. @param purposes openssl's purpose name for each certificate. @param
   * how further options
   */
  function verify(
    file: (name: string) => string,
    ca: string,
    purposes: Readonly<Record<string, string>>,
    ...how: string[]
  ): void {
    if (!hasOpenssl) return;
    for (const [name, purpose] of Object.entries(purposes))
      expect(openssl("verify", ...how, "-CAfile", file(ca), "-purpose", purpose, file(name)), name).toContain("OK");
  }

  /**
   * Unedited, both guides give the server the same subject as its CA, with the real cfssl too. Go accepts that; OpenSSL
   * does not.
   */
  function verifySameSubject(file: (name: string) => string): void {
    const [server, authority] = ["server.pem", "ca.pem"].map((name) => new X509Certificate(readFileSync(file(name))));
    expect(server!.verify(authority!.publicKey)).toBe(true);
    expect(server!.keyUsage).toContain(PURPOSE.server);
    if (hasOpenssl)
      expect(() => openssl("verify", "-CAfile", file("ca.pem"), file("server.pem"))).toThrow("self-signed certificate");
  }

  it(`etcd, Generate self-signed certificates (${needsOpenssl}, to verify them)`, async () => {
    const { out, err, file } = await typed(ETCD, "cfssl");
    expect(err).toMatch(/\[INFO\] signed certificate with serial number \d+\n/);
    expect(out).toContain("Issuer: C = US, ST = CA, L = San Francisco, CN = example.net");
    expect((statSync(file("ca-key.pem")).mode & 0o777).toString(8)).toBe("600");
    expect(readFileSync(file("server.csr"), "utf8")).toContain("BEGIN CERTIFICATE REQUEST");
    verify(file, "ca.pem", { "member1.pem": "sslclient", "client.pem": "sslclient" }, "-x509_strict");
    verifySameSubject(file);
  });

  it("Kubernetes, Generate Certificates Manually: openssl", async () => {
    const { out, file } = await typed(KUBERNETES_OPENSSL, "");
    expect(out).toContain("DNS:kubernetes.default.svc.cluster.local, IP Address:10.0.0.1, IP Address:10.96.0.1");
    expect(out).toContain("1 added, 0 removed; done.\n");
    expect(out).toMatch(/server.crt: OK\n$/);
    verify(file, "ca.crt", { "server.crt": "sslserver" });
  });

  it("Docker, Protect the Docker daemon socket: an encrypted key, and prompts", async () => {
    world = smallWorld(labPrograms);
    const keys = ["secret\r", "secret\r", "secret\r", "DE\n", "Berlin\n", ".\n", "Acme\n", "\n", "m1\n", "\n"];
    const next = (): Buffer | undefined => (keys.length === 0 ? undefined : Buffer.from(keys.shift()!));
    const terminal = new CapturingTerminal({
      isTerminal: true,
      read: () => Promise.resolve(next()),
      setEcho: () => undefined,
    });
    const session = new ShellSession({ world, host: world.host("m1")!, terminal, interactive: false });
    const lines = [
      "openssl genrsa -aes256 -out ca-key.pem 4096",
      "openssl req -new -x509 -days 365 -key ca-key.pem -sha256 -out ca.pem",
    ];
    for (const line of [...lines, "openssl x509 -in ca.pem -noout -subject"])
      await session.run(line, new AbortController().signal);
    await session.close();
    expect(terminal.stderr.toString()).toContain("Common Name (e.g. server FQDN or YOUR name) []:");
    expect(terminal.stdout.toString()).toBe("subject=C = DE, ST = Berlin, O = Acme, CN = m1\n");
  });

  it("Kubernetes, Generate Certificates Manually: cfssl", async () => {
    const { out, file } = await typed(KUBERNETES_CFSSL, "cert");
    expect(out).toContain('"common_name": "kubernetes"');
    verifySameSubject(file);
  });
});
