/**
 * Checks that a healed cluster converges: all members run and match each other and the ledger, leases that are not
 * renewed expire, and watchers catch up.
 */
import { AlarmType } from "../../../core/base/proto/gen/etcdserverpb.ts";
import type { History } from "../clients/history.ts";
import type { Watcher } from "../clients/watcher.ts";
import type { World } from "../world/world.ts";
import { checkSameState } from "./same-state.ts";
import type { Ledger } from "./ledger.ts";
import { Violation } from "./violation.ts";

/** @returns what has not converged yet, or "" if everything has. @throws Violation if waiting cannot help */
export async function pendingConvergence(
  world: World,
  ledger: Ledger,
  history: History,
  watchers: readonly Watcher[],
): Promise<string> {
  const hosts = world.hosts.filter(({ up }) => up);
  const members = hosts.flatMap(({ member }) => member ?? []);
  if (members.length < hosts.length) return "not all members are running";
  const leaders = new Set(members.map((member) => member.leader()));
  if (leaders.size > 1 || leaders.has(0n)) return "members do not agree on a leader";
  if (new Set(members.map((member) => member.appliedIndex())).size > 1)
    return `members have applied ${members.map((member) => member.appliedIndex()).join()}`;
  for (const key of ledger.keys()) {
    const lease = ledger.stateAt(key, ledger.last)?.lease ?? 0n;
    if (lease !== 0n && history.leases.has(lease)) return `${key} is still attached to lease ${lease.toString(16)}`;
  }
  const behind = watchers.find(({ reached }) => reached < ledger.last);
  if (behind !== undefined) return `${behind.name} has reached revision ${behind.reached} of ${ledger.last}`;
  checkSameState(hosts);
  const hashes = await world.settled(Promise.all(members.map((member) => member.maintenance.hashKv({ revision: 0 }))));
  if (new Set(hashes.map(({ hash, compactRevision }) => `${hash} ${compactRevision}`)).size > 1) {
    throw new Violation(
      "members have the same state",
      hashes
        .map(({ hash, compactRevision }, at) => `${hosts[at]!.name} ${hash} compacted ${compactRevision}`)
        .join(", "),
    );
  }
  for (const { name, state } of hosts) {
    if (state!.alarms.list(AlarmType.CORRUPT).length > 0)
      throw new Violation("no false alarm", `${name} has a CORRUPT alarm, but all members have the same hash`);
    const { kvs } = state!.store.range(Buffer.from([0]), Buffer.from([0]), { limit: 0, revision: 0, countOnly: false });
    const held = new Map(kvs.map(({ key, value }) => [key.toString(), value.toString()]));
    for (const key of new Set([...held.keys(), ...ledger.keys()])) {
      const wanted = ledger.stateAt(key, ledger.last)?.value;
      if (held.get(key) !== wanted)
        throw new Violation(
          "acknowledged writes are durable",
          `${key} is ${held.get(key) ?? "missing"} on ${name}, but should be ${wanted ?? "deleted"}`,
        );
    }
  }
  return "";
}
