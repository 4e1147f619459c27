/** Checks each link of one host in order. */
import { CHAIN, type ChainLink, type ChainReport, type LinkReport } from "../../../contract/diagnosis/chain.ts";
import { PLATFORM_NAMES } from "../../../contract/diagnosis/platforms.ts";
import { isProblem, problemOf } from "../logs/problems.ts";
import { checkApiServer } from "./links/api-server.ts";
import { checkCertificates } from "./links/certificates.ts";
import { checkControllers } from "./links/controllers.ts";
import { checkEndpoint } from "./links/endpoint.ts";
import { checkEtcd, findingOf } from "./links/etcd.ts";
import { checkHost } from "./links/host.ts";
import { checkKubelet } from "./links/kubelet.ts";
import { checkManifests } from "./links/manifests.ts";
import { checkRuntime } from "./links/runtime.ts";
import { step } from "../../procedures/index.ts";
import { type ExaminedHost, type LinkCheck, notChecked, type Outcome } from "./model/examined-host.ts";
import { beforeLastExit, fatalLine, journalOf, lastErrors, quoted, reasonIn } from "./model/log-lines.ts";
import { FINDINGS } from "./stored-findings.ts";

/** In the order in which they run. The checks of files come before the kubelet, because they explain its failed requests. */
const CHECKS: Readonly<Record<ChainLink, LinkCheck>> = {
  host: checkHost,
  runtime: checkRuntime,
  certificates: checkCertificates,
  manifests: checkManifests,
  kubelet: checkKubelet,
  etcd: checkEtcd,
  "api-server": checkApiServer,
  controllers: checkControllers,
  endpoint: checkEndpoint,
};

/** The links of the causes that a distribution's log shows outside etcd. Any other is the kubelet's. */
const LINKS_OF_CAUSES: readonly (readonly [RegExp, ChainLink])[] = [
  [/^swap|^host-/, "host"],
  [/^runtime/, "runtime"],
  [/^manifest|image/, "manifests"],
  [/certificate|token|bootstrap|password/, "certificates"],
  [/^secrets|^webhook|^api-/, "api-server"],
];

export type Outcomes = ReadonlyMap<ChainLink, Outcome | undefined>;

/** Its findings are then in `host`. */
export function walk(host: ExaminedHost): Outcomes {
  const outcomes = new Map((Object.keys(CHECKS) as ChainLink[]).map((link) => [link, checkOf(host, link)(host)]));
  if (host.distribution !== undefined || hasOtherEtcd(host)) addLoggedCauses(host);
  return outcomes;
}

/** A link with a finding is broken, whichever check has found that. */
export function chainOf({ facts, findings, warnings }: ExaminedHost, outcomes: Outcomes): ChainReport {
  const links = CHAIN.flatMap((link): LinkReport[] => {
    const outcome = outcomes.get(link);
    const own = findings.filter((one) => one.link === link);
    if (own.length === 0) return outcome === undefined ? [] : [{ link, ...outcome }];
    return [{ link, state: "broken", detail: own.every(({ isElsewhere }) => isElsewhere) ? "outside this host" : "" }];
  });
  return { host: facts.name, observedAt: facts.now, links, warnings };
}

/** On a host without a kubelet, etcd can be any process, or only a data directory. */
const hasOtherEtcd = (host: ExaminedHost): boolean =>
  host.facts.seen.first(FINDINGS) !== undefined && host.get("etcd") === undefined && !host.isKubeadm;

function checkOf(host: ExaminedHost, link: ChainLink): LinkCheck {
  const { platform, distribution, facts } = host;
  const unseen = (detail: string) => (): Outcome => notChecked(detail);
  if (link === "host") return checkHost;
  if (distribution !== undefined) return unseen(`inside ${PLATFORM_NAMES[distribution.platform]}`);
  if (facts.has("/var/snap/microk8s") && host.get("kubelet") === undefined) return unseen("MicroK8s is not supported");
  if (platform === "openshift" && link !== "runtime" && link !== "kubelet") return unseen("managed by OpenShift");
  if (link === "etcd" && hasOtherEtcd(host))
    return () => checkEtcd(host) ?? notChecked("only its log and files were read");
  return CHECKS[link];
}

/** Where no link can be asked, the logs decide. */
function addLoggedCauses(host: ExaminedHost): void {
  const { facts, distribution, loggedCauses } = host;
  for (const cause of loggedCauses) {
    const isOutside = isProblem(cause.id) && problemOf(cause.id).isOutside;
    const link = isOutside ? (LINKS_OF_CAUSES.find(([id]) => id.test(cause.id))?.[1] ?? "kubelet") : "etcd";
    host.report({ ...findingOf(host, cause), link });
  }
  if (distribution === undefined || distribution.unit.isActive || host.findings.length > 0) return;
  const { name, properties } = distribution.unit;
  const journal = journalOf(facts, name);
  const lines = properties["ActiveState"] === "inactive" ? [] : [...beforeLastExit(journal), ...journal.slice(-50)];
  const fatal = fatalLine(lines);
  host.report({
    link: "kubelet",
    id: "server-fails",
    summary: `${name}.service, which runs this host's part of the cluster, ${fatal ? `exits: ${reasonIn(fatal)}` : `is ${properties["ActiveState"]}.`}`,
    place: `${name}.service`,
    evidence: lastErrors(lines).map((line) => quoted(facts, line)),
    fix: [step("Correct what the errors name, and start the unit.", `systemctl start --no-block ${name}`)],
  });
}
