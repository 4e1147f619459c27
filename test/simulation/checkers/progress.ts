/** What a mended cluster still lacks: all members up, equal, and as the ledger says; leases that nobody renews gone; watchers told. */
import { AlarmType } from "../../../core/base/proto/gen/etcdserverpb.ts";
import type { History } from "../clients/history.ts";
import type { Watcher } from "../clients/watcher.ts";
import type { World } from "../world/world.ts";
import { checkAlike } from "./alike.ts";
import type { Ledger } from "./ledger.ts";
import { Violation } from "./violation.ts";

/** @returns what is missing yet, "" when nothing is. @throws Violation for what no time will mend */
export async function lackOf(
  world: World,
  ledger: Ledger,
  history: History,
  watchers: readonly Watcher[],
): Promise<string> {
  const hosts = world.hosts.filter(({ up }) => up);
  const members = hosts.flatMap(({ member }) => member ?? []);
  if (members.length < hosts.length) return "not all members run";
  const leaders = new Set(members.map((member) => member.leader()));
  if (leaders.size > 1 || leaders.has(0n)) return "members do not agree on a leader";
  if (new Set(members.map((member) => member.appliedIndex())).size > 1)
    return `members have applied ${members.map((member) => member.appliedIndex()).join()}`;
  for (const key of ledger.keys()) {
    const lease = ledger.stateAt(key, ledger.last)?.lease ?? 0n;
    if (lease !== 0n && history.leases.has(lease)) return `${key} still hangs on lease ${lease.toString(16)}`;
  }
  const behind = watchers.find(({ reached }) => reached < ledger.last);
  if (behind !== undefined) return `${behind.name} has been told of ${behind.reached} revisions of ${ledger.last}`;
  checkAlike(hosts);
  const hashes = await world.settled(Promise.all(members.map((member) => member.maintenance.hashKv({ revision: 0 }))));
  if (new Set(hashes.map(({ hash, compactRevision }) => `${hash} ${compactRevision}`)).size > 1) {
    throw new Violation(
      "members hold the same",
      hashes
        .map(({ hash, compactRevision }, at) => `${hosts[at]!.name} ${hash} compacted ${compactRevision}`)
        .join(", "),
    );
  }
  for (const { name, state } of hosts) {
    if (state!.alarms.list(AlarmType.CORRUPT).length > 0)
      throw new Violation("no false alarm", `${name} has the alarm CORRUPT, and all hold the same`);
    const { kvs } = state!.store.range(Buffer.from([0]), Buffer.from([0]), { limit: 0, revision: 0, countOnly: false });
    const held = new Map(kvs.map(({ key, value }) => [key.toString(), value.toString()]));
    for (const key of new Set([...held.keys(), ...ledger.keys()])) {
      const wanted = ledger.stateAt(key, ledger.last)?.value;
      if (held.get(key) !== wanted)
        throw new Violation(
          "what was acknowledged is kept",
          `${key} is ${held.get(key) ?? "not there"} on ${name}, and was ${wanted ?? "removed"}`,
        );
    }
  }
  return "";
}
