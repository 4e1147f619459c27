/** Runs common commands with a real kubectl against our API server on one of our members, and checks the output. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { leaveToNightly } from "../nightly.ts";
import { scenario } from "../scenario.ts";
import { ApiServer } from "./api-server.ts";
import { BUDGETS, COUNTED, GET_BUDGETS } from "./budgets.ts";
import { NEEDS_OUR_MINOR, NO_KUBECTL, OUR_MINOR, realKubectls } from "./real-kubectl.ts";

vi.setConfig({ testTimeout: 180_000 });

const hasOurs = realKubectls.some(({ minor }) => minor === OUR_MINOR);
/** Each poll starts a kubectl, which takes CPU time from the processes that it waits for. */
const WAIT = { timeout: 60_000, interval: 300 };
const customType = join(import.meta.dirname, "custom-type.yaml");
const allTypes = join(import.meta.dirname, "all-types.yaml");

if (realKubectls.length < 2) leaveToNightly("old-kubectl", "an older kubectl");

describe
  .skipIf(realKubectls.length === 0)
  .each((realKubectls.length > 0 ? realKubectls : [NO_KUBECTL]).map((kubectl) => [kubectl.name, kubectl] as const))(
  "%s",
  (_, kubectl) => {
    const { minor } = kubectl;
    const server = new ApiServer(kubectl);
    const { run, refused, follow, etcdctl, both, directory } = server;
    beforeAll(() => server.start());
    afterAll(() => server.close());
    // avoids `wait`: 1.20 has no --for=jsonpath, and its --for=delete fails if the object is already gone
    const comesTo = (value: string, path: string, ...what: string[]): Promise<void> =>
      expect.poll(() => run("-n", "shop", "get", ...what, "-o", `jsonpath={${path}}`), WAIT).toBe(value);
    const file = (name: string, object: object): string => {
      const path = join(directory, `${name}.json`);
      writeFileSync(path, JSON.stringify(object));
      return path;
    };
    // not counted as skipped if another kubectl has that version
    const comparison = minor === OUR_MINOR || !hasOurs ? it.skipIf(minor !== OUR_MINOR) : undefined;

    comparison?.(`our kubectl prints the same as the real one ${NEEDS_OUR_MINOR}`, async () => {
      const lines = [
        ...[
          "get nodes",
          "get nodes -o yaml",
          "get ns,nodes",
          "get all -A",
          "get nodes -o json",
          "get svc kubernetes -o yaml",
          "get pods",
          "get nosuch",
          "get pod nosuch",
          "get",
          "get nodes --frob",
          "frob",
          "delete pods",
        ],
        ...[
          "get nodes -o jsonpath={.items[*].metadata.name}",
          "get ns --sort-by=.metadata.name --show-labels",
          "get ns -o custom-columns=NAME:.metadata.name,STATE:.status.phase",
          "get ns -o name",
          "api-versions",
          "api-resources",
          "config get-contexts",
        ],
        ...[
          "create deployment web --image=nginx --dry-run=client -o yaml",
          "create ns default",
          "create clusterrole c --verb=create --resource=deploy,po,deployments/scale,jobs,ing --dry-run=client -o yaml",
          "create role r --verb=get --resource=pods,* --dry-run=client -o yaml",
          "create role r --verb=get --resource=*.apps --dry-run=client -o yaml",
          "create role r --verb=get --resource=nonsense",
          "create role r --verb=get",
          "create pdb p --selector=app=web,tier=a --min-available=50% --dry-run=client -o yaml",
          "create pdb p --selector=app=web --max-unavailable=1 --dry-run=client -o yaml",
          "create pdb p --selector=app=web",
          "create pdb p --min-available=1",
          "create role r --verb=get --resource=pods,deployments.apps --dry-run=client -o yaml",
          "label node m1 a=b --dry-run=server",
          "apply -f nosuch.yaml",
          "explain deployment.spec.replicas",
          "--context nosuch get pods",
          "--context jane get nodes",
          "top nodes",
        ],
        ...[
          "get cs",
          "create ingress shop --rule=shop.example/api*=web:80,tls=cert --dry-run=client -o yaml",
          "create cm a --from-literal=list=a,b --dry-run=client -o yaml",
          "autoscale node m1 --max=3",
        ],
        ...[
          "create job hello --image=busybox --dry-run=client -o yaml -- echo hi",
          "create cronjob c --image=busybox --schedule=@daily --dry-run=client -o yaml -- date",
          "create job a",
          "run web --image=nginx --port=80 --expose --dry-run=client -o name",
          "run web --image=nginx --expose",
          "create quota q --hard=pods=2,cpu=1 --dry-run=client -o yaml",
          "create priorityclass high --value=10 --dry-run=client -o yaml",
          "events -n kube-public",
          "events --for node/m1 --types=Normal",
          "events --types=odd",
        ],
        ...[
          "describe node m1",
          "describe ns default",
          "describe svc kubernetes",
          "describe endpointslice kubernetes",
          "describe clusterrole view",
          "describe clusterrolebinding cluster-admin",
          "describe lease -n kube-node-lease m1",
          "describe cm kube-root",
        ],
      ];
      for (const line of lines) {
        const [real, own] = await both(line.split(" "));
        expect(`${line}\n${own}`).toBe(`${line}\n${real}`);
      }
    });

    scenario("manages objects of every type, from their creation to their deletion", 180_000, (step) => {
      const stepOfOurMinor = minor === OUR_MINOR ? step : undefined;

      step("applies a file with all types, and again without change", async () => {
        expect(await run("apply", "-f", customType)).toBe(
          "customresourcedefinition.apiextensions.k8s.io/crontabs.stable.example.com created\n",
        );
        await run("wait", "--for=condition=established", "crd/crontabs.stable.example.com", "--timeout=60s");
        const made = (await run("apply", "-f", allTypes)).trimEnd().split("\n");
        expect(made).toHaveLength(readFileSync(allTypes, "utf8").split("\n---\n").length);
        expect(made.filter((line) => !line.endsWith(" created"))).toEqual([]);
        expect(await run("apply", "-f", allTypes)).toContain("deployment.apps/web unchanged");
        expect(await run("-n", "shop", "rollout", "status", "deploy/web")).toContain("successfully rolled out");
        expect(await run("-n", "shop", "get", "pod", "-l", "app=web")).toMatch(
          /NAME +READY +STATUS +RESTARTS +AGE\nweb-\S+ +1\/1 +Running +0 /,
        );
      });

      step("stores the created objects in etcd as Kubernetes does", () => {
        const value = etcdctl("get", "/registry/deployments/shop/web", "--print-value-only");
        expect(value.subarray(0, 4)).toEqual(Buffer.from("k8s\0"));
        expect(etcdctl("get", "/registry/services/specs/shop/web", "--keys-only").toString().trim()).toBe(
          "/registry/services/specs/shop/web",
        );
      });

      step("lists a Service's pod addresses in Endpoints and EndpointSlices", async () => {
        await run("-n", "shop", "rollout", "status", "deploy/web");
        // Other controllers write these, so the end of the rollout does not wait for them.
        await expect
          .poll(() => run("-n", "shop", "get", "endpoints", "web"), WAIT)
          .toMatch(/web +10\.244\.\d+\.\d+:80,10\.244\.\d+\.\d+:80 /);
        await expect
          .poll(() => run("-n", "shop", "get", "endpointslices", "-l", "kubernetes.io/service-name=web"), WAIT)
          .toMatch(/web-\w{5} +IPv4 +80 +10\.244\.\d+\.\d+,10\.244\.\d+\.\d+ /);
        expect(await run("-n", "shop", "describe", "svc", "web")).toMatch(/Endpoints: +10\.244\.\d+\.\d+:80,/);
      });

      step("scales, updates and rolls back", async () => {
        await run("-n", "shop", "scale", "deploy/web", "--replicas=3");
        await run("-n", "shop", "set", "image", "deploy/web", "nginx=nginx:1.26", "--record");
        await run("-n", "shop", "rollout", "status", "deploy/web");
        await run("-n", "shop", "rollout", "undo", "deploy/web");
        await run("-n", "shop", "rollout", "status", "deploy/web");
        expect(await run("-n", "shop", "rollout", "history", "deploy/web")).toMatch(
          /^2 +kubectl\S* set image .*\n3 +<none>$/m,
        );
        expect(
          await run(
            "-n",
            "shop",
            "get",
            "deploy",
            "web",
            "-o",
            "jsonpath={.spec.replicas} {.spec.template.spec.containers[0].image}",
          ),
        ).toBe("3 nginx:1.25");
        expect(await run("-n", "shop", "describe", "deploy", "web")).toContain("ScalingReplicaSet");
      });

      step("creates, updates and deletes the pods of a StatefulSet in order", async () => {
        const pods = (): Promise<string> =>
          run(
            "-n",
            "shop",
            "get",
            "pods",
            "-l",
            "app=db",
            "-o",
            "jsonpath={range .items[*]}{.metadata.name}={.spec.containers[0].image} {end}",
          );
        await run("-n", "shop", "rollout", "status", "sts/db");
        expect(await pods()).toBe("db-0=postgres:17 db-1=postgres:17 ");
        expect(await run("-n", "shop", "get", "pvc")).toMatch(
          /data-db-0 +Bound +disk-0 +1Gi +RWO [^]*data-db-1 +Bound +disk-1 +2Gi +RWO /,
        );
        await run("-n", "shop", "set", "image", "sts/db", "db=postgres:18");
        await run("-n", "shop", "rollout", "status", "sts/db");
        await comesTo("2", ".status.currentReplicas", "sts/db");
        expect(await pods()).toBe("db-0=postgres:18 db-1=postgres:18 ");
        await run("-n", "shop", "scale", "sts/db", "--replicas=1");
        await expect.poll(pods, WAIT).toBe("db-0=postgres:18 ");
        const [real, own] = await both(["-n", "shop", "rollout", "status", "sts/db"]);
        expect(own).toBe(real);
      });

      step("rolls back StatefulSets and DaemonSets", async () => {
        const image = (kind: string): Promise<string> =>
          run("-n", "shop", "get", "pods", "-l", `app=${kind}`, "-o", "jsonpath={.items[*].spec.containers[0].image}");
        expect(await run("-n", "shop", "rollout", "history", "sts/db")).toMatch(/\n1 +<none>\n2 +<none>\n/);
        expect(await run("-n", "shop", "rollout", "history", "sts/db", "--revision=1")).toMatch(/Image:\s+postgres:17/);
        expect(await run("-n", "shop", "rollout", "undo", "sts/db")).toBe("statefulset.apps/db rolled back\n");
        await run("-n", "shop", "rollout", "status", "sts/db");
        expect(await image("db")).toBe("postgres:17");
        expect(await run("-n", "shop", "rollout", "history", "sts/db")).toMatch(/\n2 +<none>\n3 +<none>\n/);
        await run("-n", "shop", "set", "image", "ds/agent", "c=busybox:2");
        await run("-n", "shop", "rollout", "status", "ds/agent");
        expect(await image("agent")).toBe("busybox:2");
        await run("-n", "shop", "rollout", "undo", "ds/agent", "--to-revision=1");
        await run("-n", "shop", "rollout", "status", "ds/agent");
        expect(await image("agent")).toBe("busybox");
      });

      step("runs Jobs to completion, and on a schedule", async () => {
        await run("-n", "shop", "wait", "--for=condition=complete", "job/once", "--timeout=60s");
        expect(await run("-n", "shop", "get", "job", "once")).toMatch(/once +Complete +1\/1 +\d+s /);
        expect(await run("-n", "shop", "get", "pods", "-l", "job-name=once")).toMatch(/once-\w{5} +0\/1 +Completed /);
        expect(await run("-n", "shop", "get", "cronjob")).toMatch(
          /nightly +0 3 \* \* \* +Europe\/Zurich +False +0 +<none> /,
        );
        await run("-n", "shop", "create", "job", "now", minor >= 21 ? "--from=cronjob/nightly" : "--image=busybox"); // 1.20 knows no CronJob of batch/v1
        await run("-n", "shop", "wait", "--for=condition=complete", "job/now", "--timeout=60s");
        await run("-n", "shop", "create", "job", "bad", "--image=busybox", "--", "sh", "-c", "exit 3");
        await run("-n", "shop", "patch", "job", "bad", "-p", '{"spec":{"backoffLimit":0}}');
        await run("-n", "shop", "wait", "--for=condition=failed", "job/bad", "--timeout=60s");
        await expect.poll(() => run("-n", "shop", "describe", "job", "bad"), WAIT).toContain("BackoffLimitExceeded");
        const job = {
          apiVersion: "batch/v1",
          kind: "CronJob",
          metadata: { name: "x", namespace: "shop" },
          spec: {
            schedule: "* * * *",
            jobTemplate: {
              spec: { template: { spec: { restartPolicy: "Never", containers: [{ name: "x", image: "busybox" }] } } },
            },
          },
        };
        expect(await refused("create", "-f", file("timetable", job))).toContain(
          'spec.schedule: Invalid value: "* * * *": expected exactly 5 fields, found 4: [* * * *]',
        );
      });

      step("enforces an autoscaler's bounds, and reports that there are no metrics", async () => {
        await comesTo("2", ".spec.replicas", "rs/lone");
        await run("-n", "shop", "autoscale", "deploy/web", "--max=5", "--cpu-percent=60");
        await run("-n", "shop", "wait", "--for=condition=ScalingActive=false", "hpa/web", "--timeout=60s");
        expect(await run("-n", "shop", "get", "hpa", "web")).toMatch(
          /web +Deployment\/web +cpu: <unknown>\/60% +1 +5 +3 /,
        );
        expect(await run("-n", "shop", "describe", "hpa", "web")).toContain(
          "unable to fetch metrics from resource metrics API: the server could not find the requested resource (get pods.metrics.k8s.io)",
        );
        expect(
          etcdctl("get", "/registry/horizontalpodautoscalers/shop/web", "--print-value-only").toString(),
        ).toContain("autoscaling/v2");
      });

      step("reports the status of the control-plane components", async () => {
        expect(await run("get", "componentstatuses")).toMatch(
          /controller-manager +Healthy +ok +\nscheduler +Healthy +ok +\netcd-0 +Healthy +ok/,
        );
      });

      step("labels, annotates, patches and explains", async () => {
        await run("-n", "shop", "label", "cm", "settings", "tier=front");
        await run("-n", "shop", "annotate", "cm", "settings", "note=x");
        await run("-n", "shop", "patch", "cm", "settings", "-p", '{"data":{"size":"1"}}');
        expect(await run("-n", "shop", "get", "cm", "-l", "tier=front", "-o", "jsonpath={.items[0].data}")).toContain(
          '"size":"1"',
        );
        expect(await run("explain", "deployment.spec.replicas")).toMatch(/FIELD: +replicas/);
        expect(await run("api-resources")).toMatch(/deployments +deploy +apps\/v1 +true +Deployment/);
      });

      step("watches", async () => {
        const seen = follow("-n", "shop", "get", "roles", "-w", "--output-watch-events");
        await expect.poll(seen, WAIT).toMatch(/^EVENT +NAME +CREATED AT\nADDED +reader +\S+\n$/);
        await run("-n", "shop", "create", "role", "writer", "--verb=update", "--resource=pods");
        await run("-n", "shop", "label", "role", "writer", "a=b");
        await run("-n", "shop", "delete", "role", "writer");
        await expect.poll(seen, WAIT).toMatch(/\nADDED +writer +\S+\nMODIFIED +writer +\S+\nDELETED +writer +\S+\n$/);
      });

      step("edits, waits and lists events", async () => {
        await run("-n", "shop", "edit", "cm", "settings");
        expect(await run("-n", "shop", "get", "cm", "settings", "-o", "jsonpath={.data.colour}")).toBe("green");
        expect(await run("-n", "shop", "wait", "--for=condition=Available", "deploy/web", "--timeout=60s")).toBe(
          "deployment.apps/web condition met\n",
        );
        expect(await run("-n", "shop", "get", "events")).toMatch(/Normal +Noted +pod\/single +written by hand/);
        if (minor >= 26)
          expect(await run("-n", "shop", "events")).toMatch(/Normal +Noted +Pod\/single +written by hand/);
      });

      stepOfOurMinor?.("our kubectl describes running objects identically", async () => {
        for (const what of [
          "pod single",
          "pods web",
          "deploy web",
          "rs lone",
          "rc old",
          "ds agent",
          "sts db",
          "job once",
          "job bad",
          "cronjob nightly",
          "pvc data-db-0",
          "pv disk-0",
          "sc slow",
          "csinode spare",
          "csidriver disk.example.com",
          "volumeattachment disk-0-on-spare",
          "csistoragecapacity zone-a",
          "svc web",
          "endpoints outside",
          "cm kube-root",
          "secret token",
          "sa robot",
          "role",
          "rolebinding",
          "hpa lone",
          "ing web",
          "ingressclass front",
          "crd crontabs.stable.example.com",
        ]) {
          const [real, own] = await both(["-n", "shop", "describe", ...what.split(" ")]);
          expect(`${what}\n${own}`).toBe(`${what}\n${real}`);
        }
        for (const line of [
          "history sts/db",
          "history sts/db --revision=3",
          "history ds/agent",
          "history deploy/web --revision=3",
          "history rs/lone",
          "undo ds/agent --to-revision=99",
          "undo sts/db --dry-run=server",
          "undo deploy/web --dry-run=client",
        ]) {
          const [real, own] = await both(["-n", "shop", "rollout", ...line.split(" ")]);
          expect(`${line}\n${own}`).toBe(`${line}\n${real}`);
        }
        for (const line of [
          "create job again --from=cronjob/nightly --dry-run=client -o yaml",
          "logs db-0 --all-containers --prefix",
        ]) {
          const [real, own] = await both(["-n", "shop", ...line.split(" ")]);
          expect(`${line}\n${own}`).toBe(`${line}\n${real}`);
        }
      });

      step("keeps a claim and its volume while a pod uses them", async () => {
        await run("-n", "shop", "delete", "pvc", "data-db-0", "--wait=false");
        expect(await run("-n", "shop", "get", "pvc", "data-db-0")).toMatch(/data-db-0 +Terminating /);
        await run("-n", "shop", "delete", "sts", "db");
        await expect.poll(() => run("-n", "shop", "get", "pvc", "-o", "name"), WAIT).not.toContain("data-db-0");
        await comesTo("Released", ".status.phase", "pv/disk-0");
      });

      step("keeps an object until its finalizer is removed", async () => {
        await run(
          "-n",
          "shop",
          "patch",
          "cm",
          "settings",
          "--type=merge",
          "-p",
          '{"metadata":{"finalizers":["example.com/hold"]}}',
        );
        await run("-n", "shop", "delete", "cm", "settings", "--wait=false");
        expect(
          await run("-n", "shop", "get", "cm", "settings", "-o", "jsonpath={.metadata.deletionTimestamp}"),
        ).toMatch(/^20/);
        await run("-n", "shop", "patch", "cm", "settings", "--type=merge", "-p", '{"metadata":{"finalizers":null}}');
        expect(await refused("-n", "shop", "get", "cm", "settings")).toContain("not found");
      });

      step("serves custom resources with their columns", async () => {
        expect(await run("-n", "shop", "get", "ct")).toMatch(/NAME +SPEC\nnightly +5 4 \* \* \*/);
        expect(
          etcdctl("get", "/registry/stable.example.com/crontabs/shop/nightly", "--print-value-only").toString(),
        ).toMatch(/^\{/);
      });

      step("applies a change of a custom resource", async () => {
        const crontab = (cronSpec: string): string =>
          file("crontab", {
            apiVersion: "stable.example.com/v1",
            kind: "CronTab",
            metadata: { name: "twice" },
            spec: { cronSpec },
          });
        await run("apply", "-f", crontab("1 * * * *"));
        expect(await run("apply", "-f", crontab("2 * * * *"))).toBe("crontab.stable.example.com/twice configured\n");
      });

      stepOfOurMinor?.("counts disruption budgets, and a drain waits for them", async () => {
        await run("create", "-f", BUDGETS);
        await expect.poll(() => run(...GET_BUDGETS), WAIT).toBe(COUNTED);
        const evict = file("eviction", { apiVersion: "policy/v1", kind: "Eviction", metadata: { name: "bare" } });
        expect(
          await refused("create", "--raw", "/api/v1/namespaces/budgets/pods/bare/eviction", "-f", evict),
        ).toContain("more than one PodDisruptionBudget");
        await run("-n", "budgets", "delete", "pdb", "-l", "!kept");
        await run("-n", "budgets", "delete", "pod", "bare");
        const drain = ["drain", "m1", "--pod-selector=app=counted", "--timeout=1s"];
        for (const output of await both(drain)) {
          expect(output).toContain(
            "(will retry after 5s): Cannot evict pod as it would violate the pod's disruption budget.",
          );
          expect(output).toContain("global timeout reached: 1s");
        }
        // only the first pod was evicted, because its replacement cannot be scheduled
        await expect.poll(() => run(...GET_BUDGETS), WAIT).toBe("one-missing 3 2 2 0 InsufficientPods\n");
        await run("uncordon", "m1");
        await expect.poll(() => run(...GET_BUDGETS), WAIT).toBe("one-missing 3 2 3 1 SufficientPods\n");
      });

      step("authorizes users by their roles", async () => {
        expect(await run("auth", "can-i", "list", "pods", "-n", "shop", "--context", "jane")).toBe("yes\n");
        expect(await refused("-n", "shop", "delete", "pod", "single", "--context", "jane")).toContain(
          'pods "single" is forbidden: User "jane" cannot delete resource "pods" in API group "" in the namespace "shop"',
        );
      });

      step("gets Kubernetes' error messages for forbidden requests", async () => {
        expect(await refused("get", "pod", "nobody")).toContain(
          'Error from server (NotFound): pods "nobody" not found',
        );
        expect(await refused("create", "ns", "shop")).toContain(
          'Error from server (AlreadyExists): namespaces "shop" already exists',
        );
        expect(await refused("delete", "ns", "default")).toContain("is forbidden");
        // before 1.25, the client validated by itself, using the server's schema
        const unknown =
          minor >= 25
            ? 'ConfigMap in version "v1" cannot be handled as a ConfigMap: strict decoding error: unknown field "dta"\n'
            : 'ValidationError(ConfigMap): unknown field "dta" in io.k8s.api.core.v1.ConfigMap';
        expect(
          await refused(
            "apply",
            "-f",
            file("misspelt", { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "misspelt" }, dta: {} }),
          ),
        ).toContain(unknown);
        expect(await refused("-n", "shop", "exec", "single", "--", "ls")).toContain(
          "pod single is simulated on node m1: its containers do not run",
        );
      });

      stepOfOurMinor?.(
        "debugs a pod with a simulated container, and explains why port forwarding is unavailable",
        async () => {
          await run(
            "-n",
            "shop",
            "debug",
            "single",
            "--image=busybox",
            "--container=looks",
            "--profile=general",
            "--",
            "sleep",
            "100",
          );
          await comesTo("looks", ".status.ephemeralContainerStatuses[0].name", "pod", "single");
          expect(await refused("-n", "shop", "port-forward", "single", ":80")).toContain(
            "so portforward is not available",
          );
        },
      );

      step("empties a namespace that it deletes", async () => {
        await run("delete", "ns", "shop", "--timeout=60s");
        expect(etcdctl("get", "/registry/pods/shop/", "--prefix", "--keys-only").toString()).toBe("");
      });
    });
  },
);
