/** What came of a command, each write below the one that brought it about. Pure. */
import type { FollowedRequest } from "../../../core/contract/kubernetes.ts";

export interface Branch {
  readonly one: FollowedRequest;
  /** for each level above it, whether its line goes on further down; the last says it of its own */
  readonly lines: readonly boolean[];
}

/** Events tell people what was done; nothing comes of them. */
export function isEvent({ request }: FollowedRequest): boolean {
  return request.resource === "events";
}

/** @param followed causes before what they caused, as the lab tells them */
export function causeTree(followed: readonly FollowedRequest[], events: boolean): Branch[] {
  const made = new Map<number, FollowedRequest>();
  for (const one of followed) for (const { revision } of one.written) made.set(revision, one);
  const below = new Map<FollowedRequest | undefined, FollowedRequest[]>();
  for (const one of followed) {
    if (one.depth === 0 || (!events && isEvent(one))) continue;
    const cause = made.get(one.cause);
    // what the command itself wrote is the trunk
    const parent = cause === undefined || cause.depth === 0 || cause === one ? undefined : cause;
    below.set(parent, [...(below.get(parent) ?? []), one]);
  }
  const rows: Branch[] = [];
  const add = (parent: FollowedRequest | undefined, lines: readonly boolean[]): void => {
    const children = below.get(parent) ?? [];
    for (const [at, one] of children.entries()) {
      const own = [...lines, at < children.length - 1];
      rows.push({ one, lines: own });
      add(one, own);
    }
  };
  add(undefined, []);
  return rows;
}
