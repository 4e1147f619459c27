/** The `kubeadm` template matches what kubeadm creates, and kubeadm's runbooks work on it. */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { Packages } from "../../core/userland/packages.ts";
import { PagesLab } from "../shell/pages.ts";
import { scenario } from "../scenario.ts";
import { isBuilt } from "./empty-hosts.ts";

const WAIT = { timeout: 120_000, interval: 300 };

let hosts: PagesLab;
const typed = async (lines: string, host = "m1"): Promise<string> => {
  const { out, err } = await hosts.run(host, lines);
  return out + err;
};

function withLab(): void {
  beforeAll(async () => {
    hosts = await PagesLab.open({ flavour: "kubeadm", tls: true, kubernetes: true, voters: 3 });
    expect(await hosts.lab.whenFounded(240_000)).toBe(true);
  }, 300_000);
  afterAll(() => hosts.close());
}

describe.skipIf(!isBuilt)("a lab of the template kubeadm (npm run build)", { timeout: 300_000 }, () => {
  withLab();

  it("has kubeadm's identities, and super-admin.conf only where init ran", async () => {
    expect(await typed("kubectl auth whoami")).toMatch(/Groups +\[kubeadm:cluster-admins system:authenticated\]/);
    expect(await typed("kubectl --kubeconfig /etc/kubernetes/super-admin.conf auth whoami")).toMatch(
      /Groups +\[system:masters system:authenticated\]/,
    );
    expect(await typed("openssl x509 -noout -subject -in /etc/kubernetes/pki/apiserver-kubelet-client.crt")).toBe(
      "subject=CN = kube-apiserver-kubelet-client\n",
    );
    expect(await typed("kubectl auth can-i --as kube-apiserver-kubelet-client get nodes --subresource proxy -A")).toBe(
      "yes\n",
    );
    expect(await typed("cd /etc/kubernetes; echo *.conf; cd", "m2")).toBe(
      "admin.conf controller-manager.conf kubelet.conf scheduler.conf\n",
    );
  });

  it("has a CA whose hash the command in the kubeadm guides computes", async () => {
    const hash = await typed(
      "openssl x509 -pubkey -in /etc/kubernetes/pki/ca.crt | openssl rsa -pubin -outform der 2>/dev/null | openssl dgst -sha256 -hex | sed 's/^.* //'",
    );
    expect(await typed("kubeadm token create --print-join-command")).toMatch(new RegExp(`sha256:${hash.trim()}\\s`));
  });

  it("refuses kubectl cluster-info dump instead of dropping the argument", async () => {
    expect(await typed("kubectl cluster-info dump 2>&1; echo $?")).toMatch(
      /^error: cluster-info dump is not supported.*\n1\n$/,
    );
  });

  it("logs no notice about a setting without effect", async () => {
    const logs = (): Promise<string> =>
      typed("journalctl -u kubelet; for id in $(crictl ps -a -q --name kube-); do crictl logs $id; done");
    await expect.poll(logs, WAIT).toMatch(/Kubelet version[^]*Starting kube-scheduler/);
    expect(await logs()).not.toContain("has no effect");
  });

  it("shows a notice about a flag without effect once in the terminal, and at every start in the log", async () => {
    const notice = (flag: string, program: string): string => `${flag} has no effect in the lab's ${program}: `;
    const manifest = "/etc/kubernetes/manifests/kube-controller-manager.yaml";
    const restart = "systemctl restart kubelet";
    const output = await typed(`ssh m3 <<'END'
      mkdir -p /etc/default; echo KUBELET_EXTRA_ARGS=--read-only-port=10255 > /etc/default/kubelet; ${restart}
      cp ${manifest} /tmp/manifest; sed -i 's/,tokencleaner/&,-ttl/' ${manifest}
      until crictl logs $(crictl ps -q --name kube-controller-manager) 2>&1 | grep -q 'has no effect'; do sleep 0.2; done
END`);
    expect(output.split("\n")).toEqual([
      expect.stringContaining(`lab: on m3, ${notice("--read-only-port", "kubelet")}`),
      expect.stringContaining(`lab: on m3, ${notice("-ttl in --controllers", "kube-controller-manager")}`),
      "",
    ]);
    await typed(restart, "m3");
    await expect.poll(() => typed("journalctl -u kubelet | grep -c 'lab: --read-only-port'", "m3"), WAIT).toBe("2\n");
    await typed(`rm /etc/default/kubelet; mv /tmp/manifest ${manifest}`, "m3");
  });

  it("warns about an object that nothing acts on", async () => {
    const policy =
      "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}";
    expect(await typed(`printf -- '---\\n${policy}' | kubectl create -f -`)).toContain(
      "Warning: lab: this NetworkPolicy has no effect in the lab's cluster: ",
    );
  });

  it("has a kubelet.conf that points to the kubelet's own certificate file", async () => {
    expect(await typed("grep client- /etc/kubernetes/kubelet.conf")).toBe(
      "    client-certificate: /var/lib/kubelet/pki/kubelet-client-current.pem\n    client-key: /var/lib/kubelet/pki/kubelet-client-current.pem\n",
    );
    expect(await typed("kubectl --kubeconfig /etc/kubernetes/kubelet.conf auth whoami", "m2")).toMatch(
      /Username +system:node:m2\n/,
    );
  });

  it("locks admin.conf out when its binding is deleted, until super-admin.conf restores it", async () => {
    expect(await typed("kubectl delete clusterrolebinding kubeadm:cluster-admins")).toContain("deleted");
    for (const host of ["m1", "m2"])
      await expect
        .poll(() => typed("kubectl get nodes", host), WAIT)
        .toContain('nodes is forbidden: User "kubernetes-admin" cannot list resource "nodes"');
    const phase = "kubeadm init phase mark-control-plane --config /etc/kubernetes/kubeadm-config.yaml";
    expect(await typed(phase, "m2")).toContain(
      "could not bootstrap the admin user in file admin.conf: the ClusterRoleBinding for the kubeadm:cluster-admins Group is missing but there is no super-admin.conf to create it",
    );
    expect(await typed(`${phase} > /dev/null; echo $?`)).toBe("0\n");
    await expect.poll(() => typed("kubectl get nodes -o name", "m2"), WAIT).toBe("node/m1\nnode/m2\nnode/m3\n");
  });

  it("upgrade diff shows the edits of a manifest that an upgrade would drop, and the new images", async () => {
    const diff = async (words: string): Promise<string> =>
      (await typed(`kubeadm upgrade diff ${words}; echo $?`, "m2")).replace(/^\[upgrade\/diff\].*\n/gm, "");
    expect(await diff("v1.36.7")).toBe("0\n");
    // The flag must be harmless: a notice would reach this terminal whenever the kubelet restarts the scheduler.
    await typed(
      "sed -i 's/^    - --leader-elect=true/&\\n    - --log-flush-frequency=1s/' /etc/kubernetes/manifests/kube-scheduler.yaml",
      "m2",
    );
    expect(await diff("-c 0")).toMatch(
      /^--- \/etc\/kubernetes\/manifests\/kube-scheduler.yaml\n\+\+\+ new manifest\n@@ .* @@\n- {4}- --log-flush-frequency=1s\n0\n$/,
    );
    expect((await diff("v1.36.8")).match(/^\+ +image: .*:v1.36.8$/gm)).toHaveLength(3);
    expect(await diff("newest")).toMatch(/^1\nerror: could not parse "newest" as version/);
  });

  it("kubectl exec takes the global flags, before and after the verb", async () => {
    const exec = "-n kube-system exec etcd-m1";
    await expect.poll(() => typed("kubectl -n kube-system get pod etcd-m1"), WAIT).toContain("Running");
    for (const flags of [
      "--request-timeout=15s",
      "--request-timeout 15s",
      "--disable-compression -v 0",
      "--kubeconfig /etc/kubernetes/super-admin.conf",
    ])
      for (const line of [`${flags} ${exec}`, `${exec} ${flags}`])
        expect(await typed(`kubectl ${line} -- etcdctl version`), line).toMatch(/^etcdctl version/);
    expect(await typed(`kubectl --as jane ${exec} -- etcdctl version`)).toMatch(
      /^Error from server \(Forbidden\).*User "jane"/,
    );
    expect(await typed(`kubectl --context other ${exec} -- etcdctl version`)).toContain(
      "context was not found for specified context: other",
    );
    expect(await typed("kubectl --as jane cp kube-system/etcd-m1:/etc/hosts copy")).toContain('User "jane"');
    expect(await typed(`kubectl ${exec} -c other -- etcdctl version`)).toContain(
      "error: container other is not valid for pod etcd-m1 out of: etcd\n",
    );
    expect(await typed(`kubectl ${exec} --bogus -- true`)).toContain("unknown flag: --bogus");
  });

  it("kubectl diff masks the values of a Secret unless --show-secrets is given", async () => {
    const diff = "kubectl create secret generic a --from-literal=b=c --dry-run=client -o kyaml | kubectl diff -f -";
    expect(await typed(diff)).toContain("+  b: '***'\n");
    expect(await typed(`${diff} --show-secrets`)).toContain("+  b: Yw==\n");
  });

  it("kubectl's global flags take effect, or are refused by name", async () => {
    expect(await typed("kubectl --as jane --as-uid 4711 auth whoami")).toMatch(/UID +4711/);
    expect(await typed("kubectl --match-server-version get nodes")).toBe(
      "error: server version (v1.36.7+quorum-lab) differs from client version (v1.36.7)\n",
    );
    expect(await typed("kubectl --warnings-as-errors get componentstatuses > /dev/null; echo $?")).toMatch(
      /^1\nWarning: .*\nerror: 1 warning received\n$/,
    );
    for (const verb of ["get nodes", "-n kube-system exec etcd-m1 -- true"])
      expect(await typed(`kubectl --profile cpu ${verb}`)).toBe(
        "error: --profile is not supported by the lab's own kubectl\n",
      );
  });

  it("gives a control-plane node a new etcd member, phase by phase and without a token", async () => {
    const list =
      "P=/etc/kubernetes/pki/etcd; etcdctl --cacert $P/ca.crt --cert $P/server.crt --key $P/server.key member list";
    // Without stderr: if the removed member was the leader, etcdctl warns "leader changed" and tries again.
    const members = async (): Promise<string> => (await hosts.run("m1", `${list} | cut -d, -f2,3,6 | sort`)).out;
    await expect
      .poll(() => typed("kubectl -n kube-system get pods -l component=etcd -o name | wc -l"), WAIT)
      .toBe("3\n");
    // a stopped kubelet does not restart the removed member, which would write its directory again
    const reset = await typed(
      'systemctl stop kubelet; kubeadm reset phase remove-etcd-member; echo "left: $(ls /var/lib/etcd)"',
      "m3",
    );
    expect(reset).toMatch(/\[reset\] Deleted contents of the etcd data directory: \/var\/lib\/etcd\nleft: \n$/);
    expect(await members()).toBe(" started, m1, false\n started, m2, false\n");
    await typed("rm /etc/kubernetes/manifests/etcd.yaml; systemctl start kubelet", "m3");
    await expect.poll(() => typed("crictl ps --name etcd -q", "m3"), WAIT).toBe("");
    await typed("mkdir patches; echo 'metadata: {labels: {patched: here}}' > patches/etcd.yaml", "m3");
    expect(await typed("kubeadm join phase etcd-join --control-plane --patches patches; echo $?", "m3")).toMatch(
      /^0$/m,
    );
    await expect.poll(members, WAIT).toBe(" started, m1, false\n started, m2, false\n started, m3, false\n");
    expect(await typed("grep patched /etc/kubernetes/manifests/etcd.yaml", "m3")).toBe("    patched: here\n");
  });

  it("runs the removed phase control-plane-join/etcd with a note, and skips it by that name", async () => {
    const note = "lab: real kubeadm 1.36 refuses the phase control-plane-join/etcd; use the phase etcd-join\n";
    const alone = await typed("kubeadm join phase control-plane-join etcd --control-plane --dry-run");
    expect(alone).toContain("[etcd] Would add etcd member");
    expect(alone).toContain(note);
    const others = "preflight,control-plane-prepare,check-etcd,kubelet-start,control-plane-join";
    const skipped = await typed(
      `kubeadm join --discovery-file /none --control-plane --dry-run --skip-phases ${others},control-plane-join/etcd`,
    );
    expect(skipped).toMatch(/^\[kubelet-wait\] Would wait/);
    expect(skipped).toContain(note);
  });

  it("keeps a newer etcd in an upgrade", async () => {
    const manifest = "/etc/kubernetes/manifests/etcd.yaml";
    // the stopped kubelet does not act on the edit
    const output = await typed(
      `systemctl stop kubelet; sed -i s/etcd:3.6.8-0/etcd:3.6.14-0/ ${manifest}
      kubeadm upgrade node phase control-plane --dry-run --kubeconfig /etc/kubernetes/admin.conf
      sed -i s/etcd:3.6.14-0/etcd:3.6.8-0/ ${manifest}; systemctl start kubelet`,
    );
    expect(output).toContain('the desired etcd version "3.6.8-0" is older than the currently installed "3.6.14-0"');
    expect(output.match(/(?<=Would write file ".*manifests\/)[a-z-]+/g)).toEqual([
      "kube-apiserver",
      "kube-controller-manager",
      "kube-scheduler",
    ]);
  });

  it("does not roll etcd back when a later component fails, and keeps a copy of its data", async () => {
    const output = await typed(
      `mkdir failing; echo 'metadata: {labels: {patched: again}}' > failing/etcd.yaml; echo '[' > failing/kube-apiserver.yaml
      kubeadm upgrade node phase control-plane --patches failing --certificate-renewal=false
      grep patched /etc/kubernetes/manifests/etcd.yaml; ls /etc/kubernetes/tmp/kubeadm-backup-etcd-*`,
      "m3",
    );
    expect(output).toContain('Component "etcd" upgraded successfully!\n    patched: again\nmember\n');
    expect(output).toContain("could not apply the patch kube-apiserver.yaml");
  });

  it("runs the phases of init without the server that admin.conf names", async () => {
    const admin = "/etc/kubernetes/admin.conf";
    const phase = "kubeadm init phase mark-control-plane --config /etc/kubernetes/kubeadm-config.yaml";
    expect(
      await typed(`sed -i.good s/:6443/:6444/ ${admin}; ${phase} > /dev/null; echo $?; mv ${admin}.good ${admin}`),
    ).toBe("0\n");
  });
});

describe.skipIf(!isBuilt)("a lab of the template kubeadm that loses its nodes (npm run build)", () => {
  withLab();

  scenario("a reset and a join go wrong in one way after another", 300_000, (step) => {
    step("keeps etcd's data when reset skips the phase that removes the member", async () => {
      expect(
        await typed("kubeadm reset -f --skip-phases remove-etcd-member &> /dev/null; ls /var/lib/etcd", "m3"),
      ).toBe("member\n");
      expect(await typed("kubeadm join phase etcd-join --control-plane", "m3")).toContain(
        "File /etc/kubernetes/admin.conf does not exists.",
      );
    });

    step(
      "refuses a join as a Ready Node, and then refuses the next join because of the files that remain",
      async () => {
        await typed("kubectl wait --for=condition=Ready node/m1 --timeout=120s");
        const join = (await typed("kubeadm token create --print-join-command")).trim();
        expect(await typed(`${join} --node-name m1`, "m3")).toContain(
          'a Node with name "m1" and status "Ready" already',
        );
        expect(await typed(join, "m3")).toMatch(
          /\/bootstrap-kubelet.conf already exists\n[^]*\nerror: error execution phase preflight: preflight checks failed\n/,
        );
      },
    );

    step("passes the etcd check of join although that member is down, unlike kubeadm 1.32", async () => {
      const others = "preflight,control-plane-prepare,kubelet-start,control-plane-join,wait-control-plane";
      const check = `$(kubeadm token create --print-join-command) --control-plane --dry-run --skip-phases ${others}`;
      expect(await typed(check)).toMatch(/\[check-etcd\] Checking[^]*This node has joined/);
      new Packages(hosts.lab.machine("m1")).change("kubeadm", { release: "v1.32.4" });
      expect(await typed(check)).toMatch(/^error execution phase check-etcd: etcd cluster is not healthy/m);
    });

    step("leaves the etcd member listed if reset finds no manifest of the API server, or no Node", async () => {
      const manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml";
      const reset = "kubeadm reset phase remove-etcd-member";
      // The stopped kubelet keeps the API server running, and does not register the Node again.
      expect(await typed(`systemctl stop kubelet; mv ${manifest} .; ${reset}`, "m2")).toMatch(
        /re-upload it.\n\[reset\] Deleted contents of the etcd data directory: \/var\/lib\/etcd\n$/,
      );
      expect(await typed(`mv kube-apiserver.yaml ${manifest}; kubectl delete node m2; ${reset}`, "m2")).toContain(
        'from cluster: failed to get node registration: failed to get corresponding node: nodes "m2" not found\n',
      );
      expect(
        await typed(
          "P=/etc/kubernetes/pki/etcd; etcdctl --cacert $P/ca.crt --cert $P/server.crt --key $P/server.key member list",
        ),
      ).toContain(", m2, ");
    });
  });
});
