/** A host's process table: its etcd processes, its API servers, and the services that run inside the lab process. */
import type { ProcessRow } from "../userland/world.ts";
import type { HostApiservers } from "./apiserver/host-apiservers.ts";
import type { HostMember } from "./member/host-member.ts";
import type { HostScripts } from "./units/host-scripts.ts";

export class HostProcessTable {
  constructor(
    private readonly member: HostMember,
    private readonly apiservers: HostApiservers,
    private readonly scripts: HostScripts,
  ) {}

  rows(): readonly ProcessRow[] {
    return [...this.member.processes(), ...this.apiservers.processes(), ...this.scripts.processes()];
  }

  /** @returns false if the host has no such process */
  signal(pid: number, signal: NodeJS.Signals): boolean {
    if (pid === this.member.pid) return this.member.signal(signal);
    return (
      this.member.neighbour(pid)?.signal(signal) ??
      this.apiservers.signal(pid, signal) ??
      this.scripts.signal(pid, signal) ??
      false
    );
  }

  /** Stops the processes that belong to no unit, such as those started from a shell. */
  async stopRemaining(graceMs: number): Promise<void> {
    this.scripts.stopDaemons(graceMs);
    await this.member.end(graceMs);
    await this.apiservers.close(graceMs);
  }
}
