/**
 * Records the TCP addresses on which a lab's programs listen. An address alone does not show whose it is: a service of
 * the computer that listens on 0.0.0.0 also answers on every host's address.
 *
 * Each listener is an empty file in a directory outside the hosts. All processes of the lab therefore see a change at
 * once, and a record needs no free block on the disk.
 */
import { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Address } from "../address-book.ts";

const prefixOf = ({ host, port }: Address): string => `${encodeURIComponent(host)}_${port}_`;

export class Listeners {
  constructor(private readonly directory: string) {}

  /** Call this when the lab opens. Earlier records may come from a killed process, or from another person. */
  reset(): void {
    rmSync(this.directory, { recursive: true, force: true });
    mkdirSync(this.directory, { recursive: true });
  }

  /** @returns a function that removes the record */
  add(address: Address, pid: number): () => void {
    const path = join(this.directory, `${prefixOf(address)}${pid}`);
    unlessDiskFails(() => writeFileSync(path, ""));
    return () => unlessDiskFails(() => rmSync(path, { force: true }));
  }

  /** Call this when a process has exited, before the system gives its ID to another process. */
  removeAllOf(pid: number): void {
    for (const name of this.names())
      if (name.endsWith(`_${pid}`)) unlessDiskFails(() => rmSync(join(this.directory, name), { force: true }));
  }

  has(address: Address): boolean {
    const prefix = prefixOf(address);
    return this.names().some((name) => name.startsWith(prefix) && isRunning(Number(name.slice(prefix.length))));
  }

  private names(): readonly string[] {
    return unlessDiskFails(() => readdirSync(this.directory)) ?? [];
  }
}

/** A failing or deleted disk must not crash a server. Without its record, a listener is only unreachable. */
export function unlessDiskFails<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    return undefined;
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
