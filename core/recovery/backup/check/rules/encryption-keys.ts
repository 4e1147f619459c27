/** The rule that kube-apiserver starts with the encryption configuration, and reads every object with it. */
import { formatCount, plural } from "../../../../base/text/numbers.ts";
import { notChecked, type Result } from "../../../findings/index.ts";
import { ENCRYPTION_CONFIG } from "../../advice.ts";
import { encryptionOf } from "../../objects/keyring.ts";
import type { CheckContext } from "../context.ts";
import { KMS_V1_GATED_SINCE } from "../encryption/kms.ts";
import type { Refusal } from "../encryption/refusal.ts";
import { refusalsOf } from "../encryption/refusals.ts";
import { type KeyUse, Trial } from "../encryption/trial.ts";

const RESOURCES_SHOWN = 5;

export async function encryptionKeys(context: CheckContext): Promise<Result | undefined> {
  const { file } = context.objects.keyring;
  const { included, problems } = context.backup.keys;
  const trial = new Trial(context);
  const uses = await trial.keyUses();
  if (uses.length === 0 && file === undefined) return undefined;
  const refusals = file === undefined ? [] : refusalsOf(file);
  const result =
    refused(refusals.filter(({ since = 0 }) => since <= (context.kubernetesMinor ?? Infinity))) ??
    wrongKeys(uses) ??
    unlistedKeys(uses) ??
    missingIdentity(trial) ??
    refusedAfterUpgrade(refusals) ??
    untried(context, uses) ??
    passed(context, uses);
  const isIncluded = ({ isOpenShift, failed }: KeyUse): boolean =>
    isOpenShift || (included !== undefined && included.text === file?.text && failed === 0);
  return {
    ...result,
    evidence: [...(result.evidence ?? []), ...problems, ...uses.toSorted((a, b) => b.failed - a.failed).map(lineOf)],
    keep: uses.flatMap((use) => (use.isKms ? `${nameOf(use)} and its key` : isIncluded(use) ? [] : nameOf(use))),
  };
}

function nameOf({ prefix, isKms, isOpenShift }: KeyUse): string {
  const { provider, keyName } = encryptionOf(prefix);
  return `${isOpenShift ? "OpenShift's own" : "the"} ${isKms ? "KMS provider" : `${provider} key`} "${keyName}"`;
}

const namesOf = (uses: readonly KeyUse[]): string => uses.map(nameOf).join(" and ");

function listOf(resources: Iterable<string>): string {
  const all = [...new Set(resources)];
  const more = all.length - RESOURCES_SHOWN;
  return all.slice(0, RESOURCES_SHOWN).join(", ") + (more > 0 ? ` and ${formatCount(more)} more` : "");
}

function lineOf(use: KeyUse): string {
  const { count, resources, tried, failed, isConfigured } = use;
  const outcome = isConfigured
    ? `decrypts ${formatCount(tried - failed)} of ${formatCount(tried)} tried`
    : "is not in the encryption configuration";
  return `${nameOf(use)}, used by ${plural(count, "object")} (${listOf(resources)})${tried > 0 ? `, ${outcome}` : ""}`;
}

function refusalText({ text, since }: Refusal): string {
  return since === undefined ? text : `${text} (refused by Kubernetes 1.${since} and later)`;
}

function refused(refusals: readonly Refusal[]): Result | undefined {
  if (refusals.length === 0) return undefined;
  return {
    status: "error",
    message: "The API server would not start with this encryption configuration.",
    evidence: refusals.map(refusalText),
    fix: "Correct the file, or find the one that the API server's --encryption-provider-config names.",
    caveat: "the API server refuses the encryption configuration",
  };
}

function refusedAfterUpgrade(refusals: readonly Refusal[]): Result | undefined {
  if (refusals.length === 0) return undefined;
  return {
    status: "warning",
    message: "A newer API server than this cluster's would not start with the encryption configuration.",
    evidence: refusals.map(refusalText),
    fix: "Correct the file before you upgrade Kubernetes.",
  };
}

function wrongKeys(uses: readonly KeyUse[]): Result | undefined {
  const wrong = uses.filter(({ failed }) => failed > 0);
  if (wrong.length === 0) return undefined;
  return {
    status: "error",
    message: "The encryption configuration does not decrypt this backup, so the API server could not read it either.",
    fix:
      "Find the file that the API server's --encryption-provider-config named when the backup was taken; " +
      `it has ${namesOf(wrong)}.`,
    caveat: "the given encryption keys do not decrypt it",
  };
}

function unlistedKeys(uses: readonly KeyUse[]): Result | undefined {
  const keys = uses.filter(({ unlisted }) => unlisted.size > 0);
  if (keys.length === 0) return undefined;
  const resources = listOf(keys.flatMap(({ unlisted }) => [...unlisted]));
  return {
    status: "error",
    message: `The configuration does not use ${namesOf(keys)} for ${resources}, so the API server could not read those.`,
    fix: `List it in the first rule that covers ${resources}, before any other key of the same name. If there is no such rule, add one.`,
    caveat: `the given encryption configuration does not cover ${resources}`,
  };
}

function missingIdentity(trial: Trial): Result | undefined {
  const plain = trial.withoutIdentity();
  if (plain.length === 0) return undefined;
  const resources = listOf(plain.map(({ resource }) => resource));
  return {
    status: "error",
    message: `The configuration has no identity provider for ${resources}, so the API server could not read the unencrypted ones.`,
    evidence: plain.map(({ resource, count }) => `${resource}: ${plural(count, "unencrypted object")}`),
    fix: `Add "identity: {}" as the last provider for ${resources}.`,
    caveat: `the given encryption configuration cannot read unencrypted ${resources}`,
  };
}

function untried(context: CheckContext, uses: readonly KeyUse[]): Result | undefined {
  const { file } = context.objects.keyring;
  const needs: string[] = [];
  if (file === undefined && uses.some(({ isKms }) => !isKms)) needs.push(keySources(context));
  else if (uses.some(({ isOpenShift, isKms, tried, count }) => isOpenShift && !isKms && tried < count))
    needs.push(
      "the keys of OpenShift's own API servers, which were not found in the Secrets of openshift-config-managed",
    );
  const kms = [
    ...uses.filter(({ isKms }) => isKms).map(({ prefix }) => prefix),
    ...(file?.rules.flatMap(({ kmsPrefixes }) => kmsPrefixes) ?? []),
  ];
  if (kms.length > 0) needs.push("the KMS service, which is never contacted");
  // The flags of the server that will read the backup are unknown, so this is no refusal.
  if (kms.some((prefix) => prefix.startsWith("k8s:enc:kms:v1:")))
    needs.push(
      `the API server's flags: from Kubernetes 1.${KMS_V1_GATED_SINCE}, it starts with KMS v1 only with --feature-gates=KMSv1=true`,
    );
  return needs.length === 0 ? undefined : notChecked("Encryption keys", needs.join(", and "));
}

function keySources({ backup, vendor }: CheckContext): string {
  const { keys, input } = backup;
  const config = backup.worded(ENCRYPTION_CONFIG);
  if (vendor === "openshift" && input.staticResources === undefined)
    return `the static_kuberesources archive beside the snapshot, or ${config}`;
  const token = backup.worded({ cli: "--token-file", ui: "the token" });
  return keys.bootstrap.exists && keys.bootstrap.token !== "fits" ? `${token} or ${config}` : config;
}

function passed({ backup: { keys } }: CheckContext, uses: readonly KeyUse[]): Result {
  if (uses.length === 0) return { status: "passed", message: "No object is encrypted, so no key is needed." };
  const values = uses.every(({ tried, count }) => tried === count) ? "All encrypted objects" : "Sampled values";
  const origin = keys.bootstrap.token === "fits" ? ", which the token unlocks" : ", from the backup itself";
  return {
    status: "passed",
    message: `${values} decrypt with ${namesOf(uses)}${keys.given.file === undefined ? origin : ""}.`,
  };
}
