/**
 * Makes a snapshot from a member's files, without running it: copies the database and applies the entries that are only
 * in the WAL. So it needs no quorum and no password, and connects to nothing.
 */
import { constants, createReadStream, createWriteStream } from "node:fs";
import { copyFile } from "node:fs/promises";
import { pipeline } from "node:stream/promises";
import { sealSnapshot, StateMachine } from "../../recovery/salvage/index.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { nodeDisk } from "../../base/platform/node/disk.ts";
import { AlarmType } from "../../base/proto/gen/etcdserverpb.ts";
import type { Backend } from "../../etcd/backend/backend.ts";
import { openBackend } from "../../etcd/backend/open-backend.ts";
import { consistentIndexOf } from "../../etcd/server/storage/meta-bucket.ts";
import { stableRead } from "../disk/stable-read.ts";
import type { HostSettings } from "./host-settings.ts";
import { readMemberLog } from "./member-log.ts";

/**
 * @param copy a path for the temporary copy of the database
 * @returns whether alarms were cleared
 */
export async function snapshotMember(member: HostSettings, copy: string, target: string): Promise<boolean> {
  await stableRead(member.database, () => copyFile(member.database, copy, constants.COPYFILE_FICLONE));
  const backend = await openBackend(nodeDisk, nodeClock, copy);
  const hadAlarms = await replay(backend, member).finally(() => backend.close());
  await sealSnapshot(copy, {});
  await pipeline(createReadStream(copy), createWriteStream(target, { mode: 0o600 }));
  return hadAlarms;
}

/**
 * Applies every entry, as the member would after winning an election. The stored commit index is no limit, because it
 * is not synced and can be behind an acknowledged write.
 */
async function replay(backend: Backend, member: HostSettings): Promise<boolean> {
  const applied = consistentIndexOf(backend);
  const log = await readMemberLog(member.wal, applied);
  if (log.entries.length < log.last.index - applied) throw new Error(`its WAL lacks entries after index ${applied}`);
  const machine = await StateMachine.open(backend, { maxLearners: Number(member.settings.get("max-learners") ?? 1) });
  try {
    for (const entry of log.entries) await machine.apply(entry);
    const raised = machine.clearAlarms();
    if (raised.some(({ alarm, memberID }) => alarm === AlarmType.CORRUPT && memberID === log.memberId))
      throw new Error("it has a CORRUPT alarm");
    await backend.commit();
    return raised.length > 0;
  } finally {
    machine.close();
  }
}
