/**
 * Reaches the kubelet of a kubeadm host with a real kubectl, from outside the lab and on the host: static pod logs and
 * streams.
 */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { isAbsolute, join, resolve } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { createLab, type Lab, spawnNodeMember } from "../../core/lab/index.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { withInstalledPrograms } from "../../core/userland/programs.ts";
import { runScript } from "../../core/userland/script-runner.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import { realKubectls } from "./real-kubectl.ts";

const etcdProgram = process.env["OUR_ETCD"] ?? resolve("dist/bin/etcd");
const WAIT = { timeout: 120_000, interval: 300 };

const kubectl = realKubectls.find(({ minor }) => minor >= 31);

describe.skipIf(kubectl === undefined || !existsSync(etcdProgram))(
  "a kubeadm host's kubelet, by kubectl of 1.31 or newer (apt-get install kubernetes-client; npm run build)",
  { timeout: 240_000 },
  () => {
    const directory = mkdtempSync(join(tmpdir(), "quorum-lab-kubelet-"));
    let lab: Lab;
    const run = async (...args: string[]): Promise<string> => {
      const config = lab.machine("m1").files.real("/etc/kubernetes/admin.conf");
      const answer = promisify(execFile)(kubectl!.program, ["--kubeconfig", config, "-n", "kube-system", ...args], {
        env: { ...process.env, HOME: directory },
        timeout: 60_000,
      });
      answer.child.stdin?.end("typed");
      return (await answer).stdout;
    };

    const printed = async (line: string): Promise<string> => {
      const terminal = new CapturingTerminal();
      await runScript(line, { world: lab.world, host: lab.world.host("m1")!, terminal }, AbortSignal.timeout(120_000));
      return `${terminal.stdout.toString()}${terminal.stderr.toString()}`;
    };

    beforeAll(async () => {
      const shape = {
        voters: 1,
        learners: 0,
        spare: 0,
        tls: true,
        auth: false,
        etcd: "3.6",
        flags: "3.6",
        flavour: "kubeadm",
        kubernetes: true,
        kubernetesVersion: "1.36",
      } as const;
      lab = await createLab({
        directory: join(directory, "lab"),
        name: "kubelet",
        members: 1,
        shape,
        version: "0",
        clock: nodeClock,
        spawnMember: spawnNodeMember,
        etcdProgram,
        programs: withInstalledPrograms({
          env: { ...process.env, QUORUM_LAB_KUBECTL: isAbsolute(kubectl!.program) ? kubectl!.program : "" },
          platform: process.platform,
        }),
      });
      lab.start();
      expect(await lab.whenFounded(200_000)).toBe(true);
    }, 240_000);
    // The mirror pods and the kubelet's endpoint appear after the API server answers, also after a power cycle.
    beforeEach(async () => {
      for (const pod of ["etcd-m1", "kube-apiserver-m1"])
        await expect
          .poll(() => printed(`kubectl -n kube-system logs ${pod} > /dev/null && echo served`), WAIT)
          .toBe("served\n");
    });
    afterAll(async () => {
      await lab.close("discard");
      rmSync(directory, { recursive: true, force: true });
    }, 60_000);

    it("runs as a systemd service on the host", () => {
      const { services } = lab.machine("m1");
      const { pid } = services.status("kubelet");
      expect(lab.machine("m1").processes()).toContainEqual(
        expect.objectContaining({
          pid,
          ports: [10_250],
          command: expect.stringContaining("/usr/bin/kubelet ") as string,
        }),
      );
      expect(services.status("kubelet").environment).toContain(
        "KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml",
      );
    });

    it("reports the versions of its release", async () => {
      const info = (): Promise<unknown> =>
        run("get", "node", "m1", "-o", "jsonpath={.status.nodeInfo}").then(JSON.parse, String);
      await expect.poll(info, WAIT).toMatchObject({
        kubeletVersion: "v1.36.7",
        kubeProxyVersion: "",
        containerRuntimeVersion: "containerd://2.2.2",
      });
      expect(await printed("crictl images")).toMatch(
        /^IMAGE.*\n\S+etcd +3\.6\.8-0 .*\n\S+kube-apiserver +v1\.36\.7 [^]*pause +3\.10\.2 /,
      );
    });

    it("shows the requested part of a log", async () => {
      expect(await run("logs", "etcd-m1", "--tail=1")).toMatch(/^\{"level"/);
      expect((await run("logs", "kube-apiserver-m1", "--tail=2", "--timestamps")).trim().split("\n")).toEqual([
        expect.stringMatching(/^\d{4}-\S*Z \S/),
        expect.stringMatching(/^\d{4}-\S*Z \S/),
      ]);
    });

    it("runs commands in a container, with their input and their exit codes", async () => {
      const pki = "/etc/kubernetes/pki/etcd";
      const etcdctl = [
        "etcdctl",
        "--cacert",
        `${pki}/ca.crt`,
        "--cert",
        `${pki}/server.crt`,
        "--key",
        `${pki}/server.key`,
      ];
      expect(await run("exec", "-i", "etcd-m1", "--", ...etcdctl, "put", "k")).toBe("OK\n");
      expect(await run("exec", "etcd-m1", "--", ...etcdctl, "get", "k", "--print-value-only")).toBe("typed\n");
      await expect(run("exec", "etcd-m1", "--", "sh", "-c", "exit 3")).rejects.toMatchObject({
        code: 3,
        stderr: expect.stringMatching(/^lab: the real etcd image has no shell/) as string,
      });
      await expect(run("exec", "etcd-m1", "--", "vi")).rejects.toThrow(
        'exec: "vi": executable file not found in $PATH',
      );
    });

    it.each(["true", "false"])(
      "forwards a port, and reports a port without a listener; through a WebSocket: %s",
      async (websockets) => {
        const config = lab.machine("m1").files.real("/etc/kubernetes/admin.conf");
        const words = [
          "--kubeconfig",
          config,
          "-n",
          "kube-system",
          "port-forward",
          "--address=127.0.0.1",
          "etcd-m1",
          ":2381",
          ":12379",
        ];
        const child = spawn(kubectl!.program, words, {
          env: { ...process.env, HOME: directory, KUBECTL_PORT_FORWARD_WEBSOCKETS: websockets },
        });
        const ended = once(child, "close");
        onTestFinished(() => void child.kill());
        let output = "";
        for (const stream of [child.stdout, child.stderr])
          stream.on("data", (data: Buffer) => (output += data.toString()));
        await expect.poll(() => output, WAIT).toContain("-> 12379");
        const [metrics, nobody] = [...output.matchAll(/Forwarding from (\S+)/g)].map(
          ([, address]) => `http://${address}`,
        );
        const pages = await Promise.all(
          ["health", "metrics", "health"].map(async (page) => (await fetch(`${metrics}/${page}`)).text()),
        );
        expect(pages).toEqual([
          expect.stringContaining('"health":"true"'),
          expect.stringContaining("\netcd_server_has_leader 1\n"),
          pages[0],
        ]);
        await expect(fetch(nobody!)).rejects.toThrow("fetch failed");
        await ended;
        expect(output).toContain("dial tcp4 127.0.0.1:12379: connect: connection refused");
      },
    );

    it("serves its endpoints through the node proxy", async () => {
      expect(await run("get", "--raw", "/api/v1/nodes/m1/proxy/healthz")).toBe("ok");
      expect(JSON.parse(await run("get", "--raw", "/api/v1/nodes/m1/proxy/configz"))).toMatchObject({
        kubeletconfig: { staticPodPath: "/etc/kubernetes/manifests" },
      });
      await expect(run("--as", "jane", "get", "--raw", "/api/v1/nodes/m1/proxy/configz")).rejects.toThrow(
        'cannot get resource "nodes/proxy"',
      );
    });

    it("survives invalid paths, as its API server does", async () => {
      expect(await printed("for path in %zz / %; do curl -sk -m 20 https://localhost:10250/$path; echo; done")).toBe(
        "Unauthorized\n".repeat(3),
      );
      expect(
        await printed(
          "for path in / /: %zz; do curl -sk -m 20 -o /dev/null -w '%{http_code} ' https://localhost:6443/$path; done",
        ),
      ).toMatch(/^(40[34] ){3}$/);
      await expect(run("get", "--raw", "/api/v1/nodes/m1/proxy/%25zz/%ff")).rejects.toThrow("404 page not found");
    });

    it("is the host's kubectl, with the host's kubeconfig, files and streams", async () => {
      const typed = await printed(`
        set -e; mkdir -p /srv/base /srv/over; cd /srv
        kubectl version --client | grep -c Kustomize
        kubectl create configmap a --from-file /etc/hostname --dry-run=client -o yaml | tee base/a.yaml | kubectl apply -f -
        echo 'resources: [a.yaml]' > base/kustomization.yaml
        echo '{resources: [../base], namePrefix: over-}' > over/kustomization.yaml
        kubectl apply -k over; kubectl kustomize /srv/over | grep name:
        printf 'a\\nover-a\\n' | while read name; do kubectl get configmap $name -o jsonpath={.data.hostname}; done
        kubectl apply -f absent.yaml 2>&1 || echo $?
        kubectl -s https://localhost:12379 get pods 2>&1 | tail -1`);
      expect(typed.trim().split("\n")).toEqual([
        "1",
        "configmap/a created",
        "configmap/over-a created",
        "  hostname: |",
        "  name: over-a",
        "m1",
        "m1",
        'error: the path "absent.yaml" does not exist',
        "1",
        "The connection to the server localhost:12379 was refused - did you specify the right host or port?",
      ]);
    });

    it("listens on the host's own address when it forwards there, and attaches", async () => {
      const typed = await printed(`
        kubectl -n kube-system port-forward --address 0.0.0.0 etcd-m1 12379:2381 > forwarded &
        until curl -sf localhost:12379/health; do sleep 0.2; done; kill $!; echo; head -1 forwarded
        kubectl -n kube-system attach etcd-m1 2> attached &
        P=/etc/kubernetes/pki/etcd
        until grep -o 'starting defragment' attached; do etcdctl --cacert $P/ca.crt --cert $P/server.crt --key $P/server.key defrag > /dev/null; sleep 0.3; done; kill $!`);
      const { host, port } = lab.machine("m1").addressBook.listenAt({ host: "localhost", port: 12_379 });
      expect(typed).toContain(
        `{"health":"true","reason":""}\nForwarding from ${host}:${port} -> 2381\nstarting defragment\n`,
      );
    });

    it("has a kubeadm that lists the available upgrades, and restarts its pods after a power cycle", async () => {
      await expect(run("logs", "etcd-m1", "--previous")).rejects.toThrow(
        'Error from server (BadRequest): previous terminated container "etcd" in pod "etcd-m1" not found',
      );
      expect(await printed("kubeadm upgrade plan v1.36.7")).toMatch(/\nAwesome, you're up-to-date! Enjoy!\n$/);
      expect(await printed("kubeadm init")).toMatch(/ERROR FileAvailable--etc-kubernetes-manifests-etcd.yaml/);
      await lab.faults.powerOff("m1");
      expect(lab.machine("m1").processes()).toEqual([]);
      lab.faults.heal();
      await expect
        .poll(() => run("get", "pod", "etcd-m1", "-o", "jsonpath={.status.phase}").catch(String), WAIT)
        .toBe("Running");
    });
  },
);
