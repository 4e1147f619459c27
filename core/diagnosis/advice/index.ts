/** The advice for each cause. test/diagnosis/log-causes.test.ts runs most of it against real etcd. */
import { type Advice, damagedFilesAdvice } from "./damage.ts";
import type { Platform } from "../../contract/platforms.ts";
import type { Situation } from "../../procedures/index.ts";
import type { History } from "../logs/history.ts";
import type { Hit } from "../logs/member-log.ts";
import type { ProblemId } from "../logs/problems.ts";
import { ALARM_ADVICE } from "./alarms.ts";
import type { Adviser } from "./common.ts";
import { CONFIGURATION_ADVICE } from "./configuration.ts";
import { HOST_ADVICE } from "./host.ts";
import { MEMBERSHIP_ADVICE } from "./membership.ts";
import { TLS_ADVICE } from "./tls.ts";

const ADVISERS: Readonly<Record<ProblemId, Adviser>> = {
  "database-behind-snapshot": ({ situation }) => damagedFilesAdvice("database-behind-snapshot", situation),
  "database-corrupt": ({ situation }) => damagedFilesAdvice("database-corrupt", situation),
  "wal-corrupt": ({ situation }) => damagedFilesAdvice("wal-corrupt", situation),
  "wal-missing": ({ situation }) => damagedFilesAdvice("wal-missing", situation),
  ...ALARM_ADVICE,
  ...CONFIGURATION_ADVICE,
  ...HOST_ADVICE,
  ...MEMBERSHIP_ADVICE,
  ...TLS_ADVICE,
};

export function adviceFor(
  id: ProblemId,
  history: History,
  evidence: readonly Hit[],
  platform: Platform | undefined,
): Advice {
  const errors = evidence.map(({ text }) => text).join("\n");
  return ADVISERS[id]({ facts: history.facts, situation: situationOf(history, platform), errors });
}

/** On the other platforms, etcd may serve any program. */
const GENERAL_PURPOSE: readonly (Platform | undefined)[] = [undefined, "systemd", "bitnami", "compose"];

function situationOf(history: History, platform: Platform | undefined): Situation {
  const { name, id, version, peerUrls, dataDirectory, walDirectory, voters, serverCertificate } = history.facts;
  // A starting member replays old configurations, so a single voter alone does not show a cluster of one.
  const isAlone =
    voters?.includes(" ") === false &&
    history.last("ready") !== undefined &&
    history.last("peer-connected") === undefined;
  return {
    platform,
    name,
    id,
    dataDirectory,
    walDirectory,
    etcdVersion: version,
    peerUrls: peerUrls?.split(","),
    // The temporary etcd of K3s and RKE2 is always alone.
    others: isAlone && platform !== "k3s" && platform !== "rke2" ? [] : undefined,
    kubernetes: !GENERAL_PURPOSE.includes(platform) || serverCertificate?.startsWith("/etc/kubernetes/") || undefined,
  };
}
