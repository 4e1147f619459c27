/**
 * Runs the upstream controller manager and scheduler against our API server, in place of the lab's simplified ones.
 * Everything that they watch, list and write must be served.
 *
 *   PEER_KUBE_APISERVER=/path/to/kube-apiserver npm test -- test/kube/kubernetes-controllers.e2e.test.ts
 */
import { writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { scenario } from "../scenario.ts";
import { freePorts } from "../peers/harness/ports.ts";
import { ApiServer } from "./api-server.ts";
import { BUDGETS, COUNTED, GET_BUDGETS } from "./budgets.ts";
import { realKubectl, realKubectls } from "./real-kubectl.ts";
import { KUBERNETES_VERSION } from "../../core/base/platform/kubernetes-versions.ts";
import { decide } from "../../core/kubernetes/controllers/scheduling/decision.ts";
import type { KubeObject } from "../../core/kubernetes/schema/index.ts";

const apiserver = process.env["PEER_KUBE_APISERVER"];
const WAIT = { timeout: 60_000, interval: 500 };
/** A node that stays registered without a kubelet's heartbeats. */
const NODE = {
  apiVersion: "v1",
  kind: "Node",
  metadata: { name: "n1", labels: { "kubernetes.io/hostname": "n1" } },
  status: {
    allocatable: { cpu: "4", memory: "8Gi", pods: "110" },
    capacity: { cpu: "4", memory: "8Gi", pods: "110" },
    conditions: [{ type: "Ready", status: "True", reason: "KubeletReady" }],
  },
};

describe.skipIf(apiserver === undefined || realKubectls.length === 0)(
  "Kubernetes' own controllers (PEER_KUBE_APISERVER: its path, from a release of Kubernetes or conda-forge's kubernetes-server, with the others beside it; apt-get install kubernetes-client)",
  { timeout: 180_000 },
  () => {
    const server = new ApiServer(realKubectl);
    const { run, etcdctl, directory } = server;
    const inShop = (...what: string[]): Promise<string> => run("-n", "shop", "get", ...what);

    beforeAll(async () => {
      await server.serveUpstreamControllers();
      const [manager, scheduler] = (await freePorts(2)) as [number, number];
      const program = (name: string): string => join(dirname(apiserver!), name);
      server.employ(
        program("kube-controller-manager"),
        "--secure-port",
        String(manager),
        "--root-ca-file",
        "ca.crt",
        "--node-monitor-grace-period",
        "10m",
        "--pvclaimbinder-sync-period",
        "1s",
      );
      server.employ(program("kube-scheduler"), "--secure-port", String(scheduler));
      writeFileSync(join(directory, "node.json"), JSON.stringify(NODE));
      await run("create", "-f", join(directory, "node.json"));
      await run("apply", "-f", join(import.meta.dirname, "custom-type.yaml"));
      await run("wait", "--for=condition=established", "crd/crontabs.stable.example.com", "--timeout=60s");
      // A pod is rejected until the controller manager has created its namespace's service account, and the manager can
      // be slow to start.
      await vi.waitFor(() => run("get", "serviceaccount", "default"), WAIT);
      await run("apply", "-f", join(import.meta.dirname, "all-types.yaml"));
    });
    afterAll(() => server.close());

    it("report why a pod is unschedulable, with the same message as our scheduler", async () => {
      const apart = {
        requiredDuringSchedulingIgnoredDuringExecution: [
          { topologyKey: "kubernetes.io/hostname", labelSelector: { matchLabels: { app: "none" } } },
        ],
      };
      const container = (more: object = {}): object => ({ containers: [{ name: "c", image: "nginx", ...more }] });
      const specs = [
        container({ resources: { requests: { cpu: "5", memory: "9Gi" } } }),
        { ...container(), nodeSelector: { disk: "ssd" } },
        { ...container(), nodeSelector: { disk: "ssd" }, affinity: { podAffinity: apart } },
        { ...container(), affinity: { podAffinity: apart } },
        {
          ...container(),
          topologySpreadConstraints: [
            { maxSkew: 1, topologyKey: "zone", whenUnsatisfiable: "DoNotSchedule", labelSelector: {} },
          ],
        },
      ];
      const items = specs.map((spec, at) => ({
        apiVersion: "v1",
        kind: "Pod",
        metadata: { name: `waits-${at}` },
        spec,
      }));
      writeFileSync(join(directory, "waiting.json"), JSON.stringify({ apiVersion: "v1", kind: "List", items }));
      // a new node is tainted until the controller manager has processed it
      await expect.poll(() => run("get", "node", "n1", "-o", "jsonpath={.spec.taints}"), WAIT).toBe("");
      await run("create", "-f", join(directory, "waiting.json"));
      const nodes = (JSON.parse(await run("get", "nodes", "-o", "json")) as { items: KubeObject[] }).items;
      const places = nodes.map((node) => ({ node, pods: [] }));
      const ours = items.map(
        (pod) => (decide(pod as KubeObject, places, [], KUBERNETES_VERSION) as { why: string }).why,
      );
      await expect
        .poll(() => run("get", "pods", "-o", "jsonpath={range .items[*]}{.status.conditions[0].message}|{end}"), WAIT)
        .toBe(`${ours.join("|")}|`);
    });

    scenario("run the workloads of a namespace, from their creation to its deletion", 180_000, (step) => {
      step("create and schedule the pods of every workload type", async () => {
        const placed = async (): Promise<string[]> =>
          [
            ...new Set(
              (
                await inShop(
                  "pods",
                  "-o",
                  "jsonpath={range .items[*]}{.metadata.ownerReferences[0].kind}/{.spec.nodeName} {end}",
                )
              )
                .trim()
                .split(" "),
            ),
          ].sort();
        await expect
          .poll(placed, WAIT)
          .toEqual(["/n1", "DaemonSet/n1", "Job/n1", "ReplicaSet/n1", "ReplicationController/n1", "StatefulSet/n1"]);
        await expect.poll(() => inShop("pvc", "data-db-0", "-o", "jsonpath={.status.phase}"), WAIT).toBe("Bound");
        await expect.poll(() => inShop("deploy", "web", "-o", "jsonpath={.status.updatedReplicas}"), WAIT).toBe("2");
      });

      step("populate a namespace, and publish a service's endpoints", async () => {
        await expect
          .poll(() => inShop("serviceaccount,configmap", "-o", "name"), WAIT)
          .toMatch(/serviceaccount\/default\n[^]*configmap\/kube-root-ca.crt\n/);
        await expect
          .poll(() => inShop("endpointslices", "-l", "kubernetes.io/service-name=web", "-o", "name"), WAIT)
          .toMatch(/^endpointslice\S*\/web-\w{5}\n$/);
      });

      step("garbage-collect dependents, and the contents of a deleted namespace", async () => {
        const force = ["--force", "--grace-period=0"]; // no kubelet runs to confirm that the pods have terminated
        await run("-n", "shop", "delete", "deploy", "web");
        await expect.poll(() => inShop("rs", "-o", "name"), WAIT).toBe("replicaset.apps/lone\n");
        await run("delete", "namespace", "shop", "--wait=false");
        await expect
          .poll(async () => {
            await run("-n", "shop", "delete", "pods", "--all", ...force);
            return run("get", "namespaces", "-o", "name");
          }, WAIT)
          .not.toContain("shop");
        expect(
          etcdctl("get", "/registry/", "--prefix", "--keys-only")
            .toString()
            .split("\n")
            .filter((key) => key.includes("/shop/")),
        ).toEqual([]);
      });
    });

    it("count disruption budgets as ours do", async () => {
      await run("apply", "-f", BUDGETS);
      const pods = async (): Promise<string[]> =>
        (await run("-n", "budgets", "get", "pods", "-o", "name")).trim().split("\n");
      await expect.poll(pods, WAIT).toHaveLength(4);
      const ready = JSON.stringify({ status: { phase: "Running", conditions: [{ type: "Ready", status: "True" }] } });
      for (const pod of await pods()) await run("-n", "budgets", "patch", pod, "--subresource=status", "-p", ready);
      // on a pod change, the controller syncs only one of its budgets
      let round = 0;
      const counted = async (): Promise<string> => {
        await run("-n", "budgets", "annotate", "pdb", "--all", "--overwrite", `round=${++round}`);
        return run(...GET_BUDGETS);
      };
      await expect.poll(counted, WAIT).toBe(COUNTED);
    });
  },
);
