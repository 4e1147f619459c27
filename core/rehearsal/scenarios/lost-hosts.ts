/** Every control-plane host is gone. The lab's hosts are the new, empty hosts. */
import { bad, good, list } from "../../drills/checks/verdict.ts";
import { lastErrorLine } from "../../drills/checks/kubectl.ts";
import { flagValues, processOf } from "../../drills/checks/processes.ts";
import type { CheckSpec } from "../../drills/checks/evaluate.ts";
import { quote } from "../../base/text/shell-quote.ts";
import { rebuildKeyTest } from "../../recovery/cluster-profile/index.ts";
import { LAB_ENDPOINT } from "../lab/empty-hosts.ts";
import { ENCRYPTION_FILE } from "../lab/paths.ts";
import { chain } from "../../recovery/procedures/index.ts";
import { clusterChecks } from "./cluster-checks.ts";
import { bumpedCheck, revisionSeen, unchangedKeysCheck } from "./data-checks.ts";
import {
  LAB_BACKUP,
  LAB_ENCRYPTION_CONFIG,
  LAB_KUBEADM_CONFIG,
  LAB_SAVED,
  ownCheck,
  type ScenarioContext,
  type ScenarioDefinition,
} from "./scenario.ts";

/** The grader's own copy of what a client of the lost cluster has. */
const OLD_CLIENT = "/var/lib/old-client";
const REQUEST_MS = 2500;

/** Makes the files of a lost host, saves them, and leaves the host empty. */
function saveFiles(encrypts: boolean): string {
  return chain(
    `{ cat ${LAB_KUBEADM_CONFIG} && printf '%s\\n' --- 'apiVersion: kubeadm.k8s.io/v1beta4' 'kind: InitConfiguration' 'nodeRegistration: {name: lost-host}' 'localAPIEndpoint: {advertiseAddress: 192.0.2.1}'; } > /tmp/lost.yaml`,
    "kubeadm init phase certs all --config /tmp/lost.yaml",
    "kubeadm init phase kubeconfig all --config /tmp/lost.yaml",
    encrypts ? `cp ${LAB_ENCRYPTION_CONFIG} ${ENCRYPTION_FILE}` : "",
    `mkdir -m 700 ${OLD_CLIENT} && cp /etc/kubernetes/{super-admin.conf,pki/sa.pub} ${OLD_CLIENT}/`,
    `(umask 077 && tar -czf ${LAB_SAVED} -C /etc kubernetes)`,
    "rm -r /tmp/lost.yaml /etc/kubernetes/pki /etc/kubernetes/*.conf",
  );
}

export function lostHosts(context: ScenarioContext): ScenarioDefinition {
  const { source, profile, encrypts } = context;
  const seen = revisionSeen(source);
  const { oldNodes, otherKeys } = source.rebuild;
  const hosts = profile.members.map(({ host }) => host);
  return {
    minutes: 40,
    why: "Every control-plane host is gone, with its disks. Only the backup and a copy of `/etc/kubernetes` are left.",
    task: [
      `Rebuild the control plane on the empty hosts, with one member on each, named after its host. m1 has the backup, \`${LAB_BACKUP}\`, and the saved files, \`${LAB_SAVED}\`. They have keys of the lab, not yours.`,
      `Clients of the lost cluster must work with every new API server, through \`${LAB_ENDPOINT}\`, and the service account key must stay. They had seen revisions up to ${seen}, so bump the revision and mark it compacted. Remove the Nodes of the lost hosts.`,
      `Your cluster's own configuration does not fit the lab, so use \`${LAB_KUBEADM_CONFIG}\` on m1. The lab's kubelets register no nodes, so a whole \`kubeadm init\` or \`join\` cannot finish: run the phases of \`init\`, as the runbook does.`,
    ].join("\n\n"),
    cause:
      "The hosts were lost. A snapshot has the cluster's objects, but not the keys by which its clients know the cluster.",
    debrief:
      "The three CAs and the service account key are the cluster's identity, and they stay. Every other certificate names a host, so kubeadm signs it again. With the same identity and the same endpoint, the workers and the tokens need no change.",
    links: [
      "https://kubernetes.io/docs/setup/best-practices/certificates/",
      "https://etcd.io/docs/v3.6/op-guide/recovery/",
    ],
    allow: ["quorum-lost", "last-data-deleted"],
    startsRestored: false,
    setup: saveFiles(encrypts),
    checks: [
      ...clusterChecks(context),
      unchangedKeysCheck("The other keys equal those of the backup", {
        source,
        tally: otherKeys,
        isExempt: rebuildKeyTest(profile.controlPlane!.prefix, oldNodes),
      }),
      bumpedCheck(seen),
      oldClientCheck(),
      accountKeyCheck(),
      oldNodesCheck(
        profile.controlPlane!.prefix,
        oldNodes.filter((name) => !hosts.includes(name)),
      ),
    ],
  };
}

function oldClientCheck(): CheckSpec {
  return ownCheck("old-client", "A kubeconfig of the lost cluster works with every API server", async (inspector) => {
    const [name] = LAB_ENDPOINT.split(":");
    for (const host of ["", ...inspector.hosts]) {
      const server = host && `--server https://${host}:6443 --tls-server-name ${name!}`;
      const answer = await inspector.run(
        inspector.hosts[0]!,
        `kubectl --kubeconfig ${OLD_CLIENT}/super-admin.conf ${server} --request-timeout 10s get namespace kube-system`,
      );
      if (answer.status !== 0) return bad(`it fails with ${host || LAB_ENDPOINT}: ${lastErrorLine(answer)}`);
    }
    return good(`it works through ${LAB_ENDPOINT}, and with ${list(inspector.hosts)}`);
  });
}

/** The API server of a rehearsal accepts no tokens, so its key is compared instead. */
function accountKeyCheck(): CheckSpec {
  return ownCheck("account-key", "Every API server has the saved service account key", async (inspector) => {
    const saved = (await inspector.run(inspector.hosts[0]!, `cat ${OLD_CLIENT}/sa.pub`)).out.trim();
    for (const host of inspector.hosts) {
      const command = processOf(inspector, host, "kube-apiserver")?.command;
      if (command === undefined) return bad(`no API server is running on ${host}`);
      const files = flagValues(command, "service-account-key-file").map(quote);
      const trusted = files.length === 0 ? "" : (await inspector.run(host, `cat -- ${files.join(" ")}`)).out;
      if (saved === "" || !trusted.includes(saved))
        return bad(`the API server on ${host} has another key, and would refuse every old token`);
    }
    return good("their --service-account-key-file has the saved sa.pub");
  });
}

function oldNodesCheck(prefix: string, names: readonly string[]): CheckSpec {
  return ownCheck("old-nodes", "The Nodes of the lost hosts are deleted", async (inspector) => {
    const [host] = inspector.hosts as [string];
    if (!(await inspector.serves(host))) return bad(`etcd on ${host} does not serve reads`);
    for (const name of names) {
      const request = { key: Buffer.from(`${prefix}/minions/${name}`) };
      const [node] = (await inspector.client(host).range(request, { timeoutMs: REQUEST_MS })).kvs;
      if (node === undefined) continue;
      // No controller of the lab removes a finalizer.
      const marked = await inspector.run(
        host,
        `kubectl --kubeconfig /etc/kubernetes/super-admin.conf get -o 'jsonpath={.metadata.deletionTimestamp}' ${quote(`node/${name}`)}`,
      );
      if (marked.out === "") return bad(`the Node ${JSON.stringify(name)} still exists`);
    }
    return good(names.length === 0 ? "the backup has no such Nodes" : `${list(names)}: deleted`);
  });
}
