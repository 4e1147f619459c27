/**
 * Reads a key range in small pages. etcd limits a response by rows, not by bytes, and value sizes are not known in
 * advance: a thousand rows can be a gigabyte, enough to make a member miss its heartbeats.
 */
import type { Client } from "../../etcd/client/index.ts";
import { Code, StatusError } from "../../base/proto/errors.ts";
import { RangeRequest, type RangeResponse } from "../../base/proto/gen/etcdserverpb.ts";

const CALL_MS = 5000;
/** Rows with values: in the first page, and in any page at most. */
const FIRST_ROWS = 8;
const VALUE_ROWS_MAX = 48;
/** Rows without values. */
export const KEY_ROWS_MAX = 1000;
/** Target size of a page. */
const PAGE_BYTES = 1024 * 1024;

export interface Pages {
  readonly start: Buffer;
  readonly end: Buffer;
  /** 0 for the current revision */
  readonly revision: number;
  readonly limit?: number;
  /** total for all values; later pages contain only keys */
  readonly bytesMax?: number;
}

export interface Page {
  readonly answer: RangeResponse;
  readonly keysOnly: boolean;
}

/** The first possible key after this one. */
export const justAfter = (key: Buffer): Buffer => Buffer.concat([key, Buffer.from([0])]);

/**
 * Tries a serializable read first: every member that has reached the revision has the same data. Only a member that
 * lags needs a linearizable read.
 */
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

/** Yields pages, all at the same revision, until the end of the range or the limit. */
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
    key = justAfter(last.key);
  }
}
