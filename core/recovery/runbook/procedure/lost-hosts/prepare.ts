/** The steps of a rebuild on the workstation: from the backup and the saved files to a directory on each new host. */
import { code } from "../../../../base/text/markdown.ts";
import { REVISION_BUMP } from "../../../findings/index.ts";
import { refuseUnless } from "../../../procedures/index.ts";
import { backupName, databasePath } from "../backup-file.ts";
import { chain, localPath, on, quote, WORKSTATION_DIRECTORY } from "../shell.ts";
import { CHECKS_ITSELF, NOTHING_TO_UNDO, type ProcedureInput, type Step, WORKSTATION } from "../step.ts";
import { COPY_TITLE, ON_HOST, ON_WORKSTATION, workstation } from "./places.ts";

const CONTROL_PLANE = "node-role.kubernetes.io/control-plane";
const LAST_BUMP = `${WORKSTATION_DIRECTORY}/last-bump`;
const HAS_SAVED = refuseUnless('[ -e "$SAVED" ]', "Set SAVED to the path of the saved files.");
const CHANGES_NOTHING = { verify: CHECKS_ITSELF, backOut: NOTHING_TO_UNDO };

export function checkFiles({ backup }: ProcedureInput): Step {
  // A CORRUPT alarm still fails the check, because this backup may be of the wrong member.
  const ignored = backup.alarms.join() === "NOSPACE" ? " --ignore alarms,quota" : "";
  return {
    id: "check-files",
    title: "Check the backup and the saved files",
    why:
      "First set `SAVED` to your copy of `/etc/kubernetes`, or to a tar or zip archive of that copy: `SAVED=kubernetes.tar.gz`. " +
      "If this block prints no `OK`, read its errors. The backup must restore. A NOSPACE alarm is no obstacle, because a later step clears it. For a key that is missing or from another cluster, look for a better copy, " +
      "and otherwise read [If a key is lost](#if-a-key-is-lost) now.",
    actions: [
      on(
        WORKSTATION,
        HAS_SAVED,
        `quorum-lab backup check ${localPath(backupName(backup.file))} --pki "$SAVED"${ignored}`,
      ),
    ],
    ...CHANGES_NOTHING,
  };
}

export function collect({ backup, standIn }: ProcedureInput): Step {
  return {
    id: "collect",
    title: "Collect the files",
    why: `The next steps work on copies in ${code(ON_WORKSTATION)}. Saved files above 1 MiB are left out. The directory of an earlier attempt is renamed.`,
    actions: workstation(
      standIn === undefined ? HAS_SAVED : `SAVED=${standIn.saved}`,
      '{ [ ! -e "$work" ] || mv "$work" "$work.abandoned-$(date +%s)"; }',
      `mkdir -p -m 700 ${WORKSTATION_DIRECTORY} "$work" && mkdir "$work/saved"`,
      `cp ${databasePath(backup.file)} "$work/snapshot.db"`,
      'if [ -d "$SAVED" ]; then\n  cp -RL "$SAVED/." "$work/saved"\nelif [[ $SAVED = *.zip ]]; then\n  unzip -q "$SAVED" -d "$work/saved"\nelse\n  tar -xf "$SAVED" -C "$work/saved"\nfi',
      `pki=$(find "$work/saved" -name ca.crt -o -name sa.key -o -name front-proxy-ca.crt |\n  sed -e 's|/etcd/ca.crt$||' -e t -e 's|/[^/]*$||' | sort -u)`,
      refuseUnless('[ "$(wc -l <<< "$pki")" -eq 1 ]', "Set SAVED to a copy with only one of these:", '"$pki"'),
      'if [[ $pki = */pki ]]; then\n  mv "${pki%/pki}" "$work/files"\nelse\n  mkdir "$work/files" && mv "${pki:-$work/saved}" "$work/files/pki"\nfi',
      '{ [ ! -e "$work/files/manifests" ] || mv "$work/files/manifests" "$work/old-manifests"; }',
      // Backups of etcd are often kept beside the keys, and do not belong in /etc/kubernetes.
      'rm -rf "$work/files/tmp" && find "$work/files" -type f -size +1024k -delete',
    ),
    ...CHANGES_NOTHING,
  };
}

export function recoverConfiguration({ profile, backup, standIn }: ProcedureInput): Step {
  const { prefix } = profile.controlPlane!;
  const options = [
    backup.hasDigest ? " --verify-digest" : "",
    prefix === "/registry" ? "" : ` --prefix=${quote(prefix)}`,
    backup.encrypted ? ' ${ENCRYPTION_CONFIG:+--encryption-config "$ENCRYPTION_CONFIG"}' : "",
  ].join("");
  const recover = workstation(
    standIn?.encryptionConfig === undefined ? "" : `ENCRYPTION_CONFIG=${standIn.encryptionConfig}`,
    `get() { quorum-lab backup get "$work/snapshot.db"${options} -n kube-system "$@"; }`,
    `get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}' > "$work/kubeadm.yaml"`,
    `get configmap kubelet-config -o 'jsonpath={.data.kubelet}' > "$work/kubelet.yaml"`,
    'get pods -l tier=control-plane -o yaml > "$work/old-pods.yaml"',
    // A pod in the backup can be older than its manifest.
    '{ cat "$work"/old-manifests/{etcd,kube-{apiserver,controller-manager,scheduler}}.yaml \\\n  >> "$work/old-pods.yaml" 2> /dev/null || true; }',
    `get nodes -l ${CONTROL_PLANE} -o name > "$work/control-planes"`,
    `get nodes -l '!${CONTROL_PLANE}' -o name > "$work/workers"`,
    'cat "$work/kubeadm.yaml"',
  );
  return {
    id: "recover-configuration",
    title: "Recover kubeadm's configuration from the backup",
    why:
      "The backup has the configurations of the cluster and of the kubelets. It does not have kubeadm's patches, or a kubelet's own flags." +
      (backup.encrypted
        ? " If ConfigMaps, Pods or Nodes are encrypted too, first set `ENCRYPTION_CONFIG` to the path of the API server's EncryptionConfiguration."
        : ""),
    actions: [
      ...recover,
      ...(standIn === undefined ? [] : workstation(`cp ${standIn.configuration} "$work/kubeadm.yaml"`)),
    ],
    verify: {
      expect: `Read ${code(`${ON_WORKSTATION}/kubeadm.yaml`)}. Remove any \`extraArgs\` with the name or the address of a lost host. \`kubernetesVersion\` is the version to install on the new hosts.`,
      actions: [],
    },
    backOut: NOTHING_TO_UNDO,
  };
}

/** The kubelet registers with the taint, so that no application is scheduled on a node before kubeadm has marked it. */
const NODE_CONFIGURATION = [
  "---",
  "apiVersion: kubeadm.k8s.io/v1beta4",
  "kind: InitConfiguration",
  "localAPIEndpoint: {advertiseAddress: $address, bindPort: ${port:-6443}}",
  "nodeRegistration:",
  "  name: '$name'",
  `  kubeletExtraArgs: [{name: register-with-taints, value: '${CONTROL_PLANE}:NoSchedule'}]`,
  "---",
];

/** A new token for each copy: members that were restored from different copies cannot form one cluster. */
const COPY_TO_ONE_HOST = chain(
  'name=${host%=*} && address=${host#*=} && mkdir -p "$work/$name"',
  refuseUnless('! grep -qxF "node/$name" "$work/workers"', "A worker has the name", '"$name"'),
  'echo "NAME=$name ADDRESS=$address PORT=${port:-6443} CLUSTER=$cluster TOKEN=$token" \\\n  "BUMP=$bump" > "$work/$name/host"',
  `printf '%s\\n' "$(cat "$work/kubeadm.yaml")" \\\n${NODE_CONFIGURATION.map((line) => `  "${line}" \\\n`).join("")}  "$(cat "$work/kubelet.yaml")" > "$work/$name/kubeadm.yaml"`,
  refuseUnless(
    `ssh -n "root@$address" 'mkdir -p -m 700 ${ON_HOST} &&\n  cd ${ON_HOST} && [ ! -e restored ] && rm -rf files generated'`,
    "This host cannot be reached, or has restored a backup already:",
    '"$name"',
  ),
  `scp -qrp "$work"/{snapshot.db,files,old-pods.yaml,old-nodes} "$work/$name"/* \\\n  "root@$address:${ON_HOST}/"`,
);

export function copyToHosts({ standIn }: ProcedureInput): Step {
  const given = standIn?.hosts.map(({ name, address }) => `${name}=${address}`).join(" ");
  return {
    id: "copy",
    title: COPY_TITLE,
    why:
      "First set `NEW_HOSTS` to the node names and IPv4 addresses of all new hosts: `NEW_HOSTS='cp4=10.0.0.14 cp5=10.0.0.15 cp6=10.0.0.16'`. " +
      `Root must be able to log in there with SSH. Each paste raises the revision bump by ${REVISION_BUMP}, so that it exceeds the bump of an earlier attempt. If the cluster was restored in another way after this backup, set \`BUMP\` to that much more than in that restore.`,
    actions: workstation(
      given === undefined ? "" : `NEW_HOSTS=${quote(given)}`,
      `hosts=$(printf '%s\\n' $NEW_HOSTS) && token=restored-$(date +%s)`,
      // After an attempt that was backed out, a worker has seen that attempt's revisions, and would miss every new pod.
      `last=$(cat ${LAST_BUMP} 2> /dev/null || echo 0) && bump=\${BUMP:-$((last + ${REVISION_BUMP}))}`,
      refuseUnless("[[ $bump =~ ^[1-9][0-9]*$ ]]", "BUMP must be a number."),
      refuseUnless(
        `! grep -vxE '[a-z0-9][a-z0-9.-]*=([0-9]+\\.){3}[0-9]+' <<< "$hosts" &&\n  [ -z "$(tr = '\\n' <<< "$hosts" | sort | uniq -d)" ]`,
        "Set NEW_HOSTS to NAME=ADDRESS for each host, with no name or address twice.",
      ),
      `missing=$(for file in {ca,front-proxy-ca,etcd/ca}.{crt,key} sa.{key,pub}; do\n  [ -s "$work/files/pki/$file" ] || echo "$file"\ndone)`,
      refuseUnless('[ -z "$missing" ]', 'See "If a key is lost". The saved files lack', "$missing"),
      `cluster=$(sed 's|=\\(.*\\)|=https://\\1:2380|' <<< "$hosts" | paste -sd , -)`,
      `port=$(sed -n 's/.*advertise-address.endpoint: .*:\\([0-9][0-9]*\\).*/\\1/p' "$work/old-pods.yaml" | head -1)`,
      `sed -e 's|^|node/|' -e 's/=.*//' <<< "$hosts" > "$work/new-nodes"`,
      `{ grep -vxFf "$work/new-nodes" "$work/control-planes" > "$work/old-nodes" || [ $? = 1 ]; }`,
      `echo "$bump" > ${LAST_BUMP}`,
      `(for host in $hosts; do\n${COPY_TO_ONE_HOST.replace(/^/gm, "  ")} || exit\ndone)`,
    ),
    ...CHANGES_NOTHING,
  };
}
