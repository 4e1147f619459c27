/** Replays kubelet and certificate incidents on a control-plane node and a worker that kubeadm has set up. */
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { EmptyHosts, isBuilt } from "./empty-hosts.ts";

const WAIT = { timeout: 90_000, interval: 200 };
const PEM = "/var/lib/kubelet/pki/kubelet-client-current.pem";
const NO_BOOTSTRAP =
  "failed to run Kubelet: unable to load bootstrap kubeconfig: stat /etc/kubernetes/bootstrap-kubelet.conf: no such file or directory";
const EXPIRED = /x509: certificate has expired or is not yet valid: current time \S+ is after \S+Z/;
const DAY_S = 86_400;

describe.skipIf(!isBuilt)("incidents on kubeadm's hosts (npm run build)", { timeout: 240_000 }, () => {
  const hosts = new EmptyHosts();
  const run = (script: string, host = "m1"): Promise<string> =>
    hosts.typed(`export KUBECONFIG=/etc/kubernetes/admin.conf\n${script}`, host);
  const eventually = (script: string, host = "m1") => expect.poll(() => run(script, host), WAIT);
  const restartKubelet = (host: string): Promise<string> => run("systemctl restart kubelet", host);
  const lastErrors = "journalctl -u kubelet --no-pager | grep ' E[0-9]' | tail -2";

  /** Gives m2 a bootstrap kubeconfig with a new token. */
  const giveToken = (): Promise<string> =>
    run(`b='kubectl --kubeconfig bootstrap.conf config'
      $b set-cluster c --server https://$IP1:6443 --certificate-authority /etc/kubernetes/pki/ca.crt --embed-certs
      $b set-credentials u --token $(kubeadm token create); $b set-context c --cluster c --user u; $b use-context c
      scp bootstrap.conf m2:/etc/kubernetes/bootstrap-kubelet.conf`);

  beforeEach(async () => {
    await hosts.start(2);
    expect(await run('kubeadm init > /dev/null && ssh m2 "$(kubeadm token create --print-join-command)"')).toContain(
      "This node has joined the cluster",
    );
    await vi.waitFor(async () => expect(await run("kubectl get nodes -o name")).toBe("node/m1\nnode/m2\n"), WAIT);
  }, 240_000);
  afterEach(() => hosts.close(), 60_000);

  it("a node has its Ready condition from the moment it registers, so kubectl never shows it as Unknown", async () => {
    const version = await run(
      "ssh m2 systemctl stop kubelet; kubectl delete node m2 > /dev/null; kubectl get --raw /api/v1/nodes | jq -j .metadata.resourceVersion",
    );
    await restartKubelet("m2");
    await eventually("kubectl get nodes -o name").toContain("node/m2");
    const events = `kubectl get --raw '/api/v1/nodes?watch=true&timeoutSeconds=1&resourceVersion=${version}'`;
    expect(await run(`${events} | jq -r 'select(.type == "ADDED") | .object.status.conditions[].type'`)).toContain(
      "Ready\n",
    );
  });

  it("a kubelet exits when its client certificate has expired or is missing, and requests a new one with a bootstrap token", async () => {
    await run(`openssl req -new -newkey rsa:2048 -nodes -subj /O=system:nodes/CN=system:node:m2 -keyout old.key -out old.csr
      openssl x509 -req -in old.csr -CA /etc/kubernetes/pki/ca.crt -CAkey /etc/kubernetes/pki/ca.key -days -1 -out old.crt
      cat old.crt old.key | ssh m2 'cat > ${PEM}'`);
    await restartKubelet("m2");
    await eventually("systemctl is-active kubelet", "m2").toMatch(/^activating/);
    expect((await run(lastErrors, "m2")).split("\n")).toEqual([
      expect.stringMatching(
        /part of the existing bootstrap client certificate in \/etc\/kubernetes\/kubelet.conf is expired: \S+ \S+ \+0000 UTC"/,
      ),
      expect.stringContaining(NO_BOOTSTRAP),
      "",
    ]);

    await run(`rm ${PEM}; systemctl restart kubelet`, "m2");
    expect((await run(lastErrors, "m2")).split("\n")).toEqual([
      expect.stringContaining(`invalid configuration: [unable to read client-cert ${PEM} for default-auth due to open`),
      expect.stringContaining(NO_BOOTSTRAP),
      "",
    ]);

    await run(`cat old.crt old.key | ssh m2 'cat > ${PEM}'`);
    await giveToken();
    await restartKubelet("m2");
    await eventually(`openssl x509 -noout -checkend 0 -in ${PEM}`, "m2").toBe("Certificate will not expire\n");
    expect(
      await run(
        "kubectl --kubeconfig /etc/kubernetes/kubelet.conf auth whoami; rm /etc/kubernetes/bootstrap-kubelet.conf",
        "m2",
      ),
    ).toContain("system:node:m2");
  });

  it("a kubelet replaces an embedded certificate through a CSR, and keeps it while nothing approves the request", async () => {
    const requests = "kubectl get csr --no-headers | grep ' system:node:m2 '";
    const serial = `openssl x509 -noout -serial -in ${PEM}`;
    await run(`kubectl delete clusterrolebinding kubeadm:node-autoapprove-certificate-rotation
      kubeadm kubeconfig user --org system:nodes --client-name system:node:m2 > m2.conf
      scp m2.conf m2:/etc/kubernetes/kubelet.conf
      ssh m2 'rm /var/lib/kubelet/pki/kubelet-client*; systemctl restart kubelet'`);
    await eventually(requests).toMatch(/^csr-\w+ .*kube-apiserver-client-kubelet .* Pending\n$/);
    const embedded = await run(
      "awk '/client-certificate-data/ {print $2}' m2.conf | base64 -d | openssl x509 -noout -serial",
    );
    expect(await run(serial, "m2")).toBe(embedded);

    await run(`kubectl certificate approve $(${requests} | cut -d' ' -f1)`);
    await eventually(serial, "m2").not.toBe(embedded);
    expect(await run(serial, "m2")).toBe(
      await run(
        `kubectl get csr $(${requests} | cut -d' ' -f1) -o jsonpath='{.status.certificate}' | base64 -d | openssl x509 -noout -serial`,
      ),
    );
    expect(await run(`readlink ${PEM}`, "m2")).toMatch(
      /^\/var\/lib\/kubelet\/pki\/kubelet-client-\d{4}(-\d\d){5}\.pem\n$/,
    );
  });

  it("a pod whose sandbox was stopped stays down while the file in resolvConf is missing", async () => {
    const pods = "kubectl get pods --no-headers | awk '{ print $1, $2, $3, $4 }'";
    const running = "crictl pods --namespace default | grep -oE 'spared|web' | sort";
    for (const name of ["spared", "web"])
      await run(`kubectl run ${name} --image nginx --overrides '{"spec": {"nodeName": "m2", "hostNetwork": true}}'`);
    await eventually(running, "m2").toBe("spared\nweb\n");
    await run(
      `sed -i '/^resolvConf:/d' /var/lib/kubelet/config.yaml; echo 'resolvConf: /root/resolv.conf' >> /var/lib/kubelet/config.yaml
      systemctl stop kubelet; crictl stopp $(crictl pods --name web -q); systemctl start kubelet`,
      "m2",
    );
    await eventually(pods).toBe("spared 1/1 Running 0\nweb 0/1 ContainerCreating 0\n");
    expect(await run(running, "m2")).toBe("spared\n");
    expect(await run("journalctl -u kubelet --no-pager", "m2")).toContain(
      '"Failed to generate sandbox config for pod" err="open /root/resolv.conf: no such file or directory" pod="default/web"',
    );
    await eventually("kubectl describe pod web").toContain("FailedCreatePodSandBox");
    await run("touch /root/resolv.conf", "m2");
    await eventually(pods).toBe("spared 1/1 Running 0\nweb 1/1 Running 1\n");
    await eventually(running, "m2").toBe("spared\nweb\n");
  });

  it("the log of a simulated pod needs a kubelet that runs and accepts the API server", async () => {
    const logs = "kubectl logs web";
    await run(`kubectl run web --image nginx --overrides '{"spec": {"nodeName": "m2", "hostNetwork": true}}'`);
    await eventually(logs).toContain("is simulated on node m2");
    await run("ssh m2 systemctl stop kubelet");
    await eventually(logs).toMatch(/Get "https:.*:10250\/containerLogs\/default\/web\/web": .*connection refused/);
    await run("ssh m2 sed -i.good /clientCAFile/d /var/lib/kubelet/config.yaml");
    await restartKubelet("m2");
    await eventually(logs).toContain(
      "error: You must be logged in to the server (the server has asked for the client to provide credentials ( pods/log web))",
    );
    await run("ssh m2 mv /var/lib/kubelet/config.yaml.good /var/lib/kubelet/config.yaml");
    await restartKubelet("m2");
  });

  it("a kubelet with serverTLSBootstrap serves no logs until its request is approved, and keeps the certificate", async () => {
    const logs = "kubectl -n kube-system logs etcd-m1 --tail 1";
    const requests = "kubectl get csr --no-headers | grep kubernetes.io/kubelet-serving";
    await run("echo 'serverTLSBootstrap: true' >> /var/lib/kubelet/config.yaml; systemctl restart kubelet");
    await eventually(requests).toMatch(/^csr-\w+ .* system:node:m1 .* Pending\n$/);
    await eventually(logs).toMatch(/Get "https:.*:10250\/containerLogs.*": remote error: tls: internal error/);
    await run(`kubectl certificate approve $(${requests} | cut -d' ' -f1)`);
    await eventually(logs).toMatch(/^\{"level"/);
    await restartKubelet("m1");
    await eventually("curl -sS --cacert /etc/kubernetes/pki/ca.crt https://$IP1:10250/healthz").toBe("Unauthorized");
    expect(await run(requests)).toMatch(/^.* Approved,Issued\n$/);
  });

  it("a kubelet rejects a pod, static or not, that requests more than the node has", async () => {
    const spec = {
      nodeName: "m1",
      containers: [{ name: "big", image: "nginx", resources: { requests: { cpu: "400" } } }],
    };
    await eventually("kubectl get pods -A --no-headers | grep -c -- '-m1 '").toBe("4\n");
    await eventually(`kubectl run big --image nginx --overrides '${JSON.stringify({ spec })}'`).toBe(
      "pod/big created\n",
    );
    await eventually("kubectl get pod big --no-headers").toMatch(/^big +0\/1 +OutOfcpu /);
    expect(await run("kubectl get pod big -o jsonpath='{.status.phase} {.status.message}'")).toBe(
      "Failed Pod was rejected: Node didn't have enough resource: cpu, requested: 400000, used: 650, capacity: 2000",
    );

    const manifest = "/etc/kubernetes/manifests/kube-scheduler.yaml";
    await run(`sed -i 's/cpu: 100m/cpu: "4"/' ${manifest}`);
    await eventually("journalctl -u kubelet --no-pager | grep 'Pod admission denied'").toContain(
      "no set of running pods found to reclaim resources: [(res: cpu, q: 2550), ]",
    );
    await eventually("kubectl get pods -A").not.toContain("kube-scheduler");
    expect(await run("crictl ps")).not.toContain("kube-scheduler");
    await run(`sed -i 's/cpu: "4"/cpu: 100m/' ${manifest}`);
    await eventually("kubectl get pods -A").toMatch(/kube-scheduler-m1 +\d\/1 +Running/);
  });

  it("a worker whose clock is past its certificate's expiry loses its kubelet until the fault is healed", async () => {
    await run(`fault skew-clock m2 ${400 * DAY_S}`);
    await restartKubelet("m2");
    expect(await run(lastErrors, "m2")).toContain("kubelet.conf is expired");
    expect(await run("kubectl get nodes -o name")).toBe("node/m1\nnode/m2\n");
    await run("fault heal");
    await restartKubelet("m2");
    expect(await run("systemctl is-active kubelet", "m2")).toBe("active\n");
  });

  const etcdctl = "cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key";

  it("the certificates of a control plane expire by its clock, and are valid again when the fault is healed", async () => {
    const token = (await run("kubeadm token create")).trim();
    const byToken = `curl -sk -o /dev/null -w '%{http_code}' -H 'Authorization: Bearer ${token}' https://$IP1:6443/api`;
    await run(`fault skew-clock m1 ${400 * DAY_S}`);
    expect(await run("kubeadm certs check-expiration")).toMatch(/^apiserver .* <invalid> /m);
    expect(await run("openssl x509 -noout -checkend 0 -in /etc/kubernetes/pki/apiserver.crt")).toContain(
      "Certificate will expire",
    );
    expect(await run("kubectl get nodes")).toMatch(EXPIRED);
    expect(await run(`${etcdctl} --command-timeout 1s get a`)).toContain("(status 1)");
    expect(await run("curl -sS --cacert /etc/kubernetes/pki/ca.crt https://$IP1:6443/healthz")).toContain(
      "SSL certificate problem: certificate has expired",
    );
    await eventually("kubectl --insecure-skip-tls-verify get nodes").toContain("You must be logged in to the server");
    expect(await run(byToken)).toBe("401");
    // m2 has the true time: it accepts the server's certificate, and the server rejects its own
    expect(await run("kubectl --kubeconfig /etc/kubernetes/kubelet.conf get node m2", "m2")).toContain(
      "You must be logged in to the server",
    );

    await run("fault heal");
    await eventually("kubectl get nodes -o name").toBe("node/m1\nnode/m2\n");
    expect(await run(byToken)).toBe("200");
  });

  it("kubeadm renews by the host's clock, and a control plane that restarts accepts what it has issued", async () => {
    await run(`fault skew-clock m1 ${400 * DAY_S}; kubeadm certs renew all`);
    expect(await run("kubeadm certs check-expiration")).toMatch(/^apiserver .* 364d /m);
    await run("mkdir /root/parked; mv /etc/kubernetes/manifests/* /root/parked");
    await eventually("crictl ps -q").toBe("");
    await run("mv /root/parked/* /etc/kubernetes/manifests");
    await eventually("kubectl get nodes -o name").toBe("node/m1\nnode/m2\n");
    expect(await run(`${etcdctl} put a b`)).toBe("OK\n");
    expect(await run("kubectl --kubeconfig /etc/kubernetes/kubelet.conf get node m2", "m2")).toMatch(
      /not yet valid: current time \S+ is before /,
    );
  });
});
