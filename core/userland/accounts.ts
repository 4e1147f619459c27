/** A host's users and groups, as listed in its /etc/passwd and /etc/group. */
import { ROOT, type User } from "../base/platform/permissions/user.ts";
import type { HostFiles } from "./world.ts";
import { existsSync, readFileSync } from "../base/platform/confinement/fs.ts";

/** The accounts of a new host. */
export const FIRST_ACCOUNTS = {
  passwd: "root:x:0:0:root:/root:/bin/bash\nnobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin\n",
  group: "root:x:0:\nadm:x:4:\nsudo:x:27:\nnogroup:x:65534:\n",
} as const;
export type Database = keyof typeof FIRST_ACCOUNTS;

/** While a host has this file, everything on it runs with root permissions. */
export const ALL_ROOT = "/etc/everybody-is-root";

/** Caches each file, so an instance should last for only one command. */
export class Accounts {
  private readonly known: Partial<Record<Database, string[][]>> = {};

  constructor(private readonly files: HostFiles) {}

  get allRoot(): boolean {
    return existsSync(this.files.real(ALL_ROOT));
  }

  rows(database: Database): string[][] {
    if (this.known[database] !== undefined) return this.known[database];
    const path = this.files.real(`/etc/${database}`);
    const lines = (existsSync(path) ? readFileSync(path, "utf8") : FIRST_ACCOUNTS[database]).split("\n");
    return (this.known[database] = lines.filter(Boolean).map((line) => line.split(":")));
  }

  /** @param who a name or a number */
  row(database: Database, who: string | number): string[] | undefined {
    return this.rows(database).find((row) => row[0] === who || row[2] === String(who));
  }

  /** A numeric ID is accepted even if no account has it. */
  id(database: Database, who: string): number | undefined {
    const id = this.row(database, who)?.[2] ?? who;
    return /^\d{1,10}$/.test(id) ? Number(id) : undefined;
  }

  name(database: Database, id = 0, nameless = String(id)): string {
    return this.row(database, id)?.[0] ?? nameless;
  }

  user(who: string): User | undefined {
    if (who === "root" || who === "0") return ROOT;
    const [name, , uid, gid, , home = "/", shell] = this.row("passwd", who) ?? [];
    if (name === undefined) return undefined;
    const others = this.rows("group").filter((row) => row[3]?.split(",").includes(name));
    const groups = [...new Set([gid, ...others.map((row) => row[2])])].map(Number);
    return { name, uid: Number(uid), gid: Number(gid), groups, home, shell: shell || "/bin/sh", tree: this.files.root };
  }

  /** Looks up the user to run a command as. */
  login(who: string): User | undefined {
    const user = this.user(who);
    return this.allRoot && user !== ROOT ? { ...ROOT, name: who, ...user, uid: 0, gid: 0, groups: [0] } : user;
  }
}

export function userVariables({ name, home }: User): Record<string, string> {
  return { HOME: home, USER: name, LOGNAME: name };
}
