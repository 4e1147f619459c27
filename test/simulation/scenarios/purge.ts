import { ETCD_RELEASES } from "../../../core/base/platform/etcd-versions.ts";
import type { Scenario } from "./scene.ts";

/** measured from a member's start; in other scenarios few processes live this long */
const PURGE_AT_MS = 30_000;

export const scenario: Scenario = {
  about:
    "old WAL and snapshot files are purged while a member with a slow disk saves or receives a snapshot, and then members fail",
  async play(stage) {
    // 3.6 needs the file of its last snapshot; 3.7 does not
    await stage.begin(3, {
      version: ETCD_RELEASES[stage.one(["3.6", "3.7"] as const)],
      maxWals: stage.some(1, 2),
      maxSnapshots: stage.one([1, 1, 2]),
    });
    const { timeline } = stage.world;
    const slow = stage.follower();
    const until = (ms: number): Promise<void> => stage.pass(Math.max(0, ms - timeline.now));
    stage.load.everyMs = 10;
    await stage.pass(stage.some(500, 1500));
    if (stage.chance(0.6)) {
      stage.isolate(slow);
      stage.load.avoided.add(slow);
    }
    await stage.pass(1000);
    stage.quiet();
    await until(PURGE_AT_MS - stage.some(0, 900));
    slow.syncMs = stage.one([2, 40, 150]);
    slow.latency = { readdir: stage.one([0, 50]), unlink: stage.one([0, 50]), rename: stage.one([0, 100]) };
    stage.heal();
    if (stage.chance(0.7)) stage.busy();
    await until(PURGE_AT_MS + stage.some(10, 600));
    for (const host of stage.hosts) if (host === slow || stage.chance(0.3)) host.stop(stage.one(["kill", "crash"]));
    stage.busy();
  },
};
