/** The keys of an EncryptionConfiguration, for decrypting values. */
import { YAMLError } from "yaml";
import { yamlLimitProblem } from "../../base/platform/yaml-limits.ts";
import type { Unavailable } from "../../findings/unavailable.ts";
import { encryptionKeys, EncryptionConfigError, namesType } from "../../kubernetes/server/storage/encryption-config.ts";
import { type Transformer, transformerOf } from "../../kubernetes/server/storage/encryption.ts";
import { BackupError } from "../backup-error.ts";
import { encodingOf } from "../database/read-record.ts";

/** The parts of an encrypted record's `encoding`. For KMS, `keyName` is the name of the provider. */
export function encryptionOf(encoding: string): { readonly provider: string; readonly keyName: string } {
  const [, , provider = "", , keyName = ""] = encoding.split(":");
  return { provider, keyName };
}

export class Keyring {
  /** by the prefix of the values that they encrypt; different resources may use one name for different keys */
  private readonly keys = new Map<string, Transformer[]>();
  private readonly resources = new Map<string, string[]>();

  /** @param config the text of the file; undefined: no keys @throws BackupError */
  constructor(readonly config?: string) {
    const excess = yamlLimitProblem(config ?? "");
    if (excess !== "") throw new BackupError("invalid", `the encryption configuration ${excess}`);
    try {
      for (const { cipher, name, secret, resources } of config === undefined ? [] : encryptionKeys(config)) {
        const prefix = `k8s:enc:${cipher}:v1:${name}:`;
        const transformer = transformerOf([{ cipher, keys: [{ name, secret }] }]);
        this.keys.set(prefix, [...(this.keys.get(prefix) ?? []), transformer]);
        this.resources.set(prefix, [...(this.resources.get(prefix) ?? []), ...resources]);
      }
    } catch (error) {
      if (!(error instanceof EncryptionConfigError)) throw error;
      throw new BackupError("invalid", `the encryption configuration is not valid: ${problemOf(error)}`);
    }
  }

  /** Whether it has a key of the provider and name that this `encoding` gives. The key may still be the wrong one. */
  has(encoding: string): boolean {
    return this.keys.has(encoding);
  }

  /** Whether that key is listed for the resource. `decrypt` uses it either way, but an API server does not. */
  isListedFor(encoding: string, resource: { readonly group: string; readonly plural: string }): boolean {
    return namesType(this.resources.get(encoding) ?? [], resource);
  }

  /** @returns the plain value, or why it cannot be decrypted */
  decrypt(key: string, encoding: string, value: Buffer): Buffer | Unavailable {
    const { provider, keyName } = encryptionOf(encoding);
    if (provider === "kms")
      return { unavailable: `encrypted by the KMS provider "${keyName}", which only that service can decrypt` };
    const subject = `encrypted with the ${provider} key "${keyName}"`;
    if (this.config === undefined)
      return { unavailable: `${subject}; the cluster's encryption configuration is needed` };
    if (!this.has(encoding)) return { unavailable: `${subject}, which is not in the encryption configuration` };
    for (const transformer of this.keys.get(encoding)!) {
      try {
        const plain = transformer.open(value, key);
        if (provider !== "aescbc" || looksLikeObject(plain)) return plain;
      } catch {
        // not this key
      }
    }
    return { unavailable: `${subject}, but the key of that name in the encryption configuration does not decrypt it` };
  }
}

/** The YAML parser's messages quote the file, and so its keys. */
function problemOf({ message, cause }: EncryptionConfigError): string {
  if (cause === undefined) return message.split("\n")[0]!;
  const start = cause instanceof YAMLError ? cause.linePos?.[0] : undefined;
  return `it has a YAML syntax error${start === undefined ? "" : ` at line ${start.line}, column ${start.col}`}`;
}

/** aescbc authenticates nothing: with a wrong key, one value in 256 has valid padding. */
function looksLikeObject(plain: Buffer): boolean {
  const encoding = encodingOf(plain);
  return encoding === "json" ? plain[1] === 0x22 : encoding !== "other";
}
