/** The components that one host has, and what the links have found so far. */
import { posix } from "node:path";
import type { ChainLink, LinkState } from "../../../../contract/diagnosis/chain.ts";
import type { Platform } from "../../../../contract/diagnosis/platforms.ts";
import type { Cause, Evidence, FixStep } from "../../../../contract/diagnosis/report.ts";
import { textAt } from "../../../../kubernetes/server/objects/kube-object.ts";
import { MANIFESTS } from "../../../procedures/index.ts";
import {
  Component,
  type ComponentName,
  CONTROL_PLANE,
  type Parsed,
  parsedYaml,
  podNameOf,
  titleOf,
} from "./component.ts";
import type { HostFacts, Unit } from "./host-facts.ts";

export const ADMIN_CONF = "/etc/kubernetes/admin.conf";
const DISTRIBUTIONS: readonly (readonly [unit: string, Platform])[] = [
  ["k3s", "k3s"],
  ["k3s-agent", "k3s"],
  ["rke2-server", "rke2"],
  ["rke2-agent", "rke2"],
  ["k0scontroller", "k0s"],
  ["k0sworker", "k0s"],
];

export const LINK_OF: Readonly<Record<ComponentName, ChainLink>> = {
  runtime: "runtime",
  kubelet: "kubelet",
  etcd: "etcd",
  "kube-apiserver": "api-server",
  "kube-controller-manager": "controllers",
  "kube-scheduler": "controllers",
  haproxy: "endpoint",
  keepalived: "endpoint",
  "kube-vip": "endpoint",
};

export interface Finding {
  readonly link: ChainLink;
  /** the ID of its cause */
  readonly id: string;
  /** one or two sentences, without an age, so that they stay true in a collected file */
  readonly summary: string;
  readonly place?: string | undefined;
  readonly evidence: readonly Evidence[];
  readonly fix: readonly FixStep[];
  /** the components whose failure it explains */
  readonly affects?: readonly ComponentName[];
  /** It is in something that those components read only when they start. While they work, it is only a warning. */
  readonly atStart?: true;
  /** The fault is on another host, or may be. It follows the faults of this host. */
  readonly isElsewhere?: true;
  /** for a problem that can put data at risk */
  readonly advice?: Pick<Cause, "members" | "dataAtRisk" | "risk" | "harmless" | "avoid" | "drill">;
}

/** The state of a link that has no finding. */
export interface Outcome {
  readonly state: Exclude<LinkState, "broken">;
  readonly detail: string;
}

export const working = (detail: string): Outcome => ({ state: "working", detail });
export const notChecked = (detail: string): Outcome => ({ state: "not-checked", detail });

/** @returns undefined if the host lacks that link */
export type LinkCheck = (host: ExaminedHost) => Outcome | undefined;

export class ExaminedHost {
  readonly findings: Finding[] = [];
  readonly warnings: string[] = [];
  /** the files of the control plane that the kubelet should read as pods */
  readonly manifests: readonly Parsed[];
  /** the unit of a distribution that runs the whole control plane */
  readonly distribution: { readonly unit: Unit; readonly platform: Platform } | undefined;
  readonly isKubeadm: boolean;
  /** what etcd's logs and data directory show, or those of a distribution */
  loggedCauses: readonly Cause[] = [];
  private readonly components = new Map<ComponentName, Component>();

  constructor(readonly facts: HostFacts) {
    [this.distribution] = DISTRIBUTIONS.flatMap(([name, platform]) => {
      const unit = facts.unit(name);
      return unit !== undefined && isInUse(unit) ? { unit, platform } : [];
    });
    this.addUnit("kubelet", facts.unit("kubelet"));
    const kubelet = this.get("kubelet");
    this.isKubeadm =
      kubelet !== undefined && (facts.has(ADMIN_CONF) || kubelet.files.some(({ file }) => file.includes("kubeadm")));
    const all = facts.seen.lines("manifests").flatMap((path) => facts.file(path) ?? []);
    const own = all.filter(({ file }) => posix.dirname(file) === this.manifestDirectory);
    this.manifests = (own.length > 0 ? own : all).map(parsedYaml);
    const runtimes = ["containerd", "crio", "docker"].flatMap((name) => facts.unit(name) ?? []);
    const usesCrio = kubelet?.setting("container-runtime-endpoint", "containerRuntimeEndpoint")?.includes("crio");
    const preferred = usesCrio ? runtimes.find(({ name }) => name === "crio") : undefined;
    if (kubelet !== undefined) this.addUnit("runtime", preferred ?? runtimes.find(isInUse) ?? runtimes[0]);
    for (const name of [...CONTROL_PLANE, "haproxy", "keepalived", "kube-vip"] as const) this.addComponent(name);
  }

  get manifestDirectory(): string {
    return posix.resolve("/", this.get("kubelet")?.setting("pod-manifest-path", "staticPodPath") ?? MANIFESTS);
  }

  /** kubeadm writes the kubelet's configuration and its kubeconfig when it sets the host up. */
  get isUnused(): boolean {
    const paths = ["config", "kubeconfig"].map((flag) => this.get("kubelet")?.pathOf(flag) ?? "");
    return this.isKubeadm && this.manifests.length === 0 && paths.every((path) => this.facts.lacks(path));
  }

  get platform(): Platform | undefined {
    if (this.distribution !== undefined) return this.distribution.platform;
    if (this.facts.has("/etc/kubernetes/static-pod-resources")) return "openshift";
    if (this.get("etcd")?.unit !== undefined) return "systemd";
    return this.isKubeadm ? "kubeadm" : undefined;
  }

  get(name: ComponentName): Component | undefined {
    return this.components.get(name);
  }

  all(...names: readonly ComponentName[]): Component[] {
    return names.flatMap((name) => this.get(name) ?? []);
  }

  report(finding: Finding): void {
    const { id, place, summary, affects = [], atStart } = finding;
    const affected = this.all(...affects);
    if (atStart && affected.length > 0 && affected.every(({ state, runs }) => state !== "failing" && runs !== false))
      this.warn(`${summary} That will break ${titleOf(affected[0]!.name)} at its next start.`);
    else {
      const at = this.findings.findIndex((other) => other.id === id && other.place === place && place !== undefined);
      if (at < 0) this.findings.push(finding);
      else this.findings[at] = { ...this.findings[at]!, affects: [...(this.findings[at]!.affects ?? []), ...affects] };
    }
  }

  warn(warning: string): void {
    if (!this.warnings.includes(warning)) this.warnings.push(warning);
  }

  /** The outcome of a component whose failure an earlier finding explains. */
  waiting(name: ComponentName): Outcome | undefined {
    const link = this.findings.find(({ affects }) => affects?.includes(name))?.link;
    return link === undefined ? undefined : waitingFor(link);
  }

  /** The outcome of a link that could not be asked. */
  unknown(): Outcome {
    return notChecked(this.facts.isOffline ? "offline" : "no request could be sent");
  }

  private addUnit(name: ComponentName, unit: Unit | undefined): void {
    if (unit !== undefined) this.components.set(name, new Component(this.facts, name, undefined, unit));
  }

  private addComponent(name: ComponentName): void {
    const manifest =
      this.manifests.find(({ file }) => posix.basename(file) === `${name}.yaml`) ??
      this.manifests.find(
        (one) => podNameOf(one) === name && textAt(one.value, "metadata.namespace") === "kube-system",
      );
    const unit = this.facts.unit(name);
    if (manifest !== undefined) this.components.set(name, new Component(this.facts, name, manifest, undefined));
    else if (unit !== undefined && (isInUse(unit) || this.expects(name))) this.addUnit(name, unit);
  }

  /** Whether a unit that is stopped and disabled is still a part of this host. A package is often installed only for its tools. */
  private expects(name: ComponentName): boolean {
    if (name === "haproxy" || name === "keepalived") return true;
    return !this.isKubeadm && (name === "etcd" || this.facts.seen.lines("journal", name).length > 0);
  }
}

export const isInUse = ({ properties }: Unit): boolean =>
  properties["ActiveState"] !== "inactive" || properties["UnitFileState"] === "enabled";

const WAITED_FOR: Readonly<Record<ChainLink, string>> = {
  host: "the host",
  runtime: "the container runtime",
  kubelet: "the kubelet",
  manifests: "the manifests",
  certificates: "the certificates",
  etcd: "etcd",
  "api-server": "the API server",
  controllers: "the controllers",
  endpoint: "the endpoint",
};

export const waitingFor = (link: ChainLink): Outcome => ({ state: "waiting", detail: `for ${WAITED_FOR[link]}` });
