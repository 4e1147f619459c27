import { expect, it, onTestFinished, vi } from "vitest";
import { nodeClock as clock } from "../../../base/platform/node/clock.ts";
import { KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import type { LabState } from "../../../contract/state.ts";
import type { Client } from "../../../etcd/client/index.ts";
import { WorkReporter } from "./work-reporter.ts";

function podAt(number: number): KeyValue {
  const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: `p${number}`, namespace: "default" } };
  const [key, value] = [Buffer.from(`/registry/pods/default/p${number}`), Buffer.from(JSON.stringify(pod))];
  return KeyValue.create({ key, value });
}

it.each([
  [20, 30],
  [2000, 5],
])("with %i pods, six seconds of changes give %i reports", async (length, reports) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const client = { range: async () => ({ kvs: Array.from({ length }, (_, at) => podAt(at)) }) } as unknown as Client;
  const state = (): LabState => ({ lab: {} }) as LabState;
  const report = vi.fn<() => void>();
  const work = new WorkReporter({ clock, hosts: [], client: () => client, state, isRehearsal: false }, String, report);
  work.begin();
  for (const stored of work.stored) await stored.read("/registry");
  for (let ms = 0; ms < 6000; ms += 50) {
    work.reportSoon();
    await vi.advanceTimersByTimeAsync(50);
  }
  work.end();
  expect(report).toHaveBeenCalledTimes(reports);
});
