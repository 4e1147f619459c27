/** The clients' requests and responses. Times are simulated milliseconds. */

/** undefined: the key does not exist */
export type Value = string | undefined;

export interface KeyValue {
  readonly key: string;
  readonly value: Value;
}

export interface Operation {
  readonly client: string;
  /** the request as one readable line */
  readonly text: string;
  readonly called: number;
  /** Infinity: there was no response, so the request may have taken effect or may still do so */
  returned: number;
  /** the response was "permission denied" */
  refused: boolean;
  /** the store's revision in the response */
  revision: number;
  /** what it changes if it takes effect; every value is written once in a run */
  changes: readonly KeyValue[];
  /** what it read: the state at its revision, or just before it if the operation changed something */
  found: readonly KeyValue[];
  /** a serializable read may be stale */
  readonly mayBeOld: boolean;
}

export interface LeaseRecord {
  readonly id: bigint;
  readonly ttlMs: number;
  /**
   * each grant or renewal keeps the lease alive for at least `ttlMs` after `called`; its response came at `returned`
   */
  readonly renewals: { readonly called: number; readonly returned: number }[];
  /** when a client first tried to revoke it */
  revoked: number;
}

export class History {
  readonly operations: Operation[] = [];
  readonly leases = new Map<bigint, LeaseRecord>();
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

  /** A value that is unique in this run. */
  freshValue(): string {
    return `v${++this.values}`;
  }

  answer(operation: Operation, at: number): void {
    operation.returned = at;
    this.answered++;
  }
}
