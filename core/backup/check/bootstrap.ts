/** The record in which K3s and RKE2 keep the cluster's CAs and encryption keys, encrypted with the server token. */
import { createDecipheriv, createHash, pbkdf2Sync } from "node:crypto";
import { textAt } from "../../kubernetes/server/objects/kube-object.ts";
import type { BackupDatabase } from "../database/index.ts";

const PREFIX = "/bootstrap/";
const KEY = /^\/bootstrap\/[0-9a-f]{12}$/;
/** The salt, then nonce, ciphertext and tag. In FIPS mode, the key is derived with SHA-256 instead of SHA-1. */
const VALUE = /^(sha256:)?([^:]+):([A-Za-z0-9+/]+=*)$/;
const [NONCE_BYTES, TAG_BYTES, KEY_BYTES, ROUNDS] = [12, 16, 32, 4096];

export interface Bootstrap {
  /** empty if the backup is not from K3s or RKE2 */
  readonly keys: readonly string[];
  /** undecryptable: the token's hash matches a key, but the value does not decrypt */
  readonly token: "not-given" | "fits" | "wrong" | "undecryptable";
  /** the text of the cluster's EncryptionConfiguration, if the token fits and there is one */
  readonly encryptionConfig?: string | undefined;
}

/** @param token the content of the token file: the password alone, or K10CAHASH::USER:PASSWORD */
export function openBootstrap(database: BackupDatabase, token: string | undefined): Bootstrap {
  const { records } = database;
  const valueOf = (key: string): string => database.value(records.at(key)!).toString("latin1");
  const keys = records.keys.filter((key) => key.startsWith(PREFIX) && KEY.test(key) && !records.at(key)!.deleted);
  if (token === undefined) return { keys, token: "not-given" };
  const password = token.trim().replace(/^K10[0-9a-f]*::[^:]*:/, "");
  const key = PREFIX + createHash("sha256").update(password).digest("hex").slice(0, 12);
  if (!keys.includes(key)) return { keys, token: "wrong" };
  const files = decrypt(valueOf(key), password);
  if (files === undefined) return { keys, token: "undecryptable" };
  // Older releases store a file's content without a timestamp beside it.
  const content = textAt(files, "EncryptionConfig.Content") || textAt(files, "EncryptionConfig");
  return { keys, token: "fits", encryptionConfig: Buffer.from(content, "base64").toString() || undefined };
}

/** @returns the parsed JSON; undefined if the value is not what the password encrypted */
function decrypt(value: string, password: string): unknown {
  const [, sha256, salt = "", base64 = ""] = VALUE.exec(value) ?? [];
  const sealed = Buffer.from(base64, "base64");
  try {
    const key = pbkdf2Sync(password, salt, ROUNDS, KEY_BYTES, sha256 === undefined ? "sha1" : "sha256");
    const cipher = createDecipheriv("aes-256-gcm", key, sealed.subarray(0, NONCE_BYTES), { authTagLength: TAG_BYTES });
    cipher.setAuthTag(sealed.subarray(-TAG_BYTES));
    const plain = Buffer.concat([cipher.update(sealed.subarray(NONCE_BYTES, -TAG_BYTES)), cipher.final()]);
    return JSON.parse(plain.toString());
  } catch {
    return undefined;
  }
}
