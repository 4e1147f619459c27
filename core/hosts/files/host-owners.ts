/**
 * Enables file ownership and permissions on a host. A host stored without `owners/HOST.jsonl` (version 1) keeps running
 * everything as root if it refers to other users.
 */
import { chmodSync, mkdirSync } from "../../base/platform/permissions/fs.ts";
import { Owners } from "../../base/platform/permissions/owners.ts";
import { Accounts, ALL_ROOT } from "../../userland/accounts.ts";
import { UnitDirectories } from "../units/unit-directories.ts";
import type { HostTree } from "./host-tree.ts";
import { existsSync, readdirSync, readFileSync, replaceFile, statSync } from "../../base/platform/confinement/fs.ts";

const NOTE = `This host was saved by a version of Quorum Lab that did not track file owners, so everything still runs as root.
To enforce permissions: add any missing users (useradd), give them their files (chown -R), and delete this file.
`;

/** @param file where the owners are stored */
export function openOwners(tree: HostTree, file: string): Owners {
  const owners = new Owners(tree.root, file);
  const isFirst = owners.isNew();
  if (isFirst && namesUsers(tree)) replaceFile(tree.real(ALL_ROOT), NOTE);
  owners.compact();
  // /tmp comes last: setting its mode writes the first entry of the file.
  for (const [directory, mode] of Object.entries(isFirst ? { "/root": 0o700, "/tmp": 0o1777 } : {})) {
    mkdirSync(tree.real(directory), { recursive: true });
    chmodSync(tree.real(directory), mode);
  }
  return owners;
}

/** Whether the host's accounts, units or cron jobs refer to a user other than root. */
function namesUsers(tree: HostTree): boolean {
  if (!existsSync(tree.real("/etc"))) return false;
  const kind = (name: string): ReturnType<typeof statSync> => statSync(tree.real(name), { throwIfNoEntry: false });
  const directory = new UnitDirectories(tree);
  const units = directory.names().flatMap((name) => directory.read(name) ?? []);
  const inside = (name: string): string[] => (kind(name)?.isDirectory() ? readdirSync(tree.real(name)) : []);
  const tables = ["/etc/crontab", ...inside("/etc/cron.d").map((name) => `/etc/cron.d/${name}`)];
  return (
    new Accounts(tree).rows("passwd").some(([name]) => name !== "root" && name !== "nobody") ||
    units.some((unit) =>
      [unit, ...unit.dropIns].some(({ text }) => /^\s*(User|Group)\s*=\s*(?!root\b)\S/m.test(text)),
    ) ||
    inside("/var/spool/cron/crontabs").some((name) => name !== "root") ||
    tables.some(
      (name) =>
        kind(name)?.isFile() &&
        /^\s*(@\w+|[\d*]\S*(\s+\S+){4})\s+(?!root\b)\S/m.test(readFileSync(tree.real(name), "utf8")),
    )
  );
}
