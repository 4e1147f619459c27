/** Checks that members at the same applied index have the same state, both in memory and in their databases. */
import { bucketNames } from "../../../core/etcd/backend/backend.ts";
import type { MemberState } from "../../../core/etcd/server/storage/member-state.ts";
import { AlarmType } from "../../../core/base/proto/gen/etcdserverpb.ts";
import type { Host } from "../world/host.ts";
import { Violation } from "./violation.ts";

/** The `key` bucket is compared by its hash, and `meta` holds each member's own progress. */
const shared = bucketNames.filter((name) => name !== "key" && name !== "meta");

const shown = (value: unknown): string =>
  JSON.stringify(value, (_, one: unknown) =>
    typeof one === "bigint" ? one.toString(16) : one instanceof Set ? [...one].map(String).sort() : one,
  );
const inOrder = (values: readonly unknown[]): string => values.map(shown).sort().join(" ");

function heldBy({ auth, lessor, cluster, alarms, backend, store }: MemberState): Map<string, string> {
  const everything = Buffer.from([0]);
  const { kvs } = store.range(everything, everything, { limit: 0, revision: 0, countOnly: false });
  return new Map([
    ["auth", shown([auth.enabled, auth.revision])],
    ["users", inOrder(auth.userNames().map((name) => [name, auth.rolesOf(name)]))],
    ["roles", inOrder(auth.roleNames().map((name) => [name, auth.permissionsOf(name)]))],
    ["leases", inOrder(lessor.list().map((id) => [id, lessor.lookup(id)!.ttlSeconds, lessor.lookup(id)!.keys]))],
    [
      "members",
      inOrder(
        cluster
          .members()
          .map(({ id, name, peerUrls, clientUrls, isLearner }) => [id, name, peerUrls, clientUrls, isLearner]),
      ),
    ],
    ["removed members", shown(cluster.removed())],
    ["versions", shown([cluster.version(), cluster.downgradeInfo()])],
    ["alarms", inOrder(alarms.list(AlarmType.NONE))],
    // the database can be correct while the key index built from it is wrong
    [
      "key metadata",
      inOrder(
        kvs.map(({ key, createRevision, modRevision, version, lease }) => [
          key.toString(),
          createRevision,
          modRevision,
          version,
          lease,
        ]),
      ),
    ],
    ...shared.map(
      (name) =>
        [
          `bucket ${name}`,
          inOrder(
            [...backend.entries(name)].map(({ key, value }) => `${key.toString("latin1")}=${value.toString("latin1")}`),
          ),
        ] as const,
    ),
  ]);
}

/** @throws Violation */
export function checkSameState(hosts: readonly Host[]): void {
  const [first, ...others] = hosts.map(({ name, state }) => ({ name, held: heldBy(state!) }));
  for (const { name, held } of others) {
    for (const [what, text] of first!.held) {
      if (held.get(what) !== text)
        throw new Violation(
          "members have the same state",
          `${what}: ${text} on ${first!.name}, and ${held.get(what)} on ${name}`,
        );
    }
  }
}
