/** Encrypted objects and encryption configurations for tests. A key is 32 bytes of one value, its `fill`. */
import { type Cipher, transformerOf } from "../../../../kubernetes/server/storage/encryption.ts";
import type { Write } from "../../testing/backups.ts";
import { bootstrapRecord, stored } from "./checks.ts";

export const IDENTITY = { identity: {} };
export const keyOf = (fill: number): Buffer => Buffer.alloc(32, fill);

export function secret(name: string): Write {
  return stored(`secrets/default/${name}`, "Secret", {
    metadata: { namespace: "default" },
    data: { password: "czNjcmV0" },
  });
}

export function encrypted([key, value]: Write, cipher: Cipher = "aescbc", fill = 1, name = "k"): Write {
  const transformer = transformerOf([{ cipher, keys: [{ name, secret: keyOf(fill) }] }]);
  return [key, transformer.seal(Buffer.from(value as string), key as string)];
}

export function provider(cipher: Cipher, fill: number, name = "k"): Record<string, object> {
  return { [cipher]: { keys: [{ name, secret: keyOf(fill).toString("base64") }] } };
}

/** The resources, separated by spaces, and the providers. */
export type Rule = readonly [resources: string, ...providers: object[]];

export function configText(...rules: readonly Rule[]): string {
  const resources = rules.map(([names, ...providers]) => ({ resources: names.split(" "), providers }));
  return JSON.stringify({ apiVersion: "apiserver.config.k8s.io/v1", kind: "EncryptionConfiguration", resources });
}

export function configOf(cipher: Cipher, fill: number, name = "k"): string {
  return configText(["secrets", provider(cipher, fill, name), IDENTITY]);
}

export function bootstrapWith(password: string, config: string): Write {
  return bootstrapRecord(password, { EncryptionConfig: { Content: btoa(config) } });
}
