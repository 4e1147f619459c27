import { expect, test } from "vitest";
import { claims } from "../claims/partition.ts";
import { Learner } from "../learner.ts";
import { named, TIMEOUT } from "../raft-facts.ts";

test(
  "a read that timed out does not hold up Bob's write, and only his OK completes the step",
  { timeout: 600_000 },
  async () => {
    const learner = await Learner.start("partition");
    await learner.goTo(2);
    await learner.run((await learner.predict()).host, "etcdctl put seat alcie --command-timeout=1s");
    expect(await learner.difference()).toContain("typing mistake");
    await learner.act();
    await learner.until(({ phase }) => phase === "done");
    await learner.next();
    const [old, , leader] = named((await learner.complete()).why, "* leads term *, and * leads");
    expect(await learner.run(leader, "etcdctl get seat --command-timeout=1200ms")).toContain(TIMEOUT);
    expect(learner.state.mail.letters.filter(({ type }) => !type.startsWith("MsgApp")).length).toBeLessThanOrEqual(2);

    await learner.next();
    await learner.predict();
    await learner.run(old, "etcdctl put seat bob --command-timeout=100ms");
    expect(await learner.difference()).toContain(
      `The command ran on ${old}, not on ${leader}. Bob did not get \`OK\`.`,
    );
    await learner.act();
    const step = await learner.until(({ phase }) => phase === "done");
    await claims[step.title]!(learner.evidence(step));
    // The lesson delivers the messages of a repeated command too.
    expect(await learner.run(leader, "etcdctl put seat bob")).toMatch(/^OK/);
  },
);
