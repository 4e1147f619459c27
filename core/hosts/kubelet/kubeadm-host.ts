/** What a kubeadm host has beside a systemd one's: its container runtime, its kubelet, and the member as a static pod. */
import { readFileSync } from "node:fs";
import { posix } from "node:path";
import type { HostAddressBook } from "../../base/platform/address-book.ts";
import type { Clock } from "../../base/platform/clock.ts";
import { type ShellWorld, UnitError } from "../../userland/world.ts";
import { dataDirectoryOf, settingsOf, settingsSeenFrom } from "../member/etcd-launch.ts";
import type { HostTree } from "../files/host-tree.ts";
import type { RunningService } from "../units/service-runner.ts";
import { type ContainerHost, LabContainerDesk } from "./container-desk.ts";
import { ContainerRuntime, type RuntimeOptions, type StartInContainer } from "./container-runtime.ts";
import { Packages } from "../../userland/packages.ts";
import { Kubelet } from "./kubelet.ts";
import { Manifests } from "./manifests.ts";
import { type Mount, MountedTree } from "./mounted-tree.ts";
import { probeFrom } from "./probe-call.ts";
import { ManifestError, readManifest, type StaticPod } from "./static-pod.ts";
import { watchFolder } from "./watch-folder.ts";
import { decodeYaml } from "../../base/platform/decode-yaml.ts";

/** How long a start or a stop is waited for. */
const WAIT_MS = 45_000;
const POLL_MS = 50;

export interface KubeadmHostOptions {
  readonly host: ContainerHost;
  readonly tree: HostTree;
  readonly addressBook: HostAddressBook;
  readonly clock: Clock;
  /** the host's time of day, for certificates */
  readonly hostTime: () => number;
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
  readonly manifests: Manifests;
  readonly desk: LabContainerDesk;
  private closed = false;

  constructor(private readonly options: KubeadmHostOptions) {
    const { tree, clock, host } = options;
    this.runtime = new ContainerRuntime({
      tree,
      clock,
      startProgram: options.startProgram,
      onLine: options.onLine,
      onChange: options.onChange,
    });
    this.manifests = new Manifests(tree, () => options.runs("kubelet"));
    this.desk = new LabContainerDesk(this.runtime, host, this.manifests);
  }

  /** The kubelet as its unit starts it. */
  startKubelet(command: readonly string[], pid: number, write: (line: string) => void): RunningService {
    const { tree, addressBook, clock, host } = this.options;
    return new Kubelet({
      host: host.hostname.toLowerCase(),
      address: host.address,
      args: command.slice(1),
      version: new Packages(tree).installed("kubelet").release,
      runtimeRuns: () => this.options.runs("containerd"),
      tree,
      book: addressBook,
      clock,
      hostTime: this.options.hostTime,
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
    return settingsSeenFrom(
      settingsOf(found.command.slice(1), found.env, found.tree, "/"),
      found.tree,
      this.options.tree,
    );
  }

  /** Where the manifest leads etcd to, as the host sees it. */
  dataDirectory(): string {
    const found = this.member();
    if (found === undefined) return "/var/lib/etcd";
    const { tree } = this.options;
    const inside = dataDirectoryOf(found.command.slice(1), found.env, found.tree, "/");
    return tree.shown(found.tree.real(inside));
  }

  /** @throws UnitError where nobody would see it, or etcd goes on running */
  async stopMember(): Promise<void> {
    this.manifests.park("etcd");
    await this.until(false, "etcd still runs, though its manifest has left the kubelet's folder");
  }

  /** @throws UnitError */
  async startMember(): Promise<void> {
    this.manifests.bringBack("etcd");
    await this.until(true, "the kubelet has not started etcd");
  }

  /** Its manifest is back in the end, also where etcd outlasts the wait. @throws UnitError */
  async restartMember(): Promise<void> {
    try {
      await this.stopMember();
    } finally {
      this.manifests.bringBack("etcd");
    }
    await this.startMember();
  }

  async close(graceMs: number, spared?: string): Promise<void> {
    this.closed = true;
    await this.runtime.close(graceMs, spared);
  }

  /** The host goes down. @param graceMs 0: as when the power goes */
  async stopContainers(graceMs: number): Promise<void> {
    await this.runtime.stopAll(graceMs);
  }

  private async until(runs: boolean, otherwise: string): Promise<void> {
    const { clock, memberRuns } = this.options;
    const deadline = clock.monotonic() + WAIT_MS;
    // nobody starts it in a lab that closes
    while (memberRuns() !== runs && !(runs && this.closed)) {
      if (clock.monotonic() >= deadline)
        throw new UnitError(1, `after ${WAIT_MS / 1000} s ${otherwise}: see journalctl -u kubelet`);
      await new Promise<void>((resolve) => clock.after(POLL_MS, resolve));
    }
  }

  private member():
    | {
        readonly command: readonly string[];
        readonly env: Readonly<Record<string, string>>;
        readonly tree: MountedTree;
      }
    | undefined {
    const { tree, host } = this.options;
    const file = this.manifests.find("etcd")?.path;
    if (file === undefined) return undefined;
    let pod: StaticPod;
    try {
      pod = readManifest(decodeYaml(readFileSync(tree.real(file))), file, host.hostname.toLowerCase());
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
    return {
      command: spec.command,
      env: spec.env,
      tree: new MountedTree(tree.real("/run/containerd/none"), mounts, tree),
    };
  }
}
