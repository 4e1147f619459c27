/**
 * The pauses of a reopened lab whose processes have not started yet. They are listed from the first moment, so they can
 * be undone before they take effect.
 */
import type { ComponentName } from "../../contract/control-plane/components.ts";
import type { ActiveFault } from "../../contract/faults/state.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";

export const isPause = ({ kind }: Pick<ActiveFault, "kind">): boolean =>
  kind === "paused" || kind === "component-paused";

interface Parts {
  machine(host: string): SimulatedHost;
  /** lists the pauses of the host as its processes are now */
  observe(machine: SimulatedHost): void;
}

export class StoredPauses {
  private readonly waiting = new Map<string, ActiveFault>();

  constructor(private readonly parts: Parts) {}

  add(fault: ActiveFault): void {
    this.waiting.set(fault.id, fault);
  }

  list(): ActiveFault[] {
    return [...this.waiting.values()];
  }

  has(id: string): boolean {
    return this.waiting.has(id);
  }

  /** @returns whether the pause was still waiting */
  cancel(id: string): boolean {
    return this.waiting.delete(id);
  }

  /** Sends SIGSTOP, unless the fault was undone. Without a process, the fault ends. */
  apply({ id, host, part }: ActiveFault): void {
    if (!this.has(id)) return;
    const machine = this.parts.machine(host);
    const process = part === undefined ? undefined : machine.processOf(part as ComponentName);
    if (part === undefined) machine.member.signal("SIGSTOP");
    else if (process !== undefined) machine.signal(process.pid, "SIGSTOP");
    this.cancel(id);
    this.parts.observe(machine);
  }
}
