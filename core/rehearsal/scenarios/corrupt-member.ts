/** Corrupts a member's database and WAL, so that etcd does not start on them. */
import { readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { MemberProfile } from "../../contract/rehearsal/state.ts";
import type { UnattendedOptions } from "../unattended.ts";
import { waitUntil } from "./wait.ts";

const GARBAGE = Buffer.alloc(64 * 1024, "corrupt ");

/** The files are replaced before the member is killed, because a kubelet restarts it at once. */
export async function corruptMember(
  { host, dataDir, walDir }: MemberProfile,
  options: UnattendedOptions,
): Promise<void> {
  const { files, member } = options.lab.machine(host);
  const wal = files.real(walDir || `${dataDir}/member/wal`);
  const segments = readdirSync(wal).flatMap((name) => (name.endsWith(".wal") ? join(wal, name) : []));
  for (const path of [files.real(`${dataDir}/member/snap/db`), ...segments]) {
    rmSync(path);
    writeFileSync(path, GARBAGE, { mode: 0o600 });
  }
  const { pid } = member;
  await options.lab.execute("member.kill", { host });
  await waitUntil(`etcd on ${host} has exited`, () => member.pid !== pid, options);
}
