/** What the lesson on the path of a request says, confirmed on real Kubernetes. */
import { expect, vi } from "vitest";
import { PATIENCE } from "../../backup/real-cluster.ts";
import { type AuditEvent, auditEvents } from "../real-cluster/audit.ts";
import type { RealContext, RealLesson } from "../real-cluster/real-lesson.ts";

const CI = "system:serviceaccount:default:ci";
const DECISION = "authorization.k8s.io/decision";

/** @returns the audit event of the learner's request with this number, which is counted from 1 */
function request({ cluster, values }: RealContext, number: number): Promise<AuditEvent> {
  // The policy of before.sh.
  const isLogged = ({ verb, objectRef: object }: AuditEvent): boolean =>
    object?.namespace === "default" &&
    object.subresource === undefined &&
    ["list secrets", "create pods"].includes(`${verb} ${object.resource}`);
  return vi.waitUntil(() => auditEvents(cluster).slice(Number(values.earlier)).filter(isLogged)[number - 1], PATIENCE);
}

export const real: RealLesson = {
  equivalents: [["https://localhost:6443", "$APISERVER"]],
  prepare: ({ cluster, values }) => (values.earlier = String(auditEvents(cluster).length)),
  steps: {
    "A wrong token": {
      check: async (evidence) => {
        expect(evidence.output()).toBe("401\nUnauthorized\n");
        const { user, annotations } = await request(evidence, 1);
        expect([user, annotations?.[DECISION]]).toEqual([{}, undefined]);
      },
    },
    "No token at all": {
      check: async (evidence) => {
        expect(evidence.output()).toMatch(/^403\n/);
        expect(await request(evidence, 2)).toMatchObject({
          user: { username: "system:anonymous" },
          annotations: { [DECISION]: "forbid" },
        });
      },
    },
    "All the way to etcd": {
      check: async (evidence) => {
        const { user, annotations } = await request(evidence, 3);
        expect(user.username).toBe(CI);
        expect(annotations?.["authorization.k8s.io/reason"]).toMatch(
          /RoleBinding "ci-creates-pods.*Role "pod-creator"/,
        );
        const { metadata, spec } = JSON.parse(await evidence.run("kubectl get pod web -o json"));
        expect(metadata.annotations["kubernetes.io/limit-ranger"]).toContain("LimitRanger plugin set");
        expect(spec.containers[0].resources).toEqual({ limits: { memory: "256Mi" }, requests: { memory: "256Mi" } });
        expect(spec.volumes[0].projected.sources[0]).toHaveProperty("serviceAccountToken");
      },
    },
    "More memory": {
      check: async (evidence) => {
        expect(evidence.output()).toContain("memory limit of 256Mi");
        expect((await request(evidence, 4)).responseStatus.code).toBe(422);
        // Without a LimitRange, the same file is valid.
        await evidence.until("kubectl create -f report.yaml -n kube-public --dry-run=server", /^pod\/report created/);
      },
    },
    "The administrator tries": {
      check: async (evidence) => {
        expect(evidence.output()).toContain("requested: requests.memory=256Mi, used: requests.memory=256Mi");
        expect(await request(evidence, 5)).toMatchObject({
          responseStatus: { code: 403 },
          annotations: { [DECISION]: "allow" },
        });
      },
    },
    "A webhook does not answer": {
      check: async (evidence) => {
        const { run } = evidence;
        expect((await request(evidence, 6)).responseStatus.code).toBe(500);
        expect(await run("kubectl get validatingwebhookconfiguration policy -o jsonpath={..failurePolicy}")).toBe(
          "Fail",
        );
        expect(await run("kubectl get pods -o name")).toBe("pod/web");
      },
    },
    "What is left of it?": {
      check: async (evidence) => {
        const { run, until } = evidence;
        await until("kubectl get events", /pod\/web/);
        expect(await run("kubectl get events")).not.toMatch(/report|cache|secret/i);
        expect(await request(evidence, 4)).toMatchObject({ user: { username: CI }, objectRef: { name: "report" } });
        // The rest of the step before, which would have added to the Events: controllers are refused too, until the
        // configuration is deleted.
        await run("kubectl create deployment blocked --image=nginx");
        await until("kubectl get replicasets -o jsonpath={..message}", /failed calling webhook/);
        await run("kubectl delete deployment/blocked validatingwebhookconfiguration/policy");
        await until("kubectl run cache --image=nginx --dry-run=server", /^pod\/cache created/);
      },
    },
  },
  cleanup: `
    kubectl delete --ignore-not-found validatingwebhookconfiguration/policy quota/budget limitrange/defaults \
      serviceaccount/ci role/pod-creator rolebinding/ci-creates-pods deployment/blocked
    until [ -z "$(kubectl get replicasets -o name)" ]; do sleep 0.3; done
    kubectl delete pods,events --all --force
    kubectl config unset users.ci`,
};
