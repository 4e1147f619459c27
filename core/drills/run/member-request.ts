/** Decides how long a check waits for a member: briefly if it cannot respond, and patiently if it is only slow. */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import type { MemberView } from "../../contract/members/state.ts";
import type { CallOptions } from "../../etcd/client/index.ts";
import { Deadline } from "./deadline.ts";

export const REQUEST_MS = 2500;
const POLL_MS = 250;
/** A member that has been unable to respond for this many polls is not just between two leaders. */
const UNABLE_POLLS = 2;

/** `local`: the member responds by itself. `quorum`: it needs a leader. */
export type Reach = "local" | "quorum";
type Member = Pick<MemberView, "process" | "raft" | "real">;

/** Why a running member cannot respond now, according to its telemetry; undefined if it should. */
export function obstacleOf({ process, raft, real }: Member, reach: Reach): string | undefined {
  if (process === "paused") return "is paused";
  // Real etcd counts as starting until it is healthy, but it also responds while it has an alarm.
  if (process === "starting" && real === undefined) return "is not ready to serve clients";
  return reach === "quorum" && raft?.lead === "" ? "has no leader" : undefined;
}

/** @throws the error of `call`, or one that says why the wait was ended */
export async function requestMember<T>(
  host: { readonly name: string; view(): Member },
  clock: Clock,
  reach: Reach,
  call: (options: CallOptions) => Promise<T>,
): Promise<T> {
  const [stop, deadline] = [new AbortController(), new Deadline(clock, REQUEST_MS)];
  let timer!: Timer;
  // The signal alone would not end a call that is still connecting.
  const givenUp = new Promise<never>((_, reject) => {
    let unable = 0;
    const poll = (): void => {
      const obstacle = obstacleOf(host.view(), reach);
      unable = obstacle === undefined ? 0 : unable + 1;
      if (unable < UNABLE_POLLS && !deadline.hasPassed()) timer = clock.after(POLL_MS, poll);
      else {
        reject(new Error(`etcd on ${host.name} ${obstacle ?? "did not respond in time"}`));
        stop.abort();
      }
    };
    timer = clock.after(POLL_MS, poll);
  });
  try {
    return await Promise.race([givenUp, call({ signal: stop.signal })]);
  } finally {
    timer.cancel();
  }
}
