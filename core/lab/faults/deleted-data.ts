/**
 * Tracks the members that still run on a data directory that a fault has deleted. When their lab is reopened, the
 * directory is put back until the member has opened it.
 */
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import type { ActiveFaults } from "./active-faults.ts";
import type { FileFaults } from "./file-faults.ts";

export interface DeletedDataParts {
  readonly files: FileFaults;
  readonly names: readonly string[];
  machine(host: string): SimulatedHost;
  filesChanged(): void;
}

export class DeletedData {
  /** for each data-deleted fault, by ID: the process that has the deleted files open */
  private readonly users = new Map<string, number | undefined>();
  /** by the same IDs: directories that are temporarily back on their hosts until the member has started */
  private readonly reinstated = new Map<string, () => void>();

  constructor(
    private readonly board: ActiveFaults,
    private readonly parts: DeletedDataParts,
  ) {}

  /** Call when this fault has just deleted the directory. */
  deleted(id: string): void {
    this.users.set(id, this.parts.machine(this.board.find(id)!.host).member.pid);
  }

  /** The IDs of the faults whose member is still running on the deleted data directory. */
  inUse(): string[] {
    const isOpen = (id: string, host: string): boolean =>
      this.users.get(id) !== undefined && this.users.get(id) === this.parts.machine(host).member.pid;
    return this.board.injected().flatMap(({ id, host }) => (this.reinstated.has(id) || isOpen(id, host) ? [id] : []));
  }

  /** Puts a deleted data directory back until `deleteAgain`. @returns its host; undefined if it was not put back */
  reinstate(id: string): string | undefined {
    const { files, names } = this.parts;
    const fault = this.board.find(id);
    const deleteAgain = fault?.kind === "data-deleted" && names.includes(fault.host) ? files.reinstate(id) : undefined;
    if (deleteAgain !== undefined) this.reinstated.set(id, deleteAgain);
    return deleteAgain && fault?.host;
  }

  deleteAgain(id: string): void {
    const deleteAgain = this.reinstated.get(id);
    if (deleteAgain === undefined) return;
    this.reinstated.delete(id);
    deleteAgain();
    this.deleted(id);
    this.parts.filesChanged();
  }

  /** Cancels `deleteAgain`. @returns whether the directory had been put back */
  keep(id: string): boolean {
    return this.reinstated.delete(id);
  }
}
