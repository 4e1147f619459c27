import { setImmediate } from "node:timers/promises";
import { beforeEach, expect, it } from "vitest";
import { Suspension } from "../../base/platform/suspension.ts";
import { ManualClock } from "../../base/platform/testing/manual-clock.ts";
import { textAt } from "../server/objects/kube-object.ts";
import { memoryApi, TESTER } from "../server/testing/memory-api.ts";
import type { ApiAccess } from "./api-access.ts";
import { InProcessApiAccess } from "./in-process-access.ts";
import { DEFAULT_TIMING, type ElectionTiming, Leader } from "./leader.ts";

let clock: ManualClock;
let api: ApiAccess;
/** how long etcd takes for a write */
let writeMs: number;
let changes: string[];

beforeEach(async () => {
  [clock, writeMs, changes] = [new ManualClock(), 0, []];
  const server = memoryApi(clock);
  await server.named("", "namespaces")!.writes.create("", { metadata: { name: "kube-system" } }, TESTER);
  api = new (class extends InProcessApiAccess {
    override async change(...args: Parameters<ApiAccess["change"]>): ReturnType<ApiAccess["change"]> {
      if (writeMs > 0) await new Promise<void>((resolve) => clock.after(writeMs, resolve));
      return super.change(...args);
    }
  })(server);
});

async function pass(seconds: number): Promise<void> {
  for (let tick = 0; tick < seconds * 2; tick++) {
    await clock.advance(500);
    await setImmediate();
  }
}

async function candidate(identity: string, timing: ElectionTiming = DEFAULT_TIMING): Promise<Suspension> {
  const [pause, began] = [new Suspension(), clock.monotonic() - (clock.monotonic() % 1000)];
  const leader: Leader = new Leader({
    api,
    clock: pause.clock(clock),
    name: "kube-scheduler",
    identity,
    timing,
    onChange(leads) {
      changes.push(`${identity} ${leads ? "leads" : "exits"} after ${(clock.monotonic() - began) / 1000} s`);
      if (!leads) leader.abandon();
    },
  });
  leader.start();
  await setImmediate();
  return pause;
}

const lease = async (field: string): Promise<string> =>
  textAt(await api.get("coordination.k8s.io", "leases", "kube-system", "kube-scheduler", ""), `spec.${field}`);

it("keeps the lease while a write takes less than half of the renew deadline", async () => {
  await candidate("a");
  writeMs = 4500;
  await pass(60);
  expect(changes).toEqual(["a leads after 0 s"]);
});

it("loses the lease at the renew deadline when writes time out, although etcd applies them", async () => {
  await candidate("a");
  const acquired = await lease("renewTime");
  writeMs = 6000;
  await pass(30);
  expect(changes).toEqual(["a leads after 0 s", "a exits after 12 s"]);
  expect(await lease("renewTime")).not.toBe(acquired);
});

it("survives the same etcd with a longer renew deadline", async () => {
  await candidate("a", { leaseMs: 60_000, renewMs: 40_000, retryMs: 2000 });
  writeMs = 6000;
  await pass(90);
  expect(changes).toEqual(["a leads after 0 s"]);
});

it("replaces a paused leader, which exits one renew deadline after it resumes", async () => {
  const pause = await candidate("a");
  await candidate("b");
  pause.set(true);
  await pass(20);
  pause.set(false);
  await pass(20);
  expect(changes).toEqual(["a leads after 0 s", "b leads after 16 s", "a exits after 30 s"]);
  expect(await lease("holderIdentity")).toBe("b");
});

it("goes on leading after a pause if no other candidate took the lease", async () => {
  const pause = await candidate("a");
  pause.set(true);
  await pass(30);
  pause.set(false);
  await pass(30);
  expect(changes).toEqual(["a leads after 0 s"]);
});
