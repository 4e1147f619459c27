/** Copies that cp, tar and rsync make of a busy real etcd, in either order of its files, have its whole history. */
import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { Client, connect } from "../../core/etcd/client/index.ts";
import { Backup } from "../../core/recovery/backup/index.ts";
import { isUnknown } from "../../core/recovery/etcd-files/index.ts";
import { extendHistory } from "../../core/recovery/history/index.ts";
import { REAL_VERSIONS } from "../diagnosis/real-members.ts";
import { run } from "../peers/harness/run.ts";
import { needsRelease, newestOf } from "../peers/real-etcd/releases.ts";
import { BusyClient } from "./busy-client.ts";
import { RealMember } from "./real-member.ts";

/** Each copies the directory $1/$2 into $3. tar and rsync report files that changed or vanished, with 1 and 24. */
const PROGRAMS = {
  cp: 'cp -a "$1/$2" "$3"',
  tar: '{ tar -C "$1" -cf - "$2" || [ $? = 1 ]; } | tar -C "$3" -xf -',
  rsync: 'rsync -a "$1/$2" "$3" || [ $? = 24 ]',
};
/** As with a large database, etcd commits many times between the first page that is read and the last. */
const SLOW = `cp -a "$1/$2" "$3" && if [ "$2" = snap ]; then
  { for _ in $(seq 16); do head -c 65536; sleep 0.05; done; cat; } < "$1/snap/db" > "$3/snap/db"
fi`;
const ORDERS = [
  ["snap", "wal"],
  ["wal", "snap"],
] as const;
/** What happens between the two directories of a copy, beyond the writes that go on anyway. */
const PAUSES = ["nothing", "a compaction", "many writes", "a compaction", "nothing"] as const;
const version = REAL_VERSIONS.find(({ minor }) => minor === "3.6")!;

/** @param from the revision before the first write in the WAL @param to it had been written before the copy began */
async function check(copy: string, client: BusyClient, from: number, to: number): Promise<void> {
  const backup = await Backup.open(copy, { extendHistory });
  try {
    const { database, summary, reach } = backup;
    const context = `${copy}: ${JSON.stringify(reach)} ${(await backup.warnings()).join(" ")}`;
    expect(Math.max(1, summary.compactRevision), context).toBe(from);
    // A torn database may lack the records that show whether the WAL's last creations succeeded. A warning counts those.
    const leftOut = Number(/Left out (\d+) writes? at the end of the WAL/.exec(context)?.[1] ?? 0);
    const wholeUntil = Math.min(summary.revision, ...reach.gaps.map((gap) => gap.from - 1));
    expect(wholeUntil + leftOut, context).toBeGreaterThanOrEqual(to);
    const wrong: string[] = [];
    const found = new Set<number>();
    for (const record of database.records.between(0, Infinity)) {
      const { key, revision, deleted } = record;
      const isInGap = reach.gaps.some((gap) => gap.from <= revision && revision <= gap.to);
      // The revision of a deletion in a gap is only the last possible one.
      if ((isInGap || revision <= from) && (isUnknown(record) || deleted)) continue;
      const written = client.writes.get(revision);
      const value = deleted ? undefined : database.value(record).toString();
      if (written?.key !== key || written.value !== value) wrong.push(`${key} at revision ${revision}`);
      found.add(revision);
    }
    for (let revision = from + 1; revision <= summary.revision; revision++)
      if (!found.has(revision) && !reach.gaps.some((gap) => gap.from <= revision && revision <= gap.to))
        wrong.push(`nothing at revision ${revision}`);
    expect(wrong.slice(0, 10), context).toEqual([]);
  } finally {
    backup.close();
  }
}

describe.skipIf(!version.installed)(`live copies of real etcd (${needsRelease(newestOf(version.minor))})`, () => {
  const copies = PAUSES.flatMap((pause) =>
    Object.entries(PROGRAMS).flatMap(([program, script]) => ORDERS.map((order) => ({ pause, program, script, order }))),
  );

  const slowCopies = [...ORDERS, ...ORDERS].map((order) => ({
    pause: "nothing",
    program: "slow",
    script: SLOW,
    order,
  }));

  test.each([
    ["begins with the cluster", false, copies.slice(0, 12)],
    ["lacks the earlier writes", true, copies.slice(12)],
    ["lacks the earlier writes, beside a database that was read slowly", true, slowCopies],
  ])(
    "reach the beginning of a WAL that %s",
    async (_, isRestored, plans) => {
      const member = await RealMember.create(version);
      const connection = new Client(connect(member.process.clientUrl));
      const client = new BusyClient(connection);
      try {
        await member.start();
        let from = 1;
        if (isRestored) {
          // A restore leaves a database whose writes are in no WAL, as a purge does, but without 320 MB of them.
          client.start();
          await client.written(500);
          await client.stop();
          await member.restore(await member.check());
          from = client.revision;
        }
        // A transaction at the very start of a WAL may have lost a conflict, but a plain put cannot.
        await connection.put({ key: Buffer.from("/first"), value: Buffer.from("anchor") });
        client.writes.set(from + 1, { key: "/first", value: "anchor" });
        client.start();
        const made: { path: string; to: number }[] = [];
        for (const [at, { pause, program, script, order }] of plans.entries()) {
          await client.compacted();
          const [path, to] = [member.path(`${at}-${program}-${order[0]}-first`), client.revision];
          mkdirSync(join(path, "member"), { recursive: true });
          for (const part of order) {
            await run("bash", [
              "-c",
              script,
              program,
              join(member.process.dataDir, "member"),
              part,
              join(path, "member"),
            ]);
            if (part !== order[0]) continue;
            if (pause === "a compaction") await client.compacted();
            if (pause === "many writes") await client.written(300);
          }
          rmSync(join(path, "member/wal/0.tmp"), { force: true });
          made.push({ path, to });
        }
        await client.stop();
        for (const { path, to } of made) await check(path, client, from, to);
      } finally {
        await client.stop().finally(() => connection.close());
        await member.close();
      }
    },
    300_000,
  );
});
