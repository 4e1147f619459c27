/** Creates a member's Raft node from the recovered log, and the loop that drives it. */
import { encodeMember } from "../../membership/member.ts";
import { RawNode, type RaftLogger } from "../../raft/index.ts";
import type { Log } from "../log.ts";
import type { OpenStorage } from "./open-storage.ts";
import { electionTicks } from "../options.ts";
import { RaftLoop } from "../consensus/raft-loop.ts";
import type { RecoveryPoint } from "./recovery.ts";
import type { StartupContext } from "./startup-context.ts";

export function createRaft(
  { options, environment, clock, log, soon }: StartupContext,
  { wal, memberId, first }: OpenStorage,
  { storage, entries, hardState, appliedIndex }: RecoveryPoint,
  limits: { readonly maxSizePerMsg: number; readonly maxInflightMsgs: number },
): { readonly node: RawNode; readonly loop: RaftLoop } {
  storage.append(entries);
  storage.setHardState(hardState);
  const node = new RawNode({
    id: memberId,
    electionTick: electionTicks(options),
    heartbeatTick: 1,
    storage,
    random: (bound) => environment.random.below(bound),
    logger: raftLogger(log),
    applied: appliedIndex,
    asyncStorageWrites: true,
    ...limits,
    checkQuorum: true,
    preVote: options.preVote,
  });
  if (first?.isNew === true) node.bootstrap(first.members.map((one) => ({ id: one.id, context: encodeMember(one) })));
  return { node, loop: new RaftLoop({ node, storage, log: wal, clock, heartbeatMs: options.heartbeatMs, soon }) };
}

/**
 * With asynchronous storage writes, two writes may report the same entry. This is harmless, but etcd's server never
 * logs it, so the line is lowered to debug level.
 */
const HARMLESS = /^entry at index \d+ missing from unstable log; ignoring$/;

function raftLogger(log: Log): RaftLogger {
  return {
    enabled: (level) => level === "fatal" || log.enabled(level),
    log(level, text) {
      log[level === "fatal" ? "error" : HARMLESS.test(text) ? "debug" : level](text, { logger: "raft" });
    },
  };
}
