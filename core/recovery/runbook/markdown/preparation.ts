/** The parts of the runbook to read before an incident: what to have ready, and what it takes the cluster to be. */
import { code, plain, table } from "../../../base/text/markdown.ts";
import { formatBytes } from "../../../base/text/numbers.ts";
import type { Finding } from "../../../contract/backups/report.ts";
import type { ClusterProfile } from "../../../contract/rehearsal/state.ts";
import { DISTRIBUTION_NAMES } from "../../../contract/diagnosis/distributions.ts";
import { firstWithBump, restoreTool } from "../../findings/index.ts";
import { UNPACKERS } from "../procedure/backup-file.ts";
import { minorVersion } from "../procedure/etcd-tools.ts";
import type { RunbookInput } from "./input.ts";
import { listOf } from "./steps.ts";
import { downloadWarning, ETCD_RELEASES, hasToolsInImage, TOOLS_LINK } from "./tools.ts";

const bullets = (items: readonly string[]): string => items.map((item) => `- ${item}`).join("\n");
const section = (title: string, items: readonly string[]): string[] =>
  items.length === 0 ? [] : [`### ${title}`, bullets(items)];

function genericNeeds({ profile, backup }: RunbookInput): string[] {
  const tool = restoreTool(minorVersion(profile));
  const minor = plain(minorVersion(profile));
  const since = firstWithBump(minorVersion(profile));
  return [
    "Root access with SSH to every host below, in a way that does not depend on this cluster.",
    `On every member's host: ${tool === "etcdctl" ? "`etcdctl`" : "`etcdctl` and `etcdutl`"} ${minor}, from ${ETCD_RELEASES}.` +
      (hasToolsInImage(profile)
        ? ` **kubeadm does not install these**, but you can ${TOOLS_LINK} from its image.${downloadWarning(profile)}`
        : "") +
      (since === undefined
        ? ""
        : ` The restore needs ${since} or later for \`--bump-revision\`, even if the members are older.`),
    `On every member's host: free space for three copies of the database (${formatBytes(3 * backup.bytes)}).`,
    `A copy of every member's ${code(profile.service.path)}${profile.members.some(({ tls }) => tls !== null) ? " and certificates" : ""}, kept outside the cluster.`,
    ...(backup.authEnabled ? ["The password of etcd's user `root`, as of the time of the backup."] : []),
  ];
}

/** Without its evidence, which can quote stored values and URLs. */
function findingLine({ status, message, fix }: Finding, isManaged: boolean): string {
  const shownFix = isManaged && /\betcd(ctl|utl)\b|\bsystemctl\b/.test(fix) ? "" : fix;
  return `**${status === "error" ? "Error" : "Warning"}:** ${plain(message)} ${plain(shownFix)}`.trim();
}

/** @param managedNeeds undefined if the generic procedures apply */
export function haveReady(input: RunbookInput, managedNeeds: readonly string[] | undefined): string[] {
  const { profile, backup, check } = input;
  const programs = [
    ...(profile.controlPlane === null ? [] : ["kubectl", "quorum-lab"]),
    ...new Set(backup.file.containers.map((container) => UNPACKERS[container])),
  ];
  const findings = check.findings.filter(({ status }) => status === "error" || status === "warning");
  return [
    "## Have ready",
    bullets([
      "This runbook and the newest backup, stored outside the cluster.",
      ...check.keep.map((item) => `Besides the backup: ${plain(item)}.`),
      ...(managedNeeds ?? genericNeeds(input)),
      ...(programs.length === 0
        ? []
        : [
            `On the workstation: ${listOf(programs.map(code))}${profile.controlPlane === null ? "" : ", and an administrator's kubeconfig"}.`,
          ]),
    ]),
    ...section(
      "Findings of the backup check",
      findings.map((finding) => findingLine(finding, managedNeeds !== undefined)),
    ),
  ];
}

function serviceLine({ service }: ClusterProfile): string {
  if (service.form === "manifest") return `etcd is a static pod, with the manifest ${code(service.path)}.`;
  const settings = { flags: "flags", environment: "variables", yaml: "settings" }[service.form];
  return `etcd runs as ${code(service.user || "root")} in ${code(`${service.unit}.service`)}, with its ${settings} in ${code(service.path)}.`;
}

export function theCluster({ profile, labDifferences }: RunbookInput, isGeneric: boolean): string[] {
  const { learners, controlPlane, distribution } = profile;
  const members = [...profile.members, ...learners];
  const hasWalDirs = isGeneric && members.some(({ walDir }) => walDir !== "");
  const flags = Object.entries(profile.flags).map(([name, value]) => code(`--${name}=${value}`));
  return [
    "## The cluster",
    table([
      [
        "Member",
        "Host",
        "Peer URLs",
        ...(isGeneric ? ["Client URL", "Data directory"] : []),
        ...(hasWalDirs ? ["WAL directory"] : []),
      ],
      ...members.map(({ name, host, peerUrls, clientUrl, dataDir, walDir }) => [
        code(name),
        code(host),
        peerUrls.map(code).join(", "),
        ...(isGeneric ? [code(clientUrl), code(dataDir)] : []),
        ...(hasWalDirs ? [walDir && code(walDir)] : []),
      ]),
    ]),
    bullets([
      `etcd ${plain(profile.etcdVersion)}, managed by ${plain(profile.unsupportedLayout) || DISTRIBUTION_NAMES[distribution]}.`,
      ...(isGeneric ? [serviceLine(profile)] : []),
      ...(learners.length > 0 ? [`Learners: ${listOf(learners.map(({ name }) => code(name)))}.`] : []),
      ...(flags.length > 0 ? [`Tuning: ${flags.join(", ")}.`] : []),
      ...(controlPlane === null ? [] : [`The control plane runs on ${listOf(controlPlane.hosts.map(code))}.`]),
    ]),
    ...section("Where the evidence disagreed", profile.conflicts.map(plain)),
    ...section("Assumptions to check before you need this runbook", profile.assumptions.map(plain)),
    ...section("Sources", profile.sources.map(plain)),
    ...section("How the lab differed", labDifferences.map(plain)),
  ];
}
