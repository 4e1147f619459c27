import { expect, test, vi } from "vitest";
import { listedFaultsOf } from "../../../renderer/derive/down-members.ts";
import { claims } from "../claims/replication.ts";
import { Learner } from "../learner.ts";
import { held, hostsUp, leaders } from "../raft-facts.ts";

async function deliver(learner: Learner, from: string, to: string, type: string): Promise<void> {
  const { id } = await vi.waitUntil(() => held(learner.state, from, to, type)[0], { timeout: 60_000 });
  await learner.call("step.settle", { letters: [id], fate: "delivered" });
}

test(
  "Heal keeps the lesson's step mode, and the text follows the follower that the learner chose",
  { timeout: 600_000 },
  async () => {
    const learner = await Learner.start("replication");
    await learner.goTo(2);
    const { host, command } = await learner.predict();
    await learner.run(host === "m1" ? "m2" : "m1", command);
    await learner.run(host, "etcdctl put hello wrold");
    // The result shows what was really run, and leaves its terminal in front.
    expect(await learner.until(({ phase }) => phase === "done")).toMatchObject({
      ran: ["etcdctl put hello wrold"],
      display: { terminal: host },
    });
    await learner.next();
    await learner.predict();
    expect(listedFaultsOf(learner.state.lab.id, learner.state.faults)).toEqual([]);
    await learner.call("fault.skew", { host: "m2", amount: 1 });
    await learner.call("fault.heal", {});
    expect(learner.state.faults).toMatchObject([{ kind: "step-mode" }]);
    await claims["Stop time"]!(learner.evidence(await learner.complete(0)));

    await learner.next();
    await learner.predict();
    const leader = leaders(learner.state)[0]!;
    // The button would choose the first.
    const [missed, chosen] = hostsUp(learner.state).filter((host) => host !== leader) as [string, string];
    await deliver(learner, leader, chosen, "MsgApp");
    await deliver(learner, chosen, leader, "MsgAppResp");
    expect(learner.evidence(await learner.outcome()).why).toContain(`${leader} and ${chosen}`);

    await learner.next();
    const step = await learner.complete(0);
    expect(step).toMatchObject({ host: chosen, display: { highlight: [`lane-${chosen}`] } });
    await claims[step.title]!(learner.evidence(step));
    await learner.next();
    expect((await learner.predict()).text).toContain(`${missed} still does not have entry`);
  },
);
