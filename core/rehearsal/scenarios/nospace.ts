/** The history of one key has filled the database, and etcd has raised the NOSPACE alarm. */
import type { RehearsalSource } from "../../recovery/cluster-profile/index.ts";
import { formatBytes } from "../../base/text/numbers.ts";
import type { CheckSpec } from "../../drills/checks/evaluate.ts";
import { statuses } from "../../drills/checks/queries.ts";
import { bad, good, list, unreachable, type Verdict } from "../../drills/checks/verdict.ts";
import type { LabInspector } from "../../drills/run/lab-inspector.ts";
import { DEFAULT_QUOTA_BYTES, QUOTA } from "../lab/tuning-flags.ts";
import { clusterChecks } from "./cluster-checks.ts";
import { backupKeysCheck, newerKeyCheck, writeNewerKey } from "./data-checks.ts";
import { ownCheck, type ScenarioContext, type ScenarioDefinition, standardCheck } from "./scenario.ts";
import { waitUntil } from "./wait.ts";

const HISTORY_KEY = Buffer.from("/quorum-lab/rewritten-often");
const PROBE_KEY = Buffer.from("/quorum-lab/written-after-the-alarm");
const HISTORY_BYTES = 8 * 1024 ** 2;
const VALUE_BYTES = 256 * 1024;
const REQUEST_MS = 10_000;
/** The share of the quota above which the alarm would soon be back. */
const FULL = 0.9;

const quotaFor = ({ check }: RehearsalSource): number => check.backup.databaseBytes + HISTORY_BYTES;

/** The flags of this scenario's lab: it would take too long to fill the cluster's own quota. */
export const nospaceFlags = (source: RehearsalSource): Record<string, string> => ({ [QUOTA]: `${quotaFor(source)}` });

export function nospace(context: ScenarioContext): ScenarioDefinition {
  const { source, profile } = context;
  const value = Buffer.alloc(Math.min(VALUE_BYTES, Number(profile.flags["max-request-bytes"]) / 2 || Infinity), "x");
  return {
    minutes: 15,
    why: "The database has reached its quota. etcd still serves reads and deletions, but rejects every other write.",
    task: `Writes fail with \`mvcc: database space exceeded\`. In this lab, the quota is ${formatBytes(quotaFor(source))}, a little above the size of your database. Make etcd accept writes again, with every member's database at or below ${FULL * 100}% of its quota.`,
    cause: `A client had rewritten \`${HISTORY_KEY.toString()}\` until its history filled the database.`,
    debrief:
      "A compaction frees the pages of old revisions, but the file keeps its size, which is what the quota limits. Only a defragmentation shrinks it, and each member needs its own. If the current data alone nearly fills the quota, raise `--quota-backend-bytes`. The alarm stays until it is disarmed, and comes back if a member is still full.",
    links: ["https://etcd.io/docs/v3.6/op-guide/maintenance/#space-quota"],
    // A new quota needs a restart of each member.
    allow: profile.members.length < 3 ? ["quorum-lost"] : [],
    startsRestored: true,
    async strike(inspector, options) {
      await writeNewerKey(inspector);
      const client = inspector.client(inspector.hosts[0]!);
      const isFull = (): Promise<boolean> =>
        client.put({ key: HISTORY_KEY, value }, { timeoutMs: REQUEST_MS }).then(
          () => false,
          // A write can also fail because a busy computer causes an election.
          async () => (await inspector.alarms().catch(() => [])).some(({ alarm }) => alarm === "NOSPACE"),
        );
      await waitUntil("etcd raises the NOSPACE alarm", isFull, options);
    },
    checks: [
      standardCheck("alarm", "No alarm is active", "alarm", { none: "any" }),
      ownCheck("room", "Every member has room below its quota, also after its next start", checkRoom),
      writeCheck(),
      ...clusterChecks(context),
      backupKeysCheck(source),
      newerKeyCheck(),
    ],
  };
}

/** From the settings, because etcd 3.5 does not report its quota. A negative one turns the limit off. */
function quotaOf(settings: ReadonlyMap<string, string> | undefined): number {
  const quota = Number(settings?.get(QUOTA) ?? 0) || DEFAULT_QUOTA_BYTES;
  return quota < 0 ? Infinity : quota;
}

async function checkRoom(inspector: LabInspector): Promise<Verdict> {
  const known = await statuses(inspector.hosts, inspector);
  for (const host of inspector.hosts) {
    const size = known.find((one) => one.host === host)?.dbSize;
    if (size === undefined) return unreachable([host]);
    for (const [settings, which] of [
      [inspector.settings(host), "its quota"],
      [inspector.nextSettings(host), "the quota of its next start"],
    ] as const)
      if (size > FULL * quotaOf(settings))
        return bad(
          `the database on ${host} is ${formatBytes(size)}, above ${FULL * 100}% of ${which}, ${formatBytes(quotaOf(settings))}`,
        );
  }
  return good(`the databases are ${list(known.map(({ host, dbSize }) => `${formatBytes(dbSize)} on ${host}`))}`);
}

/** It stops writing after a success, so that the revision stays still for those who compare the members. */
function writeCheck(): CheckSpec {
  let hasWritten = false;
  return ownCheck("write", "A write succeeds", async (inspector) => {
    if ((await inspector.alarms()).length > 0) {
      hasWritten = false;
      return bad("etcd rejects writes while an alarm is active");
    }
    if (!hasWritten)
      for (const host of inspector.hosts)
        await inspector.client(host).put({ key: PROBE_KEY, value: Buffer.from(host) }, { timeoutMs: REQUEST_MS });
    hasWritten = true;
    return good(`${list(inspector.hosts)} accepted a write`);
  });
}
