/** The parts of the health check that use the Kubernetes API. Each deletes the objects that it creates. */
import { randomUUID } from "node:crypto";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { ApiError } from "../../../kubernetes/server/api-error.ts";
import { at, listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { mountsOf } from "../../checks/containers.ts";
import { bad, good, list, type Verdict } from "../../checks/verdict.ts";
import type { Probe, ProbedLab } from "./probe.ts";

/** No task is about this namespace, so no quota or check of a drill applies to it. */
const NAMESPACE = "namespaces/kube-system";
const ACCOUNTS = `/api/v1/${NAMESPACE}/serviceaccounts`;
const DEPLOYMENTS = `/apis/apps/v1/${NAMESPACE}/deployments`;
const COMPONENTS = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];

const newName = (): string => `health-check-${randomUUID().slice(0, 8)}`;
const hasCode = (error: unknown, code: number): boolean => error instanceof ApiError && error.code === code;

/** An earlier try may have succeeded although its response was lost. */
async function create(lab: ProbedLab, host: string, path: string, body: unknown): Promise<void> {
  try {
    await lab.api(host).call("POST", path, { body });
  } catch (error) {
    if (!hasCode(error, 409))
      throw new Error(`a write through the API server on ${host} fails: ${(error as Error).message}`, { cause: error });
  }
}

/** A failure does not count against the learner: the lab is deleted after the attempt. */
async function remove(lab: ProbedLab, path: string): Promise<void> {
  for (const host of lab.controlPlanes) {
    try {
      await lab.api(host).find("DELETE", path);
      return;
    } catch {
      // another API server may respond
    }
  }
}

/** With several control-plane nodes, no request shows that a standby scheduler or controller manager is missing. */
export const controlPlane: Probe = async (lab) => {
  if (!lab.isKubeadm || lab.controlPlanes.length === 0) return undefined;
  return lab.until(async () => {
    const missing: string[] = [];
    for (const host of lab.controlPlanes) {
      if (lab.inspector.unit(host, "kubelet")?.activity !== "active") missing.push(`the kubelet on ${host}`);
      for (const name of COMPONENTS)
        if ((await mountsOf(lab.inspector, host, name)) === undefined) missing.push(`${name} on ${host}`);
    }
    return missing.length === 0
      ? good("every control-plane node runs all of its components")
      : bad(`not running: ${list(missing)}`);
  });
};

async function acceptsToken(lab: ProbedLab, host: string, token: string): Promise<boolean> {
  try {
    await lab.api(host).call("GET", "/api", { as: { token, agent: "quorum-lab:drill" } });
    return true;
  } catch (error) {
    if (hasCode(error, 401)) return false;
    // only an authenticated user is forbidden
    if (hasCode(error, 403)) return true;
    throw error;
  }
}

async function writeAndAuthenticate(lab: ProbedLab, issuer: string, name: string): Promise<Verdict> {
  await create(lab, issuer, ACCOUNTS, { apiVersion: "v1", kind: "ServiceAccount", metadata: { name } });
  const body = { apiVersion: "authentication.k8s.io/v1", kind: "TokenRequest", spec: {} };
  const token = textAt(await lab.api(issuer).call("POST", `${ACCOUNTS}/${name}/token`, { body }), "status.token");
  for (const host of lab.controlPlanes)
    if (!(await acceptsToken(lab, host, token)))
      return bad(
        `the API server on ${host} refuses a service account token from ${issuer}; all control-plane nodes need the same sa.key and sa.pub`,
      );
  return good("every API server accepts writes and service account tokens");
}

export const apiServers: Probe = async (lab) => {
  let verdict: Verdict | undefined;
  for (const host of lab.controlPlanes) {
    const name = newName();
    verdict = await lab.until(() => writeAndAuthenticate(lab, host, name));
    await remove(lab, `${ACCOUNTS}/${name}`);
    if (!verdict.passed) break;
  }
  return verdict;
};

function deploymentOf(name: string): unknown {
  const labels = { app: name };
  const spec = {
    containers: [{ name: "nginx", image: "nginx:1.27" }],
    // many labs have only control-plane nodes
    tolerations: [{ key: "node-role.kubernetes.io/control-plane", operator: "Exists" }],
    terminationGracePeriodSeconds: 0,
  };
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name },
    spec: { replicas: 1, selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  };
}

function podVerdict(pod: unknown): Verdict {
  if (pod === undefined)
    return bad("a new Deployment gets no pod; see the log of kube-controller-manager, and restart it after a restore");
  const [node, phase] = [textAt(pod, "spec.nodeName"), textAt(pod, "status.phase")];
  if (phase === "Running") return good("a new Deployment gets a running pod");
  if (node !== "") return bad(`the pod of a new Deployment stays ${phase} on ${node}; see the kubelet's journal`);
  const why = listAt(pod, "status.conditions").map((condition) => textAt(condition, "message"))[0];
  return bad(`the pod of a new Deployment is not scheduled: ${why || "see the log of kube-scheduler"}`);
}

export const deployment: Probe = async (lab) => {
  const [host] = lab.controlPlanes;
  if (host === undefined) return undefined;
  const name = newName();
  const verdict = await lab.until(async () => {
    await create(lab, host, DEPLOYMENTS, deploymentOf(name));
    const pods = await lab.api(host).call("GET", `/api/v1/${NAMESPACE}/pods?labelSelector=app%3D${name}`);
    return podVerdict(listAt(pods, "items")[0]);
  }, true);
  // the garbage collector deletes the ReplicaSet and the pod
  await remove(lab, `${DEPLOYMENTS}/${name}`);
  return verdict;
};

/** Whether all members run on other files than at the start. Replacing some of them does not change the history. */
function isRestored({ inspector, seenRevision }: ProbedLab): boolean {
  const running = inspector.hosts.filter((host) => inspector.settings(host) !== undefined);
  return (
    seenRevision > 0 &&
    running.every((host) => {
      const starts = inspector.starts(host);
      return !starts.some(({ initial, data }) => initial && data === starts.at(-1)?.data);
    })
  );
}

/** An API server reports an expired revision as the status of the response, or as its only event. */
async function refusesWatch(lab: ProbedLab, host: string): Promise<boolean> {
  const query = `watch=1&resourceVersion=${lab.seenRevision}&timeoutSeconds=1`;
  try {
    const event = await lab.api(host).call<KubeObject | string>("GET", `/api/v1/configmaps?${query}`);
    return at(event, "object.code") === 410;
  } catch (error) {
    if (hasCode(error, 410)) return true;
    throw error;
  }
}

/** @returns the first host whose API server accepts a watch from before a restore; undefined if there is none */
export async function hostWithOldWatch(lab: ProbedLab): Promise<string | undefined> {
  if (!isRestored(lab)) return undefined;
  for (const host of lab.controlPlanes) if (!(await refusesWatch(lab, host))) return host;
  return undefined;
}

export const oldWatch: Probe = async (lab) => {
  if (lab.controlPlanes.length === 0 || !isRestored(lab)) return undefined;
  return lab.until(async () => {
    const host = await hostWithOldWatch(lab);
    return host === undefined
      ? good("a watch from before the restore gets 410 Gone")
      : bad(
          `the API server on ${host} accepts a watch from revision ${lab.seenRevision}, from before the restore, instead of returning 410 Gone; raise the revision before you start it`,
        );
  });
};
