/**
 * Encryption configurations for one cluster, and what kube-apiserver does with each. A start is slow, so a row that
 * reads combines several harmless oddities. Every other row has one mistake.
 */
import { configText, IDENTITY, keyOf, provider, type Rule } from "../../core/recovery/backup/check/testing/keys.ts";
import type { Outcome } from "./real-api-server.ts";

const ROTATED = "aescbckey-2026-03-04T09:15:27Z";
const [CBC, GCM, BOX] = [provider("aescbc", 1, ROTATED), provider("aesgcm", 2, "team:a"), provider("secretbox", 3)];
const ALL = [CBC, GCM, BOX, IDENTITY];
const SECRETS: Rule = ["secrets", CBC, IDENTITY];
const CONFIG_MAPS: Rule = ["configmaps", GCM];
const OTHERS: Rule = ["widgets.example.com controllerrevisions.apps events", BOX];

/** The cluster's own. One of its Secrets is older, and not encrypted. */
export const ORIGINAL = configText(SECRETS, CONFIG_MAPS, OTHERS);

const forSecrets = (...rules: Rule[]): string => configText(CONFIG_MAPS, OTHERS, ...rules);
const plus = (...rules: Rule[]): string => forSecrets(SECRETS, ...rules);
const others = (names: string): string => configText(SECRETS, CONFIG_MAPS, [names, BOX]);
const key = (fill: number): string => keyOf(fill).toString("base64");
/** Only for rows that are refused, so nothing connects to the endpoint. */
const kms = (fields: object = {}): object => ({
  kms: { apiVersion: "v2", name: "a", endpoint: "unix:///@quorum-lab-test", ...fields },
});
const KMS_MISTAKES: readonly object[] = [
  { cacheSize: 100 },
  { timout: "3s" },
  { timeout: 3 },
  { timeout: "3" },
  { timeout: "0s" },
  { timeout: "-1s" },
  { name: null },
  { name: 1 },
  { name: "a:b" },
  { endpoint: null },
  { endpoint: "kms.sock" },
  { endpoint: "unix:///%zz" },
  { apiVersion: "V2" },
  { apiVersion: "v1", cachesize: 0 },
  { apiVersion: "v1", cachesize: "1" },
];

const YAML = `\ufeffkind: EncryptionConfig
apiVersion: v1
resources:
- resources: ["*.*"]
  providers:
  - identity: {}
  - aesgcm: null
    aescbc:
      keys:
      - &first {name: 2026-03-04, secret: ${key(1)}}
      - <<: *first
      - name: ${ROTATED}
        secret: |
          ${key(1)}
  - ${JSON.stringify(GCM)}
  - ${JSON.stringify(BOX)}
---
ignored: true
`.replaceAll("\n", "\r\n");

/** Those that begin with "!" are given to the real server in every run. */
export const TABLE: Readonly<Record<Outcome, Readonly<Record<string, string>>>> = {
  reads: {
    "the cluster's own": ORIGINAL,
    "!a resource in two rules, identity first, and a wrong key of the same name first": configText(
      ["secrets", IDENTITY],
      ["configmaps", provider("aesgcm", 9, "team:a"), provider("aesgcm", 9, "team"), GCM],
      ["secrets. unknown.example.org", provider("aescbc", 9), CBC],
      OTHERS,
    ),
    "a wildcard for each group": configText(["*. *.apps *.example.com", ...ALL]),
    "wildcards after the names that they cover": plus(["*.", IDENTITY], ["*.*", IDENTITY]),
    "no identity for resources without objects": plus(["pods *.batch", CBC]),
    "*.* in YAML with the old kind, a BOM, CRLF, a merge, a null provider and a second document": YAML,
  },
  "cannot read": {
    "!no identity for an unencrypted Secret": forSecrets(["secrets", CBC]),
    "identity only under a later wildcard": forSecrets(["secrets", CBC], ["*.", IDENTITY]),
    "the key only under a later wildcard": forSecrets(["secrets", IDENTITY], ["*.*", ...ALL]),
    "the key only under the wider of two wildcards": forSecrets(["*.", IDENTITY], ["*.*", ...ALL]),
    "a wildcard without identity": plus(["*.", CBC]),
    "definitions without identity": plus(["*.apiextensions.k8s.io", CBC]),
    "a missing resource": forSecrets(),
    "a singular name": forSecrets(["secret", ...ALL]),
    "a name without its group": others("widgets.example.com controllerrevisions events"),
    "a missing custom resource": others("controllerrevisions.apps events"),
    "a wildcard for part of a group": others("*.com controllerrevisions.apps events"),
    "missing events": others("widgets.example.com controllerrevisions.apps"),
    "a wrong key": forSecrets(["secrets", provider("aescbc", 9, ROTATED), IDENTITY]),
    "a renamed key": forSecrets(["secrets", provider("aescbc", 1), IDENTITY]),
    "a key's name cut at its colon": ORIGINAL.replace("team:a", "team"),
    "the key under another provider": forSecrets(["secrets", provider("aesgcm", 1, ROTATED), IDENTITY]),
    "the right key only for another resource": forSecrets(
      ["secrets", provider("aescbc", 9, ROTATED), IDENTITY],
      ["pods", CBC],
    ),
  },
  refuses: {
    "!a resource twice in one rule": forSecrets(["secrets secrets.", ...ALL]),
    "a resource beside its wildcard": forSecrets(["secrets *.", ...ALL]),
    "a wildcard beside *.*": forSecrets(["*.apps *.*", ...ALL]),
    "!a resource after its wildcard": forSecrets(["*.", ...ALL], SECRETS),
    "a wildcard twice": plus(["*.*", ...ALL], ["*.*", ...ALL]),
    ...Object.fromEntries(
      ["*", "Pods", "pods.*", "events.events.k8s.io", "ingresses.extensions", "serviceipallocations"].map((name) => [
        `the resource ${name}`,
        plus([name, ...ALL]),
      ]),
    ),
    "!KMS v2 with a cache size": plus(["pods", kms({ cachesize: 1000 })]),
    ...Object.fromEntries(KMS_MISTAKES.map((one) => [`KMS with ${JSON.stringify(one)}`, plus(["pods", kms(one)])])),
    "KMS v2 with one name in two rules": plus(["pods", kms()], ["nodes", kms()]),
    "KMS and identity in one element": plus(["pods", { ...kms(), ...IDENTITY }]),
    "no providers": plus(["pods"]),
    "two providers in one element": plus(["pods", { ...CBC, ...IDENTITY }]),
    "an unknown provider": plus(["pods", { aes: {} }]),
    "identity without a value": plus(["pods", { identity: null }]),
    "no keys": plus(["pods", { aescbc: { keys: [] } }]),
    "a null key": plus(["pods", { aescbc: { keys: [null] } }]),
    "a key without a name": plus(["pods", provider("aescbc", 9, "")]),
    "a short key": ORIGINAL.replace(key(3), btoa("x".repeat(16))),
    "base64 without padding": ORIGINAL.replace("=", ""),
    "base64 with a space": ORIGINAL.replace("=", "= "),
    "a number as a key's name": YAML.replace("2026-03-04,", "1,"),
    "yes as a key's name": YAML.replace("2026-03-04,", "yes,"),
    "!an unknown field": ORIGINAL.replace("{", '{"metadata":{},'),
    "a field twice": YAML.replace("resources:", "apiVersion: v1\nresources:"),
    "another API version": ORIGINAL.replace("/v1", "/v2"),
  },
};
