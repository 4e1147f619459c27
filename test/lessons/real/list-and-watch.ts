/** What the lesson on lists and watches says, confirmed on real Kubernetes. */
import { expect, vi } from "vitest";
import { PATIENCE } from "../../backup/real-cluster.ts";
import { type AuditEvent, auditEvents } from "../real-cluster/audit.ts";
import type { RealContext, RealLesson } from "../real-cluster/real-lesson.ts";
import { STEP_MODE } from "../real-cluster/step-mode.ts";

/** The number of past events that the watch cache has sent to new watches of ConfigMaps. */
async function replayedEvents({ run }: RealContext): Promise<number> {
  const metrics = await run("kubectl get --raw /metrics | grep ^apiserver_init_events_total || true");
  return Number(/resource="configmaps"\} (\d+)/.exec(metrics)?.[1] ?? 0);
}

const markAudit = ({ cluster, values }: RealContext): unknown => (values.mark = String(auditEvents(cluster).length));
const sinceMark = ({ cluster, values }: RealContext): AuditEvent[] => auditEvents(cluster).slice(Number(values.mark));

/** What a controller has sent since the mark, without its Events. */
function requestsOf(context: RealContext, controller: string): string[] {
  return sinceMark(context)
    .filter(({ userAgent, objectRef }) => userAgent?.endsWith(`/${controller}`) && objectRef?.resource !== "events")
    .map(({ verb, objectRef }) => [verb, objectRef?.resource, objectRef?.subresource].join(" ").trim());
}

export const real: RealLesson = {
  equivalents: [
    ...STEP_MODE,
    // The step's `ready` restarts the API server.
    ["crictl stop $(crictl ps -q --name kube-apiserver)", ":"],
  ],
  steps: {
    "Start with a list": {
      check: ({ output, values }) => {
        expect(Number(/list has version (\d+)/.exec(output())![1])).toBeGreaterThan(Number(values.tea));
      },
    },
    "Watch from there": {
      check: async ({ output, run, values }) => {
        expect(output()).toMatch(/^MODIFIED coffee costs 4, version \d+\n$/);
        const initial = "kubectl get --raw '/api/v1/configmaps?labelSelector=menu&watch=1&timeoutSeconds=2'";
        expect(await run(`${initial} | jq -r .type`)).toBe("ADDED\nADDED");
        expect(Number(/version (\d+)/.exec(output())![1])).toBeGreaterThan(Number(values.listed));
        // What the step's `after` does, which then changes nothing.
        await run(`kubectl patch configmap tea -p '{"data": {"price": "3"}}'`);
        await vi.waitFor(() => expect(output()).toContain("MODIFIED tea costs 3"), PATIENCE);
      },
    },
    "Lose the connection": {
      ready: async (context) => (context.values.replayed = String(await replayedEvents(context))),
      check: async (evidence) => {
        expect(evidence.output().match(/costs \d/g)).toEqual(["costs 5", "costs 6"]);
        const wanted = Number(evidence.values.replayed) + 2;
        await vi.waitFor(async () => expect(await replayedEvents(evidence)).toBeGreaterThanOrEqual(wanted), PATIENCE);
      },
    },
    "Come back too late": {
      ready: async (context) => {
        markAudit(context);
        await context.cluster.restartApiserver();
        await context.until("kubectl get --raw '/api/v1/configmaps?resourceVersion=0'", /coffee/);
      },
      check: async ({ output, run, values }) => {
        expect(output()).not.toContain("DELETED");
        expect(await run(`./watch.sh ${values.last}`)).toMatch(/^ERROR 410 /);
      },
    },
    "List again": {
      check: async (evidence) => {
        expect(evidence.output()).not.toContain("tea");
        // The controller manager's informers have had the same 410, and list again.
        const isNewList = ({ userAgent, objectRef, verb, requestURI }: AuditEvent): boolean =>
          userAgent?.startsWith("kube-controller-manager/") === true &&
          objectRef?.resource === "deployments" &&
          (verb === "list" || requestURI.includes("sendInitialEvents=true"));
        await vi.waitUntil(() => sinceMark(evidence).some(isNewList), PATIENCE);
      },
    },
    "A controller with an old cache": {
      ready: markAudit,
      check: async ({ ended, run }) => {
        expect(await ended()).toBe(0);
        expect(await run("kubectl get deployments,replicasets -l app=web -o jsonpath={..spec.replicas}")).toBe("2 1");
      },
    },
    // Real events cannot be delivered one by one. The audit log shows who wrote what, and that nobody read.
    "Deliver the event": {
      check: async (evidence) => {
        await vi.waitFor(() => {
          expect(requestsOf(evidence, "deployment-controller")).toContain("update replicasets");
          expect(requestsOf(evidence, "replicaset-controller")).toContain("create pods");
        }, PATIENCE);
        const requests = requestsOf(evidence, "deployment-controller");
        expect(requests.filter((request) => /^(get|list) |pods/.test(request))).toEqual([]);
        expect(requestsOf(evidence, "replicaset-controller").filter((one) => one.startsWith("list"))).toEqual([]);
      },
    },
  },
  cleanup: `
    kubectl delete --ignore-not-found configmap/coffee configmap/tea serviceaccount/waiter deployment/web
    kubectl delete replicasets,pods,events --all --force`,
};
