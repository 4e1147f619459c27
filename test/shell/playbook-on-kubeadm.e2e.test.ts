/** Runs the playbook's three plays verbatim on three kubeadm hosts. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { missing, needs, sh, start } from "./quorum-lab.ts";

const TIMEOUT = 180_000;

describe.skipIf(missing.length > 0)(`the playbook${needs}`, () => {
  it("works on kubeadm hosts, with a Kubernetes object", { timeout: TIMEOUT }, async () => {
    const labs = mkdtempSync(join(tmpdir(), "quorum-lab-playbook-"));
    try {
      expect(await start(["lab", "create", "kubeadm", "--template", "kubeadm", "--labs", labs]).finished).toMatchObject(
        { code: 0 },
      );
      const { out, err, code } = await sh(
        ` ./etcdctl set key1 value1

 ./etcdctl get key1
retry() { for i in $(seq 200); do "$@" 2> /dev/null && return; sleep 0.3; done; "$@" || exit; }
retry kubectl get --raw /readyz > /dev/null
kubectl create configmap playbook --from-literal=state=before > /dev/null
kubectl exec etcd-master -n kube-system etcdctl get / --prefix -keys-only | grep playbook
  ETCDCTL_API=3 etcdctl --endpoints http://127.0.0.1:4001 **snapshot save** snapshotdb --cert-file /xxx --key-file /... --ca-file
  ETCDCTL_API=3 etcdctl snapshot status snapshot.db
kubectl delete configmap playbook
for host in m2 m3; do retry ssh $host pgrep kube-apiserver; done > apiservers
 service kube-apiserver stop
 ETCDCTL_API=3 etcdctl snapshot restore snapshot.db  \\
  --name m1 \\
  --initial-cluster m1=http://host1:2380,m2=http://host2:2380,m3=http://host3:2380 \\
  --initial-cluster-token etcd-cluster-1 \\
  --initial-advertise-peer-urls http://host1:2380
 systemctl daemon reload 

 service etcd restart

 service kube-apiser start
retry kubectl get configmap playbook -o jsonpath='{.data.state}'
retry kubectl -n kube-system logs etcd-m2 --tail=1 > log
grep -o '{"level"' log
# an API server that ran through the restore would keep its stale watch cache
for host in m2 m3; do ssh $host pgrep kube-apiserver | grep -vcxf apiservers; done
`,
        "--labs",
        labs,
        "--lab",
        "kubeadm",
      );
      expect(code, err).toBe(0);
      expect(out).toMatch(
        /^value1\nvalue1\n\/registry\/configmaps\/default\/playbook\nSnapshot saved at snapshotdb\n(.*\n)+configmap "playbook" deleted from default namespace\nbefore\{"level"\n1\n1\n$/,
      );
    } finally {
      rmSync(labs, { recursive: true, force: true });
    }
  });
});
