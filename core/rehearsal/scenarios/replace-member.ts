/** The disk of the last member is corrupt. The others have a quorum, and newer data than the backup. */
import type { EtcdService } from "../../contract/rehearsal/state.ts";
import type { CheckSpec } from "../../drills/checks/evaluate.ts";
import { bad, good, list } from "../../drills/checks/verdict.ts";
import { clusterChecks } from "./cluster-checks.ts";
import { corruptMember } from "./corrupt-member.ts";
import { backupKeysCheck, newerKeyCheck, writeNewerKey } from "./data-checks.ts";
import { ownCheck, type ScenarioContext, type ScenarioDefinition, standardCheck } from "./scenario.ts";

/** The settings that decide whether a restarted etcd is the same member. */
const IDENTITY_FLAGS = ["name", "data-dir", "wal-dir", "listen-peer-urls"];

export function replaceMember(context: ScenarioContext): ScenarioDefinition {
  const { members, service } = context.profile;
  const broken = members.at(-1)!;
  const others = list(members.slice(0, -1).map(({ host }) => host));
  return {
    minutes: 15,
    why: "One member has lost its data. The cluster still serves requests, but tolerates one failure less.",
    task: `The data on ${broken.host} is corrupt, and etcd does not start there. Replace that member without stopping the cluster: ${others} have writes that the backup lacks. In the end, every member must vote under its old name, and ${broken.host} must be safe to restart.`,
    cause: `The database and the WAL on ${broken.host} were corrupt.`,
    debrief:
      "A member that has lost its data must not come back under its old ID, because it has forgotten its votes and the entries that it acknowledged. Remove it first, then add it again with an empty data directory: the leader sends it the data. The backup is not needed.",
    links: [
      "https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#replace-a-failed-machine",
      "https://etcd.io/docs/v3.6/op-guide/data_corruption/",
    ],
    allow: [],
    startsRestored: true,
    async strike(inspector, options) {
      await writeNewerKey(inspector);
      await corruptMember(broken, options);
    },
    checks: [
      ...clusterChecks(context),
      backupKeysCheck(context.source),
      newerKeyCheck(),
      standardCheck("quorum", "The cluster never lost its quorum", "never", { acts: ["quorum-lost"] }),
      nextStartCheck(broken.host, service),
    ],
  };
}

function nextStartCheck(host: string, service: EtcdService): CheckSpec {
  return ownCheck("next-start", "The new member survives its next restart", (inspector) => {
    const [running, next] = [inspector.settings(host), inspector.nextSettings(host)];
    const changed = IDENTITY_FLAGS.find((flag) => running?.get(flag) !== next.get(flag));
    const unit = service.form === "manifest" ? "kubelet" : service.unit;
    const problem = [
      running === undefined && `etcd is not running on ${host}`,
      next.size === 0 && `${host} has no ${service.form === "manifest" ? "manifest" : "unit"} that starts etcd`,
      changed !== undefined && `etcd on ${host} would start with another --${changed} than it runs with`,
      (next.get("force-new-cluster") ?? "false") !== "false" && `etcd on ${host} would start with --force-new-cluster`,
      inspector.unit(host, unit)?.enabled !== true && `${unit} on ${host} is disabled, so it does not start at boot`,
    ].find((one) => one !== false);
    return Promise.resolve(
      problem === undefined ? good(`etcd on ${host} would start as the same member, on the same data`) : bad(problem),
    );
  });
}
