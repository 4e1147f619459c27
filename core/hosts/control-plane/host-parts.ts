/** What runs on a host beside its member, units and static pods alike: seen, stopped and started as people do it. */
import { existsSync, renameSync } from "node:fs";
import { LEADS, type PartName } from "../../lab/contract/parts.ts";
import type { ServiceView } from "../../lab/contract/state.ts";
import { manifestPath } from "../../programs/kubeadm/files/manifests.ts";
import type { HostTree } from "../files/host-tree.ts";
import { UNIT_FOLDER } from "../host-files.ts";
import type { Container, ContainerRuntime } from "../kubelet/container-runtime.ts";
import { UnitError } from "../shell/world.ts";
import type { LoadedUnit, ServiceManager } from "../units/service-manager.ts";

const PODS = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"] as const;
type PodName = (typeof PODS)[number];
/** Units that come with packages and are news all the same, as cron and its like are not. */
const PACKAGED = ["kubelet.service", "haproxy.service"];
const REASON_CHARS = 200;

const parked = (pod: PodName): string => `/etc/kubernetes/${pod}.yaml`;

export class HostParts {
  /** ids of containers that have said that they hold their lease */
  private readonly leaders = new Set<string>();

  /** @param runtime undefined on a host without a kubelet */
  constructor(
    private readonly host: string,
    private readonly tree: HostTree,
    private readonly services: ServiceManager,
    private readonly runtime: ContainerRuntime | undefined,
  ) {}

  views(): ServiceView[] {
    const units = this.services.loaded().filter(({ file, name }) => file.startsWith(`${UNIT_FOLDER}/`) || PACKAGED.includes(name));
    return [...units.map((unit) => this.unitView(unit)), ...PODS.flatMap((pod) => this.podView(pod) ?? [])];
  }

  /** A line of a container's log. @returns whether the views are others now */
  hear(container: string, line: string): boolean {
    const id = line.includes("successfully acquired lease") ? this.newest(container)?.id : undefined;
    if (id !== undefined) this.leaders.add(id);
    return id !== undefined;
  }

  /** It is run from a manifest here, and not by a unit. */
  private isPod(part: PartName): part is PodName {
    return this.runtime !== undefined && (PODS as readonly string[]).includes(part);
  }

  /** A stopped container would be started again at once, so a pod's manifest is moved. @throws UnitError */
  async turn(part: PartName, on: boolean): Promise<void> {
    if (!this.isPod(part)) return on ? this.services.start(part) : this.services.stop(part);
    const [from, to] = on ? [parked(part), manifestPath(part)] : [manifestPath(part), parked(part)];
    if (this.has(to)) return;
    if (!this.has(from)) throw new UnitError(1, `there is neither ${from} nor ${to} on this host`);
    if (this.services.status("kubelet").activity !== "active")
      throw new UnitError(1, "kubelet does not run on this host: nobody would see that the manifest was moved");
    renameSync(this.tree.real(from), this.tree.real(to));
  }

  private unitView({ name, activity, statusText, substate }: LoadedUnit): ServiceView {
    const active = activity === "deactivating" ? "inactive" : activity;
    return { host: this.host, name: name.replace(/\.service$/, ""), active, detail: statusText !== "" ? statusText : substate };
  }

  private podView(name: PodName): ServiceView | undefined {
    if (this.runtime === undefined) return undefined;
    const view = (active: ServiceView["active"], detail: string): ServiceView => ({ host: this.host, name, active, detail, pod: true });
    const last = this.newest(name);
    if (last !== undefined && last.end === undefined) return view("active", this.leaders.has(last.id) ? LEADS : "running");
    if (!this.has(manifestPath(name))) return this.has(parked(name)) ? view("inactive", "its manifest was moved away") : undefined;
    if (last?.end === undefined || last.stopped) return view("inactive", "");
    const said = last.log.read().findLast(({ text }) => text.trim() !== "")?.text ?? "";
    return view("failed", `exit code ${last.end.exitCode}: ${said.replace(/^[IWEF]\d{4} \S+ +\d+ \S+\] /, "").slice(0, REASON_CHARS)}`);
  }

  private newest(name: string): Container | undefined {
    return this.runtime?.containers.find(({ spec }) => spec.name === name);
  }

  private has(path: string): boolean {
    return existsSync(this.tree.real(path));
  }
}
