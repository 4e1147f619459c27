/**
 * The host's container runtime, the equivalent of containerd. It keeps running when the kubelet stops. A container is a
 * lab process with its own file system (mounted-tree.ts). A sandbox groups the containers of a pod and has no process.
 */
import { randomBytes } from "node:crypto";
import { join, posix } from "node:path";
import { storedPath } from "../../base/platform/node/file-names.ts";
import type { Clock, Timer } from "../../base/platform/clock.ts";
import { isUnwritable, unlessPathConflict, unlessUnwritable } from "../../base/platform/node/path-conflicts.ts";
import { ContainerError } from "../../userland/containers.ts";
import type { FileTree } from "../files/host-tree.ts";
import type { RunningService, ServiceExit } from "../units/service-runner.ts";
import { ContainerLog } from "./container-log.ts";
import { environmentOf, type Image, simulationNote, substitutionNote } from "./images.ts";
import { MountedTree } from "./mounted-tree.ts";
import { SimulatedProcess } from "./simulated-process.ts";
import type { ContainerSpec, StaticPod } from "./static-pod.ts";
import type { Mount } from "../../base/platform/node/follow-links.ts";
import { lstatSync, mkdirSync, readdirSync, rmSync, symlinkSync } from "../../base/platform/confinement/fs.ts";

const LAYERS = "/var/lib/containerd/io.containerd.snapshotter.v1.overlayfs/snapshots";
const POD_LOGS = "/var/log/pods";
const CONTAINER_LOGS = "/var/log/containers";

/** How long exited containers and sandboxes of deleted pods stay available for inspection. */
const KEPT_MS = 60_000;

export interface Sandbox {
  readonly id: string;
  readonly pod: StaticPod;
  readonly attempt: number;
  readonly createdAt: number;
  ready: boolean;
}

export interface Container {
  readonly id: string;
  readonly spec: ContainerSpec;
  readonly image: Image;
  readonly sandbox: Sandbox;
  readonly attempt: number;
  readonly tree: MountedTree;
  readonly log: ContainerLog;
  /** as the host sees it */
  readonly logPath: string;
  readonly createdAt: number;
  readonly startedAt: number;
  readonly process: RunningService;
  /** undefined while it runs */
  end: ContainerExit | undefined;
  /** A stop was requested. */
  stopped: boolean;
  /** Resolves after `end` is set. */
  readonly ended: Promise<void>;
}

export interface ContainerExit {
  readonly at: number;
  readonly exitCode: number;
  readonly reason: "Completed" | "Error";
}

/** A container could not be started. Carries the kubelet's reason code. */
export class StartError extends Error {
  override readonly name = "StartError";
  constructor(
    readonly code: "CreateContainerError" | "RunContainerError",
    message: string,
  ) {
    super(message);
  }
}

/** @returns undefined if there is no such program */
export type StartInContainer = (
  command: readonly string[],
  environment: Readonly<Record<string, string>>,
  cwd: string,
  tree: FileTree,
  onOutput: (data: Buffer, stream: "out" | "err") => void,
  image: Image,
) => RunningService | undefined;

export interface RuntimeOptions {
  readonly tree: FileTree;
  readonly clock: Clock;
  readonly startProgram: StartInContainer;
  readonly hasRealEtcd?: boolean;
  /** Called with each line of a container's log. */
  readonly onLine: (container: string, text: string, pid: number | undefined) => void;
  /** Called when a container starts or exits, or a pod is removed. */
  readonly onChange?: () => void;
}

export class ContainerRuntime {
  private readonly all: Container[] = [];
  private readonly boxes: Sandbox[] = [];
  private readonly listeners = new Set<(container: Container) => void>();
  private readonly timers = new Set<Timer>();
  private layers = 0;
  private closed = false;

  constructor(private readonly options: RuntimeOptions) {
    // Clean up after the previous run of the lab, whose containers stopped with it.
    for (const directory of [LAYERS, CONTAINER_LOGS])
      unlessPathConflict(() => rmSync(options.tree.real(directory), { recursive: true, force: true }));
    for (const directory of [LAYERS, CONTAINER_LOGS, POD_LOGS])
      unlessPathConflict(() => mkdirSync(options.tree.real(directory), { recursive: true }));
  }

  /** newest first */
  get containers(): readonly Container[] {
    return this.all;
  }
  get sandboxes(): readonly Sandbox[] {
    return this.boxes;
  }

  find(id: string): Container {
    const found = this.all.find((one) => one.id === id);
    if (found === undefined)
      throw new ContainerError(
        `rpc error: code = NotFound desc = an error occurred when try to find container ${JSON.stringify(id)}: not found`,
      );
    return found;
  }

  findSandbox(id: string): Sandbox {
    const found = this.boxes.find((one) => one.id === id);
    if (found === undefined)
      throw new ContainerError(
        `rpc error: code = NotFound desc = an error occurred when try to find sandbox: not found`,
      );
    return found;
  }

  ofPod(uid: string): readonly Container[] {
    return this.all.filter((one) => one.sandbox.pod.uid === uid);
  }

  /** Calls `listener` when a container exits. */
  onEnd(listener: (container: Container) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  runSandbox(pod: StaticPod): Sandbox {
    const attempt = this.boxes.filter((one) => one.pod.uid === pod.uid).length;
    const sandbox: Sandbox = { id: newId(), pod, attempt, createdAt: this.options.clock.now(), ready: true };
    this.boxes.unshift(sandbox);
    return sandbox;
  }

  /** @throws StartError */
  start(sandbox: Sandbox, spec: ContainerSpec, image: Image, mounts: readonly Mount[]): Container {
    try {
      return this.create(sandbox, spec, image, mounts);
    } catch (error) {
      if (!isUnwritable(error)) throw error;
      throw new StartError(
        "CreateContainerError",
        `failed to create containerd container: ${this.options.tree.shownText(error.message)}`,
      );
    }
  }

  private create(sandbox: Sandbox, spec: ContainerSpec, image: Image, mounts: readonly Mount[]): Container {
    const { tree, clock } = this.options;
    const { pod } = sandbox;
    const logDirectory = `${POD_LOGS}/${pod.namespace}_${pod.name}_${pod.uid}/${spec.name}`;
    const attempt = this.nextAttempt(pod.uid, spec.name, logDirectory);
    const id = newId();
    const layer = tree.real(`${LAYERS}/${++this.layers}/fs`);
    mkdirSync(layer, { recursive: true });
    const own = new MountedTree(layer, mounts, tree);
    for (const directory of ["tmp", "root"]) mkdirSync(join(layer, directory));
    for (const { path, real } of own.mounts)
      mkdirSync(
        storedPath(layer, lstatSync(real, { throwIfNoEntry: false })?.isFile() === true ? posix.dirname(path) : path),
        { recursive: true },
      );
    const logPath = `${logDirectory}/${attempt}.log`;
    const command = commandOf(spec, image);
    const program = command[0]?.split("/").at(-1) ?? "";
    const simulated = image.programs.length === 0 || (image.command !== undefined && !pod.hostNetwork);
    const failed = (error: StartError): StartError => {
      rmSync(join(layer, ".."), { recursive: true, force: true });
      return error;
    };
    if (!simulated && command.length === 0)
      throw failed(
        new StartError(
          "CreateContainerError",
          `failed to generate container ${JSON.stringify(id)} spec: failed to generate spec: no command specified`,
        ),
      );
    if (!simulated && !image.programs.includes(program)) {
      throw failed(
        new StartError(
          "RunContainerError",
          `failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: exec: ${JSON.stringify(spec.command[0])}: executable file not found in $PATH: unknown`,
        ),
      );
    }
    // Output may arrive before the start call returns.
    const started: { pid?: number | undefined } = {};
    const log = new ContainerLog(tree.real(logPath), clock, (text) =>
      this.options.onLine(spec.name, text, started.pid),
    );
    const startedAt = clock.now();
    const running = simulated
      ? new SimulatedProcess()
      : this.options.startProgram(
          command,
          { ...environmentOf(image, this.options.hasRealEtcd === true), ...spec.env },
          spec.workingDir,
          own,
          (data, stream) => log.take(Buffer.from(own.shownText(data.toString("utf8"))), stream),
          image,
        );
    if (running === undefined)
      throw failed(
        new StartError("RunContainerError", `failed to create containerd task: ${program} cannot be started here`),
      );
    started.pid = running.pid;
    if (simulated) log.add("stdout", simulationNote(image));
    const substitution = this.options.hasRealEtcd === true ? undefined : substitutionNote(image);
    if (substitution !== undefined) log.add("stderr", substitution);
    let sawEnd: () => void;
    const ended = new Promise<void>((resolve) => (sawEnd = resolve));
    const container: Container = {
      id,
      spec,
      image,
      sandbox,
      attempt,
      tree: own,
      log,
      logPath,
      createdAt: startedAt,
      startedAt,
      process: running,
      end: undefined,
      stopped: false,
      ended,
    };
    this.all.unshift(container);
    this.link(container);
    void running.ended.then((end) => {
      if (end.failure !== "") log.add("stderr", end.failure);
      log.end();
      container.end = { at: clock.now(), ...exitOf(end) };
      sawEnd();
      for (const listener of this.listeners) listener(container);
      this.options.onChange?.();
    });
    this.options.onChange?.();
    return container;
  }

  async stop(container: Container, graceMs: number): Promise<void> {
    if (container.end === undefined) {
      container.stopped = true;
      container.process.stop(graceMs);
    }
    await container.ended;
  }

  async stopSandbox(sandbox: Sandbox, graceMs: number): Promise<void> {
    await Promise.all(this.all.filter((one) => one.sandbox === sandbox).map((one) => this.stop(one, graceMs)));
    sandbox.ready = false;
    this.options.onChange?.();
  }

  /** Removes a container that has exited. */
  remove(container: Container): void {
    const at = this.all.indexOf(container);
    if (at >= 0) this.all.splice(at, 1);
    unlessPathConflict(() => rmSync(join(container.tree.root, ".."), { recursive: true, force: true }));
    unlessPathConflict(() => rmSync(this.linkPath(container), { recursive: true, force: true }));
    container.log.remove();
  }

  removeSandbox(sandbox: Sandbox): void {
    for (const one of this.all.filter((other) => other.sandbox === sandbox)) this.remove(one);
    const at = this.boxes.indexOf(sandbox);
    if (at >= 0) this.boxes.splice(at, 1);
    const { pod } = sandbox;
    if (this.boxes.some((one) => one.pod.uid === pod.uid)) return;
    unlessPathConflict(() =>
      rmSync(this.options.tree.real(`${POD_LOGS}/${pod.namespace}_${pod.name}_${pod.uid}`), {
        recursive: true,
        force: true,
      }),
    );
  }

  /** A stopped sandbox stays visible for a while. */
  forget(sandbox: Sandbox): void {
    if (this.closed) return;
    const timer = this.options.clock.after(KEPT_MS, () => {
      this.timers.delete(timer);
      if (!sandbox.ready) this.removeSandbox(sandbox);
    });
    this.timers.add(timer);
  }

  async close(graceMs: number, spared?: string): Promise<void> {
    this.closed = true;
    for (const timer of this.timers) timer.cancel();
    this.timers.clear();
    await this.stopAll(graceMs, spared);
  }

  /** @param spared the name of the containers to leave running */
  async stopAll(graceMs: number, spared?: string): Promise<void> {
    // First stop the components that release a lease, because they need the API server for that.
    await Promise.all(
      this.all
        .filter(({ spec }) => /^kube-(scheduler|controller-manager)$/.test(spec.name))
        .map((one) => this.stop(one, graceMs)),
    );
    await Promise.all(this.all.filter(({ spec }) => spec.name !== spared).map((one) => this.stop(one, graceMs)));
  }

  /**
   * One more than the latest container's attempt. If none is known, as after a reboot, uses the latest log file
   * (kuberuntime's calcRestartCountByLogDir).
   */
  private nextAttempt(uid: string, name: string, logDirectory: string): number {
    const known = this.all.find((one) => one.sandbox.pod.uid === uid && one.spec.name === name);
    if (known !== undefined) return known.attempt + 1;
    const directory = this.options.tree.real(logDirectory);
    if (lstatSync(directory, { throwIfNoEntry: false })?.isDirectory() !== true) return 0;
    return Math.max(-1, ...readdirSync(directory).map((file) => Number(/^(\d+)\.log/.exec(file)?.[1] ?? -1))) + 1;
  }

  private linkPath({ id, spec, sandbox: { pod } }: Container): string {
    return join(this.options.tree.real(CONTAINER_LOGS), `${pod.name}_${pod.namespace}_${spec.name}-${id}.log`);
  }

  private link(container: Container): void {
    unlessUnwritable(() => {
      mkdirSync(this.options.tree.real(CONTAINER_LOGS), { recursive: true });
      symlinkSync(`../pods/${container.logPath.slice(POD_LOGS.length + 1)}`, this.linkPath(container));
    });
  }
}

/** A manifest that gives only flags keeps the image's program. */
function commandOf({ command }: ContainerSpec, image: Image): readonly string[] {
  if (image.command === undefined || command[0]?.startsWith("-") === false) return command;
  return command.length === 0 ? image.command : [image.command[0]!, ...command];
}

function newId(): string {
  return randomBytes(32).toString("hex");
}

const SIGNALS: Readonly<Record<string, number>> = {
  SIGHUP: 1,
  SIGINT: 2,
  SIGQUIT: 3,
  SIGABRT: 6,
  SIGKILL: 9,
  SIGSEGV: 11,
  SIGTERM: 15,
};

function exitOf(end: ServiceExit): Pick<ContainerExit, "exitCode" | "reason"> {
  const exitCode = end.failure !== "" ? 128 : end.signal === null ? (end.code ?? 0) : 128 + (SIGNALS[end.signal] ?? 0);
  return { exitCode, reason: exitCode === 0 ? "Completed" : "Error" };
}
