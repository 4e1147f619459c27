/**
 * The changes of each revision, as recorded by the first member that applied it. Every other member, and the same
 * member after a restart, must apply the same changes. The ledger is therefore the total order of all writes, and the
 * other checkers use it as their reference.
 */
import { type Event, Event_EventType } from "../../../core/base/proto/gen/mvccpb.ts";
import { Violation } from "./violation.ts";

export interface Change {
  readonly key: string;
  /** undefined: deleted */
  readonly value: string | undefined;
  readonly lease: bigint;
}

export interface Revision {
  readonly revision: number;
  /** when the first member applied it */
  readonly at: number;
  readonly by: string;
  readonly changes: readonly Change[];
  readonly text: string;
}

export function textOf(events: readonly Event[]): string {
  return events
    .map(({ type, kv }) =>
      type === Event_EventType.DELETE
        ? `del ${kv!.key.toString()}`
        : `put ${kv!.key.toString()}=${kv!.value.toString()} v${kv!.version} c${kv!.createRevision} l${kv!.lease}`,
    )
    .join("; ");
}

export class Ledger {
  /** the first revision that is checked; revision 1 is the empty store */
  first = 2;
  private readonly revisions: Revision[] = [];
  /** by key, ascending: the revisions that changed it */
  private readonly byKey = new Map<string, { readonly revision: number; readonly change: Change }[]>();
  /** by the value written, which is unique */
  private readonly byValue = new Map<string, Revision>();

  /** Starts from an existing store that contains `held` at `revision`. */
  goOnFrom(revision: number, held: readonly Change[]): void {
    this.first = revision + 1;
    for (const change of held) this.byKey.set(change.key, [{ revision, change }]);
  }

  get last(): number {
    return this.revisions.length + this.first - 1;
  }

  at(revision: number): Revision | undefined {
    return this.revisions[revision - this.first];
  }

  all(): readonly Revision[] {
    return this.revisions;
  }

  whereWritten(value: string): Revision | undefined {
    return this.byValue.get(value);
  }

  /** @returns the key's state once `revision` is applied, or undefined if it does not exist */
  stateAt(key: string, revision: number): Change | undefined {
    const history = this.byKey.get(key) ?? [];
    const found = history.findLast((one) => one.revision <= revision)?.change;
    return found?.value === undefined ? undefined : found;
  }

  heldAt(revision: number): Change[] {
    return [...this.keys()].flatMap((key) => this.stateAt(key, revision) ?? []);
  }

  keys(): Iterable<string> {
    return this.byKey.keys();
  }

  /** @throws Violation */
  applied(by: string, at: number, revision: number, events: readonly Event[]): void {
    if (revision < this.first) return;
    const text = textOf(events);
    const known = this.at(revision);
    if (known !== undefined) {
      if (known.text !== text)
        throw new Violation(
          "all members apply the same changes",
          `revision ${revision} is "${known.text}" on ${known.by} and "${text}" on ${by}`,
        );
      return;
    }
    if (revision !== this.last + 1)
      throw new Violation(
        "no revision is skipped",
        `${by} applies revision ${revision}, and no member ever applied ${this.last + 1}`,
      );
    const changes = events.map(({ type, kv }): Change => ({
      key: kv!.key.toString(),
      value: type === Event_EventType.DELETE ? undefined : kv!.value.toString(),
      lease: kv!.lease,
    }));
    const entry: Revision = { revision, at, by, changes, text };
    this.revisions.push(entry);
    for (const change of changes) {
      const history = this.byKey.get(change.key);
      if (history === undefined) this.byKey.set(change.key, [{ revision, change }]);
      else history.push({ revision, change });
      if (change.value === undefined) continue;
      const before = this.byValue.get(change.value);
      if (before !== undefined)
        throw new Violation(
          "a request takes effect once",
          `${change.value} was written at revision ${before.revision}, and again at ${revision}`,
        );
      this.byValue.set(change.value, entry);
    }
  }
}
