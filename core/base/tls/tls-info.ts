/**
 * The TLS configuration of a listener or dialer (client/pkg/transport/listener.go, TLSInfo). It holds file names, and
 * the key pair is reloaded for each handshake, so a renewed certificate takes effect without a restart. Error messages
 * are Go's.
 */
import { createPrivateKey, X509Certificate } from "node:crypto";
import type { SecureContextOptions, SecureVersion } from "node:tls";
import { cipherList } from "./cipher-suites.ts";
import { keyExchangeGroups } from "./key-exchange.ts";
import { readFileSync } from "../platform/permissions/fs.ts";
import { readErrorText } from "../platform/errno-text.ts";

/** An invalid TLS configuration; the message is Go's or etcd's. */
export class TlsError extends Error {
  override readonly name: string = "TlsError";
  readonly code = "tls.setup";
}

export interface TlsInfo {
  readonly certFile: string;
  readonly keyFile: string;
  /** for dialing; if empty, the pair above is used */
  readonly clientCertFile: string;
  readonly clientKeyFile: string;
  readonly trustedCaFile: string;
  readonly clientCertAuth: boolean;
  readonly crlFile: string;
  readonly allowedCns: readonly string[];
  readonly allowedHostnames: readonly string[];
  readonly skipClientSanVerify: boolean;
  /** Go's names; empty: Go's default */
  readonly cipherSuites: readonly string[];
  readonly minVersion: SecureVersion;
  /** undefined: the highest supported */
  readonly maxVersion: SecureVersion | undefined;
  /** the certificate is auto-generated, so the dialer does not verify the server */
  readonly selfCert: boolean;
  readonly insecureSkipVerify: boolean;
  /** the name that the server's certificate must be valid for; if empty, the dialed host */
  readonly serverName: string;
}

export const noTls: TlsInfo = {
  certFile: "",
  keyFile: "",
  clientCertFile: "",
  clientKeyFile: "",
  trustedCaFile: "",
  clientCertAuth: false,
  crlFile: "",
  allowedCns: [],
  allowedHostnames: [],
  skipClientSanVerify: false,
  cipherSuites: [],
  minVersion: "TLSv1.2",
  maxVersion: undefined,
  selfCert: false,
  insecureSkipVerify: false,
  serverName: "",
};

export function isEmpty(info: TlsInfo): boolean {
  return info.certFile === "" && info.keyFile === "";
}

/** Formats the configuration as etcd logs it. */
export function describe(info: TlsInfo): string {
  return `cert = ${info.certFile}, key = ${info.keyFile}, client-cert=${info.clientCertFile}, client-key=${info.clientKeyFile}, trusted-ca = ${info.trustedCaFile}, client-cert-auth = ${info.clientCertAuth}, crl-file = ${info.crlFile}`;
}

/** Whether clients must present a certificate. */
export function requiresClientCert(info: TlsInfo): boolean {
  return info.trustedCaFile !== "" || info.clientCertAuth;
}

/** @throws TlsError "open NAME: no such file or directory" */
export function readTlsFile(name: string): Buffer {
  try {
    return readFileSync(name);
  } catch (error) {
    throw new TlsError(readErrorText(name, error), { cause: error });
  }
}

export interface KeyPair {
  readonly cert: Buffer;
  readonly key: Buffer;
}

/**
 * Reads and checks a certificate and its key, as Go's tls.X509KeyPair does.
 * @param known returned if the files are unchanged, because the check takes as long as a handshake
 * @throws TlsError
 */
export function readPair(
  certFile: string,
  keyFile: string,
  read: (name: string) => Buffer = readTlsFile,
  known?: KeyPair,
): KeyPair {
  const pair = { cert: read(certFile), key: withUsualLabel(read(keyFile)) };
  if (known?.cert.equals(pair.cert) === true && known.key.equals(pair.key)) return known;
  checkPair(pair);
  return pair;
}

/** Go accepts any PEM label that ends in PRIVATE KEY, and cfssl uses one that OpenSSL does not recognize. */
const withUsualLabel = (key: Buffer): Buffer =>
  Buffer.from(key.toString("latin1").replaceAll(" Ed25519 PRIVATE KEY-----", " PRIVATE KEY-----"), "latin1");

function labels(pem: Buffer): string[] {
  return [...pem.toString("latin1").matchAll(/-----BEGIN ([A-Z0-9 ]+)-----/g)].map((match) => match[1]!);
}

/** @throws TlsError if the certificate or key is invalid, or they do not match */
export function checkPair({ cert, key: asWritten }: KeyPair): void {
  const key = withUsualLabel(asWritten);
  const kinds = labels(cert);
  if (kinds.length === 0) throw new TlsError("tls: failed to find any PEM data in certificate input");
  if (!kinds.includes("CERTIFICATE")) {
    if (kinds.length === 1 && kinds[0]!.endsWith("PRIVATE KEY")) {
      throw new TlsError(
        "tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched",
      );
    }
    throw new TlsError(
      `tls: failed to find "CERTIFICATE" PEM block in certificate input after skipping PEM blocks of the following types: [${kinds.join(" ")}]`,
    );
  }
  const keyKinds = labels(key);
  if (keyKinds.length === 0) throw new TlsError("tls: failed to find any PEM data in key input");
  if (!keyKinds.some((kind) => kind.endsWith("PRIVATE KEY"))) {
    if (keyKinds.length === 1 && keyKinds[0] === "CERTIFICATE")
      throw new TlsError("tls: found a certificate rather than a key in the PEM for the private key");
    throw new TlsError(
      `tls: failed to find PEM block with type ending in "PRIVATE KEY" in key input after skipping PEM blocks of the following types: [${keyKinds.join(" ")}]`,
    );
  }
  const certificate = parseCertificate(cert);
  let owns: boolean;
  try {
    owns = certificate.checkPrivateKey(createPrivateKey(key));
  } catch (error) {
    throw new TlsError("tls: failed to parse private key", { cause: error });
  }
  if (!owns) throw new TlsError("tls: private key does not match public key");
}

/** The first certificate of a PEM file. @throws TlsError */
function parseCertificate(pem: Buffer): X509Certificate {
  try {
    return new X509Certificate(pem);
  } catch (error) {
    throw new TlsError("x509: malformed certificate", { cause: error });
  }
}

/** The CA certificates in a PEM file, one string each. A file without any is not an error. @throws TlsError */
export function readCaFile(file: string, read: (name: string) => Buffer = readTlsFile): string[] {
  const text = read(file).toString("latin1");
  const blocks = text.match(/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g) ?? [];
  for (const block of blocks) parseCertificate(Buffer.from(block));
  return blocks;
}

/** All node:tls options except the key material. */
export function contextOptions(info: TlsInfo): SecureContextOptions {
  return {
    minVersion: info.minVersion,
    ...(info.maxVersion === undefined ? {} : { maxVersion: info.maxVersion }),
    ciphers: cipherList(info.cipherSuites),
    ecdhCurve: keyExchangeGroups(),
    honorCipherOrder: true,
    // trust every certificate in the pool, even if it is not a root
    ...{ allowPartialTrustChain: true },
  };
}
