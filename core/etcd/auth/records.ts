/**
 * Users, roles and auth settings as stored in the buckets `auth`, `authUsers` and `authRoles` (etcd
 * server/storage/schema/auth*.go).
 */
import type { Backend, BucketName } from "../backend/backend.ts";
import { readNumber64 } from "../backend/number-record.ts";
import { Role, User } from "../../base/proto/gen/authpb.ts";
import type { Codec } from "../../base/proto/wire.ts";

export type AuthBackend = Pick<Backend, "get" | "entries" | "put" | "delete">;

const enabledKey = Buffer.from("authEnabled");
const revisionKey = Buffer.from("authRevision");
const on = Buffer.from([1]);
const off = Buffer.from([0]);

export function readEnabled(backend: AuthBackend): boolean {
  return backend.get("auth", enabledKey)?.equals(on) === true;
}

export function saveEnabled(backend: AuthBackend, enabled: boolean): void {
  backend.put("auth", enabledKey, enabled ? on : off);
}

/** 0 if the database has no auth revision. */
export function readRevision(backend: AuthBackend): number {
  return readNumber64(backend, "auth", revisionKey) ?? 0;
}

export function saveRevision(backend: AuthBackend, revision: number): void {
  const value = Buffer.alloc(8);
  value.writeBigUInt64BE(BigInt(revision));
  backend.put("auth", revisionKey, value);
}

/** In byte order of their names. */
export function readUsers(backend: AuthBackend): Map<string, User> {
  return readAll(backend, "authUsers", User);
}

export function readRoles(backend: AuthBackend): Map<string, Role> {
  return readAll(backend, "authRoles", Role);
}

function readAll<T extends { readonly name: Buffer }>(
  backend: AuthBackend,
  bucket: BucketName,
  codec: Codec<T>,
): Map<string, T> {
  const all = new Map<string, T>();
  for (const { key, value } of backend.entries(bucket)) all.set(key.toString(), codec.decode(Buffer.from(value)));
  return all;
}

export function saveUser(backend: AuthBackend, user: User): void {
  backend.put("authUsers", user.name, User.encode(user));
}

export function deleteUser(backend: AuthBackend, name: string): void {
  backend.delete("authUsers", Buffer.from(name));
}

export function saveRole(backend: AuthBackend, role: Role): void {
  backend.put("authRoles", role.name, Role.encode(role));
}

export function deleteRole(backend: AuthBackend, name: string): void {
  backend.delete("authRoles", Buffer.from(name));
}
