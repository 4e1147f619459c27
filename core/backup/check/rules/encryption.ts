/** Rules on encryption at rest: Secrets in plain text, and whether the given keys and K3s or RKE2 token fit. */
import { formatCount, plural } from "../../../base/text/numbers.ts";
import { objectText } from "../../../findings/format.ts";
import { notChecked, type Result } from "../../../findings/result.ts";
import { isUnavailable } from "../../../findings/unavailable.ts";
import { isEncrypted } from "../../database/read-record.ts";
import type { StoredRecord } from "../../database/record-index.ts";
import { encryptionOf } from "../../objects/keyring.ts";
import type { CheckContext } from "../context.ts";

const TOKEN_PATH = "/var/lib/rancher/{k3s,rke2}/server/token";
const EXAMPLES = 3;

export function plaintextSecrets({ inventory, objects, backup }: CheckContext): Result | undefined {
  const { plainSecrets: live, plainSecretsInHistory: past, resources } = inventory;
  if (inventory.objects === 0) return undefined;
  const all = resources.get("secrets")?.count ?? 0;
  if (live.length + past.length === 0)
    return {
      status: "passed",
      message: all === 0 ? "There are no Secrets." : `Every Secret is encrypted (${formatCount(all)}).`,
    };
  const examples = (label: string, keys: readonly string[]): string[] => {
    const names = keys.slice(0, EXAMPLES).map((key) => objectText({ ...objects.layout.locate(key), resource: "" }));
    const more = keys.length > EXAMPLES ? ` and ${formatCount(keys.length - EXAMPLES)} more` : "";
    return keys.length === 0 ? [] : [`${label}: ${names.join(", ")}${more}`];
  };
  const part = live.length < all ? `${formatCount(live.length)} of ` : "";
  const rewrite = "kubectl get secrets -A -o json | kubectl replace -f -";
  const remedy =
    live.length === 0
      ? `To keep them out of later backups: etcdctl compact ${backup.summary.revision}; etcdctl defrag --cluster`
      : live.length < all
        ? `Encrypt those that were written before encryption was enabled: ${rewrite}`
        : `To encrypt Secrets, give the API server an --encryption-provider-config, then run: ${rewrite}`;
  return {
    status: "warning",
    message:
      live.length > 0
        ? `Anyone who has this file can read ${part}its ${plural(all, "Secret")}.`
        : `Anyone who has this file can read earlier values of ${plural(past.length, "Secret")} in its history.`,
    evidence: [...examples("in plain text", live), ...examples("only in the history", past)],
    threshold: "none in plain text (CIS Kubernetes Benchmark 1.2.27)",
    fix: `Store the backup encrypted. ${remedy}`,
  };
}

interface KeyUse {
  count: number;
  readonly resources: string[];
  readonly samples: StoredRecord[];
}

export function encryptionKeys({ inventory, objects, bootstrap }: CheckContext): Result | undefined {
  // Only current values count: an API server never reads the history from before a restore.
  const uses = new Map<string, KeyUse>();
  for (const [resource, { samples }] of inventory.resources)
    for (const [encoding, { count, records }] of samples) {
      if (!isEncrypted({ encoding })) continue;
      const use = uses.get(encoding) ?? { count: 0, resources: [], samples: [] };
      use.count += count;
      use.resources.push(resource);
      use.samples.push(...records);
      uses.set(encoding, use);
    }
  if (uses.size === 0)
    return objects.keyring.config === undefined
      ? undefined
      : { status: "passed", message: "No object is encrypted, so no key is needed." };

  const keys = [...uses].map(([encoding, { count, resources, samples }]) => {
    const { provider, keyName } = encryptionOf(encoding);
    const isKms = provider === "kms";
    const name = isKms ? `the KMS provider "${keyName}"` : `the ${provider} key "${keyName}"`;
    const tried = !isKms && objects.keyring.config !== undefined;
    const failed = tried ? samples.filter((record) => isUnavailable(objects.plainValue(record))).length : 0;
    const outcome = objects.keyring.has(encoding)
      ? `decrypts ${samples.length - failed} of ${samples.length} tried`
      : "is not in the encryption configuration";
    const line = `${name}, used by ${plural(count, "object")} (${resources.join(", ")})${tried ? `, ${outcome}` : ""}`;
    const unlisted = resources.filter((one) => {
      const resource = tried ? objects.resource(one) : undefined;
      return (
        resource !== undefined && resource.origin !== "unknown" && !objects.keyring.isListedFor(encoding, resource)
      );
    });
    return { name, isKms, tried, failed, unlisted, line };
  });
  const unlocked = bootstrap.encryptionConfig !== undefined && objects.keyring.config === bootstrap.encryptionConfig;
  const common = {
    evidence: keys.toSorted((a, b) => b.failed - a.failed).map(({ line }) => line),
    keep: keys
      .filter(({ isKms }) => isKms || !unlocked)
      .map(({ name, isKms }) => (isKms ? `${name} and its key` : name)),
  };
  const names = (list: typeof keys): string => list.map(({ name }) => name).join(" and ");
  const wrong = keys.filter(({ failed }) => failed > 0);
  if (wrong.length > 0)
    return {
      ...common,
      status: "error",
      message: "The encryption configuration does not decrypt this backup, so the API server could not read it either.",
      fix:
        "Find the file that the API server's --encryption-provider-config named when the backup was taken; " +
        `it has ${names(wrong)}.`,
      caveat: "the given encryption keys do not decrypt it",
    };
  const unlisted = [...new Set(keys.flatMap((key) => key.unlisted))].join(", ");
  if (unlisted !== "")
    return {
      ...common,
      status: "error",
      message: `The keys fit, but the configuration does not list them for ${unlisted}, so the API server could not read those.`,
      fix: `Add ${unlisted} to the resources of ${names(keys.filter((key) => key.unlisted.length > 0))}.`,
      caveat: `the given encryption configuration does not cover ${unlisted}`,
    };
  const untried = keys.filter(({ tried }) => !tried);
  if (untried.length === 0) {
    const from = unlocked ? ", which the token unlocks" : "";
    return { ...common, status: "passed", message: `Sampled values decrypt with ${names(keys)}${from}.` };
  }
  const mayUnlock = bootstrap.keys.length > 0 && bootstrap.token !== "fits";
  const option = `${mayUnlock ? "--token-file or " : ""}--encryption-config`;
  const needs = [
    ...(untried.some(({ isKms }) => !isKms) ? [option] : []),
    ...(untried.some(({ isKms }) => isKms) ? ["the KMS service, which is never contacted"] : []),
  ];
  return { ...common, ...notChecked("Encryption keys", needs.join(", and ")) };
}

export function token({ bootstrap: { keys, token: outcome } }: CheckContext): Result | undefined {
  if (keys.length === 0)
    return outcome === "not-given"
      ? undefined
      : {
          status: "error",
          message: "A token was given, but the backup has no bootstrap data of K3s or RKE2.",
          fix: "Make sure that this is the right cluster's backup, or leave out --token-file.",
          caveat: "it has no K3s or RKE2 bootstrap data",
        };
  const keep = ["the K3s/RKE2 server token"];
  if (outcome === "not-given") return { ...notChecked("K3s/RKE2 token", `--token-file (${TOKEN_PATH})`), keep };
  if (outcome === "fits")
    return { status: "passed", message: "The token decrypts the bootstrap data, which has the cluster's CAs.", keep };
  return {
    status: "error",
    ...(outcome === "wrong"
      ? {
          message: "The token is not the one that this backup was taken with, so K3s or RKE2 would not start on it.",
          evidence: ["its hash does not match the name of the bootstrap key"],
          fix: `Use the server token from the time of the backup, not the agent token or a rotated one: ${TOKEN_PATH}`,
          caveat: "the given token does not fit",
        }
      : {
          message: "The token is the right one, but the bootstrap data does not decrypt with it.",
          fix: "Use another backup, and keep a copy of /var/lib/rancher/{k3s,rke2}/server/{tls,cred}.",
          caveat: "its bootstrap data does not decrypt",
        }),
    keep,
  };
}
