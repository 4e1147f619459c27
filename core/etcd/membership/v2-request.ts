/**
 * The two v2 requests that etcd 3.4 and 3.5 write unwrapped to the Raft log: member attributes and the cluster version
 * (etcd 3.5 server/etcdserver/apply_v2.go).
 */
import { idHex } from "../../base/proto/id-hex.ts";
import { Request } from "../../base/proto/gen/v2pb.ts";
import type { Cluster } from "./cluster.ts";
import { decodeAttributes, encodeAttributes, parseId, type Attributes } from "./member.ts";
import { MembershipError } from "./membership-error.ts";

const ATTRIBUTES_PATH = /^\/0\/members\/([0-9a-f]+)\/attributes$/;

export function attributesRequest(requestId: bigint, memberId: bigint, attributes: Attributes): Request {
  return Request.create({
    ID: requestId,
    method: "PUT",
    path: `/0/members/${idHex(memberId)}/attributes`,
    val: encodeAttributes(attributes),
  });
}

export function versionRequest(requestId: bigint, version: string): Request {
  return Request.create({ ID: requestId, method: "PUT", path: "/0/version", val: version });
}

/** Decodes one of the two requests; undefined for any other v2 request, which 3.6 does not support either. */
export function readV2Request(
  request: Request,
): { readonly memberId: bigint; readonly attributes: Attributes } | { readonly version: string } | undefined {
  const memberId = ATTRIBUTES_PATH.exec(request.path)?.[1];
  if (request.method === "PUT" && memberId !== undefined)
    return { memberId: parseId(memberId), attributes: decodeAttributes(request.val) };
  if (request.method === "PUT" && request.path === "/0/version") return { version: request.val };
  return undefined;
}

/** @throws MembershipError */
export function applyV2Request(cluster: Cluster, request: Request, shouldApplyV3: boolean): void {
  const asked = readV2Request(request);
  if (asked === undefined) {
    const text = `detected disallowed v2 WAL for stage --v2-deprecation=write-only: ${request.method} ${request.path}`;
    throw new MembershipError("membership.bad_store", text);
  }
  if ("version" in asked) cluster.setVersion(asked.version, shouldApplyV3);
  else cluster.setAttributes(asked.memberId, asked.attributes, shouldApplyV3);
}
