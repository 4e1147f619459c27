/** Tests when grading stops waiting, on a clock whose pauses take no time. */
import { expect, it } from "vitest";
import type { Clock } from "../../base/platform/clock.ts";
import { readDrill } from "../format/read-drill.ts";
import { files } from "../testing/samples.ts";
import { settle } from "./settle.ts";

const CHECKS = `- {id: good, name: Key, key: {key: /a, value: b}}
- {id: healthy, name: Healthy, healthy: {hosts: all}}
- {id: pods, name: Pods, command: {host: m1, run: kubectl get pods}}
`;
const { checks } = readDrill(files({ "checks.yaml": CHECKS }), 1).drill!;

/** What fails and what is under way, by the second. */
interface Scenario {
  readonly failing: (at: number, id: string) => readonly string[];
  readonly underWay?: (at: number) => readonly string[];
  /** The share of a core that the lab gets. */
  readonly share?: number;
  readonly cancelledAt?: number;
}

async function grade({ failing, underWay = () => [], share = 1, cancelledAt = Infinity }: Scenario) {
  let ms = 0;
  const clock: Clock = {
    now: () => ms,
    monotonic: () => ms,
    after: (delayMs, fire) => {
      ms += delayMs;
      fire();
      return { cancel: () => undefined };
    },
  };
  const [failed, evaluated] = [new Set<string>(), [] as string[]];
  await settle({
    checks,
    evaluate: (some) => {
      for (const { id } of some) {
        evaluated.push(id);
        if (failing(ms / 1000, id).includes(id)) failed.add(id);
        else failed.delete(id);
      }
      return Promise.resolve(some.filter(({ id }) => failed.has(id)));
    },
    underWay: () => Promise.resolve(underWay(ms / 1000)),
    limitMs: 15_000,
    clock,
    isCancelled: () => ms >= cancelledAt * 1000,
    sampleCpu: () => ({ wantedMs: 1, ranMs: share }),
  });
  return { seconds: Math.round(ms / 1000), failed: [...failed], evaluated };
}

const until =
  (end: number, ...names: string[]) =>
  (at: number) =>
    at < end ? names : [];

it("evaluates the checks of a correct solution once", async () => {
  expect(await grade({ failing: () => [] })).toEqual({
    seconds: 0,
    failed: [],
    evaluated: ["good", "healthy", "pods"],
  });
});

it("stops soon when nothing is under way, and meanwhile repeats only what fails", async () => {
  const { seconds, failed, evaluated } = await grade({ failing: () => ["good"] });
  expect({ seconds, failed }).toEqual({ seconds: 2, failed: ["good"] });
  expect(evaluated.filter((id) => id === "pods")).toHaveLength(2);
});

it("ends although two checks take turns to fail", async () => {
  const turns: Record<string, number> = { good: 0, healthy: 1 };
  const { seconds } = await grade({ failing: (_, id) => (id in turns && turns[id]!++ % 2 === 0 ? [id] : []) });
  expect(seconds).toBeGreaterThanOrEqual(15);
  expect(seconds).toBeLessThanOrEqual(17);
});

it.each<[string, Scenario, number, string[]]>([
  ["a member that starts", { failing: until(12, "healthy"), underWay: until(12, "m1 etcd") }, 12, []],
  ["a member without quorum", { failing: () => ["healthy"], underWay: () => ["m1 etcd"] }, 15, ["healthy"]],
  ["a check that lags", { failing: until(12, "pods") }, 12, []],
  ["a busy computer", { failing: until(30, "healthy"), underWay: until(30, "m1 etcd"), share: 0.2 }, 30, []],
  [
    "each of several services",
    { failing: until(24, "healthy"), underWay: (at) => [at < 12 ? "m1 etcd" : "m1 kube-apiserver"] },
    24,
    [],
  ],
  ["a crash loop", { failing: () => ["healthy"], underWay: (at) => (at % 3 < 2 ? ["m1 etcd"] : []) }, 18, ["healthy"]],
  ["a check that no longer passes", { failing: (at) => [at < 0.5 ? "healthy" : "good"] }, 2, ["good"]],
  ["a cancelled attempt", { failing: () => ["pods"], cancelledAt: 3 }, 3, ["pods"]],
])("waits as long as needed for %s", async (_, scenario, seconds, failed) => {
  const result = await grade(scenario);
  expect(result.failed).toEqual(failed);
  expect(result.seconds).toBeGreaterThanOrEqual(seconds);
  expect(result.seconds).toBeLessThanOrEqual(seconds + 2);
});
