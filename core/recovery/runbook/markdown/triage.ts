/** The first screen: one read-only block, and a table from what it shows to the procedure to follow. */
import { codeBlock } from "../../../base/text/markdown.ts";
import type { ClusterProfile, Scenario, TlsFiles } from "../../../contract/rehearsal/state.ts";
import { uidKey } from "../procedure/preflight/facts.ts";
import { quote } from "../procedure/shell.ts";
import type { ProcedureInput } from "../procedure/step.ts";
import { hasToolsInImage, TOOLS_LINK } from "./tools.ts";

type Symptom = readonly [Scenario, string];

/** In the order in which to read them: a row applies only if none above it does. */
export const SYMPTOMS: readonly Symptom[] = [
  ["expired-certificates", "`certificate has expired`, or `expired certificate`"],
  [
    "replace-member",
    "`alarm:CORRUPT`; or a minority is empty, or does not answer and cannot be started, while the others have a leader",
  ],
  ["nospace", "`alarm:NOSPACE`"],
  ["lost-quorum", "`no leader` or no answer, and a majority cannot be started, but one member still has its data"],
  ["lost-hosts", "All control-plane hosts are gone, with their disks"],
  ["total-loss", "No member has usable data"],
  ["deleted-namespace", "No error, but a namespace was deleted"],
];

/** An empty cluster has a leader and no error, so its row precedes those that would take it for a survivor. */
export function triageSymptoms({ distribution, service, members }: ClusterProfile): Symptom[] {
  const isKubeadm = distribution === "kubeadm" && service.form === "manifest" && members.length > 1;
  const text =
    "Every member that answers says `DATA LOST`, even if it is the leader." +
    (isKubeadm
      ? " **On kubeadm, this is the usual form of a total loss**: the first host starts an empty cluster, and the others keep crashing."
      : "") +
    (members.length > 1 ? " If a member that does not answer still has its data, use the row with `no leader`." : "");
  return SYMPTOMS.toSpliced(1, 0, ["total-loss", text]);
}

/** Where the members' files have different names, the shell finds those of its own host. */
function tlsVariables({ members }: ClusterProfile): string[] {
  const all = members.flatMap(({ tls }) => tls ?? []);
  const variable = (name: string, file: keyof TlsFiles): string => {
    const paths = [...new Set(all.map((tls) => quote(tls[file])))];
    return `export ETCDCTL_${name}=${paths.length === 1 ? paths[0]! : `$(ls -U ${paths.join(" ")} 2> /dev/null | head -1)`}`;
  };
  return all.length === 0 ? [] : [variable("CACERT", "ca"), variable("CERT", "cert"), variable("KEY", "key")];
}

/** Members that restart with expired certificates have no quorum, and then do not even complete a TLS handshake. */
const EXPIRY_CHECK = [
  `if openssl x509 -noout -checkend 0 -in "$ETCDCTL_CERT" 2> /dev/null | grep -q 'will expire'; then`,
  '  echo "On this host, a certificate has expired: $ETCDCTL_CERT"',
  "fi",
];

/** An API server writes to an empty cluster, which can therefore overtake a young backup. Its kube-system has a new UID. */
function dataChecks({ profile, backup }: ProcedureInput): string[] {
  const older = `[ "$(field Revision)" -ge ${backup.revision} ] || problem='DATA LOST: older than the backup'`;
  const key = uidKey(profile);
  if (key === "") return [older];
  return [
    `value=$(etcdctl get --consistency=s -w fields -- ${quote(key)} 2> /dev/null) &&`,
    `  [[ $value != *${quote(profile.identity.uid)}* ]] && problem='DATA LOST: not the cluster of the backup'`,
    older,
  ];
}

/**
 * etcdctl's own table is 250 columns wide, and has no revision. The endpoint is a variable, because etcdctl refuses a flag
 * whose variable is set, as it is on many hosts.
 */
function triageScript(input: ProcedureInput): string {
  const { profile, backup } = input;
  const urls = profile.members.map(({ clientUrl }) => clientUrl);
  const width = Math.max("the backup".length, ...urls.map(({ length }) => length));
  const causes =
    "certificate (has expired|signed by unknown authority)|tls: [a-z]* certificate|connection refused|no route to host|etcdserver: [a-z ]*";
  const lines = [
    `command -v etcdctl > /dev/null || { echo "etcdctl is not installed. Get etcd's tools first."; exit 1; }`,
    ...tlsVariables(profile),
    `row() { printf '%-${width}s %12s %6s  %-8s  %s\\n' "$@"; }`,
    String.raw`field() { sed -n "s/^\"$1\" : //p" <<< "$status"; }`,
    `causes='${causes}'`,
    `row MEMBER REVISION MiB ROLE PROBLEM && row 'the backup' ${backup.revision} ${Math.floor(backup.bytes / 1024 ** 2)}`,
    `for url in ${urls.map(quote).join(" ")}; do`,
    "  export ETCDCTL_ENDPOINTS=$url",
    "  if ! status=$(etcdctl endpoint status -w fields 2>&1); then",
    `    cause=$(grep -oE "$causes" <<< "$status" || grep -o 'deadline exceeded' <<< "$status" || tail -1 <<< "$status")`,
    `    row "$url" - - - "no answer: $(head -1 <<< "$cause" | cut -c-50)" && continue`,
    "  fi",
    `  case $(field Leader) in 0) role=- ;; "$(field MemberID)") role=leader ;; *) role=follower ;; esac`,
    "  problem=$(field Errors | grep -oE 'alarm:[A-Z]+|no leader' | sort -u | xargs)",
    ...dataChecks(input).map((line) => `  ${line}`),
    '  row "$url" "$(field Revision)" $(($(field DBSize) / 1048576)) "$role" "${problem:-none}"',
    "done",
    ...(profile.members.some(({ tls }) => tls !== null) ? EXPIRY_CHECK : []),
  ];
  return ["(", ...lines.map((line) => `  ${line}`), ")"].join("\n");
}

export function triageCommand(input: ProcedureInput): string[] {
  const login = input.backup.authEnabled ? ", after you have [logged in](#preflight)" : "";
  const tools = hasToolsInImage(input.profile) ? ` If the host has no \`etcdctl\`, first ${TOOLS_LINK}.` : "";
  return [
    `Run this as root on any member's host${login}. It changes nothing, and waits 5 s for each member that does not answer.${tools}`,
    codeBlock(triageScript(input)),
  ];
}
