/**
 * The values of KMS providers that kube-apiserver refuses. The versions are from the release tags of
 * kubernetes/apiserver: pkg/apis/apiserver/validation/validation_encryption.go and pkg/features/kube_features.go.
 */
import { isPlainObject, type JsonMap, textAt } from "../../../../kubernetes/server/objects/kube-object.ts";
import { parseDurationNs } from "../../../../programs/go/duration.ts";
import type { Refusal } from "./refusal.ts";

/** From this minor version, the feature gate KMSv1 is off by default. */
export const KMS_V1_GATED_SINCE = 29;
const [V2_SINCE, UNIQUE_SINCE, NO_V2_CACHE_SINCE] = [25, 26, 27];

/** @param rules the providers of each rule */
export function kmsRefusals(rules: readonly (readonly unknown[])[]): Refusal[] {
  const earlier = new Set<string>();
  return rules.flatMap((providers, rule) =>
    providers.flatMap((provider, at) => {
      if (!isPlainObject(provider) || !isPlainObject(provider["kms"])) return [];
      const problems = problemsOf(provider["kms"], earlier);
      earlier.add(textAt(provider, "kms.name"));
      return problems.map((one) => ({ ...one, text: `resources[${rule}].providers[${at}].kms.${one.text}` }));
    }),
  );
}

/** @param earlier the names of the KMS providers before this one, in any rule */
function problemsOf(kms: JsonMap, earlier: ReadonlySet<string>): Refusal[] {
  const { cachesize = null, timeout = null } = kms;
  const [name, version] = [textAt(kms, "name"), textAt(kms, "apiVersion") || "v1"];
  const isV2 = version === "v2";
  const checks: [fails: boolean, text: string, since?: number][] = [
    [!isV2 && version !== "v1", "apiVersion must be v1 or v2", V2_SINCE],
    [(kms["name"] ?? "") === "", "name is required"],
    [isV2 && name.includes(":"), "name must not contain a colon with KMS v2", V2_SINCE],
    [isV2 && earlier.has(name), "name is already used by another KMS provider", UNIQUE_SINCE],
    [!isSocketUrl(textAt(kms, "endpoint")), "endpoint must be a URL such as unix:///run/kms.sock"],
    [timeout !== null && !isPositiveDuration(timeout), "timeout must be a positive duration with a unit, such as 3s"],
    [isV2 && cachesize !== null, "cachesize is not supported with KMS v2", NO_V2_CACHE_SINCE],
    [cachesize !== null && !isCacheSize(cachesize), "cachesize must be a 32-bit integer other than 0, without quotes"],
  ];
  return checks.flatMap(([fails, text, since]) => (fails ? { text, since } : []));
}

function isSocketUrl(text: string): boolean {
  return /^unix:/i.test(text) && !/\p{Cc}|%(?![\da-f]{2})/iu.test(text) && URL.canParse(text);
}

function isCacheSize(value: unknown): boolean {
  return typeof value === "number" && value !== 0 && (value | 0) === value;
}

function isPositiveDuration(value: unknown): boolean {
  try {
    return typeof value === "string" && parseDurationNs(value) > 0;
  } catch {
    return false;
  }
}
