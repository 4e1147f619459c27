/**
 * Decodes a /registry value into its object. An unreadable value gets a reason: encrypted, of an unknown kind, or
 * corrupt. Imported on first use, because the type tables are large.
 */
import type { OwnerReference } from "../../kubernetes/schema/index.ts";
import { type DecodedValue, decodeUpstream, upstreamResources } from "../../kubernetes/upstream/index.ts";
import type { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import {
  type ObjectDetail,
  type ObjectName,
  type ObjectSummary,
  type StoredForm,
  VALUE_BYTES_MAX,
} from "../../contract/kubernetes.ts";
import { KeyLayout } from "../../kubernetes/upstream/key-layout.ts";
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
  if (decoded === undefined) return { ...summary, yaml: "", managed: "", value: bytes, owners: [] };
  const { ownerReferences, namespace = "" } = decoded.object.metadata;
  return {
    ...summary,
    ...objectText(decoded),
    value: bytes,
    owners: (ownerReferences ?? []).map((owner) => ownerName(owner, namespace)),
  };
}

function ownerName({ apiVersion, kind, name }: OwnerReference, namespace: string): ObjectName {
  const group = apiVersion.includes("/") ? apiVersion.split("/")[0]! : "";
  const type = upstreamResources().find((one) => one.group === group && one.kind === kind);
  return { group, resource: type?.plural ?? kind, namespace: type?.namespaced === false ? "" : namespace, name };
}
