/** What clients did and what they were told, in simulated milliseconds. */

/** undefined: the key is not there */
export type Value = string | undefined;

export interface KeyValue {
  readonly key: string;
  readonly value: Value;
}

export interface Operation {
  readonly client: string;
  /** the request in one line, for people */
  readonly text: string;
  readonly called: number;
  /** Infinity: no answer came, so that it may have taken effect, or may still */
  returned: number;
  /** the answer was that the client may not do this */
  refused: boolean;
  /** the store's revision in the answer */
  revision: number;
  /** what it changes if it takes effect; every value is written once in a run */
  changes: readonly KeyValue[];
  /** what it found: at its revision, or just before it where it changed something */
  found: readonly KeyValue[];
  /** a serializable read may be of the past */
  readonly mayBeOld: boolean;
}

export interface LeaseNote {
  readonly id: bigint;
  readonly ttlMs: number;
  /** a granted or renewed lease lives at least so long after these moments, each heard of at `returned` */
  readonly renewals: { readonly called: number; readonly returned: number }[];
  /** when somebody first asked for its end */
  revoked: number;
}

export class History {
  readonly operations: Operation[] = [];
  readonly leases = new Map<bigint, LeaseNote>();
  answered = 0;
  private values = 0;

  begin(client: string, text: string, called: number, changes: readonly KeyValue[] = [], mayBeOld = false): Operation {
    const operation: Operation = {
      client,
      text,
      called,
      returned: Infinity,
      refused: false,
      revision: 0,
      changes,
      found: [],
      mayBeOld,
    };
    this.operations.push(operation);
    return operation;
  }

  /** A value that nobody else writes. */
  freshValue(): string {
    return `v${++this.values}`;
  }

  answer(operation: Operation, at: number): void {
    operation.returned = at;
    this.answered++;
  }
}
