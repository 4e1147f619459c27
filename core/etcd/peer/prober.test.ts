import { expect, it, onTestFinished } from "vitest";
import type { Clock } from "../../base/platform/clock.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { FakeMember, until } from "./transport-fixture.ts";

it("logs the HTTP status of a peer that answers a probe with an error", async () => {
  // Only the first wait for a probe is shortened, because the probe's time limit has the same length.
  let isFirst = true;
  const clock: Clock = {
    ...nodeClock,
    after(ms, run) {
      if (ms !== 4000 || !isFirst) return nodeClock.after(ms, run);
      isFirst = false;
      return nodeClock.after(0, run);
    },
  };
  const [one, two] = [new FakeMember(1n, { clock }), new FakeMember(2n)];
  onTestFinished(async () => void (await Promise.all([one.stop(), two.stop()])));
  two.server.removeAllListeners("request").on("request", (_, response) => response.writeHead(503).end("starting"));
  await Promise.all([one.listen(), two.listen()]);
  one.transport.addPeer(two.id, [two.url]);
  const warning = (): string | undefined => one.lines.find((line) => line.startsWith("prober"));
  await until(() => warning() !== undefined);
  expect(warning()).toBe(
    `prober detected unhealthy status got unexpected HTTP status code 503 Service Unavailable from ${two.url}/raft/probing`,
  );
});
