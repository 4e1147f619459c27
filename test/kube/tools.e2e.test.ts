/** Runs helm, kustomize and k9s against our API server. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { ApiServer } from "./api-server.ts";
import { realKubectl, realKubectls } from "./real-kubectl.ts";

const tools = process.env["PEER_KUBE_TOOLS"];

describe.skipIf(tools === undefined || realKubectls.length === 0 || process.platform !== "linux")(
  "helm, kustomize and k9s (PEER_KUBE_TOOLS: their directory, as installed from conda-forge; apt-get install kubernetes-client; Linux)",
  { timeout: 180_000 },
  () => {
    const server = new ApiServer(realKubectl);
    const { run, directory } = server;
    const env = {
      PATH: process.env["PATH"],
      HOME: directory,
      KUBECONFIG: join(directory, "config"),
      TERM: "xterm",
      USER: "learner",
    };
    const tool = async (name: string, ...args: string[]): Promise<string> =>
      (await promisify(execFile)(join(tools!, name), args, { env, cwd: directory })).stdout;
    const write = (name: string, text: string): void => {
      mkdirSync(dirname(join(directory, name)), { recursive: true });
      writeFileSync(join(directory, name), text);
    };
    const ready = (name: string): Promise<string> =>
      run("get", "deployment", name, "-o", "jsonpath={.status.readyReplicas}");

    beforeAll(() => server.start(), 120_000);
    afterAll(() => server.close());

    it("helm installs, tests, upgrades, rolls back and uninstalls its sample chart", async () => {
      await tool("helm", "create", "shop");
      expect(await tool("helm", "install", "shop", "./shop", "--wait")).toContain("STATUS: deployed");
      expect(await tool("helm", "test", "shop")).toMatch(/Phase: +Succeeded/);
      await tool("helm", "upgrade", "shop", "./shop", "--set", "replicaCount=2", "--wait");
      expect(await ready("shop")).toBe("2");
      await tool("helm", "rollback", "shop", "1", "--wait");
      expect(await tool("helm", "history", "shop")).toMatch(/\n3\s.*deployed.*Rollback to 1/);
      await tool("helm", "uninstall", "shop", "--wait");
      expect(await run("get", "deployments,secrets", "-o", "name")).toBe("");
    });

    it("kustomize output is applied, and its pods find the ConfigMap with the hash in its name", async () => {
      const web = JSON.parse(
        await run("create", "deployment", "web", "--image=nginx", "--dry-run=client", "-o", "json"),
      ) as {
        spec: { template: { spec: { containers: object[] } } };
      };
      Object.assign(web.spec.template.spec.containers[0]!, { envFrom: [{ configMapRef: { name: "settings" } }] });
      write("site/web.json", JSON.stringify(web));
      write(
        "site/kustomization.yaml",
        "resources: [web.json]\nnamePrefix: site-\nconfigMapGenerator: [{name: settings, literals: [colour=blue]}]\n",
      );
      write("site.yaml", await tool("kustomize", "build", "site"));
      onTestFinished(async () => void (await run("delete", "-f", join(directory, "site.yaml"))));
      expect(await run("apply", "-f", join(directory, "site.yaml"))).toMatch(
        /^configmap\/site-settings-\w{10} created\n/,
      );
      await expect.poll(() => ready("site-web"), { timeout: 60_000 }).toBe("1");
    });

    it("k9s shows a pod that is created while it runs", async () => {
      write(".config/k9s/config.yaml", "k9s:\n  skipLatestRevCheck: true\n  refreshRate: 2\n");
      await run("run", "aaaaaaaa", "--image=nginx");
      // k9s needs a terminal, which `script` provides
      const k9s = spawn(
        "script",
        ["-qc", `stty cols 200 rows 40; exec ${join(tools!, "k9s")} --splashless -n default -c pods`, "/dev/null"],
        { env },
      );
      const ended = once(k9s, "close");
      let screen = "";
      k9s.stdout.setEncoding("utf8").on("data", (part: string) => (screen += part));
      try {
        await expect.poll(() => screen, { timeout: 60_000 }).toContain("aaaaaaaa");
        await run("run", "zzzzzzzz", "--image=nginx");
        await expect.poll(() => screen, { timeout: 60_000 }).toContain("zzzzzzzz");
      } finally {
        k9s.kill();
        await ended;
      }
    });
  },
);
