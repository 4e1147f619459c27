/** A cluster's users, roles and leases, as lines of text that can be compared. */
import { AuthService } from "../../core/base/proto/gen/etcdserverpb.ts";
import type { Client } from "../../core/etcd/client/index.ts";

export const userLine = (name: string, role = ""): string => `user ${name} ${role}`;
export const roleLine = (name: string, key = "", end = ""): string => `role ${name} ${key} ${end}`;
export const leaseLine = (id: bigint, ttl: number | string): string => `lease ${id} ${ttl}`;

/** Sorted. */
export async function readSettings(client: Client): Promise<string[]> {
  const users = (await client.call(AuthService.UserList, {})).users.map(async (name) =>
    ["", ...(await client.call(AuthService.UserGet, { name })).roles].map((role) => userLine(name, role)),
  );
  const roles = (await client.call(AuthService.RoleList, {})).roles.map(async (role) => [
    roleLine(role),
    ...(await client.call(AuthService.RoleGet, { role })).perm.map(({ key, rangeEnd }) =>
      roleLine(role, key.toString(), rangeEnd.toString()),
    ),
  ]);
  const leases = (await client.leaseLeases()).leases.map(async ({ ID }) => [
    leaseLine(ID, (await client.leaseTimeToLive({ ID })).grantedTTL),
  ]);
  return (await Promise.all([...users, ...roles, ...leases])).flat().sort();
}
