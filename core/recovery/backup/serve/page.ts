/**
 * Selects the objects of one answer. The Warning headers and the continue token precede the items, so every object is
 * read before the first is sent. Those that do not fit the buffer are read again when it is their turn.
 */
import { jsonText } from "../../../kubernetes/schema/json-text.ts";
import type { JsonMap } from "../../../kubernetes/server/objects/kube-object.ts";
import { ReadProblems } from "../get/read-problems.ts";
import { ObjectSelector, type Selected, type Selectors } from "../get/select.ts";
import type { BackupType } from "../get/served-type.ts";
import type { ObjectEntry, ObjectStore } from "../objects/object-store.ts";
import { checkpoint } from "../../etcd-files/index.ts";
import type { Shape } from "./shape.ts";

const BUFFERED_CHARACTERS_MAX = 16 * 1024 * 1024;

export interface PageRequest {
  readonly type: BackupType;
  readonly entries: readonly ObjectEntry[];
  readonly selectors: Selectors;
  /** 0: no limit */
  readonly limit: number;
  readonly shape: Shape;
  readonly render: (selected: Selected) => JsonMap;
  /** aborted when the client is gone */
  readonly signal: AbortSignal;
}

export interface Page {
  readonly warnings: readonly string[];
  /** the number of entries that were considered; the next page begins after them */
  readonly consumed: number;
  /** the JSON of each item */
  texts(): Generator<string>;
}

export async function selectPage(objects: ObjectStore, request: PageRequest): Promise<Page> {
  const { type, entries, selectors, limit, shape, render, signal } = request;
  const problems = new ReadProblems();
  const selector = new ObjectSelector(objects, type, selectors, problems);
  const items: { readonly entry: ObjectEntry; readonly rank: number; readonly text: string | undefined }[] = [];
  let buffered = 0;
  let consumed = 0;
  while (consumed < entries.length && (limit === 0 || items.length < limit)) {
    await checkpoint({ signal }, "decoding", consumed, entries.length);
    const selected = selector.select(entries[consumed++]!);
    if (selected === undefined || (selected.unreadable !== undefined && !shape.showsUnreadable)) continue;
    const text = buffered < BUFFERED_CHARACTERS_MAX ? jsonText(render(selected)) : undefined;
    buffered += text?.length ?? 0;
    items.push({ entry: selected.entry, rank: shape.rank(selected), text });
  }
  items.sort((a, b) => a.rank - b.rank);
  return {
    warnings: problems.sentences(),
    consumed,
    *texts() {
      for (const { entry, text } of items) yield text ?? jsonText(render(selector.select(entry)!));
    },
  };
}
