/** The runbook's procedures that replace the cluster's data or bring some back, with their back-outs, on real kubeadm. */
import { expect, it } from "vitest";
import { describeOnRealHosts, HOSTS } from "./real-hosts.ts";
import { DATABASE, LIMIT_MS, RealOperator, REMOVE_TOOLS } from "./runbook-operator.ts";

describeOnRealHosts("the runbook's restores on real kubeadm hosts", (hosts) => {
  const test = (title: string, work: (operator: RealOperator) => Promise<void>): void =>
    it(title, () => RealOperator.work(hosts, work), LIMIT_MS);

  test("Lost quorum: backs out to the old members, and recovers from the second member", async (operator) => {
    const steps = operator.steps("Lost quorum");
    const others = ["cp1", "cp3"];
    operator.chosen = 1;
    const loseQuorum = async (): Promise<void> => {
      await operator.crash(others, `mv ${DATABASE} /var/lib/etcd/intact.db && seq 10000 > ${DATABASE}`);
      await operator.triageShows(1, /no answer.*\n.*no leader\n.*no answer/);
      await operator.preflightAll();
    };
    const ids = await operator.memberIds();
    await loseQuorum();
    await operator.follow(steps.slice(0, -1));
    await operator.backOut(steps.slice(0, -1));
    await operator.restartAfter(others, `mv /var/lib/etcd/intact.db ${DATABASE}`);
    expect(await operator.expectWorking("before", "after")).toEqual(ids);

    await loseQuorum();
    // As after a power failure: a kubelet that has never reached an API server stops no pod.
    await operator.onAll("systemctl restart kubelet");
    await operator.follow(steps);
    const after = await operator.expectWorking("before", "after");
    expect(after.filter((id) => ids.includes(id))).toHaveLength(1);
    await operator.onAll("rm /var/lib/etcd/intact.db", others);
  });

  test("Total loss: backs out to the intact data, and recovers hosts that have lost theirs", async (operator) => {
    const steps = operator.steps("Total loss");
    const ids = await operator.memberIds();
    await operator.preflightAll();
    await operator.follow(steps.slice(0, -1));
    expect(await operator.expectWorking("before")).not.toEqual(ids);
    await operator.backOut(steps.slice(0, -1));
    expect(await operator.expectWorking("before", "after")).toEqual(ids);

    // As kubeadm writes it, the first host's manifest lists only that host. A replaced member's lists them all.
    const alone = `--initial-cluster=cp1=https://${hosts.address("cp1")}:2380`;
    const edit = `sed -i -e '/--initial-cluster-state/d' -e 's|--initial-cluster=.*|${alone}|' /etc/kubernetes/manifests/etcd.yaml`;
    await operator.crash(
      HOSTS,
      `rm -r /var/lib/etcd/member && ${REMOVE_TOOLS} && if [ "$(uname -n)" = cp1 ]; then ${edit}; fi`,
    );
    await operator.getTools();
    await operator.triageShows(1, /\.11:2379 .* leader +DATA LOST.*\n.*no answer.*\n.*no answer/);
    await operator.preflightAll();
    await operator.follow(steps);
    await operator.expectWorking("before");
    for (const host of HOSTS) {
      const fields = await operator.etcdctl(host, "endpoint status -w fields");
      expect(Number(/"Revision" : (\d+)/.exec(fields)![1])).toBeGreaterThan(1e9);
    }
  });

  test("Deleted namespace: backs out, and brings back what the backup has", async (operator) => {
    const { namespace } = operator;
    await operator.kubectl(`delete namespace ${namespace} --ignore-not-found`);
    await operator.triageShows(0, /(:2379 .* none\n[^]*){3}/);
    const apply = operator.steps("Deleted namespace", "Apply");
    await operator.follow(apply);
    await operator.backOut(apply);
    expect(await operator.kubectl(`get namespace ${namespace} --ignore-not-found`)).toBe("");
    await operator.follow(operator.steps("Deleted namespace"));
    await operator.expectWorking("before");
  });
});
