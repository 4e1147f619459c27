/**
 * Compares users and roles with a log that lacks its beginning. Any logged request may have failed, such as the grant
 * of a role that did not exist yet. So only what holds after a request in either case counts as a fact.
 */
import type { Role, User } from "../../../../base/proto/gen/authpb.ts";
import type { InternalRaftRequest } from "../../../../base/proto/gen/internalpb.ts";
import { ROOT_NAME } from "../../../../etcd/auth/auth-store.ts";
import { grantsInvalidRange } from "../refusals.ts";
import { type AuthState, isHashOf, isSameHash, permissionText, rangeText } from "./auth-state.ts";
import type { Change } from "./evidence.ts";

interface Stored {
  readonly enabled: boolean;
  readonly users: ReadonlyMap<string, User>;
  readonly roles: ReadonlyMap<string, Role>;
}

type Test = (stored: Stored) => boolean | Promise<boolean>;

/** What a fact is about: "exists", "password", "enabled", "granted" or a range, of a user, a role or both. */
interface Subject {
  readonly aspect: string;
  readonly user?: string;
  readonly role?: string;
}

interface Fact extends Subject {
  readonly index: number;
  readonly holds: Test;
  /** for the aspect "exists" */
  readonly exists?: boolean;
}

/** @returns the index of the first change that the state contradicts */
export async function firstContradicted(state: AuthState, changes: readonly Change[]): Promise<number | undefined> {
  const facts = new Facts();
  for (const change of changes) facts.follow(change);
  const stored = { enabled: state.enabled, users: state.users(), roles: state.roles() };
  for (const { index, holds } of [...facts.all.values()].sort((a, b) => a.index - b.index))
    if (!(await holds(stored))) return index;
  return undefined;
}

const idOf = ({ aspect, user, role }: Subject): string => JSON.stringify([aspect, user, role]);

class Facts {
  readonly all = new Map<string, Fact>();
  private index = 0;
  private isPermitted = true;

  follow({ index, request, isPermitted }: Change): void {
    [this.index, this.isPermitted] = [index, isPermitted];
    this.followUsers(request);
    this.followRoles(request);
    if (request.authDisable !== undefined) this.set({ aspect: "enabled" }, ({ enabled }) => !enabled);
    // It succeeds if root has the role root, so a later change of that user ends the fact.
    if (request.authEnable !== undefined)
      this.set(
        { aspect: "enabled" },
        ({ enabled, users }) => enabled || users.get(ROOT_NAME)?.roles.includes(ROOT_NAME) !== true,
      );
    if (request.authUserGrantRole?.user === ROOT_NAME) this.all.delete(idOf({ aspect: "enabled" }));
  }

  private followUsers(request: InternalRaftRequest): void {
    const { authUserAdd: added, authUserDelete: deleted, authUserChangePassword: changed } = request;
    const { authUserGrantRole: granted, authUserRevokeRole: revoked } = request;
    if (deleted !== undefined) this.setExists({ user: deleted.name }, false);
    if (added !== undefined && added.name !== "") {
      const existed = this.setExists({ user: added.name }, true);
      if (existed !== true) this.setPassword(added, existed === false);
    }
    if (changed !== undefined) this.setPassword(changed, true);
    if (granted !== undefined) {
      const { user, role } = granted;
      this.set({ aspect: "granted", user, role }, ({ users, roles }) =>
        role !== ROOT_NAME && !roles.has(role) ? true : (users.get(user)?.roles.includes(role) ?? true),
      );
    }
    if (revoked !== undefined) {
      const { name: user, role } = revoked;
      const isProtected = user === ROOT_NAME && role === ROOT_NAME;
      this.set(
        { aspect: "granted", user, role },
        ({ users }) => isProtected || users.get(user)?.roles.includes(role) !== true,
      );
    }
  }

  private followRoles(request: InternalRaftRequest): void {
    const { authRoleAdd: added, authRoleDelete: deleted } = request;
    const { authRoleGrantPermission: granted, authRoleRevokePermission: revoked } = request;
    if (deleted !== undefined) this.setExists({ role: deleted.role }, false);
    if (added !== undefined && added.name !== "") this.setExists({ role: added.name }, true);
    if (granted?.perm !== undefined) {
      const [role, wanted, mayBeRefused] = [granted.name, permissionText(granted.perm), grantsInvalidRange(request)];
      this.set(
        { aspect: rangeText(granted.perm), role },
        ({ roles }) =>
          mayBeRefused || (roles.get(role)?.keyPermission.some((one) => permissionText(one) === wanted) ?? true),
      );
    }
    if (revoked !== undefined) {
      const [role, aspect] = [revoked.role, rangeText(revoked)];
      this.set(
        { aspect, role },
        ({ roles }) => roles.get(role)?.keyPermission.some((one) => rangeText(one) === aspect) !== true,
      );
    }
  }

  /** @param isCertain false if the user may have existed, with another password */
  private setPassword(
    { name: user, password, hashedPassword }: { name: string; password: string; hashedPassword: string },
    isCertain: boolean,
  ): void {
    const hash = Buffer.from(hashedPassword, "base64");
    this.set({ aspect: "password", user }, ({ users }) => {
      const stored = users.get(user);
      if (stored === undefined || stored.options?.noPassword === true || stored.password.equals(hash)) return true;
      if (!isCertain) return !isSameHash(stored.password, hash);
      return hash.length === 0 && isHashOf(stored.password, password);
    });
  }

  /** @returns whether the user or role existed; undefined if that is not known */
  private setExists(owner: Omit<Subject, "aspect">, exists: boolean): boolean | undefined {
    const subject = { ...owner, aspect: "exists" };
    const existed = this.all.get(idOf(subject))?.exists;
    if (exists && existed === true) return true;
    const { user, role } = owner;
    for (const [id, fact] of this.all)
      if (user === undefined ? fact.role === role : fact.user === user) this.all.delete(id);
    // While auth is enabled, root cannot be deleted.
    if (!exists && (user ?? role) === ROOT_NAME) return existed;
    this.set(
      subject,
      ({ users, roles }) => (user === undefined ? roles.has(role!) : users.has(user)) === exists,
      exists,
    );
    return existed;
  }

  private set(subject: Subject, holds: Test, exists?: boolean): void {
    if (!this.isPermitted) this.all.delete(idOf(subject));
    else this.all.set(idOf(subject), { ...subject, index: this.index, holds, ...(exists !== undefined && { exists }) });
  }
}
