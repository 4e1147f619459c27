import type { Simulation } from "../simulation.ts";
import type { Host } from "../world/host.ts";
import type { Scenario } from "./scenario.ts";

/** Until a host's connections time out, queued messages still arrive, and it would need no snapshot. */
const CONNECTIONS_END_MS = 6000;

async function succeed(sim: Simulation, old: Host, away: Host): Promise<void> {
  const { world, operator } = sim;
  const successor = world.addHost(`m${10 + world.hosts.length + Number(old.name.slice(1)) * 10}`);
  sim.isolate(away);
  const asLearner = sim.chance(0.5);
  await operator.add(successor, asLearner);
  await operator.join(successor);
  if (asLearner) await operator.promote(successor);
  old.mayEnd = true;
  await operator.remove(old);
  await sim.until(`${old.name} exits after its removal`, () => !old.up, 60_000);
  world.retire(old);
}

export const scenario: Scenario = {
  about:
    "a member is partitioned while users, alarms and possibly all its peers change, and then catches up from a snapshot",
  async run(sim) {
    // otherwise no member could be added during the partition
    Object.assign(sim.world.settings, { strictReconfigCheck: false });
    await sim.begin(3, { snapshotCount: 20 });
    const { load, operator } = sim;
    const secured = sim.one(["before", "meanwhile", "never"] as const);
    if (secured === "before") await operator.secure(sim.users);
    await sim.pass(sim.some(100, 600));
    const away = sim.any();
    if (sim.chance(0.3)) await operator.raiseNoSpace();
    await sim.pass(sim.some(0, 100));
    sim.isolate(away);
    operator.unreachable = away;
    load.everyMs = 400;
    await sim.pass(CONNECTIONS_END_MS);
    load.avoided.add(away);
    await operator.disarm();
    if (secured === "meanwhile") await operator.secure(sim.users);
    for (const old of sim.hosts.filter((host) => host !== away && sim.chance(0.4))) await succeed(sim, old, away);
    load.everyMs = 25;
    await sim.pass(sim.some(900, 1400));
    if (secured !== "never") await operator.allow(sim.one(sim.users), false);
    if (sim.chance(0.3)) await operator.raiseNoSpace();
    sim.heal();
    load.avoided.clear();
    await sim.perhaps(() => sim.world.noted(away, "applied snapshot"), 10_000);
    operator.unreachable = undefined;
    // it must act on the state from the snapshot, also as leader
    if (sim.chance(0.5) && sim.leader !== away) sim.leader?.restart();
    await sim.pass(sim.some(0, 500));
    await operator.disarm();
    if (secured !== "never") for (const user of sim.users) await operator.allow(user, true);
  },
};
