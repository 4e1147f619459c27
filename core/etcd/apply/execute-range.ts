/**
 * Executes a Range request: applies filters, sorting, limit and count to the store's result (etcd
 * server/etcdserver/txn).
 */
import type { RangeOptions, RangeResult, ReadView } from "../mvcc/api.ts";
import type { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import {
  RangeRequest_SortOrder,
  RangeRequest_SortTarget,
  RangeResponse,
  ResponseHeader,
  type RangeRequest,
} from "../../base/proto/gen/etcdserverpb.ts";
import { EMPTY } from "../../base/proto/wire.ts";

/**
 * @returns a response whose header contains only the revision; a large response is filled in once the view has read it
 * @throws EtcdError Compacted | FutureRevision
 */
export function executeRange(view: ReadView, request: RangeRequest): RangeResponse {
  const found = view.range(request.key, request.rangeEnd, rangeOptions(request));
  if (found.whenRead === undefined) return rangeResponse(request, found);
  const response = RangeResponse.create();
  found.whenRead(() => Object.assign(response, rangeResponse(request, found)));
  return response;
}

/** Translates the request into options for the store. */
function rangeOptions(request: RangeRequest): RangeOptions {
  // Without a sort order, etcd applies the limit before sorting, whatever the sort target.
  const cutEarly = !hasFilters(request) && (isKeyOrder(request) || request.sortOrder === RangeRequest_SortOrder.NONE);
  return {
    // One extra key shows whether there are more.
    limit: request.limit > 0 && cutEarly ? request.limit + 1 : 0,
    revision: request.revision,
    countOnly: request.countOnly,
    keysOnly: request.keysOnly && request.sortTarget !== RangeRequest_SortTarget.VALUE,
    mayWait: true,
  };
}

/** Builds the response from the store's result. */
function rangeResponse(request: RangeRequest, found: RangeResult): RangeResponse {
  let kvs = hasFilters(request) ? found.kvs.filter((kv) => passes(kv, request)) : found.kvs;
  if (!isKeyOrder(request)) sort(kvs, request);
  const more = request.limit > 0 && kvs.length > request.limit;
  if (more) kvs = kvs.slice(0, request.limit);
  if (request.keysOnly) kvs = kvs.map((kv) => (kv.value.length === 0 ? kv : { ...kv, value: EMPTY }));
  return { header: ResponseHeader.create({ revision: found.revision }), kvs, more, count: found.count };
}

/** Whether the requested order is the store's native one: ascending by key. */
function isKeyOrder(request: RangeRequest): boolean {
  const { sortOrder, sortTarget } = request;
  if (sortTarget !== RangeRequest_SortTarget.KEY) return false;
  return sortOrder === RangeRequest_SortOrder.NONE || sortOrder === RangeRequest_SortOrder.ASCEND;
}

function hasFilters(request: RangeRequest): boolean {
  return (
    request.minModRevision !== 0 ||
    request.maxModRevision !== 0 ||
    request.minCreateRevision !== 0 ||
    request.maxCreateRevision !== 0
  );
}

function passes(kv: KeyValue, request: RangeRequest): boolean {
  if (request.maxModRevision !== 0 && kv.modRevision > request.maxModRevision) return false;
  if (request.minModRevision !== 0 && kv.modRevision < request.minModRevision) return false;
  if (request.maxCreateRevision !== 0 && kv.createRevision > request.maxCreateRevision) return false;
  return request.minCreateRevision === 0 || kv.createRevision >= request.minCreateRevision;
}

/** Sorts in place: the caller owns the array, but the key-value pairs are shared. */
function sort(kvs: KeyValue[], request: RangeRequest): void {
  const compare = comparator(request.sortTarget);
  if (request.sortOrder === RangeRequest_SortOrder.DESCEND) kvs.sort((a, b) => compare(b, a));
  else kvs.sort(compare);
}

function comparator(target: number): (a: KeyValue, b: KeyValue) => number {
  switch (target) {
    case RangeRequest_SortTarget.VERSION:
      return (a, b) => a.version - b.version;
    case RangeRequest_SortTarget.CREATE:
      return (a, b) => a.createRevision - b.createRevision;
    case RangeRequest_SortTarget.MOD:
      return (a, b) => a.modRevision - b.modRevision;
    case RangeRequest_SortTarget.VALUE:
      return (a, b) => a.value.compare(b.value);
    default:
      return (a, b) => a.key.compare(b.key);
  }
}
