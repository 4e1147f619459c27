/** Tests `quorum-lab backup serve` as a process, with real kubectl, helm and k9s. */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { parse } from "yaml";
import { FIXTURES, TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { realKubectl, realKubectls } from "../kube/real-kubectl.ts";
import { QUORUM_LAB } from "../shell/quorum-lab.ts";

const tools = process.env["PEER_KUBE_TOOLS"];
const PATIENCE = { timeout: 60_000 };

describe("quorum-lab backup serve", { timeout: 180_000 }, () => {
  const backups = new TestBackups();
  const { directory } = backups;
  const file = backups.fixture("encrypted");
  const env = {
    PATH: process.env["PATH"],
    HOME: directory,
    KUBECONFIG: join(directory, "config"),
    TERM: "xterm",
    USER: "operator",
  };
  const started: { readonly child: ChildProcess; readonly ended: Promise<unknown[]> }[] = [];

  function start(command: string, ...args: string[]) {
    const child = spawn(command, args, { env });
    const running = { child, ended: once(child, "close"), stdout: "", stderr: "" };
    child.stdout.setEncoding("utf8").on("data", (part: string) => (running.stdout += part));
    child.stderr.setEncoding("utf8").on("data", (part: string) => (running.stderr += part));
    started.push(running);
    return running;
  }
  const serve = (...args: string[]) => start(process.execPath, QUORUM_LAB, "backup", "serve", file, ...args);
  const run = async (command: string, line: string): Promise<string> =>
    (await promisify(execFile)(command, line.split(" "), { env })).stdout;

  beforeAll(async () => {
    const server = serve("--kubeconfig", env.KUBECONFIG, "--encryption-config", join(FIXTURES, "encryption.yaml"));
    await vi.waitFor(() => expect(server.stderr).toContain("Serving"), PATIENCE);
  }, 120_000);
  afterAll(async () => {
    for (const { child } of started) child.kill();
    await Promise.all(started.map(({ ended }) => ended));
    backups.close();
  });

  it.each([
    ["YAML", [], parse],
    ["JSON", ["--json"], JSON.parse],
  ])("prints only the kubeconfig on standard output, as %s", async (_, args, read: (text: string) => unknown) => {
    const server = serve(...args);
    await expect.poll(() => server.stderr, PATIENCE).toContain("Serving");
    server.child.kill();
    await server.ended;
    const url = /https:\/\/127\.0\.0\.1:\d+/.exec(server.stderr)![0];
    expect(read(server.stdout)).toMatchObject({ kind: "Config", clusters: [{ cluster: { server: url } }] });
    expect(server.stderr).not.toContain(/[0-9a-f]{64}/.exec(server.stdout)![0]);
  });

  it.each([false, true])("says if the digest was not verified (--verify-digest: %s)", async (verify) => {
    const server = serve(...(verify ? [] : ["--verify-digest=false"]));
    await expect.poll(() => server.stderr, PATIENCE).toContain("Serving");
    server.child.kill();
    await server.ended;
    expect(server.stderr.includes("was not verified")).toBe(!verify);
  });

  it.skipIf(process.platform === "win32")("exits with 0 at Ctrl-C and removes its kubeconfig (signals)", async () => {
    const path = join(directory, "temporary");
    const server = serve("--kubeconfig", path);
    await expect.poll(() => server.stderr, PATIENCE).toContain("Serving");
    expect(existsSync(path)).toBe(true);
    server.child.kill("SIGINT");
    expect(await server.ended).toEqual([0, null]);
    expect([server.stdout, existsSync(path)]).toEqual(["", false]);
  });

  it("exits with 1 rather than overwrite the user's kubeconfig", async () => {
    const path = backups.file("mine");
    expect(await serve("--kubeconfig", path).ended).toEqual([1, null]);
    expect(readFileSync(path, "utf8")).toBe("mine");
  });

  describe.skipIf(realKubectls.length === 0)(realKubectl.name, () => {
    const kubectl = (line: string): Promise<string> => run(realKubectl.program, line);

    it("gets, describes and lists the resources", async () => {
      expect(await kubectl("get all -A --chunk-size 7")).toMatch(/\nshop +deployment.apps\/web +\d\/\d /);
      expect(await kubectl("get db -n shop")).toBe("NAME     ENGINE\norders   postgres\n");
      expect(await kubectl("describe deploy web -n shop")).toMatch(/^Name: +web\n[^]*ScalingReplicaSet/);
      expect(await kubectl("describe node worker-1")).toMatch(/Non-terminated Pods: +\([1-9]\d* in total\)/);
      expect(await kubectl("api-resources")).toMatch(/\ndatabases +db +shop.example.com\/v1 +true +Database\n/);
    });

    it("keeps a watch open", async () => {
      const watch = start(realKubectl.program, "get", "nodes", "-w");
      await expect.poll(() => watch.stdout, PATIENCE).toContain("worker-3");
      await kubectl("get nodes");
      expect([watch.child.exitCode, watch.stderr]).toEqual([null, ""]);
    });

    it("may read, may not write, and needs the token", async () => {
      expect(await kubectl("auth can-i list secrets")).toBe("yes\n");
      await expect(kubectl("auth can-i delete pods")).rejects.toMatchObject({ stdout: "no\n" });
      for (const line of ["delete ns shop", "create configmap new", "logs pg-0 -n shop", "exec pg-0 -n shop -- ls"])
        await expect(kubectl(line)).rejects.toThrow("read-only backup");
      await expect(kubectl("get ns --token wrong")).rejects.toThrow("You must be logged in");
    });
  });

  describe.skipIf(tools === undefined || process.platform !== "linux")("helm and k9s (PEER_KUBE_TOOLS; Linux)", () => {
    it("helm reads its releases", async () => {
      const helm = (line: string): Promise<string> => run(join(tools!, "helm"), line);
      expect(await helm("list -A")).toMatch(/\ndash\s+monitoring\s+3\s.*deployed/);
      expect(await helm("history dash -n monitoring")).toMatch(/\n1\s.*superseded[^]*\n3\s.*deployed/);
      expect(await helm("get values dash -n monitoring --revision 2")).toContain("replicaCount: 2");
    });

    it("k9s shows the pods", async () => {
      mkdirSync(join(directory, ".config/k9s"), { recursive: true });
      writeFileSync(join(directory, ".config/k9s/config.yaml"), "k9s:\n  skipLatestRevCheck: true\n");
      // script gives it a terminal.
      const line = `stty cols 200 rows 40; exec ${join(tools!, "k9s")} --splashless -n shop -c pods`;
      const k9s = start("script", "-qc", line, "/dev/null");
      await expect.poll(() => k9s.stdout, PATIENCE).toContain("pg-0");
    });
  });
});
