/**
 * Populates long-lived service account token Secrets, and deletes them with their account (kubernetes
 * pkg/controller/serviceaccount).
 */
import type { KeyObject } from "node:crypto";
import type { KubeObject } from "../schema/index.ts";
import { at, type JsonMap } from "../server/objects/kube-object.ts";
import { secretToken } from "../server/auth/service-account-tokens.ts";
import type { Cluster } from "./cluster.ts";

const NAME = "kube-controller-manager";
const ACCOUNT = "kubernetes.io/service-account.name";
const ACCOUNT_UID = "kubernetes.io/service-account.uid";

const base64 = (text: string): string => Buffer.from(text).toString("base64");

export async function fillAccountSecrets(cluster: Cluster, key: KeyObject, rootCa: string): Promise<void> {
  for (const secret of cluster.all("secrets").filter((one) => one["type"] === "kubernetes.io/service-account-token")) {
    const { namespace = "", name = "", annotations = {} } = secret.metadata;
    const account = cluster.get("serviceaccounts", namespace, annotations[ACCOUNT] ?? "");
    if (ACCOUNT_UID in annotations && annotations[ACCOUNT_UID] !== account?.metadata.uid)
      await cluster.remove("", "secrets", secret, NAME);
    else if (account !== undefined && at(secret, "data.token") === undefined)
      await cluster.change("", "secrets", secret, "", NAME, (found): KubeObject => ({
        ...found,
        metadata: {
          ...found.metadata,
          annotations: { ...found.metadata.annotations, [ACCOUNT_UID]: account.metadata.uid! },
        },
        data: {
          ...(found["data"] as JsonMap | undefined),
          ...(rootCa !== "" && { "ca.crt": base64(rootCa) }),
          namespace: base64(namespace),
          token: base64(secretToken(key, account, name)),
        },
      }));
  }
}
