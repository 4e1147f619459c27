/**
 * Infers when a revision was written. A writer reads its clock before it renews a Lease, and reads it again only after
 * that renewal is committed. So a revision is later than the time in the renewal before it, and earlier than the time in
 * the second renewal after it, however slow etcd was.
 */
import type { InferredTime } from "../../../contract/backups/history.ts";
import type { Task } from "../../etcd-files/index.ts";
import type { Backup, ObjectStore } from "../../backup/index.ts";
import { readRenewals, type Renewal, type Writer } from "./renewals.ts";

/** How many renewals on each side of a revision are compared. In a small cluster, they span about a minute. */
const WINDOW = 64;
/** Renewals can be committed out of order by this much, without a clock being wrong. */
const DISORDER_MS_MAX = 1000;
/** A kubelet's period. Clocks can differ by this much more than the order of their renewals shows. */
const RENEWAL_MS = 10_000;

interface Bounds {
  readonly earliest: number;
  readonly latest: number;
}

export interface Reading extends Bounds {
  readonly estimate: number;
  /** how far the clocks that were used disagree; 0 if they agree */
  readonly skewMs: number;
  /** the hosts whose clocks a majority contradicts */
  readonly outvoted: readonly string[];
}

export class Clock {
  private last: { readonly position: number; readonly reading: Reading } | undefined;

  constructor(private readonly renewals: readonly Renewal[]) {}

  /** false without Kubernetes, or without Leases that are renewed */
  get hasTimes(): boolean {
    return this.renewals.length > 0;
  }

  timeOf(revision: number): InferredTime | null {
    if (!this.hasTimes) return null;
    const { estimate, earliest, latest } = this.read(revision);
    const text = (ms: number): string | null => (Number.isFinite(ms) ? new Date(ms).toISOString() : null);
    return { estimate: text(estimate)!, earliest: text(earliest), latest: text(latest) };
  }

  /** Only if it `hasTimes`. A bound that is not known is infinite. */
  read(revision: number): Reading {
    let [at, end] = [0, this.renewals.length];
    while (at < end) {
      const middle = (at + end) >> 1;
      if (this.renewals[middle]!.revision <= revision) at = middle + 1;
      else end = middle;
    }
    if (this.last?.position !== at) this.last = { position: at, reading: this.readAt(at) };
    return this.last.reading;
  }

  /** Readings that together have seen every renewal. */
  *survey(): Generator<Reading> {
    for (let at = 0; at < this.renewals.length; at += WINDOW) yield this.readAt(at);
  }

  /** @param position the number of renewals up to the revision */
  private readAt(position: number): Reading {
    let before = this.renewals.slice(Math.max(0, position - WINDOW), position);
    let after = this.renewals.slice(position, position + WINDOW);
    let outvoted: string[] = [];
    let disorder = disorderOf(before.concat(after));
    if (disorder > DISORDER_MS_MAX) {
      outvoted = outvotedHosts(boundsByHost(before, after));
      const isUsed = ({ writer }: Renewal): boolean => !outvoted.includes(writer.host);
      [before, after] = [before.filter(isUsed), after.filter(isUsed)];
      disorder = disorderOf(before.concat(after));
    }
    const writers = boundsByWriter(before, after);
    if (disorder > DISORDER_MS_MAX) {
      // Nothing shows which clock is right, so the bounds hold for each of them.
      const bounds = widened(
        span([...boundsByHost(before, after).values()]),
        [...writers.values()],
        disorder + RENEWAL_MS,
      );
      return { ...bounds, estimate: middleOf(bounds, before, after), skewMs: disorder, outvoted };
    }
    const shared = overlap([...writers.values()]);
    const bounds = { earliest: shared.earliest - disorder, latest: shared.latest + disorder };
    const next = Math.min(bounds.latest, after[0]?.ms ?? Infinity);
    const estimate = middleOf({ earliest: shared.earliest, latest: Math.max(shared.earliest, next) }, before, after);
    return { ...bounds, estimate, skewMs: 0, outvoted };
  }
}

/** Leases may be encrypted, so a clock belongs to the keys with which they were read. */
const clocks = new WeakMap<ObjectStore, Clock>();

export async function clockOf(backup: Backup, task: Task = {}): Promise<Clock> {
  const { objects } = backup;
  if (!clocks.has(objects)) clocks.set(objects, new Clock(await readRenewals(backup, task)));
  return clocks.get(objects)!;
}

/** By how much a renewal's time is earlier than that of a renewal before it, at most. */
function disorderOf(renewals: readonly Renewal[]): number {
  let newest = -Infinity;
  let disorder = 0;
  for (const { ms } of renewals) {
    disorder = Math.max(disorder, newest - ms);
    newest = Math.max(newest, ms);
  }
  return disorder;
}

function boundsByWriter(before: readonly Renewal[], after: readonly Renewal[]): Map<Writer, Bounds> {
  const bounds = new Map<Writer, Bounds>();
  for (const { writer, ms, next } of before) bounds.set(writer, { earliest: ms, latest: next?.next?.ms ?? Infinity });
  for (const { writer, next } of after)
    if (!bounds.has(writer)) bounds.set(writer, { earliest: -Infinity, latest: next?.ms ?? Infinity });
  return bounds;
}

function boundsByHost(before: readonly Renewal[], after: readonly Renewal[]): Map<string, Bounds> {
  const hosts = new Set([...before, ...after].map(({ writer }) => writer.host));
  return new Map(
    [...hosts].map((host) => {
      const [own, ownAfter] = [before, after].map((list) => list.filter(({ writer }) => writer.host === host));
      const writers = [...boundsByWriter(own!, ownAfter!).values()];
      // Hosts can have the same name, and a clock can be set back.
      const disagree = disorderOf([...own!, ...ownAfter!]) > DISORDER_MS_MAX;
      return [host, disagree ? span(writers.map(ordered)) : overlap(writers)];
    }),
  );
}

const ordered = ({ earliest, latest }: Bounds): Bounds =>
  latest < earliest ? { earliest: latest, latest: earliest } : { earliest, latest };

const overlap = (all: readonly Bounds[]): Bounds => ({
  earliest: Math.max(...all.map(({ earliest }) => earliest)),
  latest: Math.min(...all.map(({ latest }) => latest)),
});

/** The outermost bounds that are known. */
function span(all: readonly Bounds[]): Bounds {
  const furthest = (ends: readonly number[]): number =>
    ends.some(Number.isFinite) ? Math.max(...ends.filter(Number.isFinite)) : Infinity;
  return {
    earliest: -furthest(all.map(({ earliest }) => -earliest)),
    latest: furthest(all.map(({ latest }) => latest)),
  };
}

/** Where a writer gives no bound, its clock may be that much beyond the others. */
function widened({ earliest, latest }: Bounds, writers: readonly Bounds[], skewMs: number): Bounds {
  return {
    earliest: earliest - (writers.some((one) => one.earliest === -Infinity) ? skewMs : 0),
    latest: latest + (writers.some((one) => one.latest === Infinity) ? skewMs : 0),
  };
}

/** The hosts that disagree with a time on which most hosts, and at least two, agree. */
function outvotedHosts(hosts: ReadonlyMap<string, Bounds>): string[] {
  const voters = [...hosts.values()].filter(({ earliest, latest }) => Number.isFinite(latest - earliest));
  const includes = ({ earliest, latest }: Bounds, ms: number): boolean => earliest <= ms && ms <= latest;
  const votes = voters.map(({ earliest: ms }) => ({ ms, count: voters.filter((one) => includes(one, ms)).length }));
  const [best] = votes.sort((a, b) => b.count - a.count);
  if (best === undefined || best.count < 2 || best.count <= voters.length / 2) return [];
  const { earliest, latest } = overlap(voters.filter((one) => includes(one, best.ms)));
  return [...hosts].flatMap(([host, own]) => (own.latest < earliest || own.earliest > latest ? host : []));
}

function middleOf({ earliest, latest }: Bounds, before: readonly Renewal[], after: readonly Renewal[]): number {
  return Number.isFinite(latest - earliest) ? Math.round((earliest + latest) / 2) : (before.at(-1) ?? after[0]!).ms;
}
