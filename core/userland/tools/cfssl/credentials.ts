/** Reads certificates, keys and CSRs from PEM as cfssl does. */
import { type KeyObject, X509Certificate, createPrivateKey } from "node:crypto";
import { type ReadRequest, readRequest } from "../../../base/tls/signed.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { readFile } from "./call.ts";
import { CfsslError, numbered } from "./errors.ts";

export interface Signer {
  readonly key: KeyObject;
  /** undefined for a self-signed certificate */
  readonly certificate?: X509Certificate;
}

interface Block {
  readonly label: string;
  readonly bytes: Buffer;
  /** including the BEGIN and END lines */
  readonly text: string;
}

function blocksOf(text: string): Block[] {
  return [...text.matchAll(/^-----BEGIN ([^\n-]*)-----\r?\n((?:(?!-----)[^\n]*\n)*)-----END \1-----/gm)].map(
    ([whole, label, body]) => ({
      label: label!,
      bytes: Buffer.from(body!, "base64"),
      text: whole,
    }),
  );
}

/** A flag's value is a file, or names a variable as env:NAME. @throws CfsslError */
export function readCredential(io: ProgramIo, value: string): string {
  const [, prefix = "file", name = value] = /^([^:]*):(.*)$/s.exec(value) ?? [];
  if (prefix === "env") return io.env[name] ?? "";
  if (prefix !== "file") throw new CfsslError(`unknown prefix: ${prefix}`);
  return readFile(io, name);
}

/** @throws CfsslError */
export function certificateOf(text: string): X509Certificate {
  const [block] = blocksOf(text);
  if (block === undefined) throw numbered(1002, "Failed to decode certificate");
  let certificate: X509Certificate;
  try {
    certificate = new X509Certificate(block.bytes);
  } catch {
    throw numbered(1003, "Failed to parse certificate");
  }
  if (text.slice(text.indexOf(block.text) + block.text.length).trim() !== "")
    throw numbered(1003, "the PEM file should contain only one object");
  return certificate;
}

/** The PEM label is ignored. @throws CfsslError */
export function keyOf(text: string, passphrase = ""): KeyObject {
  const block = blocksOf(text).find(({ label }) => label !== "EC PARAMETERS");
  if (block === undefined) throw numbered(2002, "Failed to decode private key");
  const isLocked = /^Proc-Type:.*ENCRYPTED/m.test(block.text);
  if (isLocked && passphrase === "") throw numbered(2100, "Private key is encrypted.");
  for (const type of ["pkcs8", "pkcs1", "sec1"] as const) {
    try {
      return createPrivateKey(isLocked ? { key: block.text, passphrase } : { key: block.bytes, format: "der", type });
    } catch {
      // try the next format
    }
  }
  throw isLocked
    ? new CfsslError("x509: decryption password incorrect")
    : numbered(2003, "Failed to parse private key");
}

/** Only a signing CA's key may be encrypted. */
export const caKeyOf = (io: ProgramIo, text: string): KeyObject => keyOf(text, io.env["CFSSL_CA_PK_PASSWORD"]);

/** @throws CfsslError */
export function readCa(io: ProgramIo, ca: string, caKey: string): Signer {
  if (caKey === "") throw numbered(2000, "Unknown private key error");
  const certificateText = readCredential(io, ca);
  let keyText: string;
  try {
    keyText = readCredential(io, caKey);
  } catch (error) {
    throw numbered(1001, (error as Error).message);
  }
  return { certificate: certificateOf(certificateText), key: caKeyOf(io, keyText) };
}

/** @throws CfsslError */
export function signingRequestOf(text: string): ReadRequest {
  const [block] = blocksOf(text);
  if (block === undefined) throw numbered(9002, "CSR Decode failed");
  if (!/^(NEW )?CERTIFICATE REQUEST$/.test(block.label)) throw numbered(9300, "not a csr");
  try {
    return readRequest(block.bytes);
  } catch {
    throw numbered(9003, "CSR Parsing failed");
  }
}
