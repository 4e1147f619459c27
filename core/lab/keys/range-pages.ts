/**
 * A range of keys in answers that are no burden. etcd limits an answer by its rows and not by its bytes, and nobody knows how long the next
 * values are: a thousand rows after some short ones may be a gigabyte, over which a member misses its heartbeats.
 */
import type { Client } from "../../etcd/client/index.ts";
import { Code, StatusError } from "../../base/proto/errors.ts";
import { RangeRequest, type RangeResponse } from "../../base/proto/gen/etcdserverpb.ts";

const CALL_MS = 5000;
/** Rows with values: of the first page, and of any. */
const FIRST_ROWS = 8;
const VALUE_ROWS_MAX = 48;
const KEY_ROWS_MAX = 1000;
/** Wanted of one page. */
const PAGE_BYTES = 1024 * 1024;

export interface Pages {
  readonly start: Buffer;
  readonly end: Buffer;
  /** 0: now */
  readonly revision: number;
  readonly limit?: number;
  /** of values, in all: after so many, pages have keys alone */
  readonly bytesMax?: number;
}

export interface Page {
  readonly answer: RangeResponse;
  readonly keysOnly: boolean;
}

/** What was at a revision is the same on every member that has come so far: only one that has not needs to ask the leader. */
export async function rangeAt(
  client: Client,
  request: Partial<RangeRequest> & { readonly revision: number },
): Promise<RangeResponse> {
  const ask = (serializable: boolean) =>
    client.range(RangeRequest.create({ ...request, serializable }), { timeoutMs: CALL_MS });
  if (request.revision === 0) return ask(false);
  try {
    return await ask(true);
  } catch (error) {
    if (error instanceof StatusError && error.code === Code.OutOfRange) return ask(false);
    throw error;
  }
}

/** Each page as it comes, all of one revision. Ends with the range or at the limit. */
export async function* rangePages(
  client: Client,
  { start, end, revision, limit = Infinity, bytesMax = Infinity }: Pages,
): AsyncGenerator<Page> {
  let rows = 0;
  let bytes = 0;
  let key = start;
  let asOf = revision;
  let wanted = FIRST_ROWS;
  while (rows < limit) {
    const keysOnly = bytes >= bytesMax;
    const answer = await rangeAt(client, {
      key,
      rangeEnd: end,
      limit: Math.min(keysOnly ? KEY_ROWS_MAX : wanted, limit - rows),
      revision: asOf,
      keysOnly,
    });
    if (asOf === 0) asOf = answer.header?.revision ?? 0;
    yield { answer, keysOnly };
    const last = answer.kvs.at(-1);
    if (last === undefined || !answer.more) return;
    const pageBytes = answer.kvs.reduce((sum, kv) => sum + kv.value.length, 0);
    wanted = Math.min(VALUE_ROWS_MAX, Math.ceil((answer.kvs.length * PAGE_BYTES) / Math.max(1, pageBytes)));
    bytes += pageBytes;
    rows += answer.kvs.length;
    key = Buffer.concat([last.key, Buffer.from([0])]);
  }
}
