/** In step mode, reads must not fill the message queue: neither the lab's own nor a user's. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, vi } from "vitest";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import type { MemberView } from "../../core/contract/members/state.ts";
import { createLab, type Lab, spawnNodeMember } from "../../core/lab/index.ts";
import { labPrograms } from "../../core/userland/programs.ts";
import { runScript } from "../../core/userland/script-runner.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import { scenario } from "../scenario.ts";
import { missing, needs } from "./quorum-lab.ts";

const PATIENT = { timeout: 60_000 };

describe.skipIf(missing.length > 0)(`reads in step mode${needs}`, { timeout: 120_000 }, () => {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-step-reads-"));
  let lab: Lab;
  const members = (): readonly MemberView[] => lab.snapshot().state.members;
  const leader = (): string => members().find(({ raft }) => raft?.role === "leader")!.host;
  const watched = (): string | undefined => members().find(({ raft }) => raft?.watchers === 1)?.host;
  const held = (): string[] => lab.snapshot().state.mail.letters.map(({ type }) => type);
  const run = (host: string, line: string): Promise<number> =>
    runScript(
      line,
      { world: lab.world, host: lab.world.host(host)!, terminal: new CapturingTerminal(), inner: true },
      new AbortController().signal,
    );

  beforeAll(async () => {
    lab = await createLab({
      directory,
      name: "reads",
      members: 3,
      version: "0",
      clock: nodeClock,
      spawnMember: spawnNodeMember,
      etcdProgram: join(import.meta.dirname, "../../dist/bin/etcd"),
      programs: labPrograms,
    });
    // The lab watches all keys while it has a subscriber.
    lab.subscribe(() => undefined);
    lab.start();
    await vi.waitUntil(
      async () => (await run("m1", "etcdctl put a 1 && etcdctl endpoint health --cluster")) === 0,
      PATIENT,
    );
    await vi.waitUntil(watched, PATIENT);
    const next = members().find(({ host }) => host !== watched())!;
    await run(leader(), `etcdctl move-leader ${next.id}`);
    await vi.waitUntil(() => members().every(({ raft }) => raft?.lead === next.id), PATIENT);
    lab.faults.step(true);
    await vi.waitUntil(() => members().every(({ raft }) => raft?.stepping), PATIENT);
    await vi.waitUntil(() => run("m1", "step drop all").then(() => held().length === 0), PATIENT);
  }, 180_000);
  afterAll(async () => {
    await lab?.close("discard");
    rmSync(directory, { recursive: true, force: true });
  });
  const heldForReads = (): string[] => held().filter((type) => /Heartbeat|ReadIndex/.test(type));

  scenario("only a client's read causes messages, which are then delivered", 120_000, (step) => {
    step("the lab adds no message when it renews a watch that a member without a leader has canceled", async () => {
      lab.faults.ticks(watched()!, 0);
      await expect.poll(watched, PATIENT).toBeUndefined();
      // Long enough for its first attempt.
      await sleep(700);
      expect(heldForReads()).toEqual([]);
    });

    step("the Keys view reads without a message", async () => {
      const reply = await lab.execute("keys.get", { key: btoa("a"), revision: 0 });
      expect(reply).toMatchObject({ found: { value: btoa("1") } });
      expect(heldForReads()).toEqual([]);
    });

    step("a read that times out leaves one heartbeat for each follower", async () => {
      expect(await run(leader(), "etcdctl get a --command-timeout=1200ms")).toBe(1);
      await expect.poll(heldForReads, PATIENT).toEqual(["MsgHeartbeat", "MsgHeartbeat"]);
    });

    step("Deliver all skips a message that is gone, which is an error for `step go`", async () => {
      const ids = (): string[] => lab.world.steps.letters().map(({ id }) => id);
      const letters = ids();
      await run("m1", `step drop ${letters[0]!}`);
      await expect.poll(ids, PATIENT).not.toContain(letters[0]);
      expect(await run("m1", `step go ${letters[0]!}`)).toBe(1);
      await lab.execute("step.settle", { letters, fate: "delivered" });
      await expect.poll(() => ids().filter((id) => letters.includes(id)), PATIENT).toEqual([]);
    });

    step("Heal ends step mode outside a lesson", async () => {
      await lab.execute("fault.heal", {});
      expect(lab.faults.list()).toEqual([]);
    });
  });
});
