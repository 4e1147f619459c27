/**
 * Encodes a request for its Raft entry. InternalRaftRequest has about thirty fields, one per kind of request, and only
 * one is set. Finding it by name avoids allocating and scanning an object with all those fields on every put.
 */
import { InternalRaftRequest, RequestHeader } from "../../../base/proto/gen/internalpb.ts";
import { type Codec, sizeDelimited, sizeUint, Writer } from "../../../base/proto/wire.ts";

interface Kind {
  readonly tag: number;
  readonly codec: Codec<unknown>;
}

const kinds = new Map<string, Kind>();
for (const { no, key, message } of InternalRaftRequest.fields)
  if (message !== undefined) kinds.set(key, { tag: no * 8 + 2, codec: message() });
const headerTag = kinds.get("header")!.tag;

/** The name of the one field that is set, such as "leaseGrant". */
export function kindOf(request: Partial<InternalRaftRequest>): keyof InternalRaftRequest {
  let name: keyof InternalRaftRequest;
  for (name in request) if (request[name] !== undefined) return name;
  throw new Error("a request without a kind");
}

/** Produces the same bytes as `InternalRaftRequest.encode`. @param request has one kind set, and no header or ID */
export function encodeRequest(header: RequestHeader, request: Partial<InternalRaftRequest>): Buffer {
  const headerBytes = RequestHeader.size(header);
  const name = kindOf(request);
  const message = request[name];
  const { tag, codec } = kinds.get(name)!;
  const messageBytes = codec.size(message);
  const writer = new Writer(
    Buffer.allocUnsafe(sizeUint(headerTag) + sizeDelimited(headerBytes) + sizeUint(tag) + sizeDelimited(messageBytes)),
  );
  const put = <T>(fieldTag: number, bytes: number, type: Codec<T>, field: T): void => {
    writer.uint(fieldTag);
    writer.uint(bytes);
    type.write(field, writer);
  };
  if (tag < headerTag) put(tag, messageBytes, codec, message);
  put(headerTag, headerBytes, RequestHeader, header);
  if (tag > headerTag) put(tag, messageBytes, codec, message);
  return writer.buffer;
}
