/**
 * What systemd does between fork and exec: resolves the unit's user and groups, and makes them own the unit's
 * directories (systemd.exec(5)).
 */
import { join } from "node:path";
import { chmodSync, chownSync, lstatSync, mkdirSync, readdirSync } from "../../base/platform/permissions/fs.ts";
import { ROOT, type User } from "../../base/platform/permissions/user.ts";
import { fileError } from "../../base/platform/errno-text.ts";
import type { UnitFile } from "../../base/systemd/unit-file.ts";
import { Accounts } from "../../userland/accounts.ts";
import type { HostFiles } from "../../userland/world.ts";

/** A step that failed before the program was started. */
export interface FailedStep {
  readonly code: number;
  readonly what: string;
  readonly why: string;
}

export function prepareUser(unit: UnitFile, tree: HostFiles): User | FailedStep {
  const user = userOf(unit, new Accounts(tree));
  if ("code" in user) return user;
  for (const { path, mode } of unit.directories) {
    try {
      const real = tree.real(path);
      mkdirSync(real, { recursive: true });
      chmodSync(real, mode);
      const { uid, gid } = lstatSync(real);
      // Like systemd, skip the contents if the user already owns the directory.
      if (uid !== user.uid || gid !== user.gid) give(real, user);
    } catch (error) {
      return { code: 238, what: `set up special execution directory ${path}`, why: fileError(error) };
    }
  }
  return user;
}

function userOf(unit: UnitFile, accounts: Accounts): User | FailedStep {
  const user = accounts.login(unit.user);
  if (user === undefined)
    return unit.dynamicUser ? ROOT : { code: 217, what: "determine user credentials", why: "No such process" };
  if (accounts.allRoot || (unit.group === "" && unit.groups.length === 0)) return user;
  const ids = [unit.group || String(user.gid), ...unit.groups].map((name) => accounts.id("group", name));
  if (!ids.every((id) => id !== undefined))
    return { code: 216, what: "determine group credentials", why: "No such process" };
  return { ...user, gid: ids[0]!, groups: [...new Set([...ids, ...user.groups.slice(1)])] };
}

function give(real: string, user: User): void {
  chownSync(real, user.uid, user.gid);
  if (lstatSync(real).isDirectory()) for (const name of readdirSync(real)) give(join(real, name), user);
}
