/** Real-world usage, reduced from public bug reports and guides. Cases that need no lab are in corpus/field.sh. */
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { scenario } from "../scenario.ts";
import { PagesLab } from "./pages.ts";
import { missing, needs } from "./quorum-lab.ts";

let hosts: PagesLab;
const out = async (lines: string): Promise<string> => (await hosts.run("m1", lines)).out.trimEnd();
const says = (lines: string, expected: string | RegExp): Promise<void> => hosts.paste(["m1", lines, expected]);
const soon = (lines: string, expected: string | RegExp): Promise<void> =>
  hosts.paste(["m1", lines, expected, "eventually"]);

function inLab(name: string, shape: Parameters<typeof PagesLab.open>[0], tests: () => void): void {
  describe.skipIf(missing.length > 0)(name + needs, () => {
    beforeEach(async () => void (hosts = await PagesLab.open(shape)));
    afterEach(() => hosts.close());
    tests();
  });
}

const ETCD = "/usr/bin/etcd --config-file /etc/etcd/etcd.conf.yml";
const unit = (...lines: string[]): string =>
  `systemctl stop etcd\ncat > /etc/systemd/system/etcd.service <<'X'\n[Service]\nType=notify\n${lines.join("\n")}\nX\nsystemctl daemon-reload\n`;
const START = 'systemctl start etcd; echo "start $?"; journalctl -u etcd -n 4 -o cat';

inLab("on hosts with systemd", { voters: 1, spare: 1 }, () => {
  it("a command in a variable keeps arguments that contain an equals sign", () =>
    says('CTL="etcdctl -w simple"; $CTL put a host=x < /dev/null; $CTL get a', "host=x"));

  it("a background watch can be killed by its PID", () =>
    says('etcdctl watch foo > /tmp/w & kill $!; wait $!; echo "wait $?"', "wait 143"));

  it("a lease expires while its keep-alive process is stopped", async () => {
    await out("L=$(etcdctl lease grant 2 | cut -d' ' -f2); etcdctl lease keep-alive $L > /tmp/kept &");
    await soon("cat /tmp/kept", "lease");
    await soon("kill -STOP $!; etcdctl lease timetolive $L", "already expired");
    await says("kill -CONT $!; wait $!; cat /tmp/kept", "expired or revoked");
  });

  it("a script behaves the same as an ssh argument, on ssh's stdin and in a unit", async () => {
    const script = "trap 'echo bye $(hostname)' EXIT; a=(1 2); cat <(echo ${a[1]})";
    await out(`cat > /tmp/s <<'X'\n${script}\nX`);
    expect(await out('ssh m2 < /tmp/s; ssh m2 "$(cat /tmp/s)"; cat /tmp/s | ssh m2; hostname')).toBe(
      `${"2\nbye m2\n".repeat(3)}m1`,
    );
    await says("systemd-run --wait -u s bash /tmp/s; journalctl -u s -o cat", "2\nbye m1");
  });

  scenario("etcd is moved from root to its own user", 180_000, (step) => {
    step("a unit fails to start if its user does not exist", async () => {
      await says("etcdctl put a host=x; etcdctl snapshot save /tmp/s.db", "Snapshot saved");
      await says(
        unit("User=etcd", `ExecStart=${ETCD}`) + START,
        /start 1\n.*user credentials[^]*217\/USER[^]*Failed to start etcd.service/,
      );
    });

    step("User=etcd fails on data that root restored, until etcd owns all of it", async () => {
      await out("useradd -r etcd; rm -rf /var/lib/etcd; etcdutl snapshot restore /tmp/s.db --data-dir /var/lib/etcd");
      await says(START, /start 1\n.*"failed to list data directory".*"open \/var\/lib\/etcd: permission denied"/);
      await says(
        `chown etcd: /var/lib/etcd; ${START}`,
        "cannot access member directory: open /var/lib/etcd/member/.touch: permission denied",
      );
      await says(
        `chown -R etcd: /var/lib/etcd; chmod 600 /etc/etcd/*.yml; ${START}`,
        "open /etc/etcd/etcd.conf.yml: permission denied",
      );
      await says(`chmod 644 /etc/etcd/*.yml; ${START}`, "start 0");
      expect(await out("ps -ef | awk '/[e]tcd / {print $1}'")).toBe("etcd");
    });

    step("files are owned by the user that created them", async () => {
      await says("etcdctl defrag", "Finished");
      expect(await out("find /var/lib/etcd ! -user etcd")).toBe("");
      await says(
        "sudo -u etcd etcdutl snapshot restore /tmp/s.db --data-dir /tmp/r",
        / \/tmp\/s.db: permission denied/,
      );
      await says("sudo -u etcd etcdctl snapshot save /opt/s.db", "open /opt/s.db.part: permission denied");
      expect(
        await out("systemctl stop etcd; etcdutl defrag --data-dir /var/lib/etcd; find /var/lib/etcd ! -user etcd"),
      ).toBe("/var/lib/etcd/member/snap/db");
    });

    step("a unit that runs etcd through bash -c is active when etcd is ready, and fails when etcd fails", async () => {
      await says(
        unit('ExecStart=/bin/bash -c "GOMAXPROCS=2 /usr/bin/etcd --no-such-flag"') + START,
        /start 1\n[^]*Failed to start etcd.service.*\nJob for etcd/,
      );
      const given = ["User=etcd", "ExecStartPre=+/bin/chown -R etcd /var/lib/etcd", "LogsDirectory=etcd"];
      await out(`${unit(...given, `ExecStart=/bin/bash -c "${ETCD} 2> /var/log/etcd/log"`)}systemctl start etcd`);
      await soon("systemctl is-active etcd; ps -C etcd -o user=; etcdctl get a", /^active\netcd\na\nhost=x/);
    });

    step("SIGSTOP to a job pauses its etcd", async () => {
      await out(`systemctl stop etcd; ${ETCD} 2> /dev/null &`);
      await soon("etcdctl get a", "host=x");
      expect(await out("kill -STOP %+; ps -o stat= -p $(pgrep -x etcd)")).toBe("T");
      await says("kill -CONT %+; etcdctl get a; kill %+; wait", "host=x");
    });
  });

  it("members that all listen on 0.0.0.0 get their own connections", async () => {
    for (const host of ["m1", "m2"]) {
      const listens = "--listen-client-urls http://0.0.0.0:2379 --listen-peer-urls http://0.0.0.0:2380";
      const reports = `--advertise-client-urls http://${host}:2379 --initial-advertise-peer-urls http://${host}:2380`;
      const command = `/usr/bin/etcd --name ${host} --data-dir /var/lib/new ${listens} ${reports} --initial-cluster m1=http://m1:2380,m2=http://m2:2380`;
      await hosts.run(host, `${unit(`ExecStart=${command}`)}systemctl start --no-block etcd`);
    }
    await soon("etcdctl endpoint health --cluster 2>&1 | grep -c 'is healthy'", /^2$/m);
  });
});

inLab("on a kubeadm host", { voters: 1, flavour: "kubeadm", tls: true, kubernetes: true }, () => {
  beforeEach(() => soon("kubectl -n kube-system get pod etcd-m1", "Running"));

  it("certificate flags from an alias or a function are not duplicated", async () => {
    const files = "--cacert=$P/ca.crt --cert=$P/server.crt --key=$P/server.key";
    await says(
      `P=/etc/kubernetes/pki/etcd; alias etcdctl='ETCDCTL_API=3 etcdctl ${files}'\netcdctl member list\nunalias etcdctl`,
      "started, m1",
    );
    await says(`etcdctl() { command etcdctl ${files} "$@"; }\netcdctl member list`, "started, m1");
  });

  it("etcd prints its version in its pod", () =>
    soon("kubectl -n kube-system exec etcd-m1 -- etcd --version", /^etcd Version: 3\.6/));

  it("the kubeadm-config ConfigMap and the containerd unit exist", async () => {
    await soon("kubectl -n kube-system get cm kubeadm-config -o yaml", "dataDir: /var/lib/etcd");
    await says("systemctl status containerd --no-pager", /containerd container runtime[^]*active \(running\)/);
    await says(
      "systemctl stop containerd; crictl ps; systemctl start containerd",
      "containerd.sock: connect: no such file",
    );
  });

  it("another tag of the image upgrades the member, and the tools in its pod", async () => {
    await out("sed -i 's/etcd:3.6.8-0/etcd:3.7.1-0/' /etc/kubernetes/manifests/etcd.yaml");
    await soon("curl -s http://127.0.0.1:2381/metrics | grep ^etcd_cluster_version", 'cluster_version="3.7"');
    await soon(
      "crictl exec $(crictl ps -q --name etcd) etcdctl version; etcdctl version",
      /version: 3\.7\.1\n[^]*version: 3\.6\.14/,
    );
  });

  it("kubectl finds pods by their owners and labels", async () => {
    await out("kubectl create job j --image=busybox -- true; kubectl create deployment d --image=nginx --replicas=2");
    await soon("kubectl logs job/j && echo found", /busybox[^]*^found/m);
    await soon("kubectl logs deploy/d", /nginx[^]*Found 2 pods, using pod\/d-/);
    await soon("kubectl -n kube-system logs -l component=etcd --tail=1 | wc -l", /^1$/m);
    await says("kubectl logs deploy/none", 'deployments.apps "none" not found in namespace "default"');
    await says("kubectl exec deploy/d -- true", /pod d-\S+ is simulated/);
  });

  it("kubectl cp needs tar, which etcd's image lacks", async () => {
    await says(
      "kubectl cp kube-system/etcd-m1:/var/lib/etcd/member/snap/db /tmp/db",
      '"tar": executable file not found',
    );
    await says("kubectl cp a b", "one of src or dest must be a remote file specification");
  });

  it("metrics on 0.0.0.0 answer at the host's address", async () => {
    await out(
      "sed -i 's#metrics-urls=http://127.0.0.1#metrics-urls=http://0.0.0.0#' /etc/kubernetes/manifests/etcd.yaml",
    );
    await soon("pgrep -f 0.0.0.0:2381 && curl -s http://$(hostname -I | tr -d ' '):2381/health", '"health":"true"');
  });

  it("static pods are stopped and started in the kubelet's configured manifest directory", async () => {
    const [usual, own] = ["/etc/kubernetes/manifests", "/etc/kubelet.d"];
    await out(
      `cp -r ${usual} ${own}; sed -i 's|${usual}|${own}|' /var/lib/kubelet/config.yaml; systemctl restart kubelet; rm -r ${usual}`,
    );
    await out("systemctl stop kube-apiserver");
    await says("ls /etc/kubernetes/*.yaml", "/etc/kubernetes/kube-apiserver.yaml");
    await soon("crictl ps -q --name kube-apiserver | wc -l", /^0$/m);
    await out("systemctl start kube-apiserver");
    await says(`ls ${own}`, "kube-apiserver.yaml");
    await soon("crictl ps -q --name kube-apiserver | wc -l", /^1$/m);
  });
});

inLab("on hosts with etcd 3.6", { voters: 1, etcd: "3.6" }, () => {
  const VERSIONS = "etcdctl endpoint status -w json | jq -r '.[].Status | .version + \" on \" + .storageVersion'";
  const install = (version: string): string =>
    `curl -sL https://github.com/etcd-io/etcd/releases/download/v${version}/etcd-v${version}-linux-amd64.tar.gz | tar xz -C /opt
     systemctl stop etcd; cp /opt/etcd-v${version}-linux-amd64/etcd* /usr/local/bin/; systemctl start etcd; echo "start $?"`;

  it("members and tools are 3.6, with its help", async () => {
    await soon(VERSIONS, "3.6.14 on 3.6.0");
    expect(
      await out(
        "etcd --version | head -1; etcdctl version | head -1; etcdutl version | head -1; etcdctl --help | head -1",
      ),
    ).toBe("etcd Version: 3.6.14\netcdctl version: 3.6.14\netcdutl version: 3.6.14\nNAME:");
  });

  it("a downloaded release upgrades them, and a rollback requires `downgrade enable`", async () => {
    await says(`etcdctl put kept yes; ${install("3.7.2")}`, "start 0");
    await soon(VERSIONS, "3.7.2 on 3.7.0");
    await says("etcdctl version", "etcdctl version: 3.7.2");
    await says(
      `${install("3.6.9")}; journalctl -u etcd -n 12 -o cat`,
      /start 1\n[^]*version \\"3.7.0\\" is not supported/,
    );
    await says("/opt/etcd-v3.7.2-linux-amd64/etcd --version", "etcd Version: 3.7.2");
    await says(`${install("3.7.2")}; etcdctl downgrade enable 3.6`, "Downgrade enable success");
    await soon(VERSIONS, "3.7.2 on 3.6.0");
    await says(`${install("3.6.9")}; ${VERSIONS}; etcdctl get kept`, "start 0\n3.6.9 on 3.6.0\nkept\nyes");
  });
});
