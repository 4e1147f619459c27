/** Makes a snapshot from damaged data directories. */

// `quorum-lab salvage`.
export { salvage } from "./salvage.ts";
export { salvageText } from "./text.ts";
export type { HistorySources } from "./inputs.ts";

// Reading a data directory as a backup.
export { openFromWal, uncommittedWarnings, withCompactedKeys, withWal } from "./reading/index.ts";

// The log and the free pages, for the history.
export { ClusterLog, wasRestored } from "./log/cluster-log.ts";
export { allLeaves } from "./database/loose-pages.ts";
export { endOf, validRecords } from "./database/slices.ts";

// Applying a WAL to a database, for a lab's export.
export { sealSnapshot } from "./replay/seal.ts";
export { StateMachine } from "./replay/state-machine.ts";
