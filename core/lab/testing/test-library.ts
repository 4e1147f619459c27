/** An empty library with a backup service that uses the built programs. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { TestBackups } from "../../backup/testing/backups.ts";
import type { BackupCommands, OpenBackup } from "../../contract/backup-commands.ts";
import { checkArgs } from "../../contract/check.ts";
import { BackupService } from "../backups/backup-service.ts";
import { LabCatalog } from "../library/catalog.ts";

export const DIST = join(import.meta.dirname, "../../../dist");

export class TestLibrary {
  readonly files = new TestBackups();
  readonly catalog = new LabCatalog({
    folder: join(this.files.directory, "labs"),
    saved: join(this.files.directory, "saved"),
    version: "0",
    now: Date.now,
  });
  readonly service: BackupService;

  constructor(dist = DIST) {
    this.service = new BackupService(this.catalog, dist);
  }

  /** labs and temporary directories */
  get entries(): string[] {
    return readdirSync(this.catalog.folder);
  }

  call<K extends keyof BackupCommands>(name: K, args: BackupCommands[K]["args"]): Promise<BackupCommands[K]["reply"]> {
    return this.service.execute(name, checkArgs(name, args)) as Promise<BackupCommands[K]["reply"]>;
  }

  async list(): Promise<readonly OpenBackup[]> {
    return (await this.call("backups.list", {})).backups;
  }

  async close(): Promise<void> {
    await this.service.close();
    this.files.close();
  }
}
