/**
 * The file in which a lab records the URLs that were entered in it: in flags, by `member add`, or through its
 * Kubernetes API. It is outside the hosts' files and outside etcd, so no snapshot or data directory can add to it. All
 * processes of the lab append to it.
 */
import { closeSync, constants, existsSync, openSync, readFileSync, writeFileSync, writeSync } from "node:fs";

export const REGISTER_FILE = "addresses.jsonl";
export const REGISTER_VERSION = 1;

interface Line {
  readonly url?: string;
  /** the UID of the only Kubernetes object for which the URL is allowed */
  readonly owner?: string;
  /**
   * whether the existing objects of a lab that had no such file still need recording; the last line with this field
   * wins
   */
  readonly migrate?: boolean;
}

export class AddressRegister {
  constructor(private readonly path: string) {}

  /** @param isOlder the lab's format predates this file */
  create(isOlder: boolean): void {
    if (!existsSync(this.path))
      writeFileSync(this.path, `${JSON.stringify({ version: REGISTER_VERSION, ...(isOlder && { migrate: true }) })}\n`);
  }

  urls(owner?: string): string[] {
    return this.lines().flatMap((line) => (typeof line.url === "string" && line.owner === owner ? [line.url] : []));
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

  private lines(): Line[] {
    const text = existsSync(this.path) ? readFileSync(this.path, "utf8") : "";
    return text
      .split("\n")
      .filter((line) => line.startsWith("{"))
      .flatMap((line) => {
        try {
          return [JSON.parse(line) as Line];
        } catch {
          // truncated by a crash, so its URL stays blocked
          return [];
        }
      });
  }
}
