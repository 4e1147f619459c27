/**
 * KV.RangeStream, new in etcd 3.7 (server/etcdserver/v3_server.go): returns a range in chunks of about
 * max-request-bytes, all at one revision. The last chunk carries the header, `more` and `count`. Merged, the chunks
 * equal the response of Range.
 */
import { Code, StatusError } from "../../../base/proto/errors.ts";
import {
  KVService,
  RangeRequest,
  RangeRequest_SortOrder,
  RangeRequest_SortTarget,
  RangeResponse,
  type RangeStreamResponse,
} from "../../../base/proto/gen/etcdserverpb.ts";
import type { EtcdServer, RequestContext } from "../../server/api.ts";
import { checkRange } from "../checks/range-put-delete.ts";
import type { ServiceBuilder } from "../service-builder.ts";
import { fillHeader } from "./header.ts";

/** The number of keys in the first chunk, before their size is known. */
const FIRST_CHUNK_KEYS = 10;
const NUL = Buffer.from([0]);

/** @param chunkBytes the target chunk size: max-request-bytes */
export function addRangeStream(builder: ServiceBuilder, chunkBytes: number): void {
  const { server } = builder;
  builder.serverStream(KVService.RangeStream, async (request, send, context) => {
    checkRange(request);
    const byKey =
      request.sortTarget === RangeRequest_SortTarget.KEY && request.sortOrder !== RangeRequest_SortOrder.DESCEND;
    if (request.sortOrder !== RangeRequest_SortOrder.NONE && !byKey)
      throw new StatusError(Code.Unimplemented, "RangeStream does not support custom sort orders");
    if (
      request.minModRevision !== 0 ||
      request.maxModRevision !== 0 ||
      request.minCreateRevision !== 0 ||
      request.maxCreateRevision !== 0
    )
      throw new StatusError(Code.Unimplemented, "RangeStream does not support revision filters");
    // a sort target without an order is allowed and sorts ascending, which needs the whole range at once
    if (request.countOnly || request.sortTarget !== RangeRequest_SortTarget.KEY)
      await send({ rangeResponse: fillHeader(server, await server.kv.range(request, context)) });
    else await inChunks(server, request, context, chunkBytes, send);
  });
}

async function inChunks(
  server: EtcdServer,
  request: RangeRequest,
  context: RequestContext,
  chunkBytes: number,
  send: (response: RangeStreamResponse) => Promise<void> | undefined,
): Promise<void> {
  const wanted = request.limit > 0 ? request.limit : Number.MAX_SAFE_INTEGER;
  let limit = Math.min(FIRST_CHUNK_KEYS, wanted);
  let { key, revision, serializable } = request;
  let sent = 0;
  let header: RangeResponse["header"];
  for (;;) {
    const chunk = await server.kv.range({ ...request, key, revision, serializable, limit }, context);
    // the first chunk fixes the revision; later chunks are read locally at that revision
    header ??= chunk.header;
    if (revision <= 0) revision = chunk.header!.revision;
    serializable = true;
    sent += chunk.kvs.length;
    const next = chunk.more ? Buffer.concat([chunk.kvs.at(-1)!.key, NUL]) : undefined;
    if (next === undefined || sent >= wanted) {
      let count = sent;
      if (next !== undefined)
        count += (
          await server.kv.range(
            RangeRequest.create({ key: next, rangeEnd: request.rangeEnd, revision, serializable, countOnly: true }),
            context,
          )
        ).count;
      await send({
        rangeResponse: fillHeader(server, RangeResponse.create({ header, kvs: chunk.kvs, more: chunk.more, count })),
      });
      return;
    }
    await send({ rangeResponse: RangeResponse.create({ kvs: chunk.kvs }) });
    key = next;
    limit = Math.min(nextLimit(limit, RangeResponse.size(chunk), chunkBytes), wanted - sent);
  }
}

/** Doubles or halves the key limit if the chunk was far from the target size. */
function nextLimit(limit: number, bytes: number, chunkBytes: number): number {
  if (bytes < chunkBytes / 2) return limit * 2;
  if (bytes > chunkBytes * 2) return Math.max(1, Math.floor(limit / 2));
  return limit;
}
