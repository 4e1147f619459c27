import { expect, it } from "vitest";
import { AlarmMember, AlarmType } from "../../../base/proto/gen/etcdserverpb.ts";
import type { MemberParts } from "../member-parts.ts";
import { raiseAlarm } from "./raise-alarm.ts";

it("proposes an alarm each time, but reports it only if this member's was not active", async () => {
  const proposed: AlarmMember[] = [];
  const reported: string[] = [];
  const parts = {
    status: { term: 1 },
    state: { alarms: { list: () => proposed } },
    proposals: { propose: async ({ alarm }: { alarm: AlarmMember }) => void proposed.push(AlarmMember.create(alarm)) },
    telemetry: { timelineEvent: (what: string) => void reported.push(what) },
  } as unknown as MemberParts;
  for (const member of [1n, 1n, 2n, 1n]) await raiseAlarm(parts, member, AlarmType.NOSPACE);
  expect(proposed).toHaveLength(4);
  expect(reported).toEqual(["alarm-raised", "alarm-raised"]);
});
