/** A host's options, and the setup of its files when the lab is created or opened. */
import { join } from "node:path";
import type { Clock } from "../base/platform/clock.ts";
import type { Owners } from "../base/platform/permissions/owners.ts";
import type { ApiserverMessage } from "../base/probe/apiserver-channel.ts";
import type { HostAddresses, MemberMessage } from "../base/probe/channel.ts";
import type { ComponentFact, ReportingComponent } from "../base/probe/component-channel.ts";
import type { ProcessState } from "../contract/members/state.ts";
import type { EtcdFiles, ShellWorld } from "../userland/world.ts";
import type { HostAddress } from "./addresses.ts";
import type { UnansweredRequest } from "./control-plane/socket-owners.ts";
import { openOwners } from "./files/host-owners.ts";
import type { HostTree } from "./files/host-tree.ts";
import { provisionHost, type HostPlan } from "./host-files.ts";
import { migrateHost } from "./host-migration.ts";
import { provisionContainerd, provisionZoneLabel } from "./kubelet/kubelet-files.ts";
import type { SpawnMember } from "./member/member-process.ts";
import type { Subnet } from "./network/subnet.ts";
import type { HostReleases } from "./real-etcd/releases.ts";

export interface SimulatedHostOptions {
  /** the lab directory */
  readonly directory: string;
  readonly own: HostAddress;
  readonly plan: HostPlan;
  /** The host was just created and needs certificates. */
  readonly isNew: boolean;
  readonly pki: HostPki;
  readonly addresses: HostAddresses;
  readonly subnet: Subnet;
  readonly clock: Clock;
  readonly etcdProgram: string;
  /** The user's own etcd, etcdctl and etcdutl, which replace the built-in ones on this host. */
  readonly realEtcd?: HostReleases | undefined;
  /** Replaces the lab's own kube-apiserver, which is in the directory of `etcdProgram`. */
  readonly kubeApiserverProgram: string | undefined;
  readonly spawnMember: SpawnMember;
  /** Called with each message on the member's control channel. */
  readonly onWord: (word: MemberMessage) => void;
  /** Called with each message on the control channel of the host's kube-apiserver. */
  readonly onApiserverWord: (word: ApiserverMessage) => void;
  /** Called with each report of a component that runs in the lab process. */
  readonly onComponentFact: (component: ReportingComponent, fact: ComponentFact) => void;
  readonly onUnanswered: (request: UnansweredRequest) => void;
  /** Called when the member's view or a service changes. */
  readonly onChange: () => void;
  /** Called when pods of applications have started or stopped. */
  readonly onPodsChange: () => void;
  /** The host begins to shut down, or loses power. */
  readonly onPowerOff: () => void;
  readonly onProcess: (state: ProcessState, text: string) => void;
  /** The lab as its shells see it. A function, because the world is created after its hosts. */
  readonly world: () => ShellWorld;
}

/** Writes certificates on new hosts. */
export interface HostPki {
  /** The paths of etcd's certificates; undefined in a lab without TLS. */
  readonly etcdFiles: EtcdFiles | undefined;
  etcd(tree: HostTree, host: HostAddress): void;
  kubernetes(tree: HostTree, host: HostAddress): void;
}

/**
 * Migrates a stored host, writes its missing files, and issues the certificates that it needs.
 * @returns the host's file owners, which the caller must close
 */
export function setUpHostFiles(
  tree: HostTree,
  { directory, own, plan, isNew, pki, realEtcd }: SimulatedHostOptions,
): Owners {
  const owners = openOwners(tree, join(directory, "owners", `${own.host}.jsonl`));
  const { needsKubernetesPki } = migrateHost(tree);
  provisionHost(tree, plan, realEtcd?.all);
  if (plan.flavour === "kubeadm") provisionContainerd(tree, plan.member.kubernetes, isNew);
  if (isNew && plan.flavour === "kubeadm" && plan.zone !== "") provisionZoneLabel(tree, plan.zone);
  if (isNew) pki.etcd(tree, own);
  if (isNew || needsKubernetesPki) pki.kubernetes(tree, own);
  return owners;
}
