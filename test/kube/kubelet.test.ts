/** The kubelet of a kubeadm host, reached by a real kubectl from outside: logs of static pods, and commands in them. */
import { execFile } from "node:child_process";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createLab, type Lab, spawnNodeMember } from "../../core/lab/index.ts";
import { nodeClock } from "../../core/ground/platform/node/clock.ts";
import { labPrograms } from "../../core/hosts/shell/programs.ts";
import { runScript } from "../../core/hosts/shell/script-runner.ts";
import { CapturingTerminal } from "../../core/hosts/shell/terminal.ts";
import { realKubectls } from "./real-kubectl.ts";

const etcdProgram = process.env["OUR_ETCD"] ?? resolve("dist/bin/etcd");
const WAIT = { timeout: 120_000, interval: 300 };

const kubectl = realKubectls.find(({ minor }) => minor >= 30);

describe.skipIf(kubectl === undefined || !existsSync(etcdProgram))(
  "a kubeadm host's kubelet, by kubectl of 1.30 or newer (apt-get install kubernetes-client; npm run build)",
  { timeout: 240_000 },
  () => {
    const folder = mkdtempSync(join(tmpdir(), "quorum-lab-kubelet-"));
    let lab: Lab;
    const run = async (...args: string[]): Promise<string> => {
      const config = lab.machine("m1").files.real("/etc/kubernetes/admin.conf");
      const answer = promisify(execFile)(kubectl!.program, ["--kubeconfig", config, "-n", "kube-system", ...args], {
        env: { ...process.env, HOME: folder },
        timeout: 60_000,
      });
      answer.child.stdin?.end("typed");
      return (await answer).stdout;
    };

    beforeAll(async () => {
      const shape = { voters: 1, learners: 0, spare: 0, tls: true, auth: false, etcd: "3.6", flags: "3.6", flavour: "kubeadm", kubernetes: true } as const;
      lab = await createLab({
        folder: join(folder, "lab"),
        name: "kubelet",
        members: 1,
        shape,
        version: "0",
        clock: nodeClock,
        spawnMember: spawnNodeMember,
        etcdProgram,
        programs: labPrograms,
      });
      lab.start();
    }, 240_000);
    afterAll(async () => {
      await lab.close("discard");
      rmSync(folder, { recursive: true, force: true });
    }, 60_000);

    it("is a process of the host, which systemd knows", () => {
      const { services } = lab.machine("m1");
      const { pid } = services.status("kubelet");
      expect(lab.machine("m1").processes()).toContainEqual(
        expect.objectContaining({ pid, ports: [10_250], command: expect.stringContaining("/usr/bin/kubelet ") as string }),
      );
      expect(services.status("kubelet").environment).toContain("KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml");
    });

    it("shows of a log what is asked for", async () => {
      await expect.poll(() => run("logs", "etcd-m1", "--tail=1").catch(String), WAIT).toMatch(/^\{"level"/);
      expect((await run("logs", "kube-apiserver-m1", "--tail=2", "--timestamps")).trim().split("\n")).toEqual([
        expect.stringMatching(/^\d{4}-\S*Z \S/),
        expect.stringMatching(/^\d{4}-\S*Z \S/),
      ]);
      await expect(run("logs", "etcd-m1", "--previous")).rejects.toThrow(
        'Error from server (BadRequest): previous terminated container "etcd" in pod "etcd-m1" not found',
      );
    });

    it("runs commands in a container, with their input and their exit codes", async () => {
      const pki = "/etc/kubernetes/pki/etcd";
      const etcdctl = ["etcdctl", "--cacert", `${pki}/ca.crt`, "--cert", `${pki}/server.crt`, "--key", `${pki}/server.key`];
      expect(await run("exec", "-i", "etcd-m1", "--", ...etcdctl, "put", "k")).toBe("OK\n");
      expect(await run("exec", "etcd-m1", "--", ...etcdctl, "get", "k", "--print-value-only")).toBe("typed\n");
      await expect(run("exec", "etcd-m1", "--", "sh", "-c", "exit 3")).rejects.toMatchObject({ code: 3 });
      await expect(run("exec", "etcd-m1", "--", "vi")).rejects.toThrow('exec: "vi": executable file not found in $PATH');
    });

    it("has a kubeadm that knows what there is to upgrade to, and comes back with its pods when its host was switched off", async () => {
      const said = async (line: string): Promise<string> => {
        const terminal = new CapturingTerminal();
        await runScript(line, { world: lab.world, host: lab.world.host("m1")!, terminal }, new AbortController().signal);
        return `${terminal.stdout.toString()}${terminal.stderr.toString()}`;
      };
      expect(await said("kubeadm upgrade plan")).toMatch(/\nAwesome, you're up-to-date! Enjoy!\n$/);
      expect(await said("kubeadm init")).toMatch(/ERROR FileAvailable--etc-kubernetes-manifests-etcd.yaml/);
      await lab.faults.powerOff("m1");
      expect(lab.machine("m1").processes()).toEqual([]);
      lab.faults.heal();
      await expect.poll(() => run("get", "pod", "etcd-m1", "-o", "jsonpath={.status.phase}").catch(String), WAIT).toBe("Running");
    });
  },
);
