import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a new WAL segment is written to before its directory entry is durable",
  origin: "https://github.com/etcd-io/etcd/issues/6368",
  edits: [
    {
      file: "core/etcd/wal/wal.ts",
      from: "    await this.disk.rename(file.path, path);\n    await this.disk.syncDirectory(this.directory);",
      to: "    await this.disk.rename(file.path, path);",
    },
  ],
  scenario: "power-cut",
  seeds: 5,
};
