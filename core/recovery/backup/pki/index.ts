/** `backup check --pki`: whether the saved files are all that a rebuild of a kubeadm control plane needs. */
import { plural } from "../../../base/text/numbers.ts";
import type { PkiReport } from "../../../contract/backups/report.ts";
import { notChecked, type Result } from "../../findings/index.ts";
import type { CheckContext } from "../check/context.ts";
import { clusterCa, etcdCa, frontProxyCa } from "./authorities.ts";
import { PkiCopy, type UnreadableCopy } from "./copy.ts";
import { encryptionConfig } from "./encryption.ts";
import { type FileCheck, isGap, resultOf } from "./file-check.ts";
import { Layout } from "./layout.ts";
import { namedFiles } from "./named-files.ts";
import { serviceAccountKey } from "./service-account.ts";

export const PKI_RULE_IDS = [
  "pki",
  "pki-ca",
  "pki-front-proxy-ca",
  "pki-etcd-ca",
  "pki-service-account",
  "pki-encryption",
  "pki-files",
] as const;
export type PkiRuleId = (typeof PKI_RULE_IDS)[number];

export interface PkiOutcome {
  readonly report: PkiReport;
  readonly results: ReadonlyMap<PkiRuleId, Result>;
  /** a sentence */
  readonly verdict: string;
}

/**
 * @param decryption the result of the rule `encryption-keys`
 * @param hasOwnConfig whether the user gave --encryption-config
 */
export async function checkPki(
  check: CheckContext,
  copy: PkiCopy | UnreadableCopy,
  decryption: Result | undefined,
  hasOwnConfig: boolean,
): Promise<PkiOutcome> {
  if (check.vendor !== undefined || check.backup.summary.prefixes.length === 0)
    return refusal(
      copy.path,
      check.backup.worded({
        cli: {
          message: "--pki checks the files of kubeadm, but this is not the backup of a kubeadm cluster.",
          fix: "Make sure that this is the right backup, or leave out --pki.",
        },
        ui: {
          message: "Only the PKI of kubeadm can be checked, but this is not the backup of a kubeadm cluster.",
          fix: "Make sure that this is the right backup, or remove the PKI.",
        },
      }),
    );
  if (!(copy instanceof PkiCopy))
    return refusal(copy.path, {
      message: copy.problem,
      fix: check.backup.worded({
        cli: "Give --pki a copy of /etc/kubernetes or of its pki: a directory, or a tar or zip archive.",
        ui: "Choose a copy of /etc/kubernetes or of its pki: a directory, or a tar archive.",
      }),
    });
  const layout = await Layout.read(check.backup, check.task);
  const context = { ...check, copy, layout, decryption };
  const results = new Map<PkiRuleId, Result>([["pki", copyResult(copy)]]);
  const files: FileCheck[] = [];
  const add = (rule: PkiRuleId, subject: string, checks: readonly FileCheck[]): void => {
    const shown = checks.map((file) => ({ ...file, name: layout.shown(file.name) }));
    files.push(...shown);
    if (shown.length > 0) results.set(rule, resultOf(subject, shown));
  };
  add("pki-ca", "this cluster's CA and its key", await clusterCa(context));
  add("pki-front-proxy-ca", "this cluster's front proxy CA and its key", frontProxyCa(context));
  add("pki-etcd-ca", "this cluster's etcd CA and its key", etcdCa(context));
  add("pki-service-account", "this cluster's service account key", await serviceAccountKey(context));
  add("pki-encryption", "this snapshot's encryption configuration", encryptionConfig(context, hasOwnConfig));
  results.set(
    "pki-files",
    layout.hasFlags
      ? { status: "passed", message: "The API server's flags name no other file that a rebuild needs." }
      : notChecked("The API server's other files", "its mirror pod or the ConfigMap kubeadm-config in the snapshot"),
  );
  add("pki-files", "the current versions of the API server's other files", namedFiles(context));
  const complete = ![...results.values()].some(({ status }) => status === "error");
  return {
    report: {
      path: copy.path,
      complete,
      files: files.map(({ name, result, detail }) => ({ name, result, detail })),
    },
    results,
    verdict: verdictOf(files, [...results.values()]),
  };
}

function refusal(path: string, result: Omit<Result, "status">): PkiOutcome {
  return {
    report: { path, complete: false, files: [] },
    results: new Map([["pki", { status: "error", ...result }]]),
    verdict: "The files for a rebuild could not be checked.",
  };
}

function copyResult({ path, directory, damage }: PkiCopy): Result {
  if (damage.length > 0)
    return {
      status: "error",
      message: `${path} is damaged: ${damage.join(", and ")}.`,
      evidence: ["What breaks: The archive may not unpack, and its files may be incomplete or altered."],
      fix: "Make the archive again, or use another copy.",
    };
  return {
    status: "passed",
    message: `The certificates are in ${directory === "" ? path : `${directory} of ${path}`}.`,
  };
}

function verdictOf(files: readonly FileCheck[], results: readonly Result[]): string {
  const gaps = files.filter(isGap).map(({ name, result }) => `${name} (${result})`);
  if (gaps.length > 0) return `The saved files are not enough for a rebuild: ${gaps.join(", ")}.`;
  if (results.some(({ status }) => status === "error")) return "The archive of the saved files is damaged.";
  const open = results.filter(({ status }) => status === "not-checked").length;
  const rest = open === 0 ? "" : `, but ${plural(open, "part", "parts")} could not be checked against the snapshot`;
  return `No gap was found in the files for a rebuild${rest}.`;
}
