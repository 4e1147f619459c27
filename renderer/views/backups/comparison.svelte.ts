/** The comparison of two open backups. */
import type { BackupChange, DiffReport } from "../../../core/contract/backups/report.ts";
import type { LabStore } from "../../state/lab.svelte.ts";
import { Paged } from "../../state/paged.svelte.ts";
import { Query } from "../../state/query.svelte.ts";

export type ChangeType = BackupChange["change"];
export const CHANGE_TYPES: readonly ChangeType[] = ["added", "changed", "removed"];

export class Comparison {
  readonly pair: { readonly old: string; readonly new: string };
  readonly result = new Query<{ readonly report: DiffReport; readonly rows: Paged<BackupChange> }>();
  types = $state.raw(CHANGE_TYPES);
  /** The change whose diff is shown, and its position in the list. */
  opened = $state.raw<{ readonly row: BackupChange; readonly at: number } | null>(null);
  readonly #lab: LabStore;

  constructor(lab: LabStore, old: string, next: string) {
    this.#lab = lab;
    this.pair = { old, new: next };
  }

  load(): Promise<void> {
    const args = { ...this.pair, changes: this.types };
    this.opened = null;
    return this.result.run(async () => {
      const { report } = await this.#lab.call("backups.diff", { ...args, from: 0, limit: 1 });
      const rows = new Paged(async (from, limit) => {
        const page = await this.#lab.call("backups.diff", { ...args, from, limit });
        return { rows: page.report.changes, total: page.total };
      });
      await rows.reload();
      if (rows.status === "failed") throw new Error(rows.failure);
      return { report, rows };
    });
  }

  toggle(type: ChangeType): void {
    this.types = CHANGE_TYPES.filter((one) => this.types.includes(one) !== (one === type));
    void this.load();
  }
}
