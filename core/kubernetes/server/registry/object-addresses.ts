/**
 * The URLs in objects that this server connects to. In a lab it does so only if they were written through the lab's
 * API.
 */
import type { StoredAddresses } from "../../../base/platform/stored-addresses.ts";
import type { KubeObject } from "../../schema/index.ts";
import type { Lookups, Write } from "../admission/write.ts";
import { endOf, type KeyValueStore } from "../storage/key-value-store.ts";
import { listAt, textAt } from "../objects/kube-object.ts";
import { kubeletPort, kubeletUrl } from "./kubelet-client.ts";

const RESOURCES = [
  ["admissionregistration.k8s.io", "mutatingwebhookconfigurations"],
  ["admissionregistration.k8s.io", "validatingwebhookconfigurations"],
  ["", "nodes"],
] as const;

const nodeHosts = (node: KubeObject | undefined): string[] =>
  listAt(node, "status.addresses").map((one) => textAt(one, "address"));

function urlsOf(object: KubeObject): string[] {
  if (object.kind === "Node") return nodeHosts(object).map((host) => kubeletUrl({ host, port: kubeletPort(object) }));
  return listAt(object, "webhooks")
    .map((hook) => textAt(hook, "clientConfig.url"))
    .filter((url) => url !== "");
}

/**
 * Updating a restored object does not register the addresses that it already had, nor a node's address with another
 * port.
 */
export function registerWritten(stored: StoredAddresses, { type, object, old, operation, context }: Write): void {
  if (
    operation === "DELETE" ||
    context.dryRun ||
    !RESOURCES.some(([group, plural]) => type.group === group && type.plural === plural)
  )
    return;
  const uid = object.metadata.uid ?? "";
  const hostIn = (url: string): string =>
    URL.canParse(url) ? new URL(url)[object.kind === "Node" ? "hostname" : "host"] : url;
  const restored = (old === undefined ? [] : urlsOf(old))
    .filter((url) => stored.refusal(url, uid) !== undefined)
    .map(hostIn);
  for (const url of urlsOf(object)) if (!restored.includes(hostIn(url))) stored.register(url, uid);
}

/**
 * Registers, once, what a lab of an earlier release has stored, unless that is a real cluster's data: every
 * kube-apiserver since 1.20 stores FlowSchemas, and those releases stored none.
 * @param root --etcd-prefix @throws ApiError, StoreError
 */
export async function registerExisting(
  stored: StoredAddresses,
  list: Lookups["cached"],
  store: KeyValueStore,
  root: string,
): Promise<void> {
  if (!stored.needsMigration()) return;
  const prefix = `${root.replace(/\/$/, "")}/flowschemas/`;
  if ((await store.range(prefix, endOf(prefix), 1, 0)).items.length === 0) {
    for (const [group, plural] of RESOURCES) {
      for (const object of await list(group, plural))
        for (const url of urlsOf(object)) stored.register(url, object.metadata.uid ?? "");
    }
  }
  stored.finishMigration();
}
