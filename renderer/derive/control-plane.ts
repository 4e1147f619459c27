/** Whether a lab has a Kubernetes control plane, and its most severe problem for the status bar. */
import { isComponent, LEADS, type ComponentName, type ComponentView } from "../../core/contract/components.ts";
import type { LabState } from "../../core/contract/state.ts";
import { text } from "../text/index.ts";

export interface ControlPlaneProblem {
  readonly words: string;
  readonly tone: "warn" | "bad";
}

const ELECTED = ["kube-controller-manager", "kube-scheduler"] as const;
const STATIC_PODS = ["kube-apiserver", ...ELECTED] as const;

/** The API server's unit is installed on every host, so its service alone does not make a Kubernetes lab. */
export const hasControlPlane = ({ controlPlane, services }: LabState): boolean =>
  controlPlane !== undefined || services.some(({ name, pod }) => name === "kube-apiserver" && pod === true);

/** A host with one of these static pods should have all of them, so a pod whose manifest was removed counts as down. */
function withAbsent(parts: readonly ComponentView[]): ComponentView[] {
  const hosts = new Set(
    parts.filter(({ name, pod }) => pod === true && name.startsWith("kube-")).map(({ host }) => host),
  );
  const absent = [...hosts].flatMap((host) =>
    STATIC_PODS.filter((name) => !parts.some((part) => part.host === host && part.name === name)).map(
      (name): ComponentView => ({
        host,
        name,
        active: "inactive",
        detail: "",
        pod: true,
      }),
    ),
  );
  return [...parts, ...absent];
}

/** @returns undefined if every installed component is running without a fault, and no cache is stale */
export function controlPlaneProblem({ services, faults, controlPlane }: LabState): ControlPlaneProblem | undefined {
  const t = text.sentence;
  const parts = withAbsent(services.filter(isComponent));
  const hosts = (name: ComponentName, runs: boolean): string[] =>
    parts.filter((part) => part.name === name && (part.active === "active") === runs).map(({ host }) => host);
  const allDown = (name: ComponentName): boolean => hosts(name, false).length > 0 && hosts(name, true).length === 0;
  // The API server's unit is also installed on hosts that do not run Kubernetes.
  if (!parts.some(({ name, active, pod }) => name === "kube-apiserver" && (pod === true || active !== "inactive")))
    return undefined;
  if (allDown("kube-apiserver")) return { words: t.noApiserver, tone: "bad" };
  if (allDown("haproxy"))
    return { words: t.noBalancer(hosts("haproxy", false), hosts("kube-apiserver", true)), tone: "bad" };
  if (allDown("kube-controller-manager")) return { words: t.noControllers, tone: "bad" };
  if (allDown("kube-scheduler")) return { words: t.noScheduler, tone: "bad" };
  const hindered = faults.findLast(({ kind }) => kind === "component-paused" || kind === "component-isolated");
  if (hindered !== undefined) return { words: t.componentFault(hindered.text), tone: "warn" };
  // Without a known holder, the component may have no leader election, or be a real program that reports none.
  const leaderless = ELECTED.filter(
    (name) =>
      hosts(name, true).length > 0 &&
      controlPlane?.leases.some(({ holderAt }) => holderAt?.name === name) &&
      !parts.some((part) => part.name === name && part.detail === LEADS),
  );
  if (leaderless.length > 0) return { words: t.leaderless(leaderless), tone: "warn" };
  if (faults.some(({ kind }) => kind === "controller-steps")) return { words: t.controllerSteps, tone: "warn" };
  const stale = parts.filter(({ staleCaches }) => staleCaches === true).map(({ host }) => host);
  if (stale.length > 0) return { words: t.staleCaches(stale), tone: "warn" };
  const down = hosts("kube-apiserver", false);
  if (down.length > 0)
    return {
      words: t.apiserverDown(down, hosts("kube-apiserver", true), hosts("haproxy", true).length > 0),
      tone: "warn",
    };
  // As in production, the kubelet fails on a host that has not joined the cluster yet.
  const withoutKubelet = hosts("kubelet", false).filter((host) =>
    parts.some((part) => part.host === host && part.pod === true),
  );
  if (withoutKubelet.length > 0) return { words: t.partDown("kubelet", withoutKubelet), tone: "warn" };
  const spare = ELECTED.find((name) => hosts(name, false).length > 0);
  return spare === undefined ? undefined : { words: t.partDown(spare, hosts(spare, false)), tone: "warn" };
}
