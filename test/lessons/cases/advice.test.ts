/** After a mistake that the step's own action cannot undo, a lesson names a repair that works, or asks for a reset. */
import { expect, test, vi } from "vitest";
import type { LessonStepView } from "../../../core/contract/lessons/state.ts";
import { Learner } from "../learner.ts";
import { leaders } from "../raft-facts.ts";

const SLOW = { timeout: 600_000 };

async function startAt(name: string, step: number): Promise<[Learner, LessonStepView]> {
  const learner = await Learner.start(name);
  await learner.goTo(step);
  return [learner, await learner.predict()];
}

test("replication notices a write on the leader, and dropped messages", SLOW, async () => {
  const [learner, { command, host }] = await startAt("replication", 2);
  await learner.run(leaders(learner.state)[0]!, command);
  expect(await learner.difference()).toContain(`running it on ${host}`);
  await learner.act();
  await learner.until(({ phase }) => phase === "done");
  await learner.goTo(4);
  await learner.predict();
  await learner.run("m1", "step drop all");
  expect(await learner.difference()).toContain("If you dropped them, reset this step.");
});

test("elections does not take the crash of a former leader for that of the leader", SLOW, async () => {
  const [learner] = await startAt("elections", 2);
  const old = leaders(learner.state)[0]!;
  await learner.run(old, `etcdctl move-leader ${learner.state.members.find(({ host }) => host !== old)!.id}`);
  await learner.act();
  expect((await learner.outcome()).difference).toContain(`${old} has become a follower`);
});

test("reads notices that the isolated member has caught up", SLOW, async () => {
  const [learner, { command, host }] = await startAt("reads", 4);
  await learner.call("fault.heal", {});
  await learner.run(host, `until etcdctl get price; do sleep 0.2; done; fault isolate ${host}`);
  await learner.run(host, command);
  await vi.waitFor(async () => expect(await learner.difference()).toContain("no longer has the old price"), 60_000);
});

test("storage notices an alarm that is cleared before the compaction", SLOW, async () => {
  const [learner] = await startAt("storage", 5);
  await learner.run("m1", "etcdctl alarm disarm");
  expect(await learner.difference()).toContain("no longer reports the NOSPACE alarm");
});

test("restore-kubernetes helps after a mistyped sed, and names a wrong bump", SLOW, async () => {
  const [learner, { command }] = await startAt("restore-kubernetes", 2);
  await learner.run("m1", command.replace("sed -i", "sde -i"));
  expect(await learner.run("m1", command)).toContain("not empty");
  expect(await learner.difference()).toContain("run only the `sed` command");
  await learner.run("m1", command.split("&& ")[1]!);
  await learner.until(({ phase }) => phase === "done");
  await learner.goTo(8);
  await learner.run("m1", (await learner.predict()).command.replace("1000000000", "100000000"));
  expect(await learner.difference()).toContain("another bump than 1000000000. Reset this step.");
});

test("components helps after a Deployment with one replica", SLOW, async () => {
  const [learner, { command }] = await startAt("components", 3);
  await learner.run("m1", command.replace(" --replicas=2", ""));
  await learner.run("m1", /Run `(.*)`, and then the whole command/.exec(await learner.difference())![1]!);
  expect(await learner.run("m1", command)).not.toContain("already exists");
  await learner.until(({ phase }) => phase === "done");
});

test("beyond-the-snapshot notices a loop that never ends, and its button recovers", SLOW, async () => {
  const [learner, { command }] = await startAt("beyond-the-snapshot", 4);
  await learner.type("m1", command.replace("control-plane", "controlplane"));
  expect((await learner.until(({ hangs }) => hangs)).difference).toContain("Press Ctrl-C");
  const { id } = learner.state.terminals[0]!;
  const typed = await learner.call("terminal.type", { id, line: command, mode: "run", interrupt: true });
  expect(typed).toEqual({ outcome: "typed" });
  await learner.until(({ phase }) => phase === "done");
});
