/**
 * Runs the upstream kube-apiserver on a lab's members, in place of ours. It must work there, and each server must read
 * the objects that the other stored, field by field.
 *
 *   PEER_KUBE_APISERVER=/path/to/kube-apiserver npm test -- test/kube/kubernetes-own.test.ts
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createLab, type Lab, spawnNodeMember } from "../../core/lab/index.ts";
import type { LabShape } from "../../core/contract/labs/state.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { labPrograms } from "../../core/userland/programs.ts";
import { realKubectl, realKubectls } from "./real-kubectl.ts";
import { run } from "../peers/harness/run.ts";
import { scenario } from "../scenario.ts";

const program = process.env["PEER_KUBE_APISERVER"];
const customType = join(import.meta.dirname, "custom-type.yaml");
const allTypes = join(import.meta.dirname, "all-types.yaml");
const WAIT = { timeout: 180_000, interval: 1000 };

const KINDS = [
  ...[
    "namespaces",
    "configmaps",
    "secrets",
    "serviceaccounts",
    "roles",
    "rolebindings",
    "clusterroles",
    "clusterrolebindings",
    "events",
    "deployments",
    "replicasets",
    "daemonsets",
  ],
  ...[
    "statefulsets",
    "persistentvolumes",
    "persistentvolumeclaims",
    "jobs",
    "cronjobs",
    "services",
    "endpoints",
    "endpointslices",
    "pods",
    "leases",
    "customresourcedefinitions",
  ],
  ...["horizontalpodautoscalers", "ingressclasses", "ingresses", "networkpolicies", "nodes"],
];

interface Stored {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string; readonly resourceVersion: string };
}

describe.skipIf(program === undefined || realKubectls.length === 0)(
  "Kubernetes' own kube-apiserver (PEER_KUBE_APISERVER: its path, from a release of Kubernetes or conda-forge's kubernetes-server; apt-get install kubernetes-client)",
  { timeout: 600_000 },
  () => {
    let directory = "";
    let lab: Lab | undefined;

    /** @param without hosts whose API server is not needed, since each takes seconds of CPU time to start */
    async function open(
      kubeApiserverProgram?: string,
      flavour: LabShape["flavour"] = "systemd",
      without: readonly string[] = [],
    ): Promise<void> {
      await lab?.close();
      // No member is lost on kubeadm's hosts, and each runs three upstream programs.
      const members = flavour === "kubeadm" ? 2 : 3;
      lab = await createLab({
        directory: join(directory, flavour),
        name: "own",
        members,
        shape: {
          voters: members,
          learners: 0,
          spare: 0,
          tls: true,
          auth: false,
          etcd: "3.7",
          flags: "3.6",
          flavour,
          kubernetes: true,
          kubernetesVersion: "1.36",
        },
        version: "0",
        clock: nodeClock,
        spawnMember: spawnNodeMember,
        etcdProgram: process.env["OUR_ETCD"] ?? resolve("dist/bin/etcd"),
        ...(kubeApiserverProgram !== undefined && { kubeApiserverProgram: resolve(kubeApiserverProgram) }),
        programs: labPrograms,
      });
      lab.start();
      for (const host of without) await lab.machine(host).services.stop("kube-apiserver");
      // a service that was stopped stays stopped when the lab is opened again
      if (flavour === "systemd")
        for (const host of ["m2", "m3"])
          if (!without.includes(host)) await lab.machine(host).services.start("kube-apiserver");
      await expect.poll(() => at("m1", "get", "--raw", "/readyz").catch(String), WAIT).toBe("ok");
      expect(await lab.whenFounded(WAIT.timeout)).toBe(true);
    }

    const at = async (host: string, ...args: string[]): Promise<string> => {
      const config = lab!.machine(host).files.real("/etc/kubernetes/admin.conf");
      return (
        await run(realKubectl.program, ["--kubeconfig", config, ...args], { env: { ...process.env, HOME: directory } })
      ).stdout;
    };

    const everything = async (): Promise<Map<string, Stored>> => {
      const { items } = JSON.parse(await at("m1", "get", KINDS.join(","), "-A", "-o", "json")) as {
        readonly items: readonly Stored[];
      };
      return new Map(
        items.map((item) => [`${item.kind} ${item.metadata.namespace ?? ""}/${item.metadata.name}`, item]),
      );
    };

    /** Expects objects with an unchanged resourceVersion to be equal. @returns the kinds that were compared */
    function compare(before: ReadonlyMap<string, Stored>, after: ReadonlyMap<string, Stored>): Set<string> {
      const same = [...before].filter(
        ([name, item]) => after.get(name)?.metadata.resourceVersion === item.metadata.resourceVersion,
      );
      expect(Object.fromEntries(same.map(([name]) => [name, after.get(name)]))).toEqual(Object.fromEntries(same));
      return new Set(same.map(([, { kind }]) => kind));
    }

    beforeAll(() => {
      directory = mkdtempSync(join(tmpdir(), "quorum-lab-own-"));
    });

    afterAll(async () => {
      await lab?.close("discard");
      rmSync(directory, { recursive: true, force: true });
    });

    scenario("shares its stored objects with our API server", 600_000, (step) => {
      step("stores objects in our members, and survives the loss of one", async () => {
        await open(program, "systemd", ["m3"]);
        // as the controller manager does for every namespace
        await at("m1", "create", "namespace", "shop");
        await at("m1", "-n", "shop", "create", "serviceaccount", "default");
        await at("m1", "apply", "-f", customType);
        await at("m1", "wait", "--for=condition=established", "crd/crontabs.stable.example.com", "--timeout=60s");
        expect(await at("m1", "apply", "-f", allTypes)).toContain("deployment.apps/web created");
        expect(await at("m2", "-n", "shop", "get", "configmap", "settings", "-o", "jsonpath={.data.colour}")).toBe(
          "blue",
        );
        await at("m1", "-n", "shop", "patch", "configmap", "settings", "-p", '{"data":{"colour":"green"}}');
        await lab!.machine("m3").services.stop("etcd");
        await at("m2", "-n", "shop", "scale", "deploy/web", "--replicas=3");
        expect(await at("m1", "-n", "shop", "get", "deploy", "web", "-o", "jsonpath={.spec.replicas}")).toBe("3");
        await lab!.machine("m3").services.start("etcd");
      });

      step("our API server reads the objects that it stored", async () => {
        const before = await everything();
        await open();
        const kinds = compare(before, await everything());
        expect([...kinds]).toEqual(
          expect.arrayContaining([
            "ConfigMap",
            "Secret",
            "Role",
            "RoleBinding",
            "ClusterRole",
            "Service",
            "CustomResourceDefinition",
            "Ingress",
            "NetworkPolicy",
          ]),
        );
      });

      step("reads the objects that our API server stored", async () => {
        const file = join(directory, "second.yaml");
        writeFileSync(file, readFileSync(allTypes, "utf8").replaceAll("shop", "market").replaceAll("disk-", "plate-"));
        // the controllers resume once the previous leader's lease has expired
        await expect
          .poll(() => at("m1", "get", "nodes", "--no-headers"), WAIT)
          .toMatch(/m1 +Ready .*\nm2 +Ready .*\nm3 +Ready /);
        await at("m1", "apply", "-f", file);
        for (const what of ["deploy/web", "sts/db", "ds/agent"])
          await at("m1", "-n", "market", "rollout", "status", what, "--timeout=120s");
        const before = await everything();
        await open(program, "systemd", ["m2", "m3"]);
        const kinds = compare(before, await everything());
        expect([...kinds]).toEqual(
          expect.arrayContaining([
            "ConfigMap",
            "Secret",
            "Deployment",
            "ReplicaSet",
            "StatefulSet",
            "DaemonSet",
            "Pod",
            "Service",
            "Job",
            "CronJob",
            "EndpointSlice",
            "Ingress",
          ]),
        );
      });
    });

    it("works on kubeadm's hosts: etcd is on 127.0.0.1, and it authorizes their kubelets", async () => {
      await open(program, "kubeadm");
      await at("m2", "create", "configmap", "settings", "--from-literal=colour=blue");
      expect(await at("m1", "get", "configmap", "settings", "-o", "jsonpath={.data.colour}")).toBe("blue");
      await expect
        .poll(() => at("m1", "get", "nodes", "--no-headers"), WAIT)
        .toMatch(/m1 +Ready +control-plane .*\nm2 +Ready +control-plane /);
      // its scheduler and controller manager are in the same directory, and run as the pods with these names
      await at("m1", "create", "deployment", "web", "--image=nginx");
      await expect
        .poll(() => at("m1", "get", "deployment", "web", "-o", "jsonpath={.status.readyReplicas}"), WAIT)
        .toBe("1");
      await expect
        .poll(() => at("m1", "-n", "kube-system", "logs", "etcd-m2", "--tail=1").catch(String), WAIT)
        .toMatch(/^\{"level"/);
    });
  },
);
