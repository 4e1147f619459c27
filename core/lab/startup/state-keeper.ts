/**
 * Keeps a lab's faults and the states of its units in state.json, and boots the hosts into that state. So closing a
 * lab, which saving and cloning need too, neither heals it nor starts what was stopped.
 */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import type { ComponentName } from "../../contract/control-plane/components.ts";
import type { ActiveFault } from "../../contract/faults/state.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import { restoreRules, rulesIn } from "../../userland/commands/network/link-rules.ts";
import { componentFaultId } from "../faults/active-faults.ts";
import type { LabFaults } from "../faults/lab-faults.ts";
import type { AddressMove } from "../library/address-move.ts";
import type { LabHosts } from "./lab-hosts.ts";
import { type HostState, readState, restoreFaults, type StoredState, writeState } from "./state-file.ts";

const WRITE_DELAY_MS = 100;
/** How long to wait for a host's programs to start. */
const START_MS = 45_000;
/** Containers keep running when these units are stopped. */
const CONTAINER_UNITS: ReadonlySet<string> = new Set(["kubelet.service", "containerd.service"]);

/** A part of the state that can only be restored once a program runs. Until then it stays in the file. */
interface Step {
  readonly kept?: HostState | undefined;
  isDue(): boolean;
  perform(): void;
}

export interface KeeperOptions {
  readonly directory: string;
  readonly clock: Clock;
  readonly hosts: LabHosts;
  readonly faults: LabFaults;
  readonly move: AddressMove | undefined;
}

export class StateKeeper {
  private readonly stored: StoredState;
  private readonly steps = new Set<Step>();
  private phase: "opened" | "booted" | "closed" = "opened";
  private written = "";
  private writeTimer: Timer | undefined;
  private deadline: Timer | undefined;

  /** Restores the stored faults. @throws LabDirectoryError */
  constructor(private readonly options: KeeperOptions) {
    const { directory, hosts, faults, move } = options;
    this.stored = readState(
      directory,
      hosts.all.map(({ name }) => name),
    );
    for (const { name, memberId, stopped } of this.stored.hosts) {
      hosts.machine(name).member.id = memberId;
      hosts.machine(name).parts.restoreStops(stopped);
    }
    restoreFaults(directory, this.stored, (stored) => faults.restore(stored));
    const readdressed = (text: string): string =>
      text.replace(/\d+(\.\d+){3}/g, (address) => move?.addressFor(address) ?? address);
    restoreRules(
      faults,
      this.stored.rules.map((rule) => ({ ...rule, text: readdressed(rule.text) })),
    );
  }

  /** Some of the stored state still waits for a program to start. */
  get isRestoring(): boolean {
    return this.steps.size > 0;
  }

  boot(): void {
    const { hosts, faults, clock } = this.options;
    for (const id of this.stored.deletedInUse) this.deleteOnceOpen(id);
    for (const fault of faults.storedPauses.list()) this.pauseOnceStarted(fault);
    for (const host of hosts.all) if (!host.off) this.bootHost(host);
    faults.logDiskErrors();
    this.phase = "booted";
    if (this.isRestoring) this.deadline = clock.after(START_MS, () => this.changed(true));
  }

  /** To be called whenever a host or a fault has changed. */
  changed(overdue = false): void {
    if (this.phase !== "booted") return;
    for (const step of this.steps) if ((overdue || step.isDue()) && this.steps.delete(step)) step.perform();
    this.writeTimer ??= this.options.clock.after(WRITE_DELAY_MS, () => this.write());
  }

  /** Call before anything is stopped, so that the effects of closing are not stored as the lab's state. */
  close(): void {
    this.deadline?.cancel();
    if (this.phase === "booted") this.write();
    this.phase = "closed";
    this.steps.clear();
  }

  private storedOf(host: SimulatedHost): HostState | undefined {
    return this.stored.hosts.find(({ name }) => name === host.name);
  }

  private bootHost(host: SimulatedHost): void {
    const state = this.storedOf(host);
    for (const address of state?.addresses ?? []) host.network.add(address);
    const later = state?.units.filter(({ name, activity }) => CONTAINER_UNITS.has(name) && activity !== "active") ?? [];
    if (state === undefined || later.length === 0 || state.containers.length + state.pods === 0)
      return host.boot(state?.units);
    const isHealed = (): boolean => stopsKubelet(state.stopped) && !stopsKubelet(host.parts.stops());
    host.parts.isRestoring = true;
    host.boot(state.units.filter((unit) => !later.includes(unit)));
    this.steps.add({
      kept: state,
      isDue: () => isHealed() || runsAsBefore(host, state),
      perform() {
        const stopping = later.filter(({ name }) => name !== "kubelet.service" || !isHealed());
        // its journal reports a unit that cannot be stopped
        void Promise.allSettled(stopping.map(({ name }) => host.services.stop(name))).then(
          () => (host.parts.isRestoring = false),
        );
      },
    });
  }

  private pauseOnceStarted(fault: ActiveFault): void {
    const { hosts, faults } = this.options;
    const host = hosts.machine(fault.host);
    const part = fault.part as ComponentName | undefined;
    // A kubelet that was paused at its start would run no containers.
    const state = part === "kubelet" ? this.storedOf(host) : undefined;
    const isReady = (): boolean => {
      if (part === undefined) return hasStarted(host);
      if (part === "kube-apiserver" && !host.apiservers.hears) return false;
      return host.processOf(part) !== undefined && (state === undefined || runsAsBefore(host, state));
    };
    this.steps.add({
      kept: state,
      isDue: () => !faults.storedPauses.has(fault.id) || isReady(),
      perform: () => faults.storedPauses.apply(fault),
    });
  }

  /**
   * Deletes the data directory again once the member has opened it. A member that started without its data would write
   * new data, which would block the undo.
   */
  private deleteOnceOpen(id: string): void {
    const { hosts, faults } = this.options;
    const host = faults.deletedData.reinstate(id);
    if (host !== undefined)
      this.steps.add({
        isDue: () => hasStarted(hosts.machine(host)),
        perform: () => faults.deletedData.deleteAgain(id),
      });
  }

  private write(): void {
    this.writeTimer?.cancel();
    this.writeTimer = undefined;
    const state = this.current();
    const text = JSON.stringify(state);
    try {
      if (text !== this.written) writeState(this.options.directory, state);
      this.written = text;
    } catch (error) {
      // a disk that is full or gone must not stop the lab: the next change tries again
      if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    }
  }

  private current(): StoredState {
    const { hosts, faults } = this.options;
    // a member that was started in a terminal is not restarted when the lab reopens
    const lasting = faults
      .lasting()
      .filter(
        ({ kind, host }) =>
          kind !== "paused" || faults.storedPauses.has(`paused:${host}`) || isManaged(hosts.machine(host)),
      );
    const stateOf = (host: SimulatedHost): HostState => {
      const stopped = host.parts.stops();
      const addresses = host.off ? [] : host.network.unmanaged;
      const kept = [...this.steps].find((step) => step.kept?.name === host.name)?.kept;
      if (kept !== undefined) return { ...kept, addresses, stopped };
      const units = host.off ? [] : host.services.states();
      const isUnattended =
        units.some(({ name, activity }) => CONTAINER_UNITS.has(name) && activity !== "active") ||
        faults.active().some(({ id }) => id === componentFaultId("component-paused", host.name, "kubelet"));
      return {
        name: host.name,
        memberId: lasting.length > 0 ? host.member.id : "",
        units,
        containers: isUnattended ? runningContainers(host) : [],
        pods: isUnattended ? host.applicationPods.all.length : 0,
        addresses,
        stopped,
      };
    };
    return {
      faults: lasting,
      rules: rulesIn(faults),
      deletedInUse: faults.deletedData.inUse(),
      hosts: hosts.all
        .map(stateOf)
        .filter(
          ({ memberId, units, containers, pods, addresses, stopped }) =>
            memberId !== "" || units.length + containers.length + pods + addresses.length + stopped.length > 0,
        ),
    };
  }
}

const stopsKubelet = (stops: HostState["stopped"]): boolean => stops.some(({ part }) => part === "kubelet");

function runsAsBefore(host: SimulatedHost, { containers, pods }: HostState): boolean {
  return containers.every((name) => runningContainers(host).includes(name)) && host.applicationPods.all.length >= pods;
}

/** The member has opened its files, or has exited. */
function hasStarted({ member }: SimulatedHost): boolean {
  return member.hears || (member.hasRun && member.view().process !== "starting");
}

function isManaged(host: SimulatedHost): boolean {
  return runningContainers(host).includes("etcd") || host.services.loaded().some(({ pid }) => pid === host.member.pid);
}

function runningContainers({ kubeadm }: SimulatedHost): string[] {
  return (kubeadm?.runtime.containers ?? []).filter(({ end }) => end === undefined).map(({ spec }) => spec.name);
}
