/**
 * A restore without --initial-advertise-peer-urls leaves the peer URL http://localhost:2380, and the next join fails
 * (kubernetes/kubeadm#2071).
 */
import { expect, it, onTestFinished } from "vitest";
import { EmptyHosts, isBuilt } from "./empty-hosts.ts";

const RESTORED = `set -e
ready() { until kubectl --request-timeout=2s get --raw /readyz > /dev/null 2>&1; do sleep 0.2; done; }
kubeadm init --control-plane-endpoint $IP1:6443 --token abcdef.0123456789abcdef > /dev/null
etcdctl snapshot save backup.db > /dev/null
mkdir parked; mv /etc/kubernetes/manifests/* parked
while crictl ps -q | grep -q .; do sleep 0.2; done
rm -r /var/lib/etcd
etcdutl snapshot restore backup.db --data-dir /var/lib/etcd
mv parked/* /etc/kubernetes/manifests; ready
ssh m2 'cat > join.yaml' <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery: {bootstrapToken: {apiServerEndpoint: "$IP1:6443", token: abcdef.0123456789abcdef, unsafeSkipCAVerification: true}}
controlPlane: {certificateKey: "$(kubeadm init phase upload-certs --upload-certs | tail -1)"}
timeouts: {etcdAPICall: 6s}
END`;
const CREDENTIALS = `P=/etc/kubernetes/pki/etcd
export KUBECONFIG=/etc/kubernetes/admin.conf ETCDCTL_CACERT=$P/ca.crt ETCDCTL_CERT=$P/server.crt ETCDCTL_KEY=$P/server.key\n`;

it.skipIf(!isBuilt)(
  "kubeadm join adds a learner that it cannot promote, and fails (npm run build)",
  { timeout: 400_000 },
  async () => {
    const hosts = new EmptyHosts();
    await hosts.start(2);
    onTestFinished(() => hosts.close());
    const { typed } = hosts;
    const peer = `https://${hosts.lab.machine("m2").address}:2380`;
    expect(await typed(CREDENTIALS + RESTORED)).toBe("");
    const output = await typed("kubeadm join --config join.yaml", "m2");
    expect(output).toMatch(
      /error: error execution phase etcd-join: .*the etcd member [0-9a-f]+ is not started[^]*\(status 1\)$/,
    );
    expect(output).not.toContain("A new etcd member was added");
    const initial = await typed("sed -n 's/.*--initial-cluster=//p' /etc/kubernetes/manifests/etcd.yaml", "m2");
    expect(initial.trim().split(",").sort()).toEqual(["m1=http://localhost:2380", `m2=${peer}`]);
    expect(await typed(`${CREDENTIALS}etcdctl member list | cut -d, -f2,4,6 | sort`)).toBe(
      ` started, http://localhost:2380, false\n unstarted, ${peer}, true\n`,
    );
  },
);
