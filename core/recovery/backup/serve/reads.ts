/** Answers get, list and watch. */
import { once } from "node:events";
import type { ServerResponse } from "node:http";
import { setTimeout as delay } from "node:timers/promises";
import { yieldIfDue } from "../../../base/platform/time-slice.ts";
import { jsonText } from "../../../kubernetes/schema/json-text.ts";
import { expired, internalError, notFound, tooLargeResourceVersion } from "../../../kubernetes/server/api-error.ts";
import type { Call } from "../../../kubernetes/server/http/call.ts";
import { EVERYTHING, type ListOptions, listOptions } from "../../../kubernetes/server/http/list-options.ts";
import { sendJson, warningHeaders } from "../../../kubernetes/server/http/responses.ts";
import { INITIAL_EVENTS_END } from "../../../kubernetes/server/registry/reads.ts";
import { fieldsOf } from "../../../kubernetes/server/served-type.ts";
import { continueToken } from "../../../kubernetes/server/storage/continue-token.ts";
import { ReadProblems } from "../get/read-problems.ts";
import { ObjectSelector } from "../get/select.ts";
import type { BackupType } from "../get/served-type.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import type { Catalog } from "./catalog.ts";
import { selectPage } from "./page.ts";
import { type Shape, shapeOf } from "./shape.ts";

/** A watch without a timeout ends after the shortest time that Kubernetes gives it. */
const WATCH_SECONDS = 1800;
/** A timer fires at once if its delay overflows 32 bits. */
const WATCH_SECONDS_MAX = 86_400;

/** One request for the objects of a type. */
export class Read {
  private readonly shape: Shape;

  /** @param signal aborted when the client is gone @throws ApiError, as do the methods */
  constructor(
    private readonly catalog: Catalog,
    private readonly type: BackupType,
    private readonly call: Call,
    private readonly signal: AbortSignal,
  ) {
    this.shape = shapeOf(call, type);
  }

  get(): void {
    const { catalog, type, call, shape } = this;
    const [entry] = this.entries();
    if (entry === undefined) throw notFound(type, call.info.name);
    const problems = new ReadProblems();
    const selected = new ObjectSelector(catalog.objects, type, EVERYTHING, problems).select(entry)!;
    if (selected.unreadable !== undefined && !shape.showsUnreadable) throw internalError(problems.sentences()[0]!);
    sendJson(call.response, 200, shape.single(selected), warningHeaders(problems.sentences()));
  }

  async list(): Promise<void> {
    const { catalog, type, call, shape, signal } = this;
    const { revision } = catalog;
    const options = this.options();
    const { from, limit } = options;
    const exact = from?.revision || (options.match === "Exact" ? Number(options.resourceVersion) : revision);
    if (exact !== revision) throw expired(this.onlyRevision(exact));
    const keyOf = ({ namespace, name }: ObjectEntry): string => (namespace === "" ? name : `${namespace}/${name}`);
    const entries = this.entries().filter((entry) => from === undefined || keyOf(entry) >= from.start);
    const render = shape.item.bind(shape);
    const page = await selectPage(catalog.objects, { type, entries, selectors: options, limit, shape, render, signal });
    const remaining = entries.length - page.consumed;
    const head = shape.head({
      resourceVersion: String(revision),
      ...(remaining > 0 && { continue: continueToken(revision, keyOf(entries[page.consumed - 1]!)) }),
      ...(remaining > 0 && options.labels.length + options.fields.length === 0 && { remainingItemCount: remaining }),
    });
    begin(call.response, page.warnings);
    await this.write(`${jsonText(head).slice(0, -1)},"${shape.itemsField}":[`);
    let count = 0;
    for (const text of page.texts()) await this.write(count++ === 0 ? text : `,${text}`);
    call.response.end("]}\n");
  }

  /** Nothing ever changes, so only the initial events are sent. */
  async watch(): Promise<void> {
    const { catalog, type, call, shape, signal } = this;
    const { response, query } = call;
    const options = this.options();
    const since = Number(options.resourceVersion);
    const initial = query.has("sendInitialEvents") ? options.initialEvents : since === 0;
    if (!initial && since > 0 && since < catalog.revision) {
      begin(response, []);
      response.end(`${jsonText({ type: "ERROR", object: expired(this.onlyRevision(since)).status })}\n`);
      return;
    }
    const page = await selectPage(catalog.objects, {
      ...{ type, selectors: options, limit: 0, shape, signal },
      entries: initial ? this.entries() : [],
      render: (selected) => ({ type: "ADDED", object: shape.single(selected) }),
    });
    begin(response, page.warnings);
    response.flushHeaders();
    for (const text of page.texts()) await this.write(`${text}\n`);
    if (options.initialEvents) {
      const metadata = { resourceVersion: String(catalog.revision), annotations: { [INITIAL_EVENTS_END]: "true" } };
      await this.write(`${jsonText({ type: "BOOKMARK", object: shape.bookmark(metadata) })}\n`);
    }
    await delay(Math.min(options.timeout || WATCH_SECONDS, WATCH_SECONDS_MAX) * 1000, undefined, { signal });
    response.end();
  }

  private options(): ListOptions {
    const options = listOptions(this.call.query, fieldsOf(this.type));
    const asked = Number(options.resourceVersion);
    if (asked > this.catalog.revision) throw tooLargeResourceVersion(asked, this.catalog.revision);
    return options;
  }

  /** Those that the path names. */
  private entries(): ObjectEntry[] {
    const { namespace, name } = this.call.info;
    return this.catalog
      .entries(this.type.resource.storedAs)
      .filter((entry) => (namespace === "" || entry.namespace === namespace) && (name === "" || entry.name === name));
  }

  private onlyRevision(asked: number): string {
    return `too old resource version: ${asked} (${this.catalog.revision}); a backup is served at one revision`;
  }

  /** Waits while the client is behind, and lets other requests run. */
  private async write(text: string): Promise<void> {
    const { call, signal } = this;
    signal.throwIfAborted();
    if (!call.response.write(text)) await once(call.response, "drain", { signal });
    await yieldIfDue();
  }
}

function begin(response: ServerResponse, warnings: readonly string[]): void {
  response.writeHead(200, {
    "Content-Type": "application/json",
    "Cache-Control": "no-cache, private",
    ...warningHeaders(warnings),
  });
}
