/** What the script of `backup undo` checks before it writes, with the real kubectl and a real API server. */
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { seededRandom } from "../../../core/base/platform/random.ts";
import { quote } from "../../../core/base/text/shell-quote.ts";
import { hasRealCluster, needsRealCluster } from "../real-cluster.ts";
import { Application, hasHelm, needsHelm } from "./application.ts";
import { UndoCluster } from "./cluster.ts";
import { ReleaseChanges } from "./release-changes.ts";

const OLD_KUBECTL = process.env["PEER_KUBERNETES_1_32"];

let cluster: UndoCluster;
let count = 0;

/** A new namespace, in which `k` is kubectl. */
async function incident() {
  const ns = `guard-${++count}`;
  const sh = async (script: string) => (await cluster.shell(`k() { kubectl -n ${ns} "$@"; }\n${script}`)).stdout;
  await sh(`kubectl create namespace ${ns}`);
  const file = `${ns}.sh`;
  const plan = async (mistake: string | (() => Promise<unknown>)) => {
    const first = (await cluster.revision()) + 1;
    await (typeof mistake === "string" ? sh(mistake) : mistake());
    const range = `${first}..${await cluster.revision()}`;
    await cluster.copy();
    const { code, stderr } = await cluster.backup("undo", `--change ${range} -n ${ns} --delete-created -o ${file}`);
    expect(code, stderr).toBe(0);
  };
  const run = (args = "", variables = "") => cluster.sh(`${variables} sh ${file} ${args}`);
  const has = async (object: string) => (await sh(`k get ${object} --ignore-not-found -o name`)) !== "";
  /** @returns the variable that makes kubectl a user with that role in the namespace */
  const user = async (binding: string) => {
    const { users, ...config } = JSON.parse(readFileSync(cluster.kubeconfig, "utf8"));
    const as = { ...config, users: [{ ...users[0], user: { ...users[0].user, as: ns } }] };
    writeFileSync(join(cluster.directory, `${ns}.conf`), JSON.stringify(as));
    await sh(`${binding} --user ${ns}`);
    return `KUBECONFIG=${ns}.conf`;
  };
  return { ns, file, sh, plan, run, has, user };
}

describe.skipIf(!hasRealCluster)(`the script of undo (${needsRealCluster})`, { timeout: 300_000 }, () => {
  beforeAll(() => (cluster = new UndoCluster()).start(), 300_000);
  afterAll(() => cluster?.close());

  it.for([
    ["one namespace", "k create rolebinding dev --clusterrole cluster-admin"],
    ["only Secrets", "k create role dev --verb '*' --resource secrets; k create rolebinding dev --role dev"],
  ])("verifies the cluster for a user who has rights in %s", async ([, binding]) => {
    const shop = await incident();
    const user = await shop.user(binding!);
    await shop.sh("for n in a other; do k create secret generic $n; done");
    await shop.plan("k delete secret a");
    await shop.sh(`sed -E '/^cluster /s/[0-9a-f-]{36}/of-another-cluster/g' ${shop.file} > other.sh`);
    const refused = await cluster.sh(`${user} sh other.sh`);
    expect([refused.code, await shop.has("secret a")]).toEqual([1, false]);
    expect(refused.stderr).toContain("this is probably another cluster");
    expect([(await shop.run("", user)).stderr, await shop.has("secret a")]).toEqual(["", true]);
  });

  it("stops for a user who can read nothing, unless that user vouches for the cluster", async () => {
    const shop = await incident();
    const user = await shop.user(
      "k create role dev --verb create --resource secrets; k create rolebinding dev --role dev",
    );
    await shop.sh("k create secret generic a");
    await shop.plan("k delete secret a");
    expect([(await shop.run("", user)).code, await shop.has("secret a")]).toEqual([1, false]);
    expect([(await shop.run("--unverified-cluster", user)).code, await shop.has("secret a")]).toEqual([0, true]);
  });

  it.for([
    ["configmap", "k create configmap new --from-literal a=1", "k set env deployment/later --from configmap/new"],
    ["secret", "k create secret generic new --from-literal a=1", "k set env deployment/later --from secret/new"],
    [
      "secret",
      "k create secret generic new",
      `k patch deployment later -p '{"spec":{"template":{"spec":{"imagePullSecrets":[{"name":"new"}]}}}}'`,
    ],
    ["serviceaccount", "k create serviceaccount new", "k set serviceaccount deployment/later new"],
  ])("keeps a %s that a workload has begun to use since the copy (%#)", async ([type, creation, use]) => {
    const shop = await incident();
    await shop.plan(creation!);
    await shop.sh(`k create deployment new --image new; k create deployment later --image x; ${use}`);
    for (const args of ["--dry-run", ""])
      expect((await shop.run(args)).stderr).toContain("these still use it, so it is kept: Deployment/later\n");
    await shop.sh("k delete deployment later");
    expect([(await shop.run()).code, await shop.has(`${type} new`)]).toEqual([0, false]);
  });

  it("keeps a key that a workload has begun to use since the copy, but not for a workload that it reverts", async () => {
    const shop = await incident();
    await shop.sh(
      "k create configmap m --from-literal a=1; for n in web later; do k create deployment $n --image x; done",
    );
    await shop.plan(`k patch cm m -p '{"data":{"b":"2"}}'; k set env deployment/web --from configmap/m --keys b`);
    await shop.sh("k set env deployment/later --from configmap/m");
    expect((await shop.run("--dry-run")).stderr).toMatch(/still use a key that it would lose.*: Deployment\/later\n/);
    await shop.sh("k set env deployment/later B-");
    expect([(await shop.run()).stderr, await shop.sh("k get cm m -o jsonpath={.data}")]).toEqual(["", '{"a":"1"}']);
  });

  it("removes no key for a user who cannot see whether workloads use it", async () => {
    const shop = await incident();
    const user = await shop.user(
      "k create role dev --verb '*' --resource configmaps; k create rolebinding dev --role dev",
    );
    await shop.sh("k create configmap m --from-literal a=1");
    await shop.plan(`k patch cm m -p '{"data":{"b":"2"}}'`);
    expect((await shop.run("", user)).stderr).toContain("the workloads that may use it cannot be listed");
    expect(await shop.sh("k get cm m -o jsonpath={.data.b}")).toBe("2");
  });

  it("does not point a workload at an object that has been deleted since the copy", async () => {
    const shop = await incident();
    await shop.sh(`for n in good bad; do k create configmap $n --from-literal a=1; done
      k create deployment web --image x; k set env deployment/web --from configmap/good`);
    await shop.plan("k set env deployment/web --from configmap/bad");
    await shop.sh("k delete configmap good");
    expect((await shop.run()).stderr).toMatch(/NOT DONE: it needs configmaps\S*\/good/);
    expect(await shop.sh("k get deployment web -o jsonpath='{.spec..configMapKeyRef.name}'")).toBe("bad");
  });

  it.skipIf(!hasHelm)(`does not mix the records of two installations of a release (${needsHelm})`, async () => {
    const shop = await incident();
    const application = new Application(cluster, shop.ns, "Helm 4");
    const values = new ReleaseChanges(seededRandom(1), application, 30_000).first();
    for (const verb of ["install", "upgrade"] as const) await application.release(values, verb);
    await shop.plan(() => application.uninstall(false));
    await application.release(values, "install");
    expect((await shop.run()).stderr).toContain("Helm has written the release shop since the copy");
    expect(await application.records()).toEqual(["deployed"]);
  });

  it("deletes although kubectl's preferences make deletions interactive", async () => {
    const shop = await incident();
    await shop.plan("k create configmap new");
    const defaults = [{ command: "delete", options: [{ name: "interactive", default: "true" }] }];
    const preferences = { apiVersion: "kubectl.config.k8s.io/v1beta1", kind: "Preference", defaults };
    writeFileSync(join(cluster.directory, "kuberc"), JSON.stringify(preferences));
    expect([(await shop.run("", "KUBERC=kuberc")).stderr, await shop.has("configmap new")]).toEqual(["", false]);
  });

  it.skipIf(OLD_KUBECTL === undefined)(
    "sends no deletion outside the path of the server's URL (PEER_KUBERNETES_1_32)",
    async () => {
      const shop = await incident();
      await shop.plan("k create configmap new");
      const PREFIX = "/k8s/clusters/c-abc";
      const outside: string[] = [];
      const proxy = createServer((request, response) => {
        if (request.url!.startsWith(PREFIX))
          return cluster.forward(request, request.url!.slice(PREFIX.length), response);
        outside.push(request.method!);
        response.end("{}");
      });
      onTestFinished(() => void proxy.close());
      await new Promise<void>((resolve) => proxy.listen(0, "127.0.0.1", resolve));
      const server = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}${PREFIX}`;
      const config = {
        "current-context": "c",
        contexts: [{ name: "c", context: { cluster: "c" } }],
        clusters: [{ name: "c", cluster: { server } }],
      };
      writeFileSync(join(cluster.directory, "proxy.conf"), JSON.stringify(config));
      const old = await shop.run("", `KUBECONFIG=proxy.conf PATH=${quote(OLD_KUBECTL!)}:$PATH`);
      expect(old.stderr).toContain("use kubectl 1.34 or later");
      expect([outside, await shop.has("configmap new")]).toEqual([["GET"], true]);
      expect([(await shop.run("", "KUBECONFIG=proxy.conf")).stderr, await shop.has("configmap new")]).toEqual([
        "",
        false,
      ]);
    },
  );

  it.for(["MINGW64_NT-10.0-26100", "CYGWIN_NT-10.0"])("changes nothing if the system is %s", async (system) => {
    const shop = await incident();
    await shop.sh("k create configmap a");
    await shop.plan("k delete configmap a");
    const { code, stderr } = await cluster.sh(`uname() { echo ${system}; }; . ./${shop.file}`);
    expect([code, stderr, await shop.has("configmap a")]).toEqual([1, expect.stringContaining("Run it in WSL"), false]);
  });
});
