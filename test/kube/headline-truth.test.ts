/** Compares the facts of the status bar with kubectl and crictl in a lab with workers, after each kind of fault. */
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { STATUS_REQUEST } from "../../core/base/probe/status-request.ts";
import { AlarmRequest_AlarmAction, AlarmType } from "../../core/base/proto/gen/etcdserverpb.ts";
import type { Change } from "../../core/contract/changes.ts";
import { WORKERS_SHAPE } from "../../core/contract/labs/state.ts";
import { statusMessageOf } from "../../renderer/derive/headline.ts";
import { factsOf } from "../../renderer/derive/observed-facts.ts";
import { EmptyHosts, isBuilt } from "./empty-hosts.ts";

const WAIT = { timeout: 120_000, interval: 500 };
const HOSTS = ["m1", "m2", "m3", "m4", "m5"];
const MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";

describe.skipIf(!isBuilt)("the headline of a Kubernetes lab (npm run build)", { timeout: 400_000 }, () => {
  const hosts = new EmptyHosts();
  const { typed } = hosts;
  const state = () => hosts.lab.snapshot().state;
  const on = (): string[] => HOSTS.filter((host) => !hosts.lab.machine(host).off);
  const must = async (script: string): Promise<void> => expect(await typed(script, on()[0])).not.toContain("(status");
  const headline = (): string => {
    const { first, rest } = statusMessageOf(state(), true, "", 0, Date.now());
    return `${first} ${rest}`;
  };

  async function expectTruth(words: RegExp): Promise<void> {
    await expect
      .poll(async () => {
        const answer = await typed("kubectl --request-timeout=3s get pods", on()[0]);
        const listed = await Promise.all(on().map((host) => typed("crictl pods --namespace default", host)));
        const { kubectl, pods } = factsOf(state());
        const agrees =
          kubectl === (answer.includes("(status") ? "fails" : "works") &&
          pods?.running === listed.join("").split(" web-").length - 1;
        return agrees ? headline() : `differs: ${headline()} ${answer}`;
      }, WAIT)
      .toMatch(words);
  }

  const expectHealthy = (): Promise<void> => expectTruth(/^3 of 3 .*kubectl works on m1\. 4 of 4 pods running/);

  beforeAll(async () => {
    await hosts.start(WORKERS_SHAPE);
    // The lab observes only while a window is subscribed.
    hosts.lab.subscribe(() => undefined);
    expect(await hosts.lab.whenFounded(240_000)).toBe(true);
    await vi.waitUntil(async () => (await typed("kubectl get nodes | grep -c ' Ready'")) === "5\n", WAIT);
    await must("kubectl create deployment web --image=nginx --replicas=4");
  }, 400_000);
  afterAll(() => hosts.close(), 60_000);

  it.each<[fault: string, words: RegExp, repair?: string]>([
    ["fault power-off m4", /^kubectl fails on m1\. \d pods? on m4 (is|are) gone\. \d of 4 pods running\./],
    ["fault isolate m4", /^kubectl fails on m1\. .*4 of 4 pods running/],
    ["fault pause m4 haproxy", /^kubectl fails on m1\. The load balancer on m4 is paused/],
    ["fault pause m2; fault pause m3", /^kubectl fails on m1\. Quorum lost: .* 4 of 4 pods running/],
    // A terminal is never partitioned.
    ["fault isolate m1", /^Network partition: m1 .*kubectl works on m1\./],
    ["fault power-off m1", /^Host m1 is down\. .*kubectl works on m2\./],
    ["fault expire-apiserver m1 m2 m3", /^kubectl fails on m1\. 3 certificates have expired/],
    [
      `for host in m1 m2 m3; do ssh $host mv ${MANIFEST} /root; done`,
      /^kubectl fails on m1\. No API server is running\. 4 of 4 pods running/,
      `for host in m1 m2 m3; do ssh $host mv /root/kube-apiserver.yaml ${MANIFEST}; done`,
    ],
    ["fault skew-clock m1 63000000", /^kubectl fails on m1\./],
  ])("agrees with kubectl and crictl after %s", async (fault, words, repair = "fault heal") => {
    await expectHealthy();
    await must(fault);
    await expectTruth(words).finally(() => must(repair));
  });

  it("names a NOSPACE alarm, with which reads still work", async () => {
    await expectHealthy();
    const alarm = { alarm: AlarmType.NOSPACE, memberID: BigInt(`0x${state().members[0]!.id}`) };
    const { connection } = hosts.lab.keys;
    await connection.alarm({ ...alarm, action: AlarmRequest_AlarmAction.ACTIVATE });
    await expectTruth(/^NOSPACE alarm: etcd rejects writes\. .*kubectl works on m1/).finally(() =>
      connection.alarm({ ...alarm, action: AlarmRequest_AlarmAction.DEACTIVATE }),
    );
  });

  it("leaves its requests out of the traces, the picture and the audit log", async () => {
    await expectHealthy();
    const seen: Change[] = [];
    const stop = hosts.lab.subscribe(({ changes }) => void seen.push(...changes));
    await hosts.lab.execute("view.look", { viewer: "test", topic: "kubernetes", host: "", on: true });
    const flags =
      "    - --audit-log-path=/etc/kubernetes/pki/audit.log\\n    - --audit-policy-file=/etc/kubernetes/pki/policy.yaml";
    await must(`
      printf 'apiVersion: audit.k8s.io/v1\\nkind: Policy\\nrules: [{level: Metadata}]\\n' > /etc/kubernetes/pki/policy.yaml
      cp /root/.kube/config /root/config
      sed -i 's#server: .*#server: https://m1:1#' /root/.kube/config
      cp ${MANIFEST} /root/apiserver.yaml
      sed -i 's#^    - kube-apiserver$#&\\n${flags}#' ${MANIFEST}`);
    await expectTruth(/^kubectl fails on m1\./);
    await expect.poll(() => typed("test -s /etc/kubernetes/pki/audit.log"), WAIT).toBe("");
    await must("sed -i 's#https://m1:1#https://m1:6443#' /root/.kube/config");
    await expectHealthy();
    await must("kubectl get service marker --ignore-not-found");
    await expect.poll(() => JSON.stringify(seen.filter(({ type }) => type === "traffic")), WAIT).toContain("marker");
    const audit = await typed("cat /etc/kubernetes/pki/audit.log");
    stop();
    await must(`cp /root/config /root/.kube/config; cp /root/apiserver.yaml ${MANIFEST}`);
    expect(audit).toContain("services/marker");
    expect(audit + JSON.stringify(seen)).not.toContain(STATUS_REQUEST.agent);
    // The controllers read that Service too.
    const marks = seen.flatMap((change) => (change.type === "traffic" ? change.marks : []));
    const services = marks.filter(({ path, resource }) => path[0]!.name === "client" && resource === "services");
    expect([...new Set(services.map(({ name }) => name))]).toEqual(["marker"]);
  });
});
