/** Users, roles and auth settings in memory, which entries of the log change as they change a member's. */
import bcrypt from "bcryptjs";
import { StatusError } from "../../../../base/proto/errors.ts";
import type { Permission, Role, User } from "../../../../base/proto/gen/authpb.ts";
import { ResponseHeader } from "../../../../base/proto/gen/etcdserverpb.ts";
import { InternalRaftRequest } from "../../../../base/proto/gen/internalpb.ts";
import { applyAuth } from "../../../../etcd/apply/auth-requests.ts";
import { passwordIn } from "../../../../etcd/apply/decode-request.ts";
import { AuthStore } from "../../../../etcd/auth/auth-store.ts";
import * as records from "../../../../etcd/auth/records.ts";
import { NoTokens } from "../../../../etcd/auth/tokens.ts";
import type { BucketName } from "../../../../etcd/backend/backend.ts";
import { keyBytes, keyString } from "../../../../etcd/mvcc/key-range.ts";
import { type BucketEntries, checkpoint, type Task } from "../../../etcd-files/index.ts";
import type { LoggedChange } from "../../log/logged-changes.ts";
import { changesAuth } from "../../../data-directory/index.ts";
import { hashPassword } from "../state-machine.ts";

export const AUTH_BUCKETS = ["auth", "authRoles", "authUsers"] as const;

/** etcd 3.4 logs a password as it is, and each member hashes it with its own salt. This byte marks it until then. */
const PLAIN = 0;
/** "$2a$10$" and the salt come before the digest. */
const SALT_END = 29;
/** A damaged cost could take years to check. */
const COST_MAX = 14;

export class AuthState {
  readonly entries: ReadonlyMap<BucketName, Map<string, Buffer>>;
  readonly backend: records.AuthBackend;

  constructor(source: ReadonlyMap<BucketName, BucketEntries> = new Map()) {
    const entries = (this.entries = new Map<BucketName, Map<string, Buffer>>(
      AUTH_BUCKETS.map((name) => [name, new Map(source.get(name))]),
    ));
    this.backend = {
      get: (bucket, key) => entries.get(bucket)!.get(keyString(key)),
      entries: (bucket) => [...entries.get(bucket)!].map(([key, value]) => ({ key: keyBytes(key), value })).values(),
      put: (bucket, key, value) => void entries.get(bucket)!.set(keyString(key), value),
      delete: (bucket, key) => void entries.get(bucket)!.delete(keyString(key)),
    };
  }

  get enabled(): boolean {
    return records.readEnabled(this.backend);
  }

  /** etcd begins with 1. */
  get revision(): number {
    return records.readRevision(this.backend) || 1;
  }

  users(): Map<string, User> {
    return records.readUsers(this.backend);
  }

  roles(): Map<string, Role> {
    return records.readRoles(this.backend);
  }

  /** @param acceptsAnyRange as in `AuthStoreOptions` @returns a new state */
  after(changes: readonly LoggedChange[], acceptsAnyRange: boolean): AuthState {
    const next = new AuthState(this.entries);
    const options = { tokens: new NoTokens(), log: () => undefined, acceptsAnyRange: () => acceptsAnyRange };
    const store = new AuthStore({ ...options, backend: next.backend });
    for (const { request } of changes) {
      if (!changesAuth(request)) continue;
      const { username = "", authRevision: revision = 0 } = request.header ?? {};
      const entry = {
        statusIsPublic: false,
        info: { username, revision },
        header: ResponseHeader.create,
        tokenIndex: 0,
      };
      try {
        applyAuth(store, withMarkedPassword(request), entry);
      } catch (error) {
        // The members refused it too.
        if (!(error instanceof StatusError)) throw error;
      }
    }
    return next;
  }

  /** Hashes the passwords that came from the log as they are. The hash in `stored` is kept if it fits. */
  async hashPasswords(stored: AuthState, task: Task): Promise<void> {
    const storedUsers = stored.users();
    for (const [name, user] of this.users()) {
      // etcd 3.4 also hashes an empty password.
      if (user.options?.noPassword === true || (user.password[0] ?? PLAIN) !== PLAIN) continue;
      const [plain, hash] = [user.password.subarray(1).toString(), storedUsers.get(name)?.password];
      if (hash !== undefined && (await isHashOf(hash, plain)))
        records.saveUser(this.backend, { ...user, password: hash });
      else if (plain !== "") records.saveUser(this.backend, { ...user, password: await hashPassword(plain) });
      await checkpoint(task, "comparing", 0, 0);
    }
  }

  /** @param allowsOtherSalts Hashes with different salts cannot be compared. They count as equal if this is set. */
  equals(other: AuthState, allowsOtherSalts = false): boolean {
    if (this.description() !== other.description()) return false;
    const others = other.users();
    return [...this.users()].every(([name, { password, options }]) => {
      const second = others.get(name)!.password;
      return (
        options?.noPassword === true || password.equals(second) || (allowsOtherSalts && !isSameHash(password, second))
      );
    });
  }

  /** All but the passwords, in a fixed order. */
  private description(): string {
    const users = [...this.users()].map(([name, { roles, options }]) => [name, roles, options?.noPassword === true]);
    const roles = [...this.roles()].map(([name, { keyPermission }]) => [
      name,
      keyPermission.map(permissionText).sort(),
    ]);
    const sorted = (list: readonly unknown[]): string[] => list.map((item) => JSON.stringify(item)).sort();
    return JSON.stringify([this.enabled, this.revision, sorted(users), sorted(roles)]);
  }
}

export const rangeText = ({ key, rangeEnd }: Pick<Permission, "key" | "rangeEnd">): string =>
  `${key.toString("hex")}-${rangeEnd.toString("hex")}`;

export const permissionText = (permission: Permission): string => `${rangeText(permission)} ${permission.permType}`;

/** Whether two hashes share their salt or their digest, so that any difference between them is damage. */
export function isSameHash(a: Buffer, b: Buffer): boolean {
  if (a.length <= SALT_END || b.length <= SALT_END) return false;
  return a.subarray(0, SALT_END).equals(b.subarray(0, SALT_END)) || a.subarray(SALT_END).equals(b.subarray(SALT_END));
}

export async function isHashOf(hash: Buffer, password: string): Promise<boolean> {
  const cost = Number(/^\$2[aby]\$(\d\d)\$[./A-Za-z0-9]{53}$/.exec(hash.toString())?.[1]);
  return cost >= 4 && cost <= COST_MAX && bcrypt.compare(password, hash.toString());
}

function withMarkedPassword(request: InternalRaftRequest): InternalRaftRequest {
  if (passwordIn(request) === undefined) return request;
  const copy = InternalRaftRequest.decode(InternalRaftRequest.encode(request));
  const part = passwordIn(copy)!;
  part.hashedPassword = Buffer.concat([Buffer.of(PLAIN), Buffer.from(part.password)]).toString("base64");
  return copy;
}
