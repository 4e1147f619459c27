import { expect, it } from "vitest";
import { StatusResponse } from "../../base/proto/gen/etcdserverpb.ts";
import { HardState } from "../../base/proto/gen/raftpb.ts";
import { metersOf, Metrics, stateOf } from "./member-records.ts";

it("reports a new leader's term before it has applied an entry of that term", () => {
  const metrics = new Metrics('etcd_server_id{server_id="a1"} 1\n');
  const reading = {
    metrics,
    meters: metersOf(metrics, 0),
    status: { ...StatusResponse.create(), leader: 0xa1n, raftTerm: 2 },
    wal: { hardState: { ...HardState.create(), term: 3 }, lastIndex: 9 },
    leases: 0,
    knownLeader: "",
  };
  expect(stateOf(reading, undefined)).toMatchObject({ role: "leader", term: 3 });
});
