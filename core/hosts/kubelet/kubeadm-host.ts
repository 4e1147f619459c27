/**
 * What a kubeadm host has beside a systemd one's: its container runtime, its kubelet, and the member as a static pod. A lab stops such a
 * member as people do it, by moving its manifest out of the folder that the kubelet watches: a stopped container would be started again
 * at once. It goes to /etc/kubernetes, not to /tmp, which a reboot empties, nor beside itself, where the kubelet reads every file.
 */
import { existsSync, readFileSync, renameSync } from "node:fs";
import { posix } from "node:path";
import type { HostAddressBook } from "../../ground/platform/address-book.ts";
import type { Clock } from "../../ground/platform/clock.ts";
import { type ShellWorld, UnitError } from "../shell/world.ts";
import { dataDirectoryOf, settingsOf, settingsSeenFrom } from "../member/etcd-launch.ts";
import type { HostTree } from "../files/host-tree.ts";
import type { RunningService } from "../units/service-runner.ts";
import { type ContainerHost, LabContainerDesk } from "./container-desk.ts";
import { ContainerRuntime, type RuntimeOptions, type StartInContainer } from "./container-runtime.ts";
import { KUBELET_CONFIG } from "../../programs/kubeadm/files/kubelet.ts";
import { manifestPath } from "../../programs/kubeadm/files/manifests.ts";
import { Packages } from "../shell/packages.ts";
import { Kubelet } from "./kubelet.ts";
import { folderIn, readConfig } from "./settings.ts";
import { type Mount, MountedTree } from "./mounted-tree.ts";
import { probeFrom } from "./probe-call.ts";
import { ManifestError, readManifest, type StaticPod } from "./static-pod.ts";
import { watchFolder } from "./watch-folder.ts";

const ETCD_MANIFEST = manifestPath("etcd");
/** Where the manifest of a member waits that is not to run. */
const PARKED = "/etc/kubernetes/etcd.yaml";
/** How long a start or a stop is waited for. */
const WAIT_MS = 45_000;
const POLL_MS = 50;

export interface KubeadmHostOptions {
  readonly host: ContainerHost;
  readonly tree: HostTree;
  readonly addressBook: HostAddressBook;
  readonly clock: Clock;
  readonly startProgram: StartInContainer;
  readonly onLine: RuntimeOptions["onLine"];
  /** containers are others than they were */
  readonly onChange: () => void;
  readonly memberRuns: () => boolean;
  /** whether a unit of the host does */
  readonly runs: (unit: "kubelet" | "containerd") => boolean;
  readonly world: () => ShellWorld;
}

export class KubeadmHost {
  readonly runtime: ContainerRuntime;
  readonly desk: LabContainerDesk;

  constructor(private readonly options: KubeadmHostOptions) {
    const { tree, clock, host } = options;
    this.runtime = new ContainerRuntime({
      tree,
      clock,
      startProgram: options.startProgram,
      onLine: options.onLine,
      onChange: options.onChange,
    });
    this.desk = new LabContainerDesk(this.runtime, host);
  }

  /** The kubelet as its unit starts it. */
  startKubelet(command: readonly string[], pid: number, write: (line: string) => void): RunningService {
    const { tree, addressBook, clock, host } = this.options;
    return new Kubelet({
      host: host.name,
      address: host.address,
      args: command.slice(1),
      version: new Packages(tree).installed("kubelet").release,
      runtimeRuns: () => this.options.runs("containerd"),
      tree,
      book: addressBook,
      clock,
      runtime: this.runtime,
      watch: watchFolder,
      probe: probeFrom(addressBook),
      write,
      pid,
      containers: this.desk,
      world: this.options.world,
    });
  }

  /** Flags of the member as its manifest has them, with paths as the host sees them; empty where there is none. */
  memberSettings(): ReadonlyMap<string, string> {
    const found = this.member();
    if (found === undefined) return new Map();
    return settingsSeenFrom(settingsOf(found.command.slice(1), found.env, found.tree, "/"), found.tree, this.options.tree);
  }

  /** Where the manifest leads etcd to, as the host sees it. */
  dataDirectory(): string {
    const found = this.member();
    if (found === undefined) return "/var/lib/etcd";
    const { tree } = this.options;
    const inside = dataDirectoryOf(found.command.slice(1), found.env, found.tree, "/");
    return tree.shown(found.tree.real(inside));
  }

  /** @throws UnitError where nobody would see it */
  async stopMember(): Promise<void> {
    const { tree, memberRuns } = this.options;
    const manifest = this.manifest();
    if (existsSync(tree.real(manifest))) {
      this.needsKubelet();
      renameSync(tree.real(manifest), tree.real(PARKED));
    }
    await this.until(() => !memberRuns());
  }

  /** @throws UnitError */
  async startMember(): Promise<void> {
    const { tree, memberRuns } = this.options;
    this.needsKubelet();
    const manifest = this.manifest();
    if (!existsSync(tree.real(manifest))) {
      if (!existsSync(tree.real(PARKED))) throw new UnitError(1, `there is neither ${manifest} nor ${PARKED} on this host`);
      renameSync(tree.real(PARKED), tree.real(manifest));
    }
    await this.until(memberRuns);
  }

  async close(graceMs: number): Promise<void> {
    await this.runtime.close(graceMs);
  }

  /** As when the power goes. */
  async killContainers(): Promise<void> {
    await this.runtime.stopAll(0);
  }

  private needsKubelet(): void {
    if (!this.options.runs("kubelet")) throw new UnitError(1, "kubelet does not run on this host: nobody would see that the manifest was moved");
  }

  private async until(holds: () => boolean): Promise<void> {
    const { clock } = this.options;
    const deadline = clock.monotonic() + WAIT_MS;
    while (!holds() && clock.monotonic() < deadline) await new Promise<void>((resolve) => clock.after(POLL_MS, resolve));
  }

  private manifest(): string {
    const { tree } = this.options;
    let folder = posix.dirname(ETCD_MANIFEST);
    try {
      folder = folderIn(readConfig(readFileSync(tree.real(KUBELET_CONFIG), "utf8"))) || folder;
    } catch {
      // a kubelet without a configuration does not start, which its journal says
    }
    return `${folder}/${posix.basename(ETCD_MANIFEST)}`;
  }

  private member(): { readonly command: readonly string[]; readonly env: Readonly<Record<string, string>>; readonly tree: MountedTree } | undefined {
    const { tree, host } = this.options;
    const file = [this.manifest(), PARKED].find((one) => existsSync(tree.real(one)));
    if (file === undefined) return undefined;
    let pod: StaticPod;
    try {
      pod = readManifest(readFileSync(tree.real(file), "utf8"), file, host.name);
    } catch (error) {
      // the kubelet says what is wrong with it
      if (error instanceof ManifestError) return undefined;
      throw error;
    }
    const spec = pod.containers.find((one) => one.command[0]?.split("/").at(-1) === "etcd");
    if (spec === undefined) return undefined;
    const mounts = spec.mounts.flatMap(({ volume, path, subPath }): Mount[] => {
      const from = pod.volumes.find((one) => one.name === volume)?.hostPath?.path;
      return from === undefined ? [] : [{ path, real: tree.real(posix.join(from, subPath)) }];
    });
    // what is not mounted lies in the container's own layer, which is nowhere yet
    return { command: spec.command, env: spec.env, tree: new MountedTree(tree.real("/run/containerd/none"), mounts, tree) };
  }
}
