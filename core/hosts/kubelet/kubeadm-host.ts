/** What a kubeadm host adds to a systemd host: the container runtime, the kubelet, and etcd as a static pod. */
import { posix } from "node:path";
import type { HostAddressBook } from "../../base/platform/address-book.ts";
import type { Clock } from "../../base/platform/clock.ts";
import type { ComponentChannel } from "../../base/probe/component-channel.ts";
import { type ShellWorld, UnitError } from "../../userland/world.ts";
import { dataDirectoryOf, settingsOf, settingsSeenFrom } from "../member/etcd-command.ts";
import type { HostTree } from "../files/host-tree.ts";
import type { RunningService } from "../units/service-runner.ts";
import { RuntimeContainerControl } from "./container-control.ts";
import type { ContainerHost } from "./container-host.ts";
import { ContainerRuntime, type RuntimeOptions, type StartInContainer } from "./container-runtime.ts";
import { Containerd } from "./containerd.ts";
import { Packages } from "../../userland/packages.ts";
import { Kubelet } from "./kubelet.ts";
import { Manifests } from "./manifests.ts";
import { MountedTree } from "./mounted-tree.ts";
import { probeFrom } from "./probe-call.ts";
import { ManifestError, readManifest, type StaticPod } from "./static-pod.ts";
import { watchDirectory } from "./watch-directory.ts";
import type { ApplicationPods } from "./application-pods.ts";
import { decodeYaml } from "../../base/platform/decode-yaml.ts";
import type { Mount } from "../../base/platform/node/follow-links.ts";
import { readFileSync } from "../../base/platform/confinement/fs.ts";

/** How long to wait for a start or a stop. */
const WAIT_MS = 45_000;
const POLL_MS = 50;

export interface KubeadmHostOptions {
  readonly host: ContainerHost;
  readonly tree: HostTree;
  readonly addressBook: HostAddressBook;
  /** of the kubelet */
  readonly channel: ComponentChannel;
  readonly applicationPods: ApplicationPods;
  readonly clock: Clock;
  /** the host's wall clock, for certificates */
  readonly hostTime: () => number;
  readonly startProgram: StartInContainer;
  readonly onLine: RuntimeOptions["onLine"];
  /** Called when containers change. */
  readonly onChange: () => void;
  readonly memberRuns: () => boolean;
  /** the file name of etcd's manifest */
  readonly etcdManifest: () => string;
  /** The kubelet never connects to an API server. */
  readonly standalone: boolean;
  /** Whether that unit is running on the host. */
  readonly runs: (unit: "kubelet" | "containerd") => boolean;
  readonly world: () => ShellWorld;
}

export class KubeadmHost {
  readonly runtime: ContainerRuntime;
  readonly containerd: Containerd;
  readonly manifests: Manifests;
  readonly containers: RuntimeContainerControl;
  private closed = false;

  constructor(private readonly options: KubeadmHostOptions) {
    const { tree, clock, host } = options;
    this.runtime = new ContainerRuntime({
      tree,
      clock,
      startProgram: options.startProgram,
      hasRealEtcd: host.runRealTool !== undefined,
      onLine: options.onLine,
      onChange: options.onChange,
    });
    this.manifests = new Manifests(tree, () => options.runs("kubelet"), options.etcdManifest);
    this.containerd = new Containerd({
      tree,
      clock,
      release: () => host.kubernetesRelease,
      isStarted: () => options.runs("containerd"),
    });
    const daemon = (): Containerd["running"] => this.containerd.running;
    this.containers = new RuntimeContainerControl(this.runtime, host, this.manifests, options.applicationPods, daemon);
  }

  /** Starts the kubelet for its unit. */
  startKubelet(command: readonly string[], pid: number, write: (line: string) => void): RunningService {
    const { tree, addressBook, clock, host } = this.options;
    const { release } = new Packages({ files: tree, kubernetesRelease: host.kubernetesRelease }).installed("kubelet");
    return new Kubelet({
      host: host.hostname.toLowerCase(),
      address: host.address,
      args: command.slice(1),
      version: release,
      hostRelease: host.kubernetesRelease,
      standalone: this.options.standalone,
      tree,
      book: addressBook,
      channel: this.options.channel,
      clock,
      hostTime: this.options.hostTime,
      runtime: this.runtime,
      watch: watchDirectory,
      probe: probeFrom(addressBook, release),
      write,
      pid,
      containers: this.containers,
      applicationPods: this.options.applicationPods,
      world: this.options.world,
    });
  }

  /** The member's flags from its manifest, with host paths; empty if there is no manifest. */
  memberSettings(): ReadonlyMap<string, string> {
    const found = this.member();
    if (found === undefined) return new Map();
    return settingsSeenFrom(
      settingsOf(found.command.slice(1), found.env, found.tree, "/"),
      found.tree,
      this.options.tree,
    );
  }

  /** The data directory in the manifest, as a host path. */
  dataDirectory(): string {
    const found = this.member();
    if (found === undefined) return "/var/lib/etcd";
    const { tree } = this.options;
    const inside = dataDirectoryOf(found.command.slice(1), found.env, found.tree, "/");
    return tree.shown(found.tree.real(inside));
  }

  /** @throws UnitError if the kubelet is not running, or etcd does not stop */
  async stopMember(): Promise<void> {
    this.manifests.park("etcd");
    await this.until(false, "etcd is still running although its manifest was moved out of the manifest directory");
  }

  /** @throws UnitError */
  async startMember(): Promise<void> {
    this.manifests.bringBack("etcd");
    await this.until(true, "the kubelet has not started etcd");
  }

  /** The manifest is always moved back, even if etcd does not stop in time. @throws UnitError */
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

  /** Stops all containers when the host shuts down. @param graceMs 0 for a power loss */
  async stopContainers(graceMs: number): Promise<void> {
    await this.runtime.stopAll(graceMs);
  }

  private async until(runs: boolean, otherwise: string): Promise<void> {
    const { clock, memberRuns } = this.options;
    const deadline = clock.monotonic() + WAIT_MS;
    // Nothing will start it once the lab is closing.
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
      // The kubelet logs the error.
      if (error instanceof ManifestError) return undefined;
      throw error;
    }
    const spec = pod.containers.find((one) => one.command[0]?.split("/").at(-1) === "etcd");
    if (spec === undefined) return undefined;
    const mounts = spec.mounts.flatMap(({ volume, path, subPath }): Mount[] => {
      const from = pod.volumes.find((one) => one.name === volume)?.hostPath?.path;
      return from === undefined ? [] : [{ path, real: tree.real(posix.join(from, subPath)) }];
    });
    // An unmounted path is in the container's own layer, which does not exist yet.
    return {
      command: spec.command,
      env: spec.env,
      tree: new MountedTree(tree.real("/run/containerd/none"), mounts, tree),
    };
  }
}
