/** Tries a write and both kinds of read on the running members of a cluster. */
import { Code, EtcdError, StatusError } from "../../base/proto/errors.ts";
import {
  Compare,
  Compare_CompareResult,
  Compare_CompareTarget,
  PutRequest,
  RequestOp,
  type TxnRequest,
} from "../../base/proto/gen/etcdserverpb.ts";
import { type Effect, type Effects, PROBE_AGENT } from "../../contract/survival/state.ts";
import type { Client } from "../../etcd/client/index.ts";
import { CALL_MS, type EtcdProcess } from "./etcd-processes.ts";
import { continues, partial, stops, unknown } from "./wording.ts";

const key = Buffer.from(`/${PROBE_AGENT}`);
/** A member without a leader then refuses at once. */
const WITH_LEADER = { timeoutMs: CALL_MS, metadata: { hasleader: "true" } };
const ALARMS = [new EtcdError("NoSpace").message, new EtcdError("Corrupt").message];

/**
 * A transaction with a put goes through Raft, and an alarm refuses it. No key has a negative version, so the put is not
 * applied, and the revision stays the same.
 */
const EMPTY_WRITE: Partial<TxnRequest> = {
  compare: [
    Compare.create({ key, target: Compare_CompareTarget.VERSION, result: Compare_CompareResult.LESS, version: 0 }),
  ],
  success: [RequestOp.create({ requestPut: PutRequest.create({ key }) })],
};

/** One member at a time, so that a write adds one entry to the Raft log. */
async function tryEach(
  members: readonly EtcdProcess[],
  what: string,
  call: (client: Client) => Promise<unknown>,
): Promise<Effect> {
  const failures: Effect[] = [];
  for (const { host, client } of members) {
    try {
      await call(client);
      return continues(`${what} succeeded on ${host.name}`);
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      const { code, message } = error;
      const isOutage = code === Code.Unavailable || code === Code.DeadlineExceeded || ALARMS.includes(message);
      const why = code === Code.DeadlineExceeded ? `no response in ${CALL_MS / 1000} s` : message;
      failures.push((isOutage ? stops : unknown)(`${what} failed on ${host.name}: ${why}`));
    }
  }
  return failures.find(({ outcome }) => outcome === "unknown") ?? failures[0] ?? stops(`no member can serve ${what}`);
}

async function probeReads(voters: readonly EtcdProcess[], all: readonly EtcdProcess[]): Promise<Effect> {
  const linearizable = await tryEach(voters, "a linearizable read", (client) => client.range({ key }, WITH_LEADER));
  if (linearizable.outcome !== "stops") return linearizable;
  const serializable = await tryEach(all, "a serializable read", (client) =>
    client.range({ key, serializable: true }, { timeoutMs: CALL_MS }),
  );
  return serializable.outcome === "continues" ? partial(`only ${serializable.reason}`) : serializable;
}

/** @param mayWrite false in a lab that holds a user's backup */
export async function probeEtcd(
  members: readonly EtcdProcess[],
  mayWrite: boolean,
): Promise<Pick<Effects, "writes" | "reads">> {
  const voters = members.filter(({ isLearner }) => !isLearner);
  const [writes, reads] = await Promise.all([
    mayWrite
      ? tryEach(voters, "a write", (client) => client.txn(EMPTY_WRITE, WITH_LEADER))
      : unknown("the lab does not write to a copy of your backup"),
    probeReads(voters, members),
  ]);
  return { writes, reads };
}
