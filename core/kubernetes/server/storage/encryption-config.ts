/** --encryption-provider-config: an EncryptionConfiguration as YAML, checked as kube-apiserver checks it. */
import { parse } from "yaml";
import { type Cipher, type NamedKey, type Provider, type Transformer, transformerOf } from "./encryption.ts";
import { isPlainObject, type JsonMap } from "../objects/kube-object.ts";
import { type ServedType, typeName } from "../served-type.ts";

/** The second predates Kubernetes 1.13. It is still accepted, and guides still use it. */
const KINDS = [
  ["EncryptionConfiguration", "apiserver.config.k8s.io/v1"],
  ["EncryptionConfig", "v1"],
] as const;

export class EncryptionConfigError extends Error {
  override readonly name = "EncryptionConfigError";
  readonly code = "kube.encryption-config";
}

const SIZES: Readonly<Record<Cipher, readonly number[]>> = {
  aescbc: [16, 24, 32],
  aesgcm: [16, 24, 32],
  secretbox: [32],
};

/** The transformer for each resource type. */
export type TransformerFor = (type: Pick<ServedType, "group" | "plural">) => Transformer;

export const noEncryption: TransformerFor = () => transformerOf([]);

function fail(why: string): never {
  throw new EncryptionConfigError(`error while parsing file: ${why}`);
}

/** The entries of `resources`. Their providers are not validated yet. */
function rulesOf(text: string): { readonly names: readonly string[]; readonly providers: readonly JsonMap[] }[] {
  let config: unknown;
  try {
    // The parser would print a warning with its line of the file, and so with a key.
    config = parse(text, { logLevel: "error" });
  } catch (error) {
    throw new EncryptionConfigError(`error decoding encryption provider configuration: ${(error as Error).message}`, {
      cause: error,
    });
  }
  if (
    !isPlainObject(config) ||
    !KINDS.some(([kind, version]) => config["kind"] === kind && config["apiVersion"] === version)
  ) {
    return fail('no kind "EncryptionConfiguration" of apiVersion "apiserver.config.k8s.io/v1"');
  }
  const resources = Array.isArray(config["resources"]) ? (config["resources"] as JsonMap[]) : [];
  if (resources.length === 0) fail("resources: Required value: at least one resource is required");
  return resources.map((entry) => {
    const rule = isPlainObject(entry) ? entry : {};
    const names = Array.isArray(rule["resources"]) ? (rule["resources"] as unknown[]).map(String) : [];
    const providers = Array.isArray(rule["providers"]) ? (rule["providers"] as JsonMap[]) : [];
    if (names.length === 0) fail("resources[0].resources: Required value: at least one resource is required");
    if (providers.length === 0) fail("resources[0].providers: Required value: at least one provider is required");
    return { names, providers: providers.map((provider) => (isPlainObject(provider) ? provider : {})) };
  });
}

export interface ConfiguredKey extends NamedKey {
  readonly cipher: Cipher;
  /** the resource names and wildcards that the key is listed for */
  readonly resources: readonly string[];
}

/** Every key in the file. KMS providers have none. @throws EncryptionConfigError */
export function encryptionKeys(text: string): ConfiguredKey[] {
  return rulesOf(text).flatMap(({ names: resources, providers }) =>
    providers
      .filter((provider) => !("kms" in provider))
      .map(providerOf)
      .flatMap((one) =>
        one.cipher === "identity" ? [] : one.keys.map((key) => ({ ...key, cipher: one.cipher, resources })),
      ),
  );
}

/** Whether the `resources` of a rule include the type. */
export function namesType(
  resources: readonly string[],
  { group, plural }: Pick<ServedType, "group" | "plural">,
): boolean {
  const names = [typeName({ group, plural }), `${plural}.${group}`, `*.${group}`, "*.*"];
  return resources.some((name) => names.includes(name));
}

/** @throws EncryptionConfigError */
export function parseEncryptionConfig(text: string): TransformerFor {
  const rules = rulesOf(text).map(({ names, providers }) => ({
    names,
    transformer: transformerOf(providers.map(providerOf)),
  }));
  const none = transformerOf([]);
  return (type) => rules.find(({ names }) => namesType(names, type))?.transformer ?? none;
}

function providerOf(provider: JsonMap): Provider {
  const names = Object.keys(provider);
  if (names.length !== 1)
    return fail(
      "provider: Invalid value: more than one provider specified in a single element, should split into different list elements",
    );
  const [name] = names as [string];
  if (name === "identity") return { cipher: "identity" };
  if (name === "kms")
    return fail("kms: this server does not support KMS providers; use aescbc, aesgcm, secretbox or identity");
  if (!(name in SIZES)) return fail(`provider: unknown field "${name}"`);
  const cipher = name as Cipher;
  const body = provider[name];
  const keys = isPlainObject(body) && Array.isArray(body["keys"]) ? (body["keys"] as JsonMap[]) : [];
  if (keys.length === 0) return fail(`${cipher}.keys: Required value: at least one key is required`);
  return {
    cipher,
    keys: keys.map((key) => {
      const keyName = String(key["name"] ?? "");
      if (keyName === "") return fail("keys[0].name: Required value: name is required");
      if (keyName.includes(":")) return fail(`keys[0].name: Invalid value: "${keyName}": must not contain :`);
      const secret = Buffer.from(String(key["secret"] ?? ""), "base64");
      if (secret.length === 0) return fail("keys[0].secret: Required value: secret is required");
      if (!SIZES[cipher].includes(secret.length))
        return fail(
          `keys[0].secret: Invalid value: "REDACTED": secret is not of the expected length, got ${secret.length}, expected one of [${SIZES[cipher].join(" ")}]`,
        );
      return { name: keyName, secret };
    }),
  };
}
