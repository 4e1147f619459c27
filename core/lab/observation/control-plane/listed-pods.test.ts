import { expect, it } from "vitest";
import { STORED_MAX, type StoredPod } from "../../../contract/control-plane/workloads.ts";
import { listPods } from "./listed-pods.ts";

function podOf(owner: string, created: number, node = ""): StoredPod {
  const [name, runs] = [`${owner}-${created}`, node !== ""];
  const phase = runs ? "Running" : "Pending";
  return { uid: name, name, namespace: "default", owner, created, node, phase, runs, reason: "" };
}

it("counts the pods for which the list has no room, and still names those of a small workload", () => {
  const big = Array.from({ length: 600 }, (_, at) => podOf("big", at, at < 500 ? "m4" : ""));
  // The last pod on m4 is Running in the API, but does not run.
  const running = big.slice(0, 499).map(({ uid, name }) => ({ host: "m4", uid, name }));
  const listed = listPods([...big, podOf("small", 700)], running);
  expect([listed.pods.length, listed.pods.at(-1)!.name]).toEqual([STORED_MAX, "small-700"]);
  expect(listed.unlisted.map(({ pod, host, count }) => [pod.phase, host, count])).toEqual([
    ["Running", "m4", 100],
    ["Running", "", 1],
    ["Pending", "", 100],
  ]);
  // The other 100 are only counted, so the state does not grow with the number of pods.
  expect(listed.running).toEqual(running.slice(0, 399));
});
