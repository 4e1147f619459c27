/** openssl pkey, rsa and ec: inspect and convert keys, and extract public keys. */
import { type KeyObject, createPublicKey } from "node:crypto";
import type { ProgramIo } from "../../../programs/program.ts";
import { pemBlocks, writeOutput, writePrivate } from "./files.ts";
import { modulusLine, privateKeyLines, publicKeyLines } from "./key-text.ts";
import { CIPHERS, OpensslError, type OpensslOptions, readOpenssl } from "./options.ts";
import { cipherOf, loadKey, loadPrivateKey, privateKeyText } from "./private-keys.ts";

const VALUED = "in out passin passout inform outform";
const PLAIN = `noout text check pubin pubout ${CIPHERS}`;

const publicHalf = (key: KeyObject): KeyObject => (key.type === "private" ? createPublicKey(key) : key);

const textOf = (key: KeyObject): string =>
  `${(key.type === "private" ? privateKeyLines(key) : publicKeyLines(key, 0)).join("\n")}\n`;

const input = (io: ProgramIo, options: OpensslOptions, what: string): Promise<KeyObject> =>
  (options.has("pubin") ? loadKey : loadPrivateKey)(
    io,
    options.value("in"),
    options.has("pubin") ? "public key" : what,
    options.value("passin"),
  );

/** Encodes the key in the requested format, if output is requested. */
async function encoded(
  io: ProgramIo,
  options: OpensslOptions,
  key: KeyObject,
  form: "pkcs8" | "traditional",
): Promise<string> {
  if (options.has("noout")) return "";
  if (options.has("pubout") || key.type === "public")
    return publicHalf(key).export({ type: "spki", format: "pem" }).toString();
  return privateKeyText(io, key, form, cipherOf(options), options.value("passout"));
}

/** Output with a private key is accessible only to its owner. As with openssl, so is a public key that `rsa` writes. */
function write(io: ProgramIo, command: string, options: OpensslOptions, key: KeyObject, pem: string): void {
  const isDer = /^der$/i.test(options.value("outform") ?? "");
  const text = isDer ? (pemBlocks(pem, "[A-Z ]+")[0] ?? "") : pem;
  const isEncoded = !options.has("noout") && !options.has("pubout");
  const isSecret = key.type === "private" ? isEncoded || options.has("text") : isEncoded && command === "rsa";
  if (isSecret) writePrivate(io, command, options.value("out"), text);
  else writeOutput(io, options.value("out"), text);
}

export async function pkey(io: ProgramIo, argv: readonly string[]): Promise<number> {
  const options = readOpenssl("pkey", argv, VALUED, `traditional text_pub ${PLAIN}`);
  const key = await input(io, options, "key");
  const parts = [
    options.has("check") ? "Key is valid\n" : "",
    await encoded(io, options, key, options.has("traditional") ? "traditional" : "pkcs8"),
    options.has("text_pub") ? textOf(publicHalf(key)) : options.has("text") ? textOf(key) : "",
  ];
  write(io, "pkey", options, key, parts.join(""));
  return 0;
}

export async function rsa(io: ProgramIo, argv: readonly string[]): Promise<number> {
  const options = readOpenssl("rsa", argv, VALUED, `traditional modulus ${PLAIN}`);
  const key = await input(io, options, "private key");
  if (key.asymmetricKeyType !== "rsa") throw new OpensslError("Not an RSA key");
  if (!options.has("noout")) io.stderr.write("writing RSA key\n");
  const parts = [
    options.has("text") ? textOf(key) : "",
    options.has("modulus") ? modulusLine(key) : "",
    options.has("check") ? "RSA key ok\n" : "",
    await encoded(io, options, key, options.has("traditional") ? "traditional" : "pkcs8"),
  ];
  write(io, "rsa", options, key, parts.join(""));
  return 0;
}

export async function ec(io: ProgramIo, argv: readonly string[]): Promise<number> {
  const options = readOpenssl("ec", argv, VALUED, PLAIN);
  const key = await input(io, options, "private key");
  io.stderr.write("read EC key\n");
  if (options.has("check")) io.stderr.write("EC Key valid.\n");
  if (!options.has("noout")) io.stderr.write("writing EC key\n");
  write(
    io,
    "ec",
    options,
    key,
    (options.has("text") ? textOf(key) : "") + (await encoded(io, options, key, "traditional")),
  );
  return 0;
}
