/** Real etcd that starts outside its cluster's history: its log is diagnosed, and the printed fix is followed. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type { Cause, FixStep } from "../../core/contract/diagnosis/report.ts";
import { diagnose } from "../../core/recovery/diagnosis/index.ts";
import { leaveToNightly } from "../nightly.ts";
import { ALL_FIXES, followFix } from "./follow-fix.ts";
import { LogScenario } from "./log-scenario.ts";
import { REAL_VERSIONS } from "./real-members.ts";

/** One release for each log format. */
const VERSIONS = REAL_VERSIONS.filter(({ minor }) => ALL_FIXES || ["3.4", "3.7"].includes(minor));

function branch({ fix }: Cause, condition: string): FixStep[] {
  const steps = fix.filter(({ when }) => when === condition);
  expect(steps).not.toEqual([]);
  return steps;
}

if (!ALL_FIXES) leaveToNightly("fixes", "the restarts of real etcd 3.5 and 3.6");

for (const version of VERSIONS)
  describe.skipIf(!version.installed).concurrent(`real etcd ${version.minor}`, () => {
    it("restarts empty, and is restored from a backup", () =>
      LogScenario.run(version, 1, async (s) => {
        const { member, cluster } = s;
        const first = await diagnose([{ name: "log", text: member.output }]);
        expect(first.symptoms[0]).toMatchObject({ id: "new-cluster" });
        await member.ctl("snapshot", "save", join(cluster.directory, "backup.db"));
        await member.stop();
        rmSync(member.dataDir, { recursive: true });
        await s.restart();
        await member.healthy();
        const cause = await s.cause("member-data-lost");
        expect(cause).toMatchObject({ dataAtRisk: "yes", summary: expect.stringContaining("now serves a new, empty") });
        await followFix(cluster, member, s.filled(branch(cause, "If no member has the data")), s.flags);
        await s.recovered();
      }));

    it("is forced into a new cluster beside the old one, and rejoins that", () =>
      LogScenario.run(version, 3, async (s) => {
        const { member, cluster } = s;
        const others = cluster.members.slice(0, -1);
        const MEMBER_ID = await member.id();
        await cluster.lead(s.first);
        await s.restart("--force-new-cluster");
        const cause = await s.cause("cluster-forced");
        expect(cause.summary).toContain("other members still ran");
        for (const one of [member, ...others]) await one.stop();
        for (const one of others) await one.start(cluster.initialCluster, "new", s.flags);
        for (const one of others) await one.healthy();
        await followFix(
          cluster,
          member,
          s.filled(branch(cause, "To keep the other members' data"), { MEMBER_ID }),
          s.flags,
        );
        await s.recovered();
      }));
  });
