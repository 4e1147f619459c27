/** Finds what is still under way in a lab, and so could make a failing check pass without any further command. */
import type { ClusterInspector } from "../checks/cluster-inspector.ts";
import { apiserverProcesses, type Host } from "./kubernetes-clients.ts";
import { obstacleOf } from "./member-request.ts";

/** A timer that fires later than this is not worth waiting for. */
const TIMER_MS = 120_000;

/** @returns one name for each, which stays the same while it restarts, such as "m1 etcd" */
export async function underWay(hosts: readonly Host[], inspector: ClusterInspector): Promise<string[]> {
  const onHosts = hosts.map(async (host) => {
    if (host.rebooting !== undefined) return [`${host.name} reboot`];
    if (host.off) return [];
    const names = [...member(host), ...units(host, inspector.now()), ...containers(host)];
    if (await isApiserverStarting(host, inspector)) names.push("kube-apiserver");
    return names.map((name) => `${host.name} ${name}`);
  });
  return (await Promise.all(onHosts)).flat();
}

function member(host: Host): string[] {
  const view = host.view();
  const isJoining = view.process === "starting" || (view.process === "running" && obstacleOf(view, "quorum"));
  return isJoining ? ["etcd"] : [];
}

function units(host: Host, now: number): string[] {
  return host.services
    .list()
    .filter(
      ({ activity, timer }) =>
        activity === "activating" || activity === "deactivating" || (timer?.next ?? Infinity) < now + TIMER_MS,
    )
    .map(({ name }) => name.replace(/\.service$/, ""));
}

/** Containers that are stopping, and those that have exited in a pod that the kubelet still runs. */
function containers({ kubeadm }: Host): string[] {
  const all = kubeadm?.runtime.containers ?? [];
  return all
    .filter((one) => one === all.find(({ spec }) => spec.name === one.spec.name))
    .filter(({ end, stopped, sandbox }) => (end === undefined ? stopped : sandbox.ready))
    .map(({ spec }) => spec.name);
}

async function isApiserverStarting(host: Host, inspector: ClusterInspector): Promise<boolean> {
  return apiserverProcesses(host).length > 0 && (await inspector.apiserverProblem(host.name)) !== undefined;
}
