/** What is amiss in the control plane above etcd, for the sentence on top: the worst thing, and what still works. */
import { isPart, type PartName, type PartView } from "../../core/contract/parts.ts";
import type { ServiceView } from "../../core/contract/state.ts";
import { text } from "../text/index.ts";

export interface Trouble {
  readonly words: string;
  readonly tone: "warn" | "bad";
}

const STATIC_PODS = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"] as const;

/** A host that has one of these pods should have all: one whose manifest was moved away is down as well. */
function withAbsent(parts: readonly PartView[]): PartView[] {
  const hosts = new Set(
    parts.filter(({ name, pod }) => pod === true && name.startsWith("kube-")).map(({ host }) => host),
  );
  const absent = [...hosts].flatMap((host) =>
    STATIC_PODS.filter((name) => !parts.some((part) => part.host === host && part.name === name)).map(
      (name): PartView => ({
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

/** @returns undefined where all that is there runs */
export function troubleOf(services: readonly ServiceView[]): Trouble | undefined {
  const t = text.sentence;
  const parts = withAbsent(services.filter(isPart));
  const hosts = (name: PartName, runs: boolean): string[] =>
    parts.filter((part) => part.name === name && (part.active === "active") === runs).map(({ host }) => host);
  const allDown = (name: PartName): boolean => hosts(name, false).length > 0 && hosts(name, true).length === 0;
  // the unit of an API server lies on hosts that nobody has asked for Kubernetes, too
  if (!parts.some(({ name, active, pod }) => name === "kube-apiserver" && (pod === true || active !== "inactive")))
    return undefined;
  if (allDown("kube-apiserver")) return { words: t.noApiserver, tone: "bad" };
  if (allDown("haproxy"))
    return { words: t.noBalancer(hosts("haproxy", false), hosts("kube-apiserver", true)), tone: "bad" };
  if (allDown("kube-controller-manager")) return { words: t.noControllers, tone: "bad" };
  if (allDown("kube-scheduler")) return { words: t.noScheduler, tone: "bad" };
  const down = hosts("kube-apiserver", false);
  if (down.length > 0)
    return {
      words: t.apiserverDown(down, hosts("kube-apiserver", true), hosts("haproxy", true).length > 0),
      tone: "warn",
    };
  // a host that is no node yet has a kubelet that fails, as at work
  const deaf = hosts("kubelet", false).filter((host) => parts.some((part) => part.host === host && part.pod === true));
  if (deaf.length > 0) return { words: t.partDown("kubelet", deaf), tone: "warn" };
  const spare = (["kube-controller-manager", "kube-scheduler"] as const).find((name) => hosts(name, false).length > 0);
  return spare === undefined ? undefined : { words: t.partDown(spare, hosts(spare, false)), tone: "warn" };
}
