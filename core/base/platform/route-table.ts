/**
 * The state of a lab's subnet, as its programs need it to connect: which hosts are down, and which owner of a secondary
 * address each host reaches. The lab writes the table. Each row is an empty file, for the reasons in
 * `confinement/listeners.ts`.
 */
import { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { unlessDiskFails } from "./confinement/listeners.ts";

export interface Route {
  readonly from: string;
  readonly address: string;
  readonly owner: string;
}

const DOWN = "down__";

export class RouteTable {
  constructor(private readonly directory: string) {}

  /** Call this when the lab opens. Earlier rows may come from a killed process, or from another person. */
  reset(): void {
    rmSync(this.directory, { recursive: true, force: true });
    mkdirSync(this.directory, { recursive: true });
  }

  write(routes: readonly Route[], down: readonly string[]): void {
    const before = this.rows();
    const rows = [
      ...routes.map(({ from, address, owner }) => `${from}_${address}_${owner}`),
      ...down.map((host) => DOWN + host),
    ];
    unlessDiskFails(() => {
      for (const row of before) if (!rows.includes(row)) rmSync(join(this.directory, row), { force: true });
      for (const row of rows) if (!before.includes(row)) writeFileSync(join(this.directory, row), "");
    });
  }

  ownerOf(address: string, from: string): string | undefined {
    return this.valuesAfter(`${from}_${address}_`)[0];
  }

  downHosts(): string[] {
    return this.valuesAfter(DOWN);
  }

  private valuesAfter(prefix: string): string[] {
    return this.rows().flatMap((row) => (row.startsWith(prefix) ? row.slice(prefix.length) : []));
  }

  private rows(): readonly string[] {
    return unlessDiskFails(() => readdirSync(this.directory)) ?? [];
  }
}
