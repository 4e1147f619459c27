/**
 * The certificate for --auto-tls and --peer-auto-tls (client/pkg/transport/listener.go, SelfCert): self-signed, ECDSA
 * P-521, organization "etcd", valid for the hosts of the listen URLs. Uses only node:crypto.
 */
import { generateKeyPairSync, randomBytes } from "node:crypto";
import { isIP, isIPv4 } from "node:net";
import { der } from "./der.ts";
import { attributeType, derName } from "./distinguished-name.ts";
import { PURPOSE, alternativeNames, basicConstraints, extendedKeyUsage, keyUsage, subjectKeyId } from "./extensions.ts";
import { signCertificate, signerOf } from "./signed.ts";

interface SelfSigned {
  /** PEM */
  readonly certificate: string;
  /** PEM, "EC PRIVATE KEY" */
  readonly key: string;
  readonly notAfter: Date;
}

const DAY_MS = 24 * 3600 * 1000;

/**
 * @param hosts addresses and names without ports
 * @param years the validity, in years of 365 days
 */
export function selfSigned(hosts: readonly string[], years: number, now: Date): SelfSigned {
  const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: "P-521" });
  const notAfter = new Date(now.getTime() + years * 365 * DAY_MS);
  const name = derName([{ type: attributeType("O")!, value: "etcd" }], "printable");
  const extensions = [
    keyUsage(["digitalSignature", "keyEncipherment", "cRLSign"], true),
    extendedKeyUsage([PURPOSE.serverAuth]),
    basicConstraints(true, true),
    subjectKeyId(randomBytes(20)),
    ...(hosts.length === 0 ? [] : [alternativeNames([...new Set(hosts)].map(generalName))]),
  ];
  const what = {
    serial: randomBytes(16),
    issuer: name,
    subject: name,
    notBefore: now,
    notAfter,
    publicKey,
    extensions,
  };
  const certificate = signCertificate(what, signerOf(privateKey, "sha512"));
  return {
    certificate: pem("CERTIFICATE", certificate),
    key: privateKey.export({ type: "sec1", format: "pem" }).toString(),
    notAfter,
  };
}

/** A subjectAltName: an address or a name. */
export function generalName(host: string): Buffer {
  const kind = isIP(host);
  return kind === 0 ? der(0x82, Buffer.from(host)) : der(0x87, addressBytes(host));
}

export function addressBytes(address: string): Buffer {
  if (isIPv4(address)) return Buffer.from(address.split(".").map(Number));
  // the URL parser writes an IPv6 address in its shortest form, without dotted quads
  const [head = "", tail] = new URL(`http://[${address.split("%")[0]!}]`).hostname.slice(1, -1).split("::");
  const groups = (text: string): number[] => (text === "" ? [] : text.split(":").map((group) => parseInt(group, 16)));
  const [before, after] = [groups(head), groups(tail ?? "")];
  const all = [...before, ...new Array<number>(8 - before.length - after.length).fill(0), ...after];
  return Buffer.from(all.flatMap((group) => [group >> 8, group & 0xff]));
}

export function pem(label: string, bytes: Buffer): string {
  return `-----BEGIN ${label}-----\n${bytes.toString("base64").replace(/.{64}/g, "$&\n").trimEnd()}\n-----END ${label}-----\n`;
}
