/** The cells of an object's table row, also if it is unreadable or has the wrong shape. */
import { type Column, pairs, UNKNOWN } from "../../../kubernetes/server/printing/columns.ts";
import { columnsOf, rowRank } from "../../../kubernetes/server/printing/table.ts";
import type { Selected } from "./select.ts";
import type { BackupType } from "./served-type.ts";

export class RowPrinter {
  readonly columns: readonly Column[];
  /** the index of the name's column; -1 for Events, unless the table is wide */
  readonly nameAt: number;

  /** @param wide false: without the columns of `-o wide` */
  constructor(
    private readonly type: BackupType,
    private readonly now: number,
    wide = true,
  ) {
    this.columns = columnsOf(type).filter((column) => wide || column.wide !== true);
    this.nameAt = this.columns.findIndex(({ format }) => format === "name");
  }

  cells({ entry, object, unreadable }: Selected): unknown[] {
    if (unreadable !== undefined) {
      const nameAt = this.nameAt >= 0 ? this.nameAt : this.columns.length - 1;
      return this.columns.map((_, index) => (index === nameAt ? entry.name : `<${unreadable}>`));
    }
    const { form, apiVersion } = this.type;
    const stored = attempt(() => (object.apiVersion === apiVersion ? form?.toStored(object) : undefined)) ?? object;
    return this.columns.map((column) => attempt(() => column.cell(stored, this.now)) ?? UNKNOWN);
  }

  /** The cell of `--show-labels`. */
  labels({ object, unreadable }: Selected): string {
    return unreadable === undefined ? (attempt(() => pairs(object.metadata.labels)) ?? UNKNOWN) : `<${unreadable}>`;
  }

  /** The rows of one page are sorted by this number. */
  rank({ object }: Selected): number {
    return rowRank(object);
  }
}

/** The printers expect validated objects, and a backup can hold anything. */
function attempt<T>(print: () => T): T | undefined {
  try {
    return print();
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
}
