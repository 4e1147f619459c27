/** Simulates a crash during a write: the end of the last WAL write is zeroed, starting at a sector boundary. */
import { readdirSync } from "node:fs";
import { posix } from "node:path";
import { CommandError } from "../../../contract/backend.ts";
import { WalRecords } from "../../disk/wal-records.ts";
import { lastWrite, readAt } from "../../disk/damage-targets.ts";
import { type DamagePlanner, existing } from "./damage.ts";

export const damage: DamagePlanner = async (host) => {
  if (host.member.runs)
    throw new CommandError("failed", `stop or kill etcd on ${host.name} first: a torn write needs a crash`);
  const below = posix.join(host.dataDirectory(), "member/wal");
  const name = readdirSync(existing(host, below))
    .filter((one) => one.endsWith(".wal"))
    .sort()
    .at(-1);
  if (name === undefined) throw new CommandError("failed", `there is no WAL in ${below} on ${host.name}`);
  const shown = posix.join(below, name);
  const real = host.files.real(shown);
  const { recordAt, from, to } = await lastWrite(real, shown, new WalRecords());
  const before = readAt(real, recordAt, to - recordAt);
  return {
    text: `the last WAL write of ${host.name} is torn: ${shown} is zeroed from byte ${from}`,
    changes: [{ how: "bytes", real, offset: recordAt, before, after: Buffer.from(before).fill(0, from - recordAt) }],
  };
};
