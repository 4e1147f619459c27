import type { Simulation } from "../simulation.ts";
import type { Host } from "../world/host.ts";
import type { Scenario } from "./scene.ts";

/** Until a host's connections time out, queued messages still arrive, and it would need no snapshot. */
const CONNECTIONS_END_MS = 6000;

async function succeed(stage: Simulation, old: Host, away: Host): Promise<void> {
  const { world, operator } = stage;
  const successor = world.addHost(`m${10 + world.hosts.length + Number(old.name.slice(1)) * 10}`);
  stage.isolate(away);
  const asLearner = stage.chance(0.5);
  await operator.add(successor, asLearner);
  await operator.join(successor);
  if (asLearner) await operator.promote(successor);
  old.mayEnd = true;
  await operator.remove(old);
  await stage.until(`${old.name} exits after its removal`, () => !old.up, 60_000);
  world.retire(old);
}

export const scenario: Scenario = {
  about:
    "a member is partitioned while users, alarms and possibly all its peers change, and then catches up from a snapshot",
  async play(stage) {
    // otherwise no member could be added during the partition
    Object.assign(stage.world.settings, { strictReconfigCheck: false });
    await stage.begin(3, { snapshotCount: 20 });
    const { load, operator } = stage;
    const secured = stage.one(["before", "meanwhile", "never"] as const);
    if (secured === "before") await operator.secure(stage.users);
    await stage.pass(stage.some(100, 600));
    const away = stage.any();
    if (stage.chance(0.3)) await operator.raiseNoSpace();
    await stage.pass(stage.some(0, 100));
    stage.isolate(away);
    operator.unreachable = away;
    load.everyMs = 400;
    await stage.pass(CONNECTIONS_END_MS);
    load.avoided.add(away);
    await operator.disarm();
    if (secured === "meanwhile") await operator.secure(stage.users);
    for (const old of stage.hosts.filter((host) => host !== away && stage.chance(0.4))) await succeed(stage, old, away);
    load.everyMs = 25;
    await stage.pass(stage.some(900, 1400));
    if (secured !== "never") await operator.allow(stage.one(stage.users), false);
    if (stage.chance(0.3)) await operator.raiseNoSpace();
    stage.heal();
    load.avoided.clear();
    await stage.perhaps(() => stage.world.noted(away, "applied snapshot"), 10_000);
    operator.unreachable = undefined;
    // it must act on the state from the snapshot, also as leader
    if (stage.chance(0.5) && stage.leader !== away) stage.leader?.restart();
    await stage.pass(stage.some(0, 500));
    await operator.disarm();
    if (secured !== "never") for (const user of stage.users) await operator.allow(user, true);
  },
};
