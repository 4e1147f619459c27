/** Connects a member to its lab: handles the lab's messages (faults, step mode, watching) and starts telemetry. */
import type { LabChannel } from "../../../base/probe/channel.ts";
import type { MemberFaults } from "../../../base/probe/faults.ts";
import { idHex } from "../../../base/proto/id-hex.ts";
import { metersRecord, watchingRecord } from "../instrumentation/gauge-records.ts";
import type { MemberStepQueue } from "../instrumentation/step-queue.ts";
import type { MemberParts } from "../member-parts.ts";
import type { StartupContext } from "./startup-context.ts";
import { stateRecord } from "../instrumentation/state-record.ts";

/** Does nothing for a member that runs outside a lab. */
export function connectToLab(context: StartupContext, parts: MemberParts, stepQueue: MemberStepQueue): void {
  const { channel } = context.environment;
  if (channel === undefined) return;
  const { telemetry, loop, memberId, clusterId } = parts;
  handleMessages(channel, context, parts, stepQueue);
  telemetry.start(
    () => stateRecord(parts),
    (count) => loop.latestEntries(count),
  );
  telemetry.startGauges(
    () => metersRecord(parts),
    () => watchingRecord(parts),
  );
  channel.send({ type: "hello", pid: process.pid, id: idHex(memberId), clusterId: idHex(clusterId) });
}

function handleMessages(
  channel: LabChannel,
  context: StartupContext,
  parts: MemberParts,
  stepQueue: MemberStepQueue,
): void {
  const { telemetry, loop } = parts;
  channel.onWord((message) => {
    switch (message.type) {
      case "faults":
        setFaults(context, parts, message.faults);
        return;
      case "watch":
        telemetry.watch(message.level);
        return;
      case "watching":
        telemetry.reportWatchers(message.on);
        return;
      case "step":
        loop.setStepping(message.on);
        stepQueue.setStepping(message.on);
        telemetry.touch();
        return;
      case "letters":
        stepQueue.settle(message.letters, message.fate);
        return;
      case "ticks":
        loop.tick(message.count);
        return;
      case "hurry":
        // handled by the code that serves the client URLs
        return;
    }
  });
}

function setFaults({ disk, clock }: StartupContext, { loop, transport }: MemberParts, faults: MemberFaults): void {
  disk.setFault(faults.disk);
  clock.setSkew(faults.clockSkewMs);
  loop.setSlowdown(faults.slowMotion);
  const byId = (links: MemberFaults["outgoing"]): Map<bigint, MemberFaults["outgoing"][string]> =>
    new Map(Object.entries(links).map(([id, fault]) => [BigInt(`0x${id}`), fault]));
  transport.setFaults({ outgoing: byId(faults.outgoing), incoming: byId(faults.incoming) });
}
