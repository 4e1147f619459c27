/** The open backups inside the reader process, and the commands on them. */
import { statSync } from "node:fs";
import { Backup } from "../../backup/backup.ts";
import { describeObject } from "../../backup/browse/object-detail.ts";
import { KeySearch } from "../../backup/browse/search.ts";
import { measureSize } from "../../backup/size/index.ts";
import type { Task } from "../../backup/task.ts";
import { CommandError } from "../../contract/backend.ts";
import type { SizeReport } from "../../contract/backups.ts";
import type { ReaderCommand, ReaderCommands } from "./reader-protocol.ts";
import { restoreSourceOf } from "./restore-source.ts";

interface Opened {
  readonly backup: Backup;
  readonly search: KeySearch;
  readonly stamp: string;
  token?: string;
  size?: SizeReport;
}

type Handlers = {
  readonly [K in ReaderCommand]: (
    args: ReaderCommands[K]["args"],
    task: Task,
  ) => ReaderCommands[K]["reply"] | Promise<ReaderCommands[K]["reply"]>;
};

export class ReaderBackups {
  private readonly opened = new Map<string, Opened>();

  private readonly handlers: Partial<Handlers> = {
    "backups.open": async ({ id, path, ...options }, task) => {
      const backup = await Backup.open(path, { ...options, ...task });
      this.opened.set(id, { backup, search: new KeySearch(backup), stamp: stampOf(backup) });
      return null;
    },
    "backups.close": ({ id }) => {
      this.opened.get(id)?.backup.close();
      this.opened.delete(id);
      return null;
    },
    "backups.unlock": ({ id, encryptionConfig, token }) => {
      const one = this.find(id);
      if (encryptionConfig !== null) one.backup.setEncryptionConfig(encryptionConfig);
      if (token !== null) one.token = token;
      return null;
    },
    "backups.size": async ({ id }, task) => {
      const one = this.find(id);
      return { report: (one.size ??= await measureSize(one.backup, task)) };
    },
    "backups.search": async ({ id, search, from, limit }, task) => {
      const rows = await this.find(id).search.find(search, task);
      return { rows: rows.slice(from, from + limit), total: rows.length };
    },
    "backups.object": ({ id, key, ...options }) => ({ detail: describeObject(this.unchanged(id), key, options) }),
    "backups.restoreSource": ({ id }) => restoreSourceOf(this.unchanged(id)),
  };

  execute(name: ReaderCommand, args: unknown, task: Task): unknown {
    if (!(name in this.handlers)) throw new CommandError("unknown-command", `${name} is not available`);
    return (this.handlers[name] as (args: unknown, task: Task) => unknown)(args, task);
  }

  private find(id: string): Opened {
    const one = this.opened.get(id);
    if (one === undefined) throw new CommandError("unknown-backup", "this backup has been closed");
    return one;
  }

  /** For commands that read values. In a file that was overwritten, their offsets point to other data. */
  private unchanged(id: string): Backup {
    const { backup, stamp } = this.find(id);
    if (stampOf(backup) === stamp) return backup;
    const advice = "Open it again. If etcd is running on it, open a snapshot instead.";
    throw new CommandError("changed", `${backup.input.file.name} has changed or moved since it was opened. ${advice}`);
  }
}

function stampOf({ input }: Backup): string {
  const stats = statSync(input.databasePath, { throwIfNoEntry: false });
  return `${stats?.ino} ${stats?.size} ${stats?.mtimeMs}`;
}
