/** `quorum-lab salvage`. */
import type { CommandDefinition } from "../definition.ts";
import { file, json } from "./common.ts";

export const salvage: CommandDefinition = {
  name: "salvage",
  synopsis: "DIRECTORY... -o FILE",
  summary: "Make a snapshot from damaged data directories, or of a past time",
  description: `Takes the data directories of one cluster's stopped members, archives of them, or a database file, and changes none.
The first line says whether the snapshot is exact, complete but not verified, or partial. Exits with 0 if it was written, with 1 if not, and with 2
for wrong usage.
With --revision or --at, it writes the snapshot of an earlier moment. Add an older snapshot that the WAL reaches back to.`,
  operands: { min: 1, max: Infinity, expected: "at least one DIRECTORY", complete: ["files"] },
  options: {
    output: { ...file("the snapshot to write; it must not exist yet"), short: "o" },
    revision: { value: "N", help: "write the snapshot of this revision, and leave out the later writes" },
    at: { value: "TIME", help: 'the same by time: 14:05, "2026-03-01 14:05:30", RFC 3339, or 30m for 30 minutes ago' },
    "encryption-config": file("with --at: the API server's EncryptionConfiguration, if Leases are encrypted"),
    prefix: { value: "PREFIX", help: "with --at: the --etcd-prefix of the cluster whose Leases give the times" },
    json,
  },
  examples: [
    "salvage /var/lib/etcd -o salvaged.db",
    "salvage m1.tar.gz m2.tar.gz m3.tar.gz -o salvaged.db --json",
    "salvage m1 older.db --at 14:05 -o before.db",
  ],
};
