/** Checks that the lab's etcd has the data of the backup, and what was written after it. */
import { addToTally, type KeyTally, type RehearsalSource } from "../../recovery/cluster-profile/index.ts";
import { formatCount, plural } from "../../base/text/numbers.ts";
import type { CheckSpec } from "../../drills/checks/evaluate.ts";
import { bad, good, list, short, unreachable, type Verdict } from "../../drills/checks/verdict.ts";
import type { LabInspector } from "../../drills/run/lab-inspector.ts";
import { ownCheck, standardCheck } from "./scenario.ts";

const PAGE = 10_000;
/** Even without values, etcd reads a whole page of keys from disk. */
const PAGE_MS = 120_000;
const REQUEST_MS = 2500;
/** The writes between the backup and the incident. */
const LOST_REVISIONS = 100_000;
const NEWER = { key: "/quorum-lab/written-after-the-backup", value: "must survive" };

export async function writeNewerKey(inspector: LabInspector): Promise<void> {
  const request = { key: Buffer.from(NEWER.key), value: Buffer.from(NEWER.value) };
  await inspector.client(inspector.hosts[0]!).put(request, { timeoutMs: PAGE_MS });
}

export function newerKeyCheck(): CheckSpec {
  return standardCheck("newer-write", "A key that was written after the backup still exists", "key", NEWER);
}

interface ExpectedKeys {
  readonly source: RehearsalSource;
  readonly tally: KeyTally;
  /** keys that are not in the tally, and may change */
  readonly isExempt?: (key: string) => boolean;
}

export function backupKeysCheck(source: RehearsalSource): CheckSpec {
  return unchangedKeysCheck("The keys equal those of the backup", { source, tally: source.keys });
}

/** New keys are allowed, such as one that the user writes as a test. */
export function unchangedKeysCheck(name: string, expected: ExpectedKeys): CheckSpec {
  // Reading all keys takes seconds in a large database, so it is repeated only after a change.
  let last: { readonly state: string; readonly verdict: Verdict } | undefined;
  return ownCheck("data", name, async (inspector) => {
    const healthy = await Promise.all(inspector.hosts.map((host) => inspector.serves(host)));
    const host = inspector.hosts[healthy.indexOf(true)];
    const status = host === undefined ? undefined : await inspector.status(host);
    if (host === undefined || status === undefined) return bad("no member serves reads");
    const state = `${inspector.starts(host).at(-1)?.data} ${status.revision}`;
    if (last?.state !== state) last = { state, verdict: await compareKeys(inspector, host, expected) };
    return last.verdict;
  });
}

async function compareKeys(inspector: LabInspector, host: string, expected: ExpectedKeys): Promise<Verdict> {
  const { revision } = expected.source.check.backup;
  // From the backup, because etcd 3.7 omits the leases in a response without values.
  const leased = new Set(expected.source.leasedRevisions);
  const found: KeyTally = { count: 0, revisionSum: 0 };
  for (let from = Buffer.from([0]), more = true; more;) {
    const request = { key: from, rangeEnd: Buffer.from([0]), limit: PAGE, keysOnly: true };
    const page = await inspector.client(host).range(request, { timeoutMs: PAGE_MS });
    for (const { key, createRevision, modRevision } of page.kvs) {
      if (leased.has(modRevision) || createRevision > revision || expected.isExempt?.(key.toString()) === true)
        continue;
      if (modRevision > revision)
        return bad(`${JSON.stringify(short(key.toString()))} was changed after the backup, at revision ${modRevision}`);
      addToTally(found, modRevision);
    }
    more = page.more;
    if (more) from = Buffer.concat([page.kvs.at(-1)!.key, Buffer.from([0])]);
  }
  const { count, revisionSum } = expected.tally;
  if (found.count !== count)
    return bad(`etcd has ${formatCount(found.count)} of the backup's ${plural(count, "key")} without a lease`);
  return found.revisionSum === revisionSum
    ? good(`all ${plural(count, "key")} without a lease are at the revisions that they have in the backup`)
    : bad("the keys are at other revisions than in the backup");
}

/** The highest revision that clients had seen before an incident that needs a restore. */
export const revisionSeen = ({ check }: RehearsalSource): number => check.backup.revision + LOST_REVISIONS;

export function bumpedCheck(seen: number): CheckSpec {
  return ownCheck("revision", "The revision is bumped, and the history is compacted", async (inspector) => {
    for (const host of inspector.hosts) {
      const revision = (await inspector.status(host))?.revision;
      if (revision === undefined) return unreachable([host]);
      if (revision <= seen)
        return bad(
          `etcd on ${host} is at revision ${revision}, and must be above ${seen}, which clients have already seen`,
        );
      const request = { key: Buffer.from("health"), revision: seen, serializable: true };
      const failure = await inspector
        .client(host)
        .range(request, { timeoutMs: REQUEST_MS })
        .then(() => "", String);
      if (!failure.includes("required revision has been compacted"))
        return bad(
          failure || `revision ${seen} is not compacted on ${host}, so a client that resumes from it gets no error`,
        );
    }
    return good(`etcd on ${list(inspector.hosts)} is above revision ${seen}, which is compacted`);
  });
}
