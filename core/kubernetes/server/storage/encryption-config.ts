/** --encryption-provider-config: an EncryptionConfiguration as YAML, checked as kube-apiserver checks it. */
import { createHash } from "node:crypto";
import { parseDocument } from "yaml";
import { type Cipher, type Provider, type Transformer, transformerOf } from "./encryption.ts";
import { isPlainObject, type JsonMap, textAt } from "../objects/kube-object.ts";
import type { ServedType } from "../served-type.ts";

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

/** How the metrics of the automatic reload name a file's content, and an API server. */
export function hashLabel(content: Buffer | string): string {
  return `sha256:${createHash("sha256").update(content).digest("hex")}`;
}

function fail(why: string): never {
  throw new EncryptionConfigError(`error while parsing file: ${why}`);
}

/** The entries of `resources`. Their providers are not validated yet. */
function rulesOf(text: string): { readonly names: readonly string[]; readonly providers: readonly JsonMap[] }[] {
  let config: unknown;
  try {
    // The parser would print a warning with its line of the file, and so with a key. Only the first document counts.
    const document = parseDocument(text, { logLevel: "silent", merge: true });
    if (document.errors[0] !== undefined) throw document.errors[0];
    config = document.toJS();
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
    return { names, providers: providers.map(withoutNulls) };
  });
}

/** Beside a provider, others that are null do not count. */
function withoutNulls(provider: unknown): JsonMap {
  if (!isPlainObject(provider)) return {};
  const set = Object.entries(provider).filter(([, value]) => value !== null);
  return set.length === 0 ? provider : Object.fromEntries(set);
}

export interface EncryptionRule {
  /** resource names and wildcards */
  readonly names: readonly string[];
  /** without the KMS providers */
  readonly providers: readonly Provider[];
  /** how the values of its KMS providers begin */
  readonly kmsPrefixes: readonly string[];
}

/** Unlike `parseEncryptionConfig`, it accepts KMS providers. @throws EncryptionConfigError */
export function encryptionRules(text: string): EncryptionRule[] {
  return rulesOf(text).map(({ names, providers }) => ({
    names,
    providers: providers.filter((provider) => !("kms" in provider)).map(providerOf),
    kmsPrefixes: providers
      .filter((provider) => "kms" in provider)
      .map((one) => `k8s:enc:kms:${textAt(one, "kms.apiVersion") || "v1"}:${textAt(one, "kms.name")}:`),
  }));
}

/** RESOURCE.GROUP, also for the core group, whose name is empty. */
export function qualifiedName(name: string): string {
  return name.includes(".") ? name : `${name}.`;
}

/** The rules whose providers a type has: all that list it, or else those of the closest wildcard. */
export function rulesFor<Rule extends Pick<EncryptionRule, "names">>(
  rules: readonly Rule[],
  { group, plural }: Pick<ServedType, "group" | "plural">,
): Rule[] {
  const listing = (wanted: string): Rule[] => rules.filter(({ names }) => names.map(qualifiedName).includes(wanted));
  return [`${plural}.${group}`, `*.${group}`, "*.*"].map(listing).find((found) => found.length > 0) ?? [];
}

/** @throws EncryptionConfigError */
export function parseEncryptionConfig(text: string): TransformerFor {
  const rules = rulesOf(text).map(({ names, providers }) => ({ names, providers: providers.map(providerOf) }));
  return (type) => transformerOf(rulesFor(rules, type).flatMap(({ providers }) => providers));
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
  if (!Object.hasOwn(SIZES, name)) return fail(`provider: unknown field "${name}"`);
  const cipher = name as Cipher;
  const body = provider[name];
  const keys = isPlainObject(body) && Array.isArray(body["keys"]) ? (body["keys"] as JsonMap[]) : [];
  if (keys.length === 0) return fail(`${cipher}.keys: Required value: at least one key is required`);
  return {
    cipher,
    keys: keys.map((key) => {
      const keyName = isPlainObject(key) ? String(key["name"] ?? "") : "";
      if (keyName === "") return fail("keys[0].name: Required value: name is required");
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
