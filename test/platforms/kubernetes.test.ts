/** Tests on macOS and Windows for kubeadm hosts, which use the most ports and symlinks, and for third-party clients. */
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { OpenLab } from "./open-lab.ts";
import { skipReason, Laptop, systems } from "./systems.ts";

describe.skipIf(skipReason !== "").each(systems)("on $name", ({ platform }) => {
  let laptop: Laptop;
  beforeAll(() => void (laptop = new Laptop(platform)));
  afterAll(() => laptop.remove());

  it(
    "each host of a kubeadm lab has its etcd, API server and kubelet at the usual ports",
    { timeout: 400_000 },
    async () => {
      // Ports can conflict only where the hosts share an address.
      const hosts = platform === "darwin" ? ["m1", "m2"] : ["m1"];
      await laptop.run(
        "quorum-lab",
        "lab",
        "create",
        "kube",
        "--template",
        "kubeadm",
        "--members",
        String(hosts.length),
      );
      const lab = new OpenLab(laptop, "kube");
      onTestFinished(() => lab.kill());
      await lab.connect();
      for (const host of hosts) {
        await lab.until(`kubectl get node ${host}`, " Ready");
        await lab.until(`ssh ${host} curl -s 127.0.0.1:2381/health`, '"health":"true"');
        await lab.until(`curl -s --cacert /etc/kubernetes/pki/ca.crt https://${host}:6443/livez`, /^ok/);
        await lab.until(
          `kubectl get --raw /api/v1/namespaces/kube-system/pods/etcd-${host}/log | grep Running:`,
          `--name=${host}`,
        );
      }
      expect(await lab.type("cat /var/log/containers/etcd-m1_* | grep 'opened backend db'")).toContain(
        '"/var/lib/etcd/member/snap/db"',
      );
      await lab.until("readlink /var/lib/kubelet/pki/kubelet-client-current.pem", /kubelet-client-[\d-]+\.pem/);
      await lab.until(
        "kubectl create deployment web --image nginx; kubectl scale deployment web --replicas 2",
        "scaled",
      );
      await lab.until("kubectl get deployment web", "2/2");
      await lab.ask("member.restart", { host: "m1" });
      await lab.until("curl -s 127.0.0.1:2381/health", '"health":"true"');
    },
  );

  // On other systems the hosts' addresses are real.
  if (platform !== "darwin") return;
  it("a virtual IP leads to its present owner", { timeout: 400_000 }, async () => {
    await laptop.run("quorum-lab", "lab", "create", "vip", "--template", "kubeadm-vip", "--workers", "1");
    const lab = new OpenLab(laptop, "vip");
    onTestFinished(() => lab.kill());
    await lab.connect();
    await lab.until("kubectl get node m4", " Ready");
    await lab.until("hostname -I", /\.100\b/);
    await lab.type("systemctl stop haproxy");
    await lab.until("ssh m2 hostname -I", /\.100\b/);
    await lab.until("kubectl create deployment web --image nginx; kubectl get pods -o wide", /Running.* m4 /);
  });

  it("a cluster for tests advertises URLs that any client can dial", async () => {
    const script = `require(process.argv[1]).startCluster({ members: 1 }).then(async (cluster) => {
      const { members } = await (await fetch(cluster.endpoints[0] + "/v3/cluster/member/list", { method: "POST", body: "{}" })).json();
      console.log(await (await fetch(members[0].clientURLs[0] + "/health")).text());
      await cluster.stop();
    })`;
    const { out, err } = await laptop.node("-e", script, createRequire(resolve("package.json")).resolve("quorum-lab"))
      .finished;
    expect(out, err).toContain('"health":"true"');
  });
});
