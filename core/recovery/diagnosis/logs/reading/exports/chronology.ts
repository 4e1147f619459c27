/**
 * Sorts the entries of an export by time, because rules depend on earlier lines. Viewers list the newest entry first,
 * and Loki lists each set of labels on its own. What does not fit in memory is sorted in temporary files.
 */
import { createReadStream } from "node:fs";
import { Readable } from "node:stream";
import type { TemporaryFiles } from "../../../../etcd-files/index.ts";
import type { Entry } from "../entry.ts";
import { ownTime, parseTime } from "../fields.ts";

/** In characters. */
const BATCH_SIZE = 8 * 1024 * 1024;
const ENTRY_SIZE = 128;
const ITEMS_PER_CHUNK = 256;
/** Kibana's "Aug 30, 2023 @ 08:54:39.342" */
const KIBANA_TIME = /^([A-Z][a-z]{2} \d\d?, \d{4}) @ ([\d:.]{8,18})$/;

type Item = readonly [time: number, position: number, entry: Entry | string];

/** A sorted batch. `next` is its oldest item that has not been taken. */
interface Run {
  next: Item;
  readonly rest: AsyncIterator<Item, void> | Iterator<Item, void>;
}

export class Chronology {
  private batch: Item[] = [];
  private size = 0;
  private readonly runs: Run[] = [];
  private position = 0;
  private time: number | undefined;
  /** the steps forward in time, less the steps back */
  private steps = 0;
  /** -1 if the newest entry comes first. It orders the entries of one instant. */
  private direction: number | undefined;

  constructor(
    private readonly temporary: Pick<TemporaryFiles, "write">,
    private readonly batchSize = BATCH_SIZE,
  ) {}

  add(entry: Entry | string): void {
    const text = typeof entry === "string" ? entry : entry.text;
    const time = (typeof entry === "string" ? undefined : stampTime(entry.stamp)) ?? ownTime(text) ?? this.time;
    if (time !== undefined) this.steps += Math.sign(time - (this.time ?? time));
    this.time = time;
    this.batch.push([time ?? 0, this.position++, entry]);
    this.size += ENTRY_SIZE;
  }

  /** @param addedLength of the text since the last call. All of it counts, because a substring keeps it in memory. */
  async spillIfFull(addedLength: number): Promise<void> {
    this.size += addedLength;
    if (this.size < this.batchSize || this.batch.length === 0) return;
    const [next, ...rest] = this.takeBatch();
    const { path } = await this.temporary.write(Readable.from(serialized(rest)), 0);
    this.runs.push({ next: structuredClone(next!), rest: itemsIn(path) });
  }

  /** Oldest first. A file is opened only when its turn has come, so an export in either order has few open at once. */
  async *entries(): AsyncGenerator<Entry | string> {
    const [next, ...rest] = this.takeBatch();
    const { runs } = this;
    if (next !== undefined) runs.push({ next, rest: rest.values() });
    try {
      while (runs.length > 0) {
        const [run, other] = runs.sort((a, b) => this.compare(a.next, b.next)) as [Run, Run?];
        do {
          yield run.next[2];
          const { done, value } = await run.rest.next();
          if (done === true) runs.shift();
          else run.next = value;
        } while (runs[0] === run && (other === undefined || this.compare(run.next, other.next) < 0));
      }
    } finally {
      for (const { rest } of runs) await rest.return?.();
    }
  }

  private takeBatch(): Item[] {
    const { batch } = this;
    [this.batch, this.size] = [[], 0];
    this.direction ??= this.steps < 0 ? -1 : 1;
    return batch.sort((a, b) => this.compare(a, b));
  }

  private compare(a: Item, b: Item): number {
    return a[0] - b[0] || this.direction! * (a[1] - b[1]);
  }
}

/** In milliseconds, with the fraction that Loki and journald give. */
function stampTime(stamp: string): number | undefined {
  if (/^\d{13,19}$/.test(stamp)) return Number(stamp) / 10 ** (stamp.length - 13);
  const [, date, clock] = KIBANA_TIME.exec(stamp) ?? [];
  return date === undefined ? parseTime(stamp) : Date.parse(`${date} ${clock} UTC`) || undefined;
}

/** A line of JSON for each group of items. */
function* serialized(items: readonly Item[]): Generator<Buffer> {
  for (let at = 0; at < items.length; at += ITEMS_PER_CHUNK)
    yield Buffer.from(`${JSON.stringify(items.slice(at, at + ITEMS_PER_CHUNK))}\n`);
}

async function* itemsIn(path: string): AsyncGenerator<Item, void> {
  let rest = "";
  for await (const text of createReadStream(path, "utf8")) {
    const lines = (text as string).split("\n");
    lines[0] = rest + lines[0]!;
    rest = lines.pop()!;
    for (const line of lines) yield* JSON.parse(line) as Item[];
  }
}
