/** Hides the secrets in a range of a recording, for a replay or a recording file. */
import type { RecordedKey } from "../recording/keys.ts";
import { pack, readMember, unpack } from "../recording/pack.ts";
import {
  type PackedRange,
  packRange,
  type Progress,
  type SegmentSource,
  type WantedRange,
} from "../recording/range.ts";
import type { Segment, Views } from "../recording/state.ts";
import type { RecordedChange } from "../changes.ts";
import { withTail } from "../recording/replay.ts";
import type { SnapshotView } from "../snapshots/state.ts";
import { base64Of, textOf } from "./base64.ts";
import { SecretFinder } from "./secret-finder.ts";
import { TerminalSecrets } from "./terminal-secrets.ts";

export type Tails = Readonly<Record<string, string>>;

/** The terminals of a segment, without secrets. */
interface CleanTerminals {
  readonly tails: Tails;
  /** the data of each `terminal.output`, in order */
  readonly outputs: readonly string[];
}

/** Characters that reorder or break the text around them. */
const DISGUISING = /[\u2028\u2029\u202a-\u202e\u2066-\u2069\x80-\x9f]/g;
/** The fields with free text. In the others, a Secret whose value is "running" must not change a member's state. */
const FREE_TEXT = /^(?:text|detail|failure|note|key|error|reason|message|desired|actual|command|label)$/;
const PLAIN_WORDS = /^[A-Za-z-]*$/;

/** The whole work, as a multiple of its first pass, which reads the terminals. */
const EFFORT = 5;

export interface HiddenRange extends WantedRange {
  /** further values to hide, such as the UI's token */
  readonly secrets: readonly string[];
}

/**
 * @param edit changes each segment after its secrets have been hidden
 * @returns `finder` knows the secrets that the terminals identify @throws RecordingError, CommandError
 */
export async function packWithoutSecrets(
  source: SegmentSource,
  wanted: HiddenRange,
  onProgress: Progress,
  edit = (segment: Segment, _index: number): Segment => segment,
): Promise<PackedRange & { readonly finder: SecretFinder }> {
  const finder = new SecretFinder();
  for (const secret of wanted.secrets) finder.learn(secret);
  const terminals = await cleanTerminals(source, finder, (done, all) => onProgress(done, all * EFFORT));
  const clean = textCleaner(finder);
  const { facts, segments } = await packRange(
    { span: () => source.span(), read: async (id) => withTerminals(await source.read(id), terminals.get(id)) },
    wanted,
    (done, all) => onProgress(all + done * (EFFORT - 1), all * EFFORT),
    (segment, index) => edit(cleanSegment(segment, finder, clean), index),
  );
  return { facts: clean(facts), segments, finder };
}

/**
 * Of a value that has a secret, only the size remains: asterisks would make a Kubernetes object undecodable.
 * @param packed one part of the store's keys
 */
export async function keysWithoutSecrets(
  packed: Uint8Array<ArrayBuffer>,
  finder: SecretFinder,
): Promise<Uint8Array<ArrayBuffer>> {
  const lines = (await unpack(readMember(packed, 0, "the keys"), "the keys")).split("\n").slice(0, -1);
  const cleaned = lines.map((line) => {
    const { key, steps } = JSON.parse(line) as RecordedKey;
    const hidden = steps.map((step) =>
      step.value !== null && finder.find(textOf(step.value)).length > 0 ? { ...step, value: null } : step,
    );
    return `${JSON.stringify({ key: cleanKey(key, finder), steps: hidden } satisfies RecordedKey)}\n`;
  });
  return pack(cleaned.join(""));
}

/** @param key in Base64, as the result is */
function cleanKey(key: string, finder: SecretFinder): string {
  const text = textOf(key);
  const hidden = finder.hide(text);
  return hidden === text ? key : base64Of(new TextEncoder().encode(hidden));
}

/** Cleans everything but the terminals. */
function cleanSegment({ key, frames }: Segment, finder: SecretFinder, clean: <T>(value: T) => T): Segment {
  // `clean` would take the Base64 of a long key for a secret.
  const watching = (view: Views["watching"][string]): Views["watching"][string] => ({
    ...view,
    watchers: view.watchers.map(({ key, rangeEnd, ...rest }) => ({
      ...clean(rest),
      key: cleanKey(key, finder),
      rangeEnd: cleanKey(rangeEnd, finder),
    })),
    leases: view.leases.map((lease) => ({ ...lease, keys: lease.keys.map((one) => cleanKey(one, finder)) })),
  });
  // Two paths can have become the same, which the file format does not allow.
  const snapshots = (all: readonly SnapshotView[]): SnapshotView[] => [
    ...new Map(clean(all).map((one) => [`${one.host}:${one.path}`, one])).values(),
  ];
  const change = (one: RecordedChange): RecordedChange => {
    if (one.type === "watching") return { ...one, watching: watching(one.watching) };
    if (one.type === "snapshots") return { ...one, snapshots: snapshots(one.snapshots) };
    return one.type === "terminal.output" ? one : clean(one);
  };
  const { terminals, views, ...rest } = key;
  return {
    key: {
      ...clean(rest),
      terminals,
      ...(views && {
        views: {
          watching: Object.fromEntries(Object.entries(views.watching).map(([host, view]) => [host, watching(view)])),
          snapshots: views.snapshots && snapshots(views.snapshots),
        },
      }),
    },
    frames: frames.map(({ at, changes }) => ({ at, changes: changes.map(change) })),
  };
}

/** Reads the whole recording, because what identifies a secret can be outside the range. @returns by segment ID */
async function cleanTerminals(
  source: SegmentSource,
  finder: SecretFinder,
  onProgress: Progress,
): Promise<Map<number, CleanTerminals>> {
  const chunks = new Map<string, string[]>();
  let tails: Tails = {};
  const add = (id: string, data: string): string => {
    chunks.set(id, chunks.get(id) ?? []);
    chunks.get(id)!.push(data);
    tails = withTail(tails, { type: "terminal.output", id, data });
    return id;
  };
  /** for each segment, the terminal of each chunk: first those that precede it, and then its own */
  const orders = new Map<number, { before: string[]; own: string[] }>();
  const { segments } = await source.span();
  for (const [at, span] of segments.entries()) {
    onProgress(at, segments.length);
    const { key, frames } = await (source.readTerminals?.(span.id) ?? source.read(span.id));
    // A tail is new at the start of the recording, and after a gap in it.
    const before = Object.entries(key.terminals).flatMap(([id, tail]) => (tails[id] === tail ? [] : add(id, tail)));
    const own = frames
      .flatMap(({ changes }) => changes)
      .flatMap((change) => (change.type === "terminal.output" ? add(change.id, change.data) : []));
    orders.set(span.id, { before, own });
  }
  const terminals = [...chunks].map(([id, all]) => [id, new TerminalSecrets(all, finder)] as const);
  const hidden = new Map(terminals.map(([id, terminal]) => [id, terminal.hidden().reverse()]));
  tails = {};
  const take = (id: string): string => {
    const data = hidden.get(id)!.pop()!.replace(DISGUISING, "\ufffd");
    tails = withTail(tails, { type: "terminal.output", id, data });
    return data;
  };
  const result = new Map<number, CleanTerminals>();
  for (const [id, { before, own }] of orders) {
    before.forEach(take);
    result.set(id, { tails, outputs: own.map(take) });
  }
  return result;
}

/** A live lab may have recorded more output since `terminals` was made. */
function withTerminals({ key, frames }: Segment, terminals: CleanTerminals | undefined): Segment {
  let next = 0;
  const shown = (change: RecordedChange): RecordedChange =>
    change.type === "terminal.output" ? { ...change, data: terminals?.outputs[next++] ?? "" } : change;
  const isOpen = ([id]: readonly [string, string]): boolean => key.state.terminals.some((one) => one.id === id);
  return {
    key: { ...key, terminals: Object.fromEntries(Object.entries(terminals?.tails ?? {}).filter(isOpen)) },
    frames: frames.map(({ at, changes }) => ({ at, changes: changes.map(shown) })),
  };
}

/** Cleans every string, so that a new field of the state is covered too. */
function textCleaner(finder: SecretFinder): <T>(value: T) => T {
  const cleaned = new Map<string, string>();
  const clean = (value: unknown, field: string): unknown => {
    if (Array.isArray(value)) return value.map((item) => clean(item, ""));
    if (typeof value === "object" && value !== null) {
      const copy: Record<string, unknown> = { ...value };
      for (const name in copy) copy[name] = clean(copy[name], name);
      return copy;
    }
    if (typeof value !== "string" || field === "type") return value;
    if (PLAIN_WORDS.test(value) && !FREE_TEXT.test(field)) return value;
    let hidden = cleaned.get(value);
    if (hidden === undefined) cleaned.set(value, (hidden = finder.hide(value).replace(DISGUISING, "\ufffd")));
    return hidden;
  };
  return <T>(value: T) => clean(value, "") as T;
}
