/** Tests the handlers of the Maintenance API. */
import { expect, it } from "vitest";
import * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import { MaintenanceRequests } from "./maintenance-requests.ts";
import type { MemberParts } from "../member-parts.ts";

it("reports which member's alarm is being disarmed, or that it has no member", async () => {
  const reported: string[] = [];
  const telemetry = { timelineEvent: (_what: string, _term: number, text: string) => void reported.push(text) };
  const proposals = { propose: () => Promise.reject(new Error("no leader")) };
  const parts = { status: { term: 1 }, telemetry, proposals, gate: { enabled: false } } as unknown as MemberParts;
  const requests = new MaintenanceRequests(parts);
  for (const memberID of [0n, 0xabcn]) {
    // the event is emitted before the proposal, which fails on this stub
    await expect(
      requests.alarm(
        pb.AlarmRequest.create({
          action: pb.AlarmRequest_AlarmAction.DEACTIVATE,
          memberID,
          alarm: pb.AlarmType.NOSPACE,
        }),
        {} as never,
      ),
    ).rejects.toThrow();
  }
  expect(reported).toEqual(["is disarming an alarm that has no member ID", "is disarming the alarm of abc"]);
});
