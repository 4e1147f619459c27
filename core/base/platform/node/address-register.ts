/**
 * The file in which a lab records the URLs that were entered in it: in flags, by `member add`, or through its
 * Kubernetes API. It is outside the hosts' files and outside etcd, so no snapshot or data directory can add to it. All
 * processes of the lab append to it.
 */
import { closeSync, constants, existsSync, openSync, readFileSync, writeFileSync, writeSync } from "node:fs";
import * as v from "valibot";
import { parseJsonLines } from "../../schema/json-lines.ts";
import type { Infer } from "../../schema/validate.ts";

export const REGISTER_FILE = "addresses.jsonl";
export const REGISTER_VERSION = 1;

const lineSchema = v.object({
  url: v.exactOptional(v.string()),
  /** the UID of the only Kubernetes object for which the URL is allowed */
  owner: v.exactOptional(v.string()),
  /**
   * whether the existing objects of a lab that had no such file still need recording; the last line with this field
   * wins
   */
  migrate: v.exactOptional(v.boolean()),
});

type Line = Infer<typeof lineSchema>;

export class AddressRegister {
  constructor(private readonly path: string) {}

  /** @param isOlder the lab's format predates this file */
  create(isOlder: boolean): void {
    if (!existsSync(this.path))
      writeFileSync(this.path, `${JSON.stringify({ version: REGISTER_VERSION, ...(isOlder && { migrate: true }) })}\n`);
  }

  urls(owner?: string): string[] {
    return this.lines().flatMap((line) => (line.url !== undefined && line.owner === owner ? [line.url] : []));
  }

  add(url: string, owner?: string): void {
    if (!this.urls(owner).includes(url)) this.append({ url, ...(owner !== undefined && { owner }) });
  }

  get needsMigration(): boolean {
    return this.lines().findLast((line) => line.migrate !== undefined)?.migrate === true;
  }

  finishMigration(): void {
    this.append({ migrate: false });
  }

  private append(line: Line): void {
    // in an imported lab, the file could be a symbolic link to another file
    const file = openSync(
      this.path,
      constants.O_WRONLY | constants.O_APPEND | constants.O_CREAT | constants.O_NOFOLLOW,
    );
    try {
      // the leading newline terminates a line that a crash truncated
      writeSync(file, `\n${JSON.stringify(line)}\n`);
    } finally {
      closeSync(file);
    }
  }

  /** The URL of a line that a crash truncated stays blocked. */
  private lines(): Line[] {
    return existsSync(this.path) ? parseJsonLines(lineSchema, readFileSync(this.path, "utf8")) : [];
  }
}
