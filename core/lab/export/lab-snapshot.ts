/** Takes a lab's snapshot from the member with the most up-to-date log, which has every acknowledged write. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { type EtcdMetadata, openDatabase } from "../../recovery/etcd-files/index.ts";
import { goError } from "../../base/platform/errno-text.ts";
import { CommandError } from "../../contract/backend.ts";
import { UnstableReadError } from "../disk/stable-read.ts";
import type { HostSettings } from "./host-settings.ts";
import { type MemberLog, readMemberLog } from "./member-log.ts";
import { snapshotMember } from "./member-snapshot.ts";

export interface LabSnapshot {
  readonly source: HostSettings;
  readonly metadata: EtcdMetadata;
  readonly keys: number;
  readonly revision: number;
  readonly bytes: number;
  readonly notes: readonly string[];
}

interface Candidate extends MemberLog {
  readonly source: HostSettings;
}

/** @throws CommandError, or the signal's reason */
export async function snapshotLab(
  hosts: readonly HostSettings[],
  scratch: string,
  target: string,
  signal: AbortSignal,
): Promise<LabSnapshot> {
  const problems: string[] = [];
  const skip = ({ host }: HostSettings, error: unknown): void => {
    signal.throwIfAborted();
    if (error instanceof UnstableReadError)
      throw new CommandError("failed", "the lab's data changes too fast to be copied: close the lab and try again");
    // A problem of the target says nothing about the member.
    const { code, path } = error as NodeJS.ErrnoException;
    if (code === "ENOSPC" || path === target) throw error;
    problems.push(`${host} (${goError(error)})`);
  };
  const candidates: Candidate[] = [];
  for (const source of hosts.filter(({ database }) => existsSync(database))) {
    try {
      candidates.push({ ...(await readMemberLog(source.wal, Infinity)), source });
    } catch (error) {
      skip(source, error);
    }
  }
  refuseSeveralClusters(candidates);
  candidates.sort((a, b) => b.last.term - a.last.term || b.last.index - a.last.index);
  for (const { source } of candidates) {
    signal.throwIfAborted();
    try {
      const hadAlarms = await snapshotMember(source, join(scratch, `${source.host}.db`), target);
      const notes = hadAlarms ? ["The lab's alarms were cleared in the snapshot."] : [];
      if (problems.length > 0)
        notes.push(`The data of ${problems.join(" and ")} was skipped. Writes that ${source.host} lacks are missing.`);
      return { ...(await verify(target, signal)), source, notes };
    } catch (error) {
      skip(source, error);
    }
  }
  const names = hosts.map(({ host }) => host).join(", ");
  throw new CommandError(
    "failed",
    problems.length === 0 ? `there is no etcd data on ${names}` : `no member has usable data: ${problems.join(", ")}`,
  );
}

/** The logs of different clusters, as after a restore on some hosts only, cannot be compared. */
function refuseSeveralClusters(candidates: readonly Candidate[]): void {
  const clusters = [...new Set(candidates.map(({ clusterId }) => clusterId))].map((id) =>
    candidates.flatMap(({ clusterId, source }) => (clusterId === id ? [source.host] : [])).join(", "),
  );
  if (clusters.length > 1)
    throw new CommandError(
      "failed",
      `the hosts have the data of different clusters (${clusters.join("; ")}): choose one with --host`,
    );
}

async function verify(path: string, signal: AbortSignal): Promise<Omit<LabSnapshot, "source" | "notes">> {
  const database = await openDatabase(path, { signal });
  try {
    const { damage, metadata, liveKeys, revision, bytes } = database;
    if (damage[0] !== undefined) throw new Error(damage[0].text);
    return { metadata, keys: liveKeys, revision, bytes };
  } finally {
    database.close();
  }
}
