/** The record in which K3s and RKE2 keep the cluster's CAs and encryption keys, encrypted with the server token. */
import { createDecipheriv, createHash, pbkdf2Sync } from "node:crypto";
import { textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { BackupDatabase } from "../../etcd-files/index.ts";

const PREFIX = "/bootstrap/";
const KEY = /^\/bootstrap\/[0-9a-f]{12}$/;
/** The salt, then nonce, ciphertext and tag. In FIPS mode, the key is derived with SHA-256 instead of SHA-1. */
const VALUE = /^(sha256:)?([^:]+):([A-Za-z0-9+/]+=*)$/;
const [NONCE_BYTES, TAG_BYTES, KEY_BYTES, ROUNDS] = [12, 16, 32, 4096];

export interface Bootstrap {
  /** false if the backup is not from K3s or RKE2 */
  readonly exists: boolean;
  /** It is encrypted with the empty string, so it opens with any token or none. */
  readonly isUnprotected?: boolean;
  /** undecryptable: the token's hash matches a key, but the value does not decrypt */
  readonly token: "not-given" | "fits" | "wrong" | "undecryptable";
  /** the text of the cluster's EncryptionConfiguration, if the data decrypts and has one */
  readonly encryptionConfig?: string | undefined;
}

/** @param token the content of the token file: the password alone, or K10CAHASH::USER:PASSWORD */
export function openBootstrap(database: BackupDatabase, token: string | undefined): Bootstrap {
  const { records } = database;
  const keys = records.keys.filter((key) => key.startsWith(PREFIX) && KEY.test(key) && !records.at(key)!.deleted);
  const exists = keys.length > 0;
  const whole = token?.trim() ?? "";
  // Old releases encrypted with the whole token or with the empty string, and K3s accepts both (k3s-io/k3s,
  // pkg/cluster/storage.go, migrateOldTokens).
  const password = [whole.replace(/^K10[0-9a-f]*::[^:]*:/, ""), whole, ""].find((one) => keys.includes(keyOf(one)));
  if (password === undefined) return { exists, token: token === undefined ? "not-given" : "wrong" };
  const files = decrypt(database.value(records.at(keyOf(password))!).toString("latin1"), password);
  if (files === undefined) return { exists, token: token === undefined ? "not-given" : "undecryptable" };
  // Older releases store a file's content without a timestamp beside it.
  const content = textAt(files, "EncryptionConfig.Content") || textAt(files, "EncryptionConfig");
  return {
    exists,
    token: token === undefined ? "not-given" : "fits",
    isUnprotected: password === "",
    encryptionConfig: Buffer.from(content, "base64").toString() || undefined,
  };
}

function keyOf(password: string): string {
  return PREFIX + createHash("sha256").update(password).digest("hex").slice(0, 12);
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
