/**
 * Why kube-apiserver does not start with an encryption configuration whose keys can be read. No sentence quotes a key.
 * test/backup/real-encryption.test.ts gives each kind of mistake to the real server.
 */
import { parseDocument } from "yaml";
import { isPlainObject, listAt } from "../../../../kubernetes/server/objects/kube-object.ts";
import { KUBERNETES_YAML, objectValue } from "../../../../kubernetes/server/objects/yaml-object.ts";
import { qualifiedName } from "../../../../kubernetes/server/storage/encryption-config.ts";
import type { KeyFile } from "../../objects/keyring.ts";
import { kmsRefusals } from "./kms.ts";
import type { Refusal } from "./refusal.ts";

/** From the release tags of kubernetes/apiserver, pkg/server/options/encryptionconfig/config.go. */
const [NAMES_VALIDATED_SINCE, STRICT_SINCE] = [27, 31];

type Shape = "string" | "base64" | "any" | Shape[] | { readonly [field: string]: Shape };

const KEYS: Shape = { keys: [{ name: "string", secret: "base64" }] };
/** kms.ts checks the values. */
const KMS: Shape = { apiVersion: "string", name: "string", endpoint: "string", timeout: "any", cachesize: "any" };
const PROVIDER: Readonly<Record<string, Shape>> = {
  aescbc: KEYS,
  aesgcm: KEYS,
  secretbox: KEYS,
  identity: {},
  kms: KMS,
};
const FILE: Shape = {
  apiVersion: "string",
  kind: "string",
  resources: [{ resources: ["string"], providers: [PROVIDER] }],
};

/** For qualified names. */
const INVALID_NAMES: readonly (readonly [RegExp, string])[] = [
  [/\p{Lu}/u, "has a capital letter"],
  [/^[^.]*\.(events\.k8s\.io|extensions)$/, "is in a group under which nothing is stored"],
  [/^[^.*]*\.\*$/, "has a wildcard only for the group"],
  [/^(apiserveripinfo|serviceipallocations|servicenodeportallocations)\.$/, "is not a resource of the API"],
];

export function refusalsOf({ text, rules }: KeyFile): Refusal[] {
  const earlier = new Set<string>();
  const names = rules.flatMap((rule) => {
    const problems = nameProblems(rule.names, earlier);
    for (const name of rule.names) earlier.add(qualifiedName(name));
    return problems;
  });
  return [...syntaxRefusals(text), ...[...new Set(names)].map((one) => ({ text: one, since: NAMES_VALIDATED_SINCE }))];
}

function syntaxRefusals(text: string): Refusal[] {
  let file: unknown;
  try {
    file = objectValue(parseDocument(text, { ...KUBERNETES_YAML, logLevel: "silent" }), (why) => new Error(why));
  } catch {
    return [{ text: "it is not valid YAML 1.1" }];
  }
  const providers = listAt(file, "resources").map((rule) => listAt(rule, "providers"));
  const counts = providers
    .flat()
    .map(
      (one) =>
        Object.entries(one ?? {}).filter(([name, value]) => value !== null && Object.hasOwn(PROVIDER, name)).length,
    );
  return [
    ...mismatches(file, FILE, ""),
    ...kmsRefusals(providers),
    ...(counts.some((count) => count > 1) ? [{ text: "two providers are in one list element" }] : []),
    ...(counts.includes(0) ? [{ text: 'a provider has no value, as "identity:" without "{}"' }] : []),
  ];
}

function mismatches(value: unknown, shape: Shape, path: string): Refusal[] {
  const mustBe = (what: string): Refusal[] => [{ text: `${path} must be ${what}` }];
  if (value === null || shape === "any") return [];
  if (typeof shape === "string") {
    if (typeof value !== "string") return mustBe("a string: put it in quotes");
    return shape === "string" || isBase64(value) ? [] : mustBe("standard base64, with padding and without spaces");
  }
  if (Array.isArray(shape))
    return Array.isArray(value)
      ? value.flatMap((one, at) => mismatches(one, shape[0]!, `${path}[${at}]`))
      : mustBe("a list");
  if (!isPlainObject(value)) return mustBe("a map");
  return Object.entries(value).flatMap(([field, one]) => {
    if (Object.hasOwn(shape, field)) return mismatches(one, shape[field]!, path === "" ? field : `${path}.${field}`);
    // A missing space after a colon makes a key part of the field's name.
    const name = /^\w{1,20}$/.test(field) ? ` "${field}"` : "";
    return [{ text: `${path || "the file"} has an unknown field${name}`, since: STRICT_SINCE }];
  });
}

function isBase64(text: string): boolean {
  const joined = text.replace(/[\r\n]/g, "");
  return joined.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(joined);
}

/** @param earlier the qualified names of the rules before this one */
function nameProblems(names: readonly string[], earlier: ReadonlySet<string>): string[] {
  const counts = new Map<string, number>();
  for (const name of names.map(qualifiedName)) counts.set(name, (counts.get(name) ?? 0) + 1);
  const problemOf = (name: string): string | undefined => {
    const wildcards = [name.replace(/^[^.]*/, "*"), "*.*"];
    const covering = wildcards.find((one) => earlier.has(one) || (one !== name && counts.has(one)));
    if (covering !== undefined) return `is already covered by "${covering}"`;
    return counts.get(name)! > 1 ? "is listed twice in one rule" : INVALID_NAMES.find(([test]) => test.test(name))?.[1];
  };
  return names.flatMap((name) => {
    const problem = name === "*" ? 'must be "*." or "*.*"' : problemOf(qualifiedName(name));
    return problem === undefined ? [] : `the resource "${name}" ${problem}`;
  });
}
