/**
 * Requires a pod's service account to exist, and mounts its token in every container (admission plugin ServiceAccount).
 * The "default" account is created shortly after its namespace, so the plugin waits for it.
 */
import type { KubeObject } from "../../schema/index.ts";
import { forbidden } from "../api-error.ts";
import { at, isPlainObject, type JsonMap, listAt, textAt } from "../objects/kube-object.ts";
import type { ServedType } from "../served-type.ts";
import { isMirror, part } from "../registry/strategies.ts";

export interface AccountDependencies {
  serviceAccount(namespace: string, name: string): Promise<KubeObject | undefined>;
  pause(ms: number): Promise<void>;
  /** five characters of a generated name */
  newSuffix(): string;
}

const VOLUME = "kube-api-access-";
const PLACE = "/var/run/secrets/kubernetes.io/serviceaccount";
/** One hour plus a margin for the kubelet's token refresh, in seconds. */
const TOKEN_S = 3607;
const LOOKS = 10;
const BETWEEN_MS = 150;

/** The contents of the projected volume: the token, the API server's CA and the namespace. */
const SOURCES = [
  { serviceAccountToken: { expirationSeconds: TOKEN_S, path: "token" } },
  { configMap: { name: "kube-root-ca.crt", items: [{ key: "ca.crt", path: "ca.crt" }] } },
  { downwardAPI: { items: [{ path: "namespace", fieldRef: { apiVersion: "v1", fieldPath: "metadata.namespace" } }] } },
];

async function accountOf(namespace: string, name: string, ways: AccountDependencies): Promise<KubeObject | undefined> {
  for (let look = 1; ; look++) {
    const found = await ways.serviceAccount(namespace, name);
    if (found !== undefined || name !== "default" || look === LOOKS) return found;
    await ways.pause(BETWEEN_MS);
  }
}

/** @throws ApiError 403 if the service account does not exist */
export async function applyServiceAccount(type: ServedType, pod: KubeObject, ways: AccountDependencies): Promise<void> {
  if (isMirror(pod)) return;
  const { namespace = "", name = "" } = pod.metadata;
  const spec = part(pod, "spec");
  const wanted = textAt(spec, "serviceAccountName") || "default";
  spec["serviceAccountName"] = wanted;
  spec["serviceAccount"] = wanted;
  const account = await accountOf(namespace, wanted, ways);
  if (account === undefined)
    throw forbidden(
      type,
      name,
      `error looking up service account ${namespace}/${wanted}: serviceaccount "${wanted}" not found`,
    );
  const secrets = listAt(account, "imagePullSecrets");
  if (secrets.length > 0 && listAt(spec, "imagePullSecrets").length === 0)
    spec["imagePullSecrets"] = structuredClone(secrets);
  if ((spec["automountServiceAccountToken"] ?? account["automountServiceAccountToken"]) !== false)
    mountToken(spec, ways);
}

function mountToken(spec: JsonMap, ways: AccountDependencies): void {
  const containers = [...listAt(spec, "initContainers"), ...listAt(spec, "containers")].filter(isPlainObject);
  const without = containers.filter(
    (container) => !listAt(container, "volumeMounts").some((mount) => at(mount, "mountPath") === PLACE),
  );
  if (without.length === 0) return;
  const volumes = listAt(spec, "volumes");
  const there = volumes.map((volume) => textAt(volume, "name")).find((name) => name.startsWith(VOLUME));
  const name = there ?? `${VOLUME}${ways.newSuffix()}`;
  for (const container of without)
    container["volumeMounts"] = [...listAt(container, "volumeMounts"), { name, readOnly: true, mountPath: PLACE }];
  if (there === undefined)
    spec["volumes"] = [...volumes, { name, projected: { sources: structuredClone(SOURCES), defaultMode: 0o644 } }];
}
