/** Rules on encryption at rest: Secrets in plain text, and whether the K3s or RKE2 token fits. */
import { formatCount, plural } from "../../../../base/text/numbers.ts";
import { notChecked, objectText, type Result } from "../../../findings/index.ts";
import { ALREADY_COMPACTED, compactAndDefragment } from "../commands.ts";
import type { CheckContext } from "../context.ts";
import { findLeftoverSecrets } from "../leftover-secrets.ts";

const TOKEN_PATH = "/var/lib/rancher/{k3s,rke2}/server/token";
const EXAMPLES = 3;

export async function plaintextSecrets(context: CheckContext): Promise<Result | undefined> {
  const { inventory, objects, backup, task } = context;
  if (inventory.objects === 0) return undefined;
  const nameOf = (key: string): string => objectText({ ...objects.layout.locate(key), resource: "" });
  const [live, past] = [inventory.plainSecrets.map(nameOf), inventory.plainSecretsInHistory.map(nameOf)];
  const all = inventory.resources.get("secrets")?.count ?? 0;
  const warning = (message: string, evidence: string[], remedy: string): Result => ({
    status: "warning",
    message: `Anyone who has this file can read ${message}.`,
    evidence,
    threshold: "none in plain text (CIS Kubernetes Benchmark 1.2.27)",
    fix: `Store the backup encrypted. ${remedy}`,
  });
  const inHistory = examples("only in the history", past);
  if (live.length > 0) {
    const rewrite = "kubectl get secrets -A -o json | kubectl replace -f -";
    return warning(
      `${live.length < all ? `${formatCount(live.length)} of ` : ""}its ${plural(all, "Secret")}`,
      [...examples("in plain text", live), ...inHistory],
      live.length < all
        ? `Encrypt those that were written before encryption was enabled: ${rewrite}`
        : `To encrypt Secrets, give the API server an --encryption-provider-config, then run: ${rewrite}`,
    );
  }
  const { inDatabase, inWal, isComplete } = await findLeftoverSecrets(backup, task);
  const earlier = new Set([...past, ...inDatabase, ...inWal]);
  if (earlier.size === 0 && !isComplete) return notChecked("Secrets", "a data directory whose files can all be read");
  if (earlier.size === 0)
    return {
      status: "passed",
      message: all === 0 ? "There are no Secrets." : `Every Secret is encrypted (${formatCount(all)}).`,
    };
  const inRecords = new Set(past);
  const freed = inDatabase.filter((name) => !inRecords.has(name));
  const remedies = [
    ...(inWal.length > 0 ? ["A snapshot has no WAL, so back up snapshots instead of the data directory."] : []),
    ...(past.length + freed.length > 0
      ? [`To keep them out of later backups (${ALREADY_COMPACTED}): ${compactAndDefragment(backup.summary.revision)}`]
      : []),
  ];
  return warning(
    `earlier values of ${plural(earlier.size, "Secret")}`,
    [...inHistory, ...examples("in free pages", freed), ...examples("in the WAL", inWal)],
    remedies.join(" "),
  );
}

function examples(label: string, names: readonly string[]): string[] {
  const more = names.length > EXAMPLES ? ` and ${formatCount(names.length - EXAMPLES)} more` : "";
  return names.length === 0 ? [] : [`${label}: ${names.slice(0, EXAMPLES).join(", ")}${more}`];
}

export function token({ backup }: CheckContext): Result | undefined {
  const { exists, token: outcome, isUnprotected } = backup.keys.bootstrap;
  if (!exists)
    return outcome === "not-given"
      ? undefined
      : {
          status: "error",
          message: "A token was given, but the backup has no bootstrap data of K3s or RKE2.",
          fix: `Make sure that this is the right cluster's backup${backup.worded({ cli: ", or leave out --token-file", ui: "" })}.`,
          caveat: "it has no K3s or RKE2 bootstrap data",
        };
  const keep = ["the K3s/RKE2 server token"];
  if (isUnprotected === true)
    return {
      status: "passed",
      message:
        "Any token fits: the bootstrap data has an empty password, so anyone who has this file can read the CAs' keys.",
      keep,
    };
  const source = backup.worded({ cli: "--token-file", ui: "the token file" });
  if (outcome === "not-given") return { ...notChecked("K3s/RKE2 token", `${source} (${TOKEN_PATH})`), keep };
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
