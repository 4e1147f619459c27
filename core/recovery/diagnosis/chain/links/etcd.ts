/** etcd: whether this member serves, has its data, and is in contact with the others. Its own rules explain a failure. */
import type { Cause, Evidence } from "../../../../contract/diagnosis/report.ts";
import { listAt, textAt } from "../../../../kubernetes/server/objects/kube-object.ts";
import { LOCATIONS, step } from "../../../procedures/index.ts";
import { adviceWithoutLog } from "../../advice/index.ts";
import { isFatal, isProblem, type ProblemId, PROBLEMS } from "../../logs/problems.ts";
import { type Address, addressOf, type Answer, jsonOf, webAnswer, works } from "../model/answers.ts";
import type { Component } from "../model/component.ts";
import { type ExaminedHost, type Finding, type LinkCheck, type Outcome, working } from "../model/examined-host.ts";
import { placeOf, wholeWord } from "../model/host-facts.ts";
import { fatalLine, lastErrors, quoted } from "../model/log-lines.ts";
import { evidenceOfLoss, kubeadmObjects } from "./empty-etcd.ts";
import { listenersOn, reportFailure, settingIn, startProblem } from "./failure.ts";
import { blockingRule, closedPort } from "./firewall.ts";
import { editAndApply, examineOther } from "./fixes.ts";
import { checkNamedFiles } from "./named-files.ts";

const USUAL_DATA = LOCATIONS.kubeadm.data;
/** A problem that lasts is logged again within this time. */
const CURRENT_S = 15;
/** What a member without data reports. */
const WITHOUT_DATA = ["member-not-added", "member-data-lost", "join-failed", "initial-cluster-mismatch"];
/** The causes for which a setting is wrong. The place of any other cause is the data directory. */
const OF_SETTINGS = [
  "invalid-configuration",
  "address-in-use",
  "address-changed",
  "certificate-unreadable",
  "initial-cluster-mismatch",
  "version-mismatch",
];

export const checkEtcd: LinkCheck = (host) => {
  const etcd = host.get("etcd");
  if (etcd === undefined) return host.waiting("etcd") ?? checkExternal(host);
  checkNamedFiles(host, etcd);
  checkPeerAddress(host, etcd);
  if (etcd.state === "failing") return explain(host, etcd) ?? working("");
  if (etcd.state === "unknown") {
    // Nothing shows whether an older problem of a running member has ended.
    const isCurrent = ({ evidence }: Cause): boolean =>
      etcd.runs !== true || evidence.some(({ line, ageSeconds }) => (ageSeconds ?? (line ? Infinity : 0)) < CURRENT_S);
    for (const cause of host.loggedCauses.filter(isCurrent)) host.report(findingOf(host, cause));
    return host.waiting("etcd") ?? host.unknown();
  }
  checkData(host, etcd);
  if (host.loggedCauses.some(({ id }) => id === "slow-disk"))
    host.warn("etcd works now, but in the last hour it has logged an fsync that took more than a second.");
  return checkMembers(host, etcd);
};

const answerOf = ({ facts }: ExaminedHost, role: string): Answer | undefined =>
  facts.seen.all(role, "etcd").map(webAnswer).find(works);

export function findingOf(host: ExaminedHost, cause: Cause, line?: Evidence): Finding {
  const { id, summary, evidence, fix, ...advice } = cause;
  const place = line ? placeOf(line) : OF_SETTINGS.includes(id) ? undefined : host.get("etcd")?.pathOf("data-dir");
  return {
    link: "etcd",
    id,
    summary,
    place,
    evidence: [...(line ? [line] : []), ...evidence],
    fix,
    advice,
    affects: ["etcd"],
  };
}

/** A cause that was observed, with the advice of its log if that shows it too. */
function observed(
  host: ExaminedHost,
  id: ProblemId,
  seen: readonly Evidence[],
  summary: string = PROBLEMS[id].summary,
): Finding {
  const etcd = host.get("etcd");
  const situation = {
    platform: host.platform,
    name: etcd?.setting("name"),
    dataDirectory: etcd?.pathOf("data-dir"),
    kubernetes: host.isKubeadm || undefined,
  };
  const cause = host.loggedCauses.find((one) => one.id === id) ?? {
    id,
    members: [],
    evidence: [],
    ...adviceWithoutLog(id, situation),
  };
  return findingOf(host, { ...cause, summary, evidence: [...seen, ...cause.evidence.slice(0, 2)] });
}

function explain(host: ExaminedHost, etcd: Component): Outcome | undefined {
  const { facts } = host;
  const { health, log, lastContainer } = etcd;
  const alarm = /ALARM (NOSPACE|CORRUPT)/.exec(health?.body ?? "")?.[1];
  if (alarm !== undefined && host.waiting("etcd") === undefined) {
    const quota =
      alarm === "NOSPACE" && etcd.flags.has("quota-backend-bytes") ? [etcd.lineOf("quota-backend-bytes")] : [];
    const finding = observed(host, alarm === "NOSPACE" ? "nospace" : "data-inconsistent", [health!.evidence, ...quota]);
    return void host.report({ ...finding, place: quota[0] ? placeOf(quota[0]) : `the alarm ${alarm}` });
  }
  const isEmpty = facts.lacks(`${etcd.pathOf("data-dir")}/member`) && host.waiting("etcd") === undefined;
  const elsewhere = isEmpty ? wrongDirectory(host, etcd, []) : undefined;
  if (elsewhere !== undefined) return void host.report(elsewhere);
  const outcome = startProblem(host, etcd);
  if (outcome !== undefined) return outcome;
  const fatal = fatalLine(log);
  const hasExited = etcd.runs === false || lastContainer?.isRunning === false || fatal !== undefined;
  const cause = host.loggedCauses.find(({ id }) => !isProblem(id) || isFatal(id) || id === "cluster-id-mismatch");
  if (cause !== undefined && (hasExited || !isFatal(cause.id) || health?.status === 0)) {
    const misplaced = WITHOUT_DATA.includes(cause.id) ? wrongDirectory(host, etcd, cause.evidence) : undefined;
    const line = fatal && OF_SETTINGS.includes(cause.id) ? settingIn(facts, etcd, fatal.text) : undefined;
    const port = /:(\d+): bind/.exec(fatal?.text ?? "")?.[1];
    const holder = port === undefined ? [] : listenersOn(facts, Number(port));
    return void host.report(misplaced ?? findingOf(host, { ...cause, evidence: [...cause.evidence, ...holder] }, line));
  }
  if (hasExited) return void reportFailure(host, etcd);
  const peers = (etcd.setting("initial-cluster") ?? "").split(",").map((one) => addressOf(one.replace(/^[^=]*=/, "")));
  const rule = peers.map((peer) => blockingRule(facts, peer)).find(Boolean);
  if (rule !== undefined) return void host.report({ link: "etcd", affects: ["etcd"], ...rule });
  const hasNoLeader = /RAFT NO LEADER/.test(health?.body ?? "") || /^etcd_server_has_leader 0/m.test(metricsOf(host));
  if (!hasNoLeader || etcd.isStarting) return void reportFailure(host, etcd);
  const errors = lastErrors(log.filter(({ text }) => /"warn".*(?:peer|prober)/.test(text))).map((line) =>
    quoted(facts, line),
  );
  host.report({ ...observed(host, "no-quorum", [...(health ? [health.evidence] : []), ...errors]), place: undefined });
  return undefined;
}

/** A member can keep its quorum over its own connections, while the others cannot connect to it. */
function checkPeerAddress(host: ExaminedHost, etcd: Component): void {
  const members = jsonOf(answerOf(host, "members"));
  const own = listAt(members, "members").find((one) => textAt(one, "ID") === textAt(members, "header.member_id"));
  const url = String(listAt(own, "peerURLs")[0] ?? etcd.setting("initial-advertise-peer-urls") ?? "");
  const listening = etcd.setting("listen-peer-urls")?.split(",").map(addressOf) ?? [];
  const wanted = addressOf(url);
  const isAlone = listAt(members, "members").length === 1;
  // Behind NAT, the advertised address is not the host's.
  if (etcd.runs !== true || isAlone || listening.length === 0 || !host.facts.addresses.has(wanted.host)) return;
  const isServed = ({ host: at, port }: Address): boolean =>
    port === wanted.port && (at === wanted.host || !/^(?!0\.)[\d.]+$|^localhost$/.test(at));
  if (listening.some(isServed)) return;
  const line = etcd.lineOf("listen-peer-urls");
  host.report({
    link: "etcd",
    id: "peer-address-wrong",
    summary: `The other members connect to ${url}, but etcd does not listen there.`,
    place: placeOf(line),
    evidence: [line],
    affects: ["etcd"],
    fix: editAndApply(etcd, line, `set --listen-peer-urls to ${url}.`),
  });
}

const metricsOf = ({ facts }: ExaminedHost): string =>
  facts.seen
    .all("metrics", "etcd")
    .flatMap(({ lines }) => lines)
    .join("\n");

function wrongDirectory(host: ExaminedHost, etcd: Component, seen: readonly Evidence[]): Finding | undefined {
  const { facts } = host;
  const data = etcd.pathOf("data-dir");
  const isMounted =
    etcd.manifest === undefined ||
    etcd.mounts.some(({ mountPath }) => `${etcd.setting("data-dir")}/`.startsWith(`${mountPath}/`));
  if (data === undefined || (data === USUAL_DATA && isMounted) || !facts.has(`${USUAL_DATA}/member`)) return undefined;
  const line = facts.linesWith(etcd.files, wholeWord(data)).at(-1) ?? etcd.lineOf("data-dir");
  return {
    link: "etcd",
    id: "data-directory-wrong",
    summary: `etcd starts without its data: it uses ${data}${isMounted ? "" : " inside its container"}, but a member's files are in ${USUAL_DATA}.`,
    place: placeOf(line),
    evidence: [line, facts.about(`${USUAL_DATA}/member`, "These are a member's files."), ...seen.slice(0, 2)],
    affects: ["etcd"],
    fix: editAndApply(
      etcd,
      line,
      `give etcd the directory with its data. Delete neither directory, and restore no snapshot.`,
    ),
  };
}

function checkData(host: ExaminedHost, etcd: Component): void {
  const seen = evidenceOfLoss(host);
  const logged = host.loggedCauses.find(({ id }) => id === "member-data-lost");
  const summary = "etcd answers, but it is empty: the cluster's data is gone from this member.";
  if (seen !== undefined)
    host.report(wrongDirectory(host, etcd, seen) ?? observed(host, "member-data-lost", seen, summary));
  else if (logged !== undefined && !kubeadmObjects(host))
    host.report(wrongDirectory(host, etcd, logged.evidence) ?? findingOf(host, logged));
  if (!["true", "1"].includes(etcd.setting("force-new-cluster") ?? "")) return;
  const line = etcd.lineOf("force-new-cluster");
  host.report({
    ...observed(
      host,
      "cluster-forced",
      [line],
      "etcd runs with --force-new-cluster, so each start drops all other members.",
    ),
    place: placeOf(line),
  });
}

function checkMembers(host: ExaminedHost, etcd: Component): Outcome {
  const { facts } = host;
  const list = answerOf(host, "members");
  const members = listAt(jsonOf(list), "members").filter((member) => /^\d+$/.test(textAt(member, "ID")));
  const own = textAt(jsonOf(list), "header.member_id");
  const metrics = metricsOf(host);
  const ownPeer = addressOf(etcd.setting("initial-advertise-peer-urls") ?? "");
  const closed = members.length > 1 ? closedPort(facts, ownPeer.host, ownPeer.port) : undefined;
  if (closed !== undefined) host.report({ link: "etcd", ...closed });
  for (const member of members.filter((one) => textAt(one, "ID") !== own)) {
    const [id, name, url] = [
      BigInt(textAt(member, "ID")).toString(16),
      textAt(member, "name"),
      String(listAt(member, "peerURLs")[0]),
    ];
    const listed = { file: list!.target, text: `${id}, ${name || "unstarted"}, ${url}` };
    if (name === "")
      host.report({
        link: "etcd",
        id: "member-never-started",
        summary: `etcd lists a member at ${url} that has never started.`,
        place: `the member ${id}`,
        evidence: [listed],
        fix: [
          step(
            `If that host is still joining, wait for it. Otherwise remove the member with \`etcdctl member remove ${id}\`. It has no data.`,
          ),
        ],
      });
    else if (metrics.includes("etcd_server_has_leader") && !new RegExp(`Remote="${id}"\\} [1-9]`).test(metrics)) {
      const rule = blockingRule(facts, addressOf(url));
      const seen = { file: "etcd's metrics", text: `etcd_network_active_peers is 0 for ${id}.` };
      host.report({
        link: "etcd",
        ...(rule ?? {
          id: "peer-unreachable",
          summary: `etcd has a quorum, but is not in contact with its member ${name}.`,
          place: `the member ${name}`,
          evidence: [seen, listed],
          isElsewhere: true,
          fix: [examineOther(name)],
        }),
      });
    }
  }
  return working(members.length === 0 ? "" : `${members.length} member${members.length === 1 ? "" : "s"}`);
}

/** Those that this host's API server uses. */
function checkExternal(host: ExaminedHost): Outcome | undefined {
  const server = host.get("kube-apiserver");
  if (server === undefined) return undefined;
  const answers = host.facts.seen.all("store").map(webAnswer);
  if (answers.length === 0) return host.unknown();
  const failed = answers.filter((answer) => !works(answer) && answer.failure !== "certificate");
  const line = server.lineOf("etcd-servers");
  const hosts = failed.map(({ target }) => addressOf(target).host).join(", ");
  const isAll = failed.length === answers.length;
  if (failed.length > 0)
    host.report({
      link: "etcd",
      id: "etcd-unreachable",
      summary: `${isAll ? "No member" : "Not every member"} in the API server's --etcd-servers is healthy: ${hosts}.`,
      place: placeOf(line),
      evidence: [line, ...failed.map(({ evidence }) => evidence)],
      ...(isAll ? { affects: ["etcd"] } : { isElsewhere: true }),
      fix: [step("Check that these are the members' addresses."), examineOther(hosts)],
    });
  return answers.some(works) ? working("on other hosts") : (host.waiting("kube-apiserver") ?? host.unknown());
}
