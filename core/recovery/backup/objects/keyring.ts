/** The keys of an EncryptionConfiguration, for decrypting values. */
import { YAMLError } from "yaml";
import { yamlLimitProblem } from "../../../base/platform/yaml-limits.ts";
import type { Unavailable } from "../../findings/index.ts";
import {
  EncryptionConfigError,
  type EncryptionRule,
  encryptionRules,
} from "../../../kubernetes/server/storage/encryption-config.ts";
import { type Transformer, transformerOf } from "../../../kubernetes/server/storage/encryption.ts";
import { BackupError, encodingOf } from "../../etcd-files/index.ts";

/** The parts of an encrypted record's `encoding`. For KMS, `keyName` is the name of the provider. */
export function encryptionOf(encoding: string): { readonly provider: string; readonly keyName: string } {
  const [, , provider = "", , ...name] = encoding.split(":");
  return { provider, keyName: name.slice(0, -1).join(":") };
}

/** An EncryptionConfiguration whose keys can be read. An API server may still refuse it. */
export interface KeyFile {
  readonly text: string;
  readonly rules: readonly EncryptionRule[];
}

/** @throws BackupError */
export function readKeyFile(text: string): KeyFile {
  const excess = yamlLimitProblem(text);
  if (excess !== "") throw new BackupError("invalid", `the encryption configuration ${excess}`);
  try {
    return { text, rules: encryptionRules(text) };
  } catch (error) {
    if (!(error instanceof EncryptionConfigError)) throw error;
    throw new BackupError("invalid", `the encryption configuration is not valid: ${problemOf(error)}`);
  }
}

interface Key {
  /** of the values that it encrypts */
  readonly prefix: Buffer;
  readonly transformer: Transformer;
}

/** Decrypts with any key that fits. An API server uses only those that are listed for the resource. */
export class Keyring {
  /** by the `encoding` of their values; different resources may use one name for different keys */
  private readonly keys = new Map<string, Key[]>();

  /** @param file kube-apiserver's @param others with more keys, such as those of another API server */
  constructor(
    readonly file?: KeyFile,
    others: readonly KeyFile[] = [],
  ) {
    const rules = [file, ...others].flatMap((one) => one?.rules ?? []);
    for (const provider of rules.flatMap(({ providers }) => providers)) {
      if (provider.cipher === "identity") continue;
      for (const one of provider.keys) {
        const prefix = Buffer.from(`k8s:enc:${provider.cipher}:v1:${one.name}:`);
        const key = { prefix, transformer: transformerOf([{ ...provider, keys: [one] }]) };
        if (this.keys.get(encodingOf(prefix))?.push(key) === undefined) this.keys.set(encodingOf(prefix), [key]);
      }
    }
  }

  /** The text of kube-apiserver's configuration. */
  get config(): string | undefined {
    return this.file?.text;
  }

  /** Whether it has a key for this `encoding` or prefix. The key may still be the wrong one. */
  has(encoding: string): boolean {
    return this.keys.has(encoding) || this.keys.has(encodingOf(Buffer.from(encoding)));
  }

  /** Like `encoding`, but with the key's whole name. @returns undefined if it has no key of that name */
  prefixOf(encoding: string, value: Buffer): string | undefined {
    const [longest] = this.keysOf(encoding, value).sort((a, b) => b.prefix.length - a.prefix.length);
    return longest?.prefix.toString();
  }

  /** @returns the plain value, or why it cannot be decrypted */
  decrypt(key: string, encoding: string, value: Buffer): Buffer | Unavailable {
    for (const { transformer } of this.keysOf(encoding, value)) {
      const plain = decryptWith(transformer, key, encoding, value);
      if (plain !== undefined) return plain;
    }
    const prefix = this.prefixOf(encoding, value);
    const { provider, keyName } = encryptionOf(prefix ?? encoding);
    if (provider === "kms")
      return { unavailable: `encrypted by the KMS provider "${keyName}", which only that service can decrypt` };
    const subject = `encrypted with the ${provider} key "${keyName}"`;
    if (this.file === undefined) return { unavailable: `${subject}; the cluster's encryption configuration is needed` };
    if (prefix === undefined) return { unavailable: `${subject}, which is not in the encryption configuration` };
    return { unavailable: `${subject}, but the key of that name in the encryption configuration does not decrypt it` };
  }

  private keysOf(encoding: string, value: Buffer): Key[] {
    return (this.keys.get(encoding) ?? []).filter(({ prefix }) => prefix.equals(value.subarray(0, prefix.length)));
  }
}

/** @returns undefined if the transformer fails, or returns something other than an object */
export function decryptWith(
  transformer: Transformer,
  key: string,
  encoding: string,
  value: Buffer,
): Buffer | undefined {
  try {
    const plain = transformer.open(value, key);
    return !encoding.startsWith("k8s:enc:aescbc:") || looksLikeObject(plain) ? plain : undefined;
  } catch {
    return undefined;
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
