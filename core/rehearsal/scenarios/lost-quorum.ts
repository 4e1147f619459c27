/** The disks of all members but the first are corrupt. The survivor has newer data than the backup. */
import { readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { MemberProfile } from "../../contract/rehearsal.ts";
import { list } from "../../drills/checks/verdict.ts";
import type { Lab } from "../../lab/index.ts";
import { newerKeyCheck, unchangedKeysCheck, writeNewerKey } from "./data-checks.ts";
import { clusterChecks, type ScenarioContext, type ScenarioDefinition, standardCheck } from "./scenario.ts";

const GARBAGE = Buffer.alloc(64 * 1024, "corrupt ");

export function lostQuorum({ source, profile }: ScenarioContext): ScenarioDefinition {
  const [survivor, ...lost] = profile.members.map(({ host }) => host);
  return {
    minutes: 25,
    why: "All members but one have lost their data. The survivor has everything, but cannot serve a request without a quorum.",
    task: `The data on ${list(lost)} is corrupt, and etcd does not start there. Recover the cluster from ${survivor}, which has writes that the backup lacks. In the end, every member must vote under its old name, and ${survivor} must be safe to restart.`,
    cause: `The database and the WAL on ${list(lost)} were corrupt.`,
    debrief:
      "`--force-new-cluster` makes the survivor the only member, without losing its data. It must be removed again, or the next restart expels the other members. They rejoin with empty data directories, one at a time.",
    links: [
      "https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#restart-cluster-from-majority-failure",
      "https://etcd.io/docs/v3.6/learning/design-learner/",
    ],
    allow: ["quorum-lost"],
    startsRestored: true,
    async strike(lab, inspector) {
      await writeNewerKey(inspector);
      await Promise.all(profile.members.slice(1).map((member) => corrupt(lab, member)));
    },
    checks: [
      ...clusterChecks(profile),
      unchangedKeysCheck("The keys equal those of the backup", {
        revision: source.check.backup.revision,
        tally: source.keys,
      }),
      newerKeyCheck(),
      standardCheck("flag", "The survivor runs without --force-new-cluster, also after its next start", "flag", {
        host: survivor,
        flag: "force-new-cluster",
        absent: true,
        persistent: true,
      }),
    ],
  };
}

/** The files are replaced before the member is killed, because a kubelet restarts it at once. */
async function corrupt(lab: Lab, { host, dataDir, walDir }: MemberProfile): Promise<void> {
  const { files, member } = lab.machine(host);
  const wal = files.real(walDir || `${dataDir}/member/wal`);
  const segments = readdirSync(wal).flatMap((name) => (name.endsWith(".wal") ? join(wal, name) : []));
  for (const path of [files.real(`${dataDir}/member/snap/db`), ...segments]) {
    rmSync(path);
    writeFileSync(path, GARBAGE, { mode: 0o600 });
  }
  const { pid } = member;
  await lab.execute("member.kill", { host });
  while (member.pid === pid) await new Promise((resolve) => setTimeout(resolve, 20));
}
