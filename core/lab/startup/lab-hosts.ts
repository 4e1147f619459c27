/**
 * Creates a lab's hosts with their files, certificates and units, at the lab's current addresses. Nothing is started.
 */
import { INSTALLED_RELEASES } from "../../base/platform/kubernetes-versions.ts";
import { realpathSync } from "node:fs";
import { join } from "node:path";
import { configureNetwork } from "../../hosts/kubelet/pod-network.ts";
import { type HostAddress, hostAddresses, namesOf } from "../../hosts/addresses.ts";
import { KubernetesPki } from "../../hosts/apiserver/kubernetes-pki.ts";
import { endpointOn, virtualEndpoint } from "../../hosts/apiserver/load-balancer.ts";
import type { UnansweredRequest } from "../../hosts/control-plane/socket-owners.ts";
import type { HostTree } from "../../hosts/files/host-tree.ts";
import type { HostPlan } from "../../hosts/host-files.ts";
import {
  provisionKeepalived,
  provisionKubeconfigs,
  provisionKubelet,
  provisionLoadBalancer,
  provisionManifests,
} from "../../hosts/kubelet/kubelet-files.ts";
import { Subnet } from "../../hosts/network/subnet.ts";
import { type HostPki, SimulatedHost } from "../../hosts/simulated-host.ts";
import { LabPki } from "../../hosts/member/lab-pki.ts";
import type { SpawnMember } from "../../hosts/member/member-process.ts";
import type { HostFiles, ShellWorld } from "../../userland/world.ts";
import type { Clock } from "../../base/platform/clock.ts";
import { AddressRegister, REGISTER_FILE } from "../../base/platform/node/address-register.ts";
import { statAt, unlessPathConflict } from "../../base/platform/node/path-conflicts.ts";
import { RouteTable } from "../../base/platform/route-table.ts";
import type { ApiserverMessage } from "../../base/probe/apiserver-channel.ts";
import type { MemberMessage } from "../../base/probe/channel.ts";
import type { ComponentFact, ReportingComponent } from "../../base/probe/component-channel.ts";
import { hasChange } from "../../base/platform/kubernetes-changes/index.ts";
import { CLUSTER_ADMINS } from "../../programs/kubeadm/configuration.ts";
import { CommandError } from "../../contract/backend.ts";
import type { LabShape } from "../../contract/labs/state.ts";
import type { ProcessState } from "../../contract/members/state.ts";
import type { ReplacedFile } from "../faults/file-faults.ts";
import type { AddressMove } from "../library/address-move.ts";
import { type LabRelease, releasesOf } from "../../hosts/real-etcd/releases.ts";
import type { NetworkSettings } from "../../base/platform/address-book.ts";
import { unconfined } from "../../base/platform/confinement/roots.ts";

export interface HostsOptions {
  /** the lab's directory */
  readonly directory: string;
  readonly shape: LabShape;
  /** number of hosts, from the first, that form the initial cluster; absent: all voters */
  readonly founders?: number;
  readonly plan: readonly HostAddress[];
  /** the addresses are virtual, and exist only in the hosts' address books */
  readonly folded: boolean;
  readonly network?: NetworkSettings;
  /** addresses that the lab has had */
  readonly original: readonly HostAddress[];
  /** the move from the addresses that the lab had when it was last open; undefined for a new lab */
  readonly move: AddressMove | undefined;
  /** files whose originals need the new addresses too */
  readonly replaced: readonly ReplacedFile[];
  /** a kubeadm lab whose lab.json has no `parts`: it lacks the scheduler and controller manager pods */
  readonly lacksParts: boolean;
  readonly clock: Clock;
  readonly etcdProgram: string;
  readonly realEtcd?: readonly LabRelease[];
  readonly kubeApiserverProgram?: string;
  readonly spawnMember: SpawnMember;
  /** for the shells of the hosts, which are opened after they have booted */
  readonly world: () => ShellWorld;
}

/** Receives the hosts' events. */
export interface HostListener {
  word(host: string, word: MemberMessage): void;
  apiserverWord(host: string, word: ApiserverMessage): void;
  componentFact(host: string, component: ReportingComponent, fact: ComponentFact): void;
  unanswered(host: string, request: UnansweredRequest): void;
  changed(host: SimulatedHost): void;
  podsChanged(): void;
  poweredOff(host: string): void;
  processTurned(host: string, state: ProcessState, failure: string): void;
}

export class LabHosts {
  readonly all: readonly SimulatedHost[];
  private readonly listeners: HostListener[] = [];

  constructor(options: HostsOptions) {
    this.all = furnishHosts(options, this.listeners);
  }

  /** Passes on a report that the lab has collected from a real member. */
  report(host: string, word: MemberMessage): void {
    for (const listener of this.listeners) listener.word(host, word);
  }

  listen(listener: HostListener): void {
    this.listeners.push(listener);
  }

  /** @throws CommandError "unknown-host" */
  machine(name: string): SimulatedHost {
    const host = this.all.find((one) => one.name === name);
    if (host === undefined) throw new CommandError("unknown-host", `unknown host ${name}`);
    return host;
  }

  /** Finds a host by any of its names or by its address, as typed by a user. */
  called(name: string): SimulatedHost | undefined {
    return this.all.find((host) => namesOf(host.name).includes(name) || host.address === name);
  }

  /** The name of the host whose member currently has this ID. */
  ofMember(id: string): string | undefined {
    return this.all.find((host) => host.member.id === id)?.name;
  }
}

function furnishHosts(options: HostsOptions, listeners: readonly HostListener[]): readonly SimulatedHost[] {
  const { directory, shape, plan, original, move, clock, etcdProgram, spawnMember, world } = options;
  const rehearsal = shape.rehearsal === true;
  // Only the lab's own API server can be kept from writing.
  const kubeApiserverProgram = rehearsal ? undefined : options.kubeApiserverProgram;
  const now = (): number => clock.now();
  // If the backup has auth enabled, etcd takes the common name as the user.
  const etcd = shape.tls ? LabPki.open(directory, now, shape.flavour, rehearsal ? "root" : undefined) : undefined;
  const kubernetes = new KubernetesPki(directory, now, shape.flavour === "kubeadm");
  const planOf = (own: HostAddress): HostPlan => hostPlan(own, options);
  const furnishKubernetes = (tree: HostTree, own: HostAddress): void => {
    if (shape.empty === true) return;
    const { flavour, spare, worker, member } = planOf(own);
    // where kubeadm does not run, nothing would bind its admin group to a role
    const isBound = flavour === "kubeadm" && !rehearsal;
    const hasOwnBinding = isBound && hasChange(member.kubernetes, "kubeletApiAdminBinding");
    if (worker) kubernetes.furnishWorker(tree);
    else
      kubernetes.furnish(tree, own, etcd, isBound ? CLUSTER_ADMINS : "system:masters", !hasOwnBinding, member.endpoint);
    if (flavour !== "kubeadm") return;
    const role = worker ? "worker" : own.host === plan[0]!.host ? "init" : "control-plane";
    provisionKubeconfigs(tree, member, role, (identity) => kubernetes.accessFor(own, identity), now());
    provisionKubelet(tree, member);
    configureNetwork(tree, "lab");
    if (!spare) provisionManifests(tree, member);
    const { endpoint } = member;
    const controlPlanes = plan.slice(0, shape.voters + shape.learners).map(({ host }) => host);
    const hasKeepalived = shape.virtualIp === true && !spare;
    if (hasKeepalived || own.host === endpoint?.host) provisionLoadBalancer(tree, endpoint!, controlPlanes);
    if (hasKeepalived) provisionKeepalived(tree, endpoint!, controlPlanes.indexOf(own.host));
  };
  const pki: HostPki = {
    etcdFiles: etcd?.paths,
    etcd: (tree, own) => (shape.empty === true || planOf(own).worker ? undefined : etcd?.furnish(tree, own)),
    kubernetes: furnishKubernetes,
  };
  const roots = Object.fromEntries(plan.map(({ host }) => [host, join(realpathSync.native(directory), "hosts", host)]));
  const register = join(realpathSync.native(directory), REGISTER_FILE);
  new AddressRegister(register).create(move !== undefined);
  const routes = join(realpathSync.native(directory), "run", "routes");
  const table = new RouteTable(routes);
  table.reset();
  const subnet = new Subnet(table);
  const hosts = plan.map((own): SimulatedHost => {
    const { zone } = planOf(own);
    const host: SimulatedHost = new SimulatedHost({
      directory,
      own,
      plan: planOf(own),
      isNew: move === undefined,
      pki,
      addresses: {
        ...hostAddresses(own.host, plan, original),
        roots,
        register,
        routes,
        ...(options.network && { network: options.network }),
        folded: options.folded,
        ...(zone !== "" && { zone }),
      },
      subnet,
      clock,
      etcdProgram,
      realEtcd: releasesOf(own.host, options.realEtcd),
      kubeApiserverProgram,
      spawnMember,
      onWord: (word) => listeners.forEach((listener) => listener.word(own.host, word)),
      onApiserverWord: (word) => listeners.forEach((listener) => listener.apiserverWord(own.host, word)),
      onComponentFact: (...report) => listeners.forEach((listener) => listener.componentFact(own.host, ...report)),
      onUnanswered: (request) => listeners.forEach((listener) => listener.unanswered(own.host, request)),
      onChange: () => listeners.forEach((listener) => listener.changed(host)),
      onPodsChange: () => listeners.forEach((listener) => listener.podsChanged()),
      onPowerOff: () => listeners.forEach((listener) => listener.poweredOff(own.host)),
      onProcess: (state, failure) => listeners.forEach((listener) => listener.processTurned(own.host, state, failure)),
      world,
    });
    return host;
  });
  if (options.lacksParts) for (const [at, host] of hosts.entries()) addParts(host.files, planOf(plan[at]!));
  if (move === undefined)
    enable(shape.empty === true ? hosts : hosts.slice(0, options.founders ?? shape.voters), shape);
  else if (!move.isNone) {
    for (const host of hosts) {
      move.apply(host.name, host.files, options.replaced);
      const readdress = (files: HostFiles): void => {
        etcd?.readdress(files, host.address);
        kubernetes.readdress(files, host.address);
      };
      readdress(host.files);
      // The originals are the lab's own files, outside the hosts.
      for (const file of options.replaced) unconfined(() => readdress(withOriginal(host.files, file)));
      host.reload();
    }
  }
  return hosts;
}

/** A host's files as they would be with that original back in place. */
function withOriginal(tree: HostTree, { real, original }: ReplacedFile): HostFiles {
  return {
    root: tree.root,
    shown: (path) => tree.shown(path),
    real: (name, cwd) => (tree.real(name, cwd) === real ? original : tree.real(name, cwd)),
  };
}

/** Adds the pod network and the scheduler and controller manager manifests to a lab whose lab.json has no `parts`. */
function addParts(tree: HostTree, { member }: HostPlan): void {
  unlessPathConflict(() => configureNetwork(tree, "lab"));
  const isControlPlane = ["/etc/kubernetes/manifests", "/etc/kubernetes"].some(
    (directory) => statAt(tree, `${directory}/kube-apiserver.yaml`) !== undefined,
  );
  if (isControlPlane) provisionManifests(tree, member, ["kube-controller-manager", "kube-scheduler"]);
}

function hostPlan(own: HostAddress, { plan, original, shape, founders: count, realEtcd }: HostsOptions): HostPlan {
  const { voters, learners, workers = 0, tls, auth, etcd, flags, flavour, kubernetes } = shape;
  const at = plan.indexOf(own);
  const members = voters + learners;
  const joins = at >= voters && at < members;
  const founders = plan.slice(0, count ?? voters);
  // a learner lists the members that exist when it joins; a host outside the cluster lists only itself
  const cluster = joins ? plan.slice(0, at + 1) : founders.includes(own) ? founders : [own];
  const real = releasesOf(own.host, realEtcd)?.installed.version;
  const release = INSTALLED_RELEASES[shape.kubernetesVersion];
  const endpoint =
    shape.virtualIp === true
      ? virtualEndpoint((original[0] ?? own).address)
      : workers > 0 && endpointOn(plan[members]!.host);
  return {
    all: plan,
    spare: at >= members,
    worker: at >= members && at < members + workers,
    zone: shape.zones?.[at] ?? "",
    auth,
    flavour,
    kubernetes,
    rehearsal: shape.rehearsal === true,
    member: {
      own,
      cluster,
      state: joins ? "existing" : "new",
      tls,
      etcd,
      real,
      kubernetes: release,
      flags,
      learners,
      ...(endpoint !== false && { endpoint }),
    },
  };
}

/** Enables the units that start at boot on the cluster's hosts. */
function enable(hosts: readonly SimulatedHost[], { flavour, kubernetes }: LabShape): void {
  const units = flavour === "kubeadm" ? ["kubelet"] : kubernetes ? ["etcd", "kube-apiserver"] : ["etcd"];
  for (const host of hosts) for (const unit of units) host.services.setEnabled(unit, true);
}
