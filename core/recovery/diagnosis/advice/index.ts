/** The advice for each cause. test/diagnosis/log-causes.test.ts runs most of it against real etcd. */
import { type Advice, damagedFilesAdvice } from "./damage.ts";
import type { Platform } from "../../../contract/diagnosis/platforms.ts";
import type { Situation } from "../../procedures/index.ts";
import { ONE_OF_TWO } from "../logs/causes.ts";
import type { History } from "../logs/history.ts";
import type { Hit } from "../logs/member-log.ts";
import type { ProblemId } from "../logs/problems.ts";
import { RESTARTS } from "../logs/restarts.ts";
import { JOINS_SINGLE_MEMBER, V2_WAL } from "../logs/rules/etcd.ts";
import type { Message } from "../logs/rules/message.ts";
import { ALARM_ADVICE } from "./alarms.ts";
import type { Adviser } from "./common.ts";
import { CONFIGURATION_ADVICE, v2WalAdvice } from "./configuration.ts";
import { CONTROL_PLANE_ADVICE } from "./control-plane.ts";
import { HOST_ADVICE } from "./host.ts";
import { MEMBERSHIP_ADVICE, oneOfTwoAdvice } from "./membership.ts";
import { OUTSIDE_ADVICE } from "./outside.ts";
import { forcedAgainAdvice, joinsSingleMemberAdvice, restartedEmptyAdvice, splitAdvice } from "./restarts.ts";
import { SERVER_ADVICE } from "./servers.ts";
import { TLS_ADVICE } from "./tls.ts";

const ADVISERS: Readonly<Record<ProblemId, Adviser>> = {
  "database-behind-snapshot": ({ situation }) => damagedFilesAdvice("database-behind-snapshot", situation),
  "database-corrupt": ({ situation }) => damagedFilesAdvice("database-corrupt", situation),
  "wal-corrupt": ({ situation }) => damagedFilesAdvice("wal-corrupt", situation),
  "wal-missing": ({ situation }) => damagedFilesAdvice("wal-missing", situation),
  "cluster-forced": splitAdvice,
  ...ALARM_ADVICE,
  ...CONFIGURATION_ADVICE,
  ...CONTROL_PLANE_ADVICE,
  ...HOST_ADVICE,
  ...MEMBERSHIP_ADVICE,
  ...OUTSIDE_ADVICE,
  ...SERVER_ADVICE,
  ...TLS_ADVICE,
};

/** For messages whose cause usually has another fix. */
export const SPECIAL_CASES = new Map<Message, Adviser>([
  [RESTARTS.servesEmpty, restartedEmptyAdvice],
  [RESTARTS.wasEmpty, restartedEmptyAdvice],
  [RESTARTS.waitsEmpty, restartedEmptyAdvice],
  [RESTARTS.forcedAgain, forcedAgainAdvice],
  [ONE_OF_TWO, oneOfTwoAdvice],
  [V2_WAL, v2WalAdvice],
  [JOINS_SINGLE_MEMBER, (observed) => joinsSingleMemberAdvice(observed, ADVISERS["member-not-added"](observed))],
]);

export function adviceFor(
  id: ProblemId,
  history: History,
  evidence: readonly Hit[],
  platform: Platform | undefined,
): Advice {
  const errors = evidence.map(({ text }) => text).join("\n");
  const adviser = SPECIAL_CASES.get(evidence[0]!.message) ?? ADVISERS[id];
  return adviser({
    facts: history.facts,
    situation: situationOf(history, platform),
    errors,
    topic: evidence[0]!.topic,
  });
}

/** For a problem that was observed on a host, and that no log shows. */
export const adviceWithoutLog = (id: ProblemId, situation: Situation): Advice =>
  ADVISERS[id]({ facts: {}, situation, errors: "", topic: "" });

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
