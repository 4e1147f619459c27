import { AlarmRequest, AlarmRequest_AlarmAction, AlarmType } from "../../base/proto/gen/etcdserverpb.ts";
import type { MemberParts } from "./member-parts.ts";

/** Raises an alarm through Raft. A failure is only logged, because the next request raises the alarm again. */
export async function raiseAlarm(
  { proposals, log, telemetry, standing }: Pick<MemberParts, "proposals" | "log" | "telemetry" | "standing">,
  memberID: bigint,
  alarm: number,
): Promise<void> {
  try {
    await proposals.propose({
      alarm: AlarmRequest.create({ action: AlarmRequest_AlarmAction.ACTIVATE, memberID, alarm }),
    });
    telemetry.happening(
      "alarm-raised",
      standing.term,
      alarm === AlarmType.NOSPACE ? "raised the alarm NOSPACE" : "raised the alarm CORRUPT",
    );
  } catch (error) {
    log.warn("failed to raise alarm", { error: (error as Error).message });
  }
}
