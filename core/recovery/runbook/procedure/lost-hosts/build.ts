/**
 * The steps of a rebuild that make each new host a control plane. They use phases of `kubeadm init`, because a whole
 * `init` would replace the configuration of CoreDNS and kube-proxy, and `join` needs a cluster that already works.
 */
import { code } from "../../../../base/text/markdown.ts";
import type { ClusterProfile } from "../../../../contract/rehearsal/state.ts";
import {
  ETCD_CONTAINER_LOG,
  ETCD_RELEASES_URL,
  INSTALL_FROM_IMAGE,
  MANIFESTS,
  PKI,
  refuseUnless,
  restoreCommand,
} from "../../../procedures/index.ts";
import { minorVersion } from "../etcd-tools.ts";
import { chain, HOST_DIRECTORY, quote } from "../shell.ts";
import { CHECKS_ITSELF, NOTHING_TO_UNDO, type ProcedureInput, type Step } from "../step.ts";
import { COPY_TITLE, eachNewHost, ON_WORKSTATION, oneNewHost } from "./places.ts";

const ETCD_MANIFEST = `${MANIFESTS}/etcd.yaml`;
const DATA_DIR = `data=$(sed -n 's/^ *- --data-dir=//p' ${ETCD_MANIFEST}) && [ -n "$data" ]`;
const WAL_DIR = `wal=$(sed -n 's/^ *- --wal-dir=//p' ${ETCD_MANIFEST})`;
const ETCD_IMAGE = "image=$(kubeadm config images list --config kubeadm.yaml | grep /etcd:)";
/** These differ between hosts, or are checked on their own. */
const HOST_FLAGS = "advertise-.*|data-dir|initial-.*|listen-(client|peer)-urls|name";

/** kubeadm chooses these by the host's operating system, or by etcd's data directory. */
const HOST_VOLUMES = "^etcd volume| volume .*(ca-certificates|/etc/pki|kubelet-plugins)";
/** Prints "PROGRAM --FLAG=VALUE" and "PROGRAM volume PATH" for the pods on its input. */
const LIST_SETTINGS = String.raw`flags() {
  tr -d "\"'\r" | sed -e 's/  *#.*//' -e 's/ *$//' -e 's/^ *\(- \)*//' |
    awk '/^(etcd|kube-[a-z-]+)$/ { program = $0 }
      /^--[a-z]/ { print program, $0 }
      /^mountPath:/ { print program, "volume", $2 }' | sort -u
}`;

export const ETCD_CLIENT = `export ETCDCTL_CACERT=${PKI}/etcd/ca.crt \\\n  ETCDCTL_CERT=${PKI}/etcd/healthcheck-client.crt \\\n  ETCDCTL_KEY=${PKI}/etcd/healthcheck-client.key`;

export const phase = (name: string): string => `kubeadm init phase ${name} --config kubeadm.yaml`;
const after = (marker: string, title: string): string =>
  refuseUnless(`[ -e ${marker} ]`, `Finish "${title}" on this host first.`);
const accepted = (word: string): string => `[[ " $ACCEPT " = *" ${word} "* ]]`;

const CHECK_TITLE = "Check each new host";
const GENERATE_TITLE = "Put the keys back, and generate the other files";
const RESTORE_TITLE = "Restore the backup";

/** etcdctl 3.6 no longer restores a snapshot. */
export const canRestoreWithEtcdctl = (profile: ClusterProfile): boolean => minorVersion(profile) === "3.5";

/** Defines a function that sets `tool` to a program that restores this version, or fails. */
function findTool(profile: ClusterProfile): string {
  const tools = canRestoreWithEtcdctl(profile) ? "etcdutl etcdctl" : "etcdutl";
  const isRight = `$tool version 2> /dev/null | grep -qF ${quote(`version: ${minorVersion(profile)}.`)}`;
  return `has_tools() {\n  hash -r && command -v etcdctl > /dev/null && for tool in ${tools}; do\n    ${isRight} && return\n  done\n}`;
}

export function checkHosts(input: ProcedureInput): Step {
  const oldUrls = input.profile.members.flatMap(({ peerUrls }) => peerUrls).map(quote);
  return {
    id: "check-hosts",
    title: CHECK_TITLE,
    why:
      "kubeadm's own checks also pull the images. To go on despite such a check, set `IGNORE` to its name, such as `IGNORE=NumCPU,Swap`. " +
      "The block also refuses if an old member answers, but it cannot see behind a broken network. " +
      "A host without etcd's tools gets them from etcd's image, which needs containerd.",
    actions: eachNewHost(input)(
      refuseUnless('ip -o address | grep -qF " $ADDRESS/"', "This host does not have the address", '"$ADDRESS"'),
      refuseUnless(
        "[ ! -e /etc/kubernetes/kubelet.conf -a ! -e /var/lib/kubelet/config.yaml ]",
        `This host is not empty. If you began a rebuild here, back out of "${GENERATE_TITLE}" first.`,
      ),
      // curl exits with 6, 7 or 28 if the name, the connection or the answer is missing.
      `alive=$(for url in ${oldUrls.join(" ")}; do\n  curl -sk --noproxy '*' --max-time 5 -o /dev/null -- "$url"\n  [[ $? =~ ^(6|7|28)$ ]] || echo "$url"\ndone)`,
      refuseUnless('[ -z "$alive" ]', "Either curl is missing, or these old members answer:", "$alive"),
      "version=$(sed -n 's/^kubernetesVersion: v\\([0-9]*\\.[0-9]*\\).*/\\1/p' kubeadm.yaml)",
      refuseUnless(
        '[[ $(kubeadm version -o short) = "v$version".* && $(kubelet --version) = *" v$version".* ]]',
        "Install kubeadm and the kubelet of Kubernetes",
        '"$version"',
      ),
      `${phase("preflight")} \${IGNORE:+--ignore-preflight-errors=$IGNORE}`,
      findTool(input.profile),
      `if ! has_tools; then\n${chain(ETCD_IMAGE, INSTALL_FROM_IMAGE).replace(/^/gm, "  ")} || true\nfi`,
      refuseUnless(
        "has_tools",
        `etcd's image did not provide the tools. Install etcdctl and etcdutl ${minorVersion(input.profile)} from ${ETCD_RELEASES_URL}`,
      ),
      'echo "$tool" > restore-tool && touch checked',
    ),
    verify: CHECKS_ITSELF,
    backOut: NOTHING_TO_UNDO,
  };
}

export function generate(input: ProcedureInput): Step {
  const each = eachNewHost(input);
  return {
    id: "generate",
    title: GENERATE_TITLE,
    why:
      "The three CAs and the service account key stay. The other certificates name the lost hosts, so kubeadm signs new certificates. Nothing starts yet. " +
      "kubeadm does not know what was edited by hand. So the block compares the new manifests with the saved manifests, and with the pods in the backup.\n\n" +
      `If it lists flags or volumes, add them to ${code(`${ON_WORKSTATION}/kubeadm.yaml`)}, under \`apiServer\`, \`controllerManager\`, \`scheduler\` or \`etcd.local\`. ` +
      'A flag is `extraArgs: [{name: audit-log-maxage, value: "30"}]`. A volume is ' +
      "`extraVolumes: [{name: audit, hostPath: /var/log/audit, mountPath: /var/log/audit, pathType: DirectoryOrCreate}]`, or has `pathType: File`. " +
      `Then paste "${COPY_TITLE}" and this block again. \`ACCEPT=flags\` goes on without those flags and volumes, and \`ACCEPT=files\` without the files that it lists.\n\n` +
      `kubeadm has no setting for a volume of etcd. If only such a volume is listed, set \`ACCEPT=flags\`, paste the block again, and then add the volume to ${code(ETCD_MANIFEST)} on each new host.`,
    actions: each(
      // The lab's configuration is not the user's.
      input.standIn === undefined ? "" : "ACCEPT=flags",
      after("checked", CHECK_TITLE),
      refuseUnless("[ ! -e restored ]", "This host has restored the backup already."),
      "mkdir -p /etc/kubernetes && cp -R files/. /etc/kubernetes/ && rm -f generated",
      "rm -f /etc/kubernetes/{admin,super-admin,kubelet,bootstrap-kubelet,controller-manager,scheduler}.conf \\\n" +
        `  ${PKI}/{apiserver{,-etcd-client,-kubelet-client},front-proxy-client}.{crt,key} \\\n` +
        `  ${PKI}/etcd/{server,peer,healthcheck-client}.{crt,key}`,
      `chmod 600 ${PKI}/{,etcd/}*.key`,
      ...["certs all", "kubeconfig all", "etcd local", "control-plane all"].map(phase),
      LIST_SETTINGS,
      `cat ${MANIFESTS}/*.yaml | flags > new-flags && flags < old-pods.yaml > old-flags`,
      refuseUnless(
        [
          "etcd --name=$NAME",
          "etcd --initial-advertise-peer-urls=https://$ADDRESS:2380",
          "kube-apiserver --advertise-address=$ADDRESS",
        ]
          .map((line) => `grep -qxF "${line}" new-flags`)
          .join(" &&\n  "),
        "The extraArgs in kubeadm.yaml have the name or the address of another host.",
      ),
      '{ [ -s old-flags ] || echo "Not checked: the backup has no pods to compare the flags with."; }',
      refuseUnless(
        `! grep -vxFf new-flags old-flags |\n  grep -vE ' --(${HOST_FLAGS})=' |\n  grep -vE '${HOST_VOLUMES}' || ${accepted("flags")}`,
        "The old control plane had the flags or volumes above, and the new manifests do not.",
      ),
      'missing=$(sed -n \'s/^[^=]*\\(file\\|config\\)=\\(\\/.*\\)/\\2/p\' new-flags |\n  while read -r file; do [ -e "$file" ] || echo "$file"; done)',
      refuseUnless(`[ -z "$missing" ] || ${accepted("files")}`, "Put these files on this host:", "$missing"),
      "touch generated",
    ),
    verify: CHECKS_ITSELF,
    backOut: {
      text: `This also undoes all later steps on the new hosts, so do it on all of them. etcd's data is kept in ${code(HOST_DIRECTORY)}. To try again, begin at "${COPY_TITLE}".`,
      actions: each(
        after("checked", CHECK_TITLE),
        `if [ -e ${ETCD_MANIFEST} ]; then\n  ${DATA_DIR} &&\n  ${WAL_DIR}\nelse data= wal=; fi`,
        "kubeadm reset phase cleanup-node",
        `if [ -n "$data" -a -e "$data/member" ]; then\n  mv "$data/member" ${HOST_DIRECTORY}/member.abandoned-$(date +%s)\nfi`,
        // etcdutl refuses to restore into a WAL directory that exists.
        `if [ -n "$wal" -a -e "$wal" ]; then mv "$wal" ${HOST_DIRECTORY}/wal.abandoned-$(date +%s); fi`,
        "rm -f generated restored",
      ),
    },
  };
}

export function restore(input: ProcedureInput): Step {
  const { backup } = input;
  return {
    id: "restore",
    title: RESTORE_TITLE,
    why: "All new hosts restore the same file with the same member list, so they start as one cluster. The revision bump makes the workers discard their caches.",
    actions: eachNewHost(input)(
      after("generated", GENERATE_TITLE),
      DATA_DIR,
      refuseUnless('[ ! -e "$data/member" ]', "etcd has data already in", '"$data"'),
      `${WAL_DIR} && rm -rf "$data/restored"`,
      restoreCommand({
        tool: '"$(cat restore-tool)"',
        snapshot: "snapshot.db",
        dataDir: '"$data/restored" ${wal:+"--wal-dir=$wal"}',
        member: {
          name: '"$NAME"',
          peerUrls: '"https://$ADDRESS:2380"',
          initialCluster: '"$CLUSTER"',
          token: '"$TOKEN"',
        },
        hasDigest: backup.hasDigest,
        bump: '"$BUMP"',
      }),
      'mv "$data/restored/member" "$data/" && rmdir "$data/restored" && sync -f "$data"',
      // kubeadm lists only the host itself. A member that loses its data would then start an empty cluster.
      `sed -i -e '/- --initial-cluster-state=/d' \\\n  -e "s|^\\( *- \\)--initial-cluster=.*|\\1--initial-cluster=$CLUSTER\\n\\1--initial-cluster-state=existing|" \\\n  ${ETCD_MANIFEST}`,
      "touch restored",
    ),
    verify: CHECKS_ITSELF,
    backOut: NOTHING_TO_UNDO,
  };
}

export function start(input: ProcedureInput): Step {
  return {
    id: "start",
    title: "Start the control plane",
    why: "Start all hosts before you verify: no member is ready until a majority runs.",
    actions: eachNewHost(input)(
      after("restored", RESTORE_TITLE),
      "date -u +%Y-%m-%dT%H:%M:%S > started",
      `${phase("kubelet-start")} && systemctl enable kubelet`,
    ),
    verify: {
      expect: `The table has every new host, and one leader. Paste the block again until it does. If that takes more than two minutes, read etcd's log: ${code(ETCD_CONTAINER_LOG)}`,
      actions: oneNewHost(input)(
        ETCD_CLIENT,
        refuseUnless(
          '! etcdctl member list | grep -v ", started, .*, https://.*, https://"',
          "These members have not started.",
        ),
        "etcdctl endpoint status --cluster -w table",
      ),
    },
    backOut: NOTHING_TO_UNDO,
  };
}

export function clearAlarms(input: ProcedureInput): Step {
  return {
    id: "clear-alarms",
    title: "Clear the alarms",
    why: "Alarms are part of the backup, and etcd refuses writes while it has one.",
    actions: oneNewHost(input)(
      ETCD_CLIENT,
      "alarms=$(etcdctl alarm list)",
      "if [[ $alarms = *NOSPACE* ]]; then etcdctl defrag --cluster --command-timeout=10m; fi",
      "etcdctl alarm disarm && etcdctl lease grant 5",
    ),
    verify: {
      expect: `Each API server is ready. Paste the block again until it is. If that takes more than five minutes, read its log: \`crictl logs $(crictl ps -aq --name kube-apiserver | head -1)\``,
      actions: eachNewHost(input)(
        'kubectl --kubeconfig /etc/kubernetes/super-admin.conf -s "https://$ADDRESS:$PORT" get --raw /readyz && echo',
      ),
    },
    backOut: NOTHING_TO_UNDO,
  };
}
