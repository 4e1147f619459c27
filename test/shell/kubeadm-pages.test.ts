/**
 * Runs the upstream pages of documentation.test.ts on kubeadm hosts, where etcd is a static pod and accepts only TLS.
 */
import { describe, it } from "vitest";
import { type PastedCommand, PagesLab, REPLACE_MEMBER } from "./pages.ts";
import { missing, needs } from "./quorum-lab.ts";

const kubeadm = { flavour: "kubeadm", tls: true, kubernetes: true } as const;

async function pasteAll(shape: Parameters<typeof PagesLab.open>[0], lines: readonly PastedCommand[]): Promise<void> {
  const hosts = await PagesLab.open({ ...kubeadm, ...shape });
  try {
    for (const pasted of lines) await hosts.paste(pasted);
  } finally {
    await hosts.close();
  }
}

const restore = (name: string): string => `$ etcdutl snapshot restore snapshot.db \\
  --name ${name} \\
  --initial-cluster m1=http://host1:2380,m2=http://host2:2380,m3=http://host3:2380 \\
  --initial-cluster-token etcd-cluster-1 \\
  --initial-advertise-peer-urls http://host${name[1]!}:2380`;
const start = (name: string): string => `$ etcd \\
  --name ${name} \\
  --listen-client-urls http://host${name[1]!}:2379 \\
  --advertise-client-urls http://host${name[1]!}:2379 \\
  --listen-peer-urls http://host${name[1]!}:2380 &`;

describe.skipIf(missing.length > 0)(
  `commands pasted from upstream documentation, on kubeadm hosts${needs}`,
  { timeout: 300_000 },
  () => {
    it("Kubernetes, Operating etcd clusters: backing up and restoring", () =>
      pasteAll({ voters: 1 }, [
        ["m1", "kubectl create namespace before", /created|already exists/, "eventually"],
        [
          "m1",
          "ETCDCTL_API=3 etcdctl --endpoints $ENDPOINT snapshot save snapshot.db",
          "Snapshot saved at snapshot.db",
        ],
        [
          "m1",
          `ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 \\
  --cacert=<trusted-ca-file> --cert=<cert-file> --key=<key-file> \\
  snapshot save <backup-file-location>`,
          "Snapshot saved at /root/snapshot.db",
        ],
        ["m1", "kubectl -n kube-system exec etcd-m1 -- etcd --version", /^etcd Version: 3/],
        ["m1", "etcdutl --write-out=table snapshot status snapshot.db ", /HASH .*REVISION/],
        ["m1", "export ETCDCTL_API=3\netcdctl --write-out=table snapshot status snapshot.db", /HASH .*REVISION/],
        ["m1", "ETCDCTL_API=3 etcdctl -h ", "snapshot save"],
        ["m1", "kubectl create namespace after", "created"],
        [
          "m1",
          "export ETCDCTL_API=3\netcdctl --data-dir <data-dir-location> snapshot restore snapshot.db",
          "restored snapshot",
        ],
        ["m1", "rm -r /var/lib/etcd-restored", /^$/],
        ["m1", "etcdutl --data-dir <data-dir-location> snapshot restore snapshot.db", "restored snapshot"],
        // The page describes this step in prose: point the volume at the restored directory.
        ["m1", "sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml", ""],
        ["m1", "systemctl restart kubelet.service", ""],
        ["m1", "kubectl get namespace after", "NotFound", "eventually"],
        // Lists come from the stale watch cache until the API server restarts. The page asks for this restart in prose.
        ["m1", "crictl stop $(crictl ps --name kube-apiserver -q)", ""],
        ["m1", "kubectl get namespaces | grep -c -e before -e after", /^1$/m, "eventually"],
        ["m1", "kubectl get namespaces", "before", "eventually"],
        ["m1", "kubectl -n kube-system delete pod <name-of-etcd-pod>", 'pod "etcd-m1" deleted', "eventually"],
        // The page asks in prose for the new directory in kubeadm's configuration. The command is from the page that it links to.
        [
          "m1",
          `KUBE_EDITOR="sed -i s,/var/lib/etcd$,/var/lib/etcd-restored," kubectl edit cm -n kube-system kubeadm-config`,
          "configmap/kubeadm-config edited",
        ],
        ["m1", "kubectl get cm -n kube-system kubeadm-config -o yaml", /dataDir: \/var\/lib\/etcd-restored$/m],
      ]));

    it("Kubernetes, Operating etcd clusters: securing, and replacing a failed member; etcd, Disaster recovery", () =>
      pasteAll({ voters: 3, spare: 1 }, [
        [
          "m1",
          `ETCDCTL_API=3 etcdctl --endpoints 10.2.0.9:2379 \\
  --cert=/etc/kubernetes/pki/etcd/server.crt \\
  --key=/etc/kubernetes/pki/etcd/server.key \\
  --cacert=/etc/kubernetes/pki/etcd/ca.crt \\
  member list`,
          /(.*, started, m\d, https.*\n){3}/,
        ],
        // A kubelet registers its node only once, so a node that is not in the snapshot would be missing after the
        // restore.
        ["m1", "kubectl get nodes", /(m\d +Ready .*\n){3}/, "eventually"],
        ["m1", "etcdctl put /registry/some/thing before", "OK"],
        ["m1", "mv /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/", ""],
        ["m1", "crictl ps --name etcd -q | wc -l", /^0$/m, "eventually"],
        ...REPLACE_MEMBER,
        [
          "m2",
          "$ ETCDCTL_API=3 etcdctl --endpoints $ENDPOINT snapshot save snapshot.db",
          "Snapshot saved at snapshot.db",
        ],
        // the old cluster is lost
        ["m4", "kill %1", ""],
        [
          "m2",
          "for host in m2 m3; do ssh $host mv /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/; done; scp snapshot.db m1:; scp snapshot.db m3:",
          "",
        ],
        ["m2", "for host in m2 m3; do ssh $host crictl ps --name etcd -q; done | wc -l", /^0$/m, "eventually"],
        ...["m1", "m2", "m3"].map((name) => [name, restore(name), "restored snapshot"] as const),
        ...["m1", "m2", "m3"].map((name) => [name, start(name), "etcd requires IP addresses"] as const),
        ["m2", "etcdctl get /registry/some/thing", "before", "eventually"],
        ["m3", "etcdctl endpoint health --cluster", /(.*is healthy.*\n){3}/, "eventually"],
        // The API servers find the restored cluster at the old endpoints.
        ["m1", "kubectl get nodes", /(m\d +Ready .*\n){3}/, "eventually"],
      ]));
  },
);
