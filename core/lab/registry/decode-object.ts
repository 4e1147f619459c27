/**
 * Decodes a /registry value into its object. An unreadable value gets a reason: encrypted, of an unknown kind, or
 * corrupt. Imported on first use, because the type tables are large.
 */
import type { KubeObject } from "../../kubernetes/schema/index.ts";
import { at, listAt, textAt } from "../../kubernetes/server/objects/kube-object.ts";
import { type DecodedValue, decodeUpstream, upstreamResources } from "../../kubernetes/upstream/index.ts";
import type { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import {
  type ObjectDetail,
  type ObjectSummary,
  type PodPlacement,
  type StoredForm,
  VALUE_BYTES_MAX,
} from "../../contract/kubernetes/state.ts";
import { KeyLayout } from "../../kubernetes/upstream/key-layout.ts";
import { definitionOf, DEFINITIONS } from "./definition.ts";
import { objectText } from "./object-text.ts";

const ENCRYPTED = "k8s:enc:";
const PROTOBUF = "k8s\0";
/** The encryption key's name ends within this many bytes. */
const HEAD_BYTES = 200;

/** The provider and key name of an encrypted value (`k8s:enc:aescbc:v1:key1:`); undefined for any other value. */
function sealOf(value: Buffer): { readonly provider: string; readonly keyName: string } | undefined {
  const head = value.subarray(0, HEAD_BYTES).toString("latin1");
  if (!head.startsWith(ENCRYPTED)) return undefined;
  const [provider = "", , keyName = ""] = head.slice(ENCRYPTED.length).split(":");
  // kms stores its key name inside the value
  return { provider, keyName: provider === "kms" ? "" : keyName };
}

function formOf(value: Buffer): StoredForm {
  if (value.subarray(0, PROTOBUF.length).toString("latin1") === PROTOBUF) return "protobuf";
  return value[0] === 0x7b ? "json" : "unknown";
}

interface Read {
  readonly summary: ObjectSummary;
  readonly decoded: DecodedValue | undefined;
}

/** @param root such as /registry */
export const layoutOf = (root: string): KeyLayout => new KeyLayout(root, upstreamResources());

/** Never throws: a problem is reported in the summary. */
export function readObject(kv: KeyValue, places: KeyLayout): Read {
  const key = kv.key.toString("utf8");
  const place = places.of(key) ?? { resource: "", namespace: "", name: key };
  const sealed = sealOf(kv.value);
  let decoded: DecodedValue | undefined;
  let problem = "";
  if (sealed === undefined) {
    try {
      decoded = decodeUpstream(kv.value);
    } catch (error) {
      problem = error instanceof Error ? error.message : String(error);
    }
  }
  const object = decoded?.object;
  const { creationTimestamp, deletionTimestamp } = object?.metadata ?? {};
  return {
    decoded,
    summary: {
      key: kv.key.toString("base64"),
      ...place,
      kind: object?.kind ?? "",
      apiVersion: object?.apiVersion ?? "",
      created: creationTimestamp ?? "",
      deleting: deletionTimestamp !== undefined,
      createRevision: kv.createRevision,
      modRevision: kv.modRevision,
      version: kv.version,
      lease: kv.lease === 0n ? "" : idHex(kv.lease),
      valueBytes: kv.value.length,
      form: sealed !== undefined ? "encrypted" : formOf(kv.value),
      provider: sealed?.provider ?? "",
      keyName: sealed?.keyName ?? "",
      problem,
    },
  };
}

export function detailOf({ summary, decoded }: Read, value: Buffer): ObjectDetail {
  const bytes = value.subarray(0, VALUE_BYTES_MAX).toString("base64");
  if (decoded === undefined) return { ...summary, yaml: "", managed: "", value: bytes, uid: "" };
  const { object } = decoded;
  const definedBy = definitionLink(summary);
  return {
    ...summary,
    ...objectText(decoded),
    value: bytes,
    uid: textAt(object, "metadata.uid"),
    ...(summary.resource === "pods" && { pod: placementOf(object) }),
    ...(summary.resource === DEFINITIONS && { definition: definitionOf(object) }),
    ...(definedBy !== undefined && { definedBy }),
  };
}

function definitionLink({ key, resource }: ObjectSummary): ObjectDetail["definedBy"] {
  const [group = "", plural] = resource.split("/");
  if (!group.includes(".") || upstreamResources().some(({ storagePrefix }) => storagePrefix === resource))
    return undefined;
  const name = `${plural}.${group}`;
  const [root] = Buffer.from(key, "base64").toString().split(`/${resource}/`);
  return { name, key: Buffer.from(`${root}/${DEFINITIONS}/${name}`).toString("base64") };
}

function placementOf(pod: KubeObject): PodPlacement {
  const placer = listAt(pod, "metadata.managedFields").find(
    (one) => at(one, "fieldsV1.f:spec.f:nodeName") !== undefined,
  );
  return {
    node: textAt(pod, "spec.nodeName"),
    scheduler: textAt(pod, "spec.schedulerName"),
    gates: listAt(pod, "spec.schedulingGates").map((gate) => textAt(gate, "name")),
    mirror: pod.metadata.annotations?.["kubernetes.io/config.mirror"] !== undefined,
    placedBy: textAt(placer, "manager"),
  };
}
