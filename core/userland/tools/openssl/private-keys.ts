/** Generates, reads and writes private keys for openssl commands. */
import { type KeyObject, createPrivateKey, createPublicKey, generateKeyPair } from "node:crypto";
import { promisify } from "node:util";
import { rsaKey } from "../../../base/tls/rsa-key.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { loadText } from "./files.ts";
import { CIPHERS, OpensslError, type OpensslOptions } from "./options.ts";
import { outputPassphrase, inputPassphrase } from "./pass-phrase.ts";

const generate = promisify(generateKeyPair);

const makeEd25519 = async (): Promise<KeyObject> => (await generate("ed25519")).privateKey;
/** @throws if the curve is unknown */
export const makeEc = async (curve: string): Promise<KeyObject> =>
  (await generate("ec", { namedCurve: curve })).privateKey;

/**
 * Generates the key that `-newkey` or `-algorithm` and -pkeyopt describe. Returns undefined if it cannot be generated.
 */
export async function makeKey(kind: string, options: readonly string[]): Promise<KeyObject | undefined> {
  const given = new Map(options.map((option) => [option.split(":")[0]!, option.slice(option.indexOf(":") + 1)]));
  switch (kind.toLowerCase()) {
    case "rsa":
      return rsaKey(Number(given.get("rsa_keygen_bits") ?? 2048));
    case "ec":
      return given.has("ec_paramgen_curve") ? makeEc(given.get("ec_paramgen_curve")!) : undefined;
    case "ed25519":
      return makeEd25519();
    default:
      return undefined;
  }
}

/** @param what openssl's name for it: "private key" or "CA private key" @throws OpensslError */
export async function loadPrivateKey(
  io: ProgramIo,
  file: string | undefined,
  what: string,
  passIn: string | undefined,
): Promise<KeyObject> {
  const key = await loadKey(io, file, what, passIn);
  if (key.type !== "private") throw new OpensslError(`Could not read ${what} from ${file ?? "<stdin>"}`);
  return key;
}

/** @throws if the data is not a key in any supported format */
function keyOfDer(key: Buffer): KeyObject {
  for (const type of ["pkcs8", "pkcs1", "sec1"] as const) {
    try {
      return createPrivateKey({ key, format: "der", type });
    } catch {
      // try the next format
    }
  }
  return createPublicKey({ key, format: "der", type: "spki" });
}

/** Loads a private key, or a public key if the file has no private one. @throws OpensslError */
export async function loadKey(
  io: ProgramIo,
  file: string | undefined,
  what: string,
  passIn: string | undefined,
): Promise<KeyObject> {
  const text = await loadText(io, file, what);
  const locked = /ENCRYPTED/.test(text);
  const passphrase = locked ? await inputPassphrase(io, passIn, file ?? "<stdin>") : undefined;
  try {
    if (!text.includes("-----BEGIN")) return keyOfDer(Buffer.from(text, "latin1"));
    if (!/PRIVATE KEY-----/.test(text))
      return createPublicKey(/-----BEGIN PUBLIC KEY-----[^-]+-----END PUBLIC KEY-----/.exec(text)?.[0] ?? "");
    return createPrivateKey({ key: text, ...(passphrase !== undefined && { passphrase }) });
  } catch {
    throw new OpensslError(`Could not read ${what} from ${file ?? "<stdin>"}`);
  }
}

const NODE_CIPHERS: Readonly<Record<string, string>> = {
  aes128: "aes-128-cbc",
  aes192: "aes-192-cbc",
  aes256: "aes-256-cbc",
  des3: "des-ede3-cbc",
};

/** The cipher among a command's options. */
export function cipherOf(options: OpensslOptions): string | undefined {
  const name = CIPHERS.split(" ").find((one) => options.has(one));
  return name === undefined ? undefined : (NODE_CIPHERS[name] ?? name);
}

/** @param form PKCS#8, or the traditional format of the key type */
export async function privateKeyText(
  io: ProgramIo,
  key: KeyObject,
  form: "pkcs8" | "traditional",
  cipher: string | undefined,
  passOut: string | undefined,
): Promise<string> {
  const own = key.asymmetricKeyType === "rsa" ? "pkcs1" : key.asymmetricKeyType === "ec" ? "sec1" : "pkcs8";
  const type = form === "pkcs8" ? "pkcs8" : own;
  const lock = cipher === undefined ? {} : { cipher, passphrase: await outputPassphrase(io, passOut) };
  return key.export({ type, format: "pem", ...lock }).toString();
}
