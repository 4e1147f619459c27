import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a new file of the log is written to before its name is durable",
  origin: "https://github.com/etcd-io/etcd/issues/6368",
  edits: [
    {
      file: "core/etcd/wal/wal.ts",
      from: "    await this.disk.rename(file.path, path);\n    await this.disk.syncDirectory(this.directory);",
      to: "    await this.disk.rename(file.path, path);",
    },
  ],
  scene: "power-cut",
  seeds: 5,
};
