/** Tests a Kubernetes lab of three control-plane hosts from outside, with a real kubectl and the hosts' kubeconfigs. */
import { execFile } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { createLab, type Lab, spawnNodeMember } from "../../core/lab/index.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { labPrograms } from "../../core/userland/programs.ts";
import { scenario } from "../scenario.ts";
import { realKubectl, realKubectls } from "./real-kubectl.ts";

const etcdProgram = process.env["OUR_ETCD"] ?? resolve("dist/bin/etcd");
const WAIT = { timeout: 120_000, interval: 500 };

function lives(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

describe.skipIf(realKubectls.length === 0 || !existsSync(etcdProgram))(
  "a lab with Kubernetes, by kubectl (apt-get install kubernetes-client; npm run build)",
  { timeout: 240_000 },
  () => {
    const directory = mkdtempSync(join(tmpdir(), "quorum-lab-kube-"));
    const pids = new Set<number>();
    let lab: Lab;
    let blocked: Server | undefined;

    const open = (): Promise<Lab> =>
      createLab({
        directory: join(directory, "lab"),
        name: "kube",
        members: 3,
        shape: {
          voters: 3,
          learners: 0,
          spare: 0,
          tls: true,
          auth: false,
          etcd: "3.7",
          flags: "3.6",
          flavour: "systemd",
          kubernetes: true,
          kubernetesVersion: "1.36",
        },
        version: "0",
        clock: nodeClock,
        spawnMember: spawnNodeMember,
        etcdProgram,
        programs: labPrograms,
      });
    const path = (host: string, name: string): string => lab.machine(host).files.real(name);
    const at = async (host: string, ...args: string[]): Promise<string> => {
      const { stdout } = await promisify(execFile)(
        realKubectl.program,
        ["--kubeconfig", path(host, "/etc/kubernetes/admin.conf"), ...args],
        {
          env: { ...process.env, HOME: directory },
          timeout: 60_000,
        },
      );
      return stdout;
    };
    /** Returns the output, or the error output on failure. */
    const asked = (host: string, ...args: string[]): Promise<string> =>
      at(host, ...args).catch((error: { stderr?: string }) => error.stderr ?? String(error));
    const units = (): string[] => lab.hosts.map((host) => host.services.status("kube-apiserver").activity);
    const apiserverOf = (host: string) =>
      lab
        .machine(host)
        .processes()
        .find((row) => row.command.includes("kube-apiserver"));

    beforeAll(async () => {
      lab = await open();
      lab.start();
    }, 60_000);
    beforeEach(async () => {
      for (const { name } of lab.hosts)
        await expect.poll(() => asked(name, "get", "--raw", "/readyz"), WAIT).toBe("ok");
      await expect.poll(units, WAIT).toEqual(["active", "active", "active"]);
    });
    afterAll(async () => {
      await lab?.close("discard");
      await new Promise((done) => (blocked === undefined ? done(undefined) : blocked.close(done)));
      rmSync(directory, { recursive: true, force: true });
    });

    it("starts an API server on every host, each with its node", async () => {
      expect(units()).toEqual(["active", "active", "active"]);
      await expect
        .poll(() => asked("m3", "get", "nodes", "--no-headers"), WAIT)
        .toMatch(/m1 +Ready .*\nm2 +Ready .*\nm3 +Ready /);
    });

    it("steps the components inside the API servers, and refuses to pause them", async () => {
      const marks: string[] = [];
      const unsubscribe = lab.subscribe(({ changes }) => {
        for (const { verb, resource, path: hops } of changes.flatMap((one) =>
          one.type === "traffic" ? one.marks : [],
        ))
          marks.push(`${verb} ${resource}: ${hops.map(({ name }) => name).join(" ")}`);
      });
      const view = () => lab.snapshot().state.controlPlane!;
      await expect.poll(() => view().embedded, WAIT).toHaveLength(9);
      await expect.poll(() => marks, WAIT).toContain("update leases: kube-scheduler kube-apiserver etcd");
      await expect.poll(() => marks, WAIT).toContain("MODIFIED leases: etcd kube-apiserver kube-controller-manager");
      await expect
        .poll(() => view().leases.find(({ name }) => name === "kube-scheduler")?.holderAt?.name, WAIT)
        .toBe("kube-scheduler");
      await expect(
        lab.execute("fault.component", { host: "m1", part: "kubelet", kind: "component-paused" }),
      ).rejects.toThrow("the kubelet on m1 runs inside the API server's process");
      await lab.execute("controllers.step", { on: true });
      await at("m1", "create", "deployment", "stepped", "--image=nginx", "--replicas=0");
      // in case the leader changed, and the new leader found the Deployment in its cache
      const reconciled = async (): Promise<string[]> => {
        await at("m1", "label", "deployment", "stepped", `at=${Date.now()}`, "--overwrite");
        for (const { id } of view().step.held) await lab.execute("controllers.deliver", { event: id });
        return view().step.delivered.flatMap(({ reconciliations }) =>
          reconciliations.map(({ controller }) => controller),
        );
      };
      await expect.poll(reconciled, WAIT).toContain("deployment-controller");
      await lab.execute("fault.heal", {});
      await at("m1", "delete", "deployment", "stepped");
      unsubscribe();
    });

    it("the host lists the API server's process and port, and its user has the same kubeconfig", () => {
      const row = apiserverOf("m1");
      expect(row).toMatchObject({ user: "root", state: "Ssl", ports: [6443] });
      expect(readFileSync(path("m1", "/root/.kube/config"), "utf8")).toBe(
        readFileSync(path("m1", "/etc/kubernetes/admin.conf"), "utf8"),
      );
      expect(lab.machine("m1").services.status("kube-apiserver").pid).toBe(row!.pid);
    });

    it("is paused and resumed by signals, and restarted by systemd after a kill", async () => {
      const host = lab.machine("m2");
      const { pid } = apiserverOf("m2")!;
      expect(host.signal(pid, "SIGSTOP")).toBe(true);
      expect(apiserverOf("m2")!.state).toBe("Tsl");
      expect(await asked("m2", "get", "ns", "--request-timeout=2s")).toMatch(/timeout|deadline|TLS handshake|refused/i);
      host.signal(pid, "SIGCONT");
      await expect.poll(() => asked("m2", "get", "ns", "default", "-o", "name"), WAIT).toBe("namespace/default\n");
      host.signal(pid, "SIGKILL");
      await expect.poll(() => apiserverOf("m2")?.pid ?? pid, WAIT).not.toBe(pid);
      await expect.poll(() => asked("m2", "get", "ns", "default", "-o", "name"), WAIT).toBe("namespace/default\n");
    });

    scenario("keeps its objects through the loss of a member, and through a move", 240_000, (step) => {
      step("an object written through one host's API server is served by another's", async () => {
        await at("m1", "create", "configmap", "told", "--from-literal=a=1");
        expect(await at("m2", "get", "configmap", "told", "-o", "jsonpath={.data.a}")).toBe("1");
        await at("m2", "create", "deployment", "web", "--image=nginx", "--replicas=2");
        expect(await at("m3", "rollout", "status", "deploy/web", "--timeout=100s")).toContain(
          "successfully rolled out",
        );
      });

      step("an API server whose only member is down fails with the reason, and recovers with it", async () => {
        await lab.machine("m1").services.stop("etcd");
        await expect.poll(() => asked("m1", "get", "--raw", "/readyz"), WAIT).toMatch(/etcd failed|error|unavailable/i);
        expect(units()).toEqual(["active", "active", "active"]);
        expect(await at("m2", "get", "configmap", "told", "-o", "name")).toBe("configmap/told\n");
        await lab.machine("m1").services.start("etcd");
        await expect.poll(() => asked("m1", "get", "--raw", "/readyz"), WAIT).toBe("ok");
        await expect
          .poll(() => asked("m1", "annotate", "configmap", "told", "--overwrite", "back=yes"), WAIT)
          .toContain("annotate");
      });

      step("an API server that knows all members survives the loss of its local one", async () => {
        const { files, services } = lab.machine("m1");
        const unit = files.real("/etc/systemd/system/kube-apiserver.service");
        writeFileSync(
          unit,
          readFileSync(unit, "utf8").replace(
            /--etcd-servers=\S+/,
            "--etcd-servers=https://m1:2379,https://m2:2379,https://m3:2379",
          ),
        );
        services.reload();
        await services.restart("kube-apiserver");
        await services.stop("etcd");
        await expect
          .poll(() => asked("m1", "create", "configmap", "without", "--from-literal=a=1"), WAIT)
          .toMatch(/created|already exists/);
        expect(await at("m2", "get", "configmap", "without", "-o", "name")).toBe("configmap/without\n");
        await services.start("etcd");
      });

      step("stops with the lab, and after a move its certificates and kubeconfigs name the new addresses", async () => {
        for (const host of lab.hosts)
          for (const row of host.processes()) if (/etcd|kube-apiserver/.test(row.command)) pids.add(row.pid);
        const before = lab.machine("m1").address;
        const journals = lab.hosts.map(({ name }) => join(directory, "lab", "journal", `${name}.jsonl`));
        const handOvers = (): number =>
          journals.flatMap((file) => readFileSync(file, "utf8").match(/leadership transfer starting/g) ?? []).length;
        const [servers, handedOver] = [lab.hosts.map(({ name }) => apiserverOf(name)!.pid), handOvers()];
        const closing = lab.close();
        // nothing waits for a stopped process: API servers exit before the first member, and the leader does not transfer
        // leadership
        await expect
          .poll(() => [...pids].some((pid) => !servers.includes(pid) && !lives(pid)), { ...WAIT, interval: 10 })
          .toBe(true);
        expect(servers.filter(lives)).toEqual([]);
        await closing;
        expect(handOvers()).toBe(handedOver);
        expect(journals.some((file) => readFileSync(file, "utf8").includes("closing etcd server"))).toBe(true);
        for (const pid of pids) expect(() => process.kill(pid, 0)).toThrow("ESRCH");
        blocked = createServer();
        await new Promise<void>((done) => blocked!.listen(2379, before, done));
        lab = await open();
        const { address } = lab.machine("m1");
        expect(address).not.toBe(before);
        expect(readFileSync(path("m1", "/etc/kubernetes/admin.conf"), "utf8")).toContain(`server: https://${address}:`);
        expect(lab.machine("m1").services.text("kube-apiserver")).not.toContain(before);
        lab.start();
        await expect
          .poll(() => asked("m1", "get", "configmap", "told", "without", "-o", "name"), WAIT)
          .toBe("configmap/told\nconfigmap/without\n");
      });
    });
  },
);
