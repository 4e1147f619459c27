import { AlarmRequest, AlarmRequest_AlarmAction, AlarmType } from "../../../base/proto/gen/etcdserverpb.ts";
import type { MemberParts } from "../member-parts.ts";

/** Raises an alarm through Raft. A failure is only logged, because the next request raises the alarm again. */
export async function raiseAlarm(
  {
    proposals,
    log,
    telemetry,
    status,
    state,
  }: Pick<MemberParts, "proposals" | "log" | "telemetry" | "status" | "state">,
  memberID: bigint,
  alarm: number,
): Promise<void> {
  const active = state.alarms.list(alarm).some((one) => one.memberID === memberID);
  try {
    await proposals.propose({
      alarm: AlarmRequest.create({ action: AlarmRequest_AlarmAction.ACTIVATE, memberID, alarm }),
    });
    // Every rejected write raises the alarm again. Reporting each would push all other events out of the timeline.
    if (active) return;
    telemetry.timelineEvent(
      "alarm-raised",
      status.term,
      alarm === AlarmType.NOSPACE ? "raised the NOSPACE alarm" : "raised the CORRUPT alarm",
    );
  } catch (error) {
    log.warn("failed to raise alarm", { error: (error as Error).message });
  }
}
