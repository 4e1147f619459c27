/** An empty library with a backup service that uses the built programs. */
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { TestBackups } from "../../recovery/backup/testing/backups.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import type { OpenBackup } from "../../contract/backups/state.ts";
import type { Args, Reply, ServedBy } from "../../contract/commands.ts";
import { checkArgs } from "../../contract/check.ts";
import { spawnNodeMember } from "../../hosts/member/member-process.ts";
import { withInstalledPrograms } from "../../userland/programs.ts";
import { BackupService } from "../backups/backup-service.ts";
import { createLab, type Lab } from "../lab.ts";
import { LabCatalog } from "../library/catalog.ts";

export const DIST = join(import.meta.dirname, "../../../dist");
export const READER = "lib/backup-reader.mjs";
/** A statement that runs the built reader. */
export const RUN_READER = `await import(${JSON.stringify(pathToFileURL(join(DIST, READER)))});`;

export class TestLibrary {
  readonly files = new TestBackups();
  readonly catalog = new LabCatalog({
    directory: join(this.files.directory, "labs"),
    saved: join(this.files.directory, "saved"),
    version: "0",
    now: Date.now,
  });
  readonly service: BackupService;

  /** @param replaced scripts that take the place of built programs, by their path in dist */
  constructor(replaced: Readonly<Record<string, string>> = {}) {
    const dist = Object.keys(replaced).length === 0 ? DIST : join(this.files.directory, "dist");
    for (const [program, script] of dist === DIST ? [] : Object.entries({ [READER]: RUN_READER, ...replaced })) {
      mkdirSync(dirname(join(dist, program)), { recursive: true });
      writeFileSync(join(dist, program), `#!/usr/bin/env node\n${script}`);
    }
    this.service = new BackupService({ catalog: this.catalog, open: this.open, dist });
  }

  /** Opens a lab with real members, without starting it. */
  readonly open = (directory: string, id: string): Promise<Lab> =>
    createLab({
      directory,
      id,
      otherBlocks: this.catalog.otherBlocks(id),
      name: "lab",
      members: 1,
      version: "0",
      clock: nodeClock,
      spawnMember: spawnNodeMember,
      etcdProgram: join(DIST, "bin", "etcd"),
      programs: withInstalledPrograms(),
    });

  /** labs and temporary directories */
  get entries(): string[] {
    return readdirSync(this.catalog.directory);
  }

  call<K extends ServedBy<"backups" | "diagnosis">>(name: K, args: Args<K>): Promise<Reply<K>> {
    return this.service.execute(name, checkArgs(name, args)) as Promise<Reply<K>>;
  }

  async list(): Promise<readonly OpenBackup[]> {
    return (await this.call("backups.list", {})).backups;
  }

  async close(): Promise<void> {
    await this.service.close();
    this.files.close();
  }
}
