/** Faults that damage a host's files. Each can be undone as long as the damage has not been overwritten. */
import type { FileFaultKind } from "./host/index.ts";
import type { ActiveFault } from "../state.ts";

/**
 * Where to damage a file. In a WAL: the first, a middle or the last record. In a database: the current meta page, a
 * page header, or the newest value, which bbolt does not checksum. "offset" selects an explicit byte.
 */
export type FileRegion = "start" | "middle" | "end" | "offset";

export interface FileFaultCommands {
  /** Flips one bit of a file in the data directory. `offset` applies only with region "offset". */
  "fault.flip": {
    args: { host: string; file: string; region: FileRegion; offset: number; bit: number };
    reply: ActiveFault;
  };
  /**
   * Tears the last WAL write of a stopped member as a crash would, deletes the data directory, or replaces certificates
   * with identical expired ones.
   */
  "fault.file": { args: { host: string; kind: FileFaultKind }; reply: ActiveFault };
}
