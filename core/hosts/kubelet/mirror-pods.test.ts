import { expect, it } from "vitest";
import { ManualClock } from "../../base/platform/testing/manual-clock.ts";
import { MIRROR } from "../../kubernetes/schema/index.ts";
import { ApiError } from "../../kubernetes/server/api-error.ts";
import { Klog } from "./klog.ts";
import { type MirrorOptions, MirrorPods } from "./mirror-pods.ts";

it("deletes a mirror pod only after its static pod has stopped", async () => {
  const pod = { name: "kube-apiserver-m1", namespace: "kube-system", uid: "static" };
  const mirror = { metadata: { ...pod, uid: "mirror", annotations: { [MIRROR]: pod.uid } } };
  const requests: string[] = [];
  // One answer serves as the Node, the Lease and the list of pods.
  const call = (method: string, path: string): Promise<object> => {
    requests.push(`${method} ${path}`);
    return Promise.resolve({ metadata: { uid: "node" }, items: [mirror] });
  };
  const clock = new ManualClock();
  let workers = [{ pod, terminating: true }];
  const client = { call, find: call, watch: () => () => {} };
  const options = {
    node: "m1",
    problem: () => "",
    client,
    clock,
    workers: () => workers,
    log: { info() {} },
    onRegistered() {},
  };
  const mirrors = new MirrorPods(options as unknown as MirrorOptions);
  const deletion = `DELETE /api/v1/namespaces/kube-system/pods/${pod.name}`;

  await clock.advance(1000);
  expect(requests).toContain("GET /api/v1/pods?fieldSelector=spec.nodeName%3Dm1");
  expect(requests).not.toContain(deletion);

  workers = [];
  mirrors.changed();
  await clock.advance(1000);
  expect(requests).toContain(deletion);
  mirrors.stop();
});

it("repeats its errors every seven seconds while the API server is unreachable", async () => {
  const refusal = Object.assign(Object.create(ApiError.prototype) as ApiError, { code: 0, message: "refused" });
  const call = (): Promise<never> => Promise.reject(refusal);
  const clock = new ManualClock();
  const lines: string[] = [];
  const log = new Klog((line) => lines.push(line), clock, 1);
  const options = { node: "m1", problem: () => "", client: { call, find: call }, clock, log, workers: () => [] };
  const mirrors = new MirrorPods(options as unknown as MirrorOptions);
  for (let step = 0; step < 40; step++) await clock.advance(500);
  mirrors.stop();
  for (const words of ["Unable to register node with API server", "Failed to ensure lease exists"])
    expect(lines.filter((line) => line.includes(words))).toHaveLength(3);
});

it("renews its Lease every ten seconds, even if a pod changes in between", async () => {
  let renewals = 0;
  const call = (method: string, path: string): Promise<object> => {
    if (method === "PATCH" && path.includes("/leases/")) renewals++;
    return Promise.resolve({ metadata: { uid: "node" }, items: [] });
  };
  const clock = new ManualClock();
  const client = { call, find: call, watch: () => () => {} };
  const options = { node: "m1", problem: () => "", client, clock, workers: () => [], log: { info() {} } };
  const mirrors = new MirrorPods({ ...options, onRegistered() {} } as unknown as MirrorOptions);
  for (let second = 0; second < 12; second++) {
    if (second === 8) mirrors.changed();
    await clock.advance(1000);
  }
  mirrors.stop();
  expect(renewals).toBe(2);
});

it("reports the Node's status when it differs from the stored status, and otherwise every five minutes", async () => {
  const node = { metadata: { uid: "node" }, items: [], status: { conditions: [{ type: "Ready", status: "Unknown" }] } };
  const silent = node.status;
  let reports = 0;
  const call = (_: string, path: string, options?: { body: object }): Promise<object> => {
    if (path.endsWith("/status")) reports++;
    return Promise.resolve(Object.assign(node, path.endsWith("/status") && options!.body));
  };
  const clock = new ManualClock();
  const client = { call, find: call, watch: () => () => {} };
  const options = { node: "m1", problem: () => "", client, clock, workers: () => [], log: { info() {} } };
  const mirrors = new MirrorPods({ ...options, onRegistered() {} } as unknown as MirrorOptions);
  const reportsAfter = async (seconds: number): Promise<number> => {
    for (let second = 0; second < seconds; second++) await clock.advance(1000);
    return reports;
  };
  expect(await reportsAfter(290)).toBe(1);
  expect(await reportsAfter(30)).toBe(2);
  node.status = silent;
  expect(await reportsAfter(11)).toBe(3);
  expect(node.status.conditions).toContainEqual(expect.objectContaining({ type: "Ready", status: "True" }));
  mirrors.stop();
});
