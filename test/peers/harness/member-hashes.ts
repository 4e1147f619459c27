/**
 * Checks that members hold the same data, by requesting from each the hash of all keys and revisions up to one
 * revision.
 */
import { Client, Credentials, type User, authenticated, connect } from "../../../core/etcd/client/index.ts";
import { waitUntil } from "../../deadline.ts";
import type { MemberProcess } from "./member-process.ts";

/** Waits until all members have applied the highest revision of any member. @returns that revision */
async function commonRevision(clients: readonly Client[], timeoutMs: number): Promise<number> {
  const key = Buffer.from([0]);
  let revisions: number[] = [];
  const agree = async (): Promise<boolean> => {
    revisions = await Promise.all(
      clients.map(
        async (client) => (await client.range({ key, serializable: true, countOnly: true })).header!.revision,
      ),
    );
    return new Set(revisions).size === 1;
  };
  await waitUntil(agree, () => `members do not come together: revisions ${revisions.join(", ")}`, {
    timeoutMs,
    intervalMs: 100,
  });
  return revisions[0]!;
}

/**
 * Returns "revision compacted hash" for each member; the lines are equal unless members diverged. No writes may be in
 * flight. `etcdctl endpoint hashkv` is not enough: a member hashes what it has applied so far, and a follower may be
 * behind.
 */
export async function memberHashes(
  members: readonly MemberProcess[],
  { timeoutMs = 30_000, user }: { timeoutMs?: number; user?: User } = {},
): Promise<string[]> {
  const channels = members.map(({ clientUrl }) => connect(clientUrl));
  try {
    const clients = await Promise.all(
      channels.map(async (channel) => {
        const credentials = new Credentials(user, channel);
        await credentials.refresh({ timeoutMs });
        return new Client(authenticated(channel, credentials));
      }),
    );
    const revision = await commonRevision(clients, timeoutMs);
    return await Promise.all(
      clients.map(async (client) => {
        const { hash, compactRevision } = await client.hashKv({ revision });
        return `${revision} ${compactRevision} ${hash}`;
      }),
    );
  } finally {
    for (const channel of channels) channel.close();
  }
}
