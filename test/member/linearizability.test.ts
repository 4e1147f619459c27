/**
 * Runs three member processes under kills, pauses, partitions, degraded links and slow disks, with clients and watchers
 * on all of them. The history must be linearizable, no acknowledged write may be lost, and watchers must receive every
 * event once and in order.
 * `LINEAR_SECONDS=600` runs longer and `LINEAR_SEED` changes the seed. A failure saves the history in test/results.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { Client, connectAll } from "../../core/etcd/client/index.ts";
import { seededRandom } from "../../core/base/platform/random.ts";
import { within } from "../deadline.ts";
import { violationsOf } from "../linearizability/key-model.ts";
import { memberHashes } from "../peers/harness/member-hashes.ts";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { PREFIX, StormClients } from "./storm/clients.ts";
import { revisionOrderViolations, lostOrPhantomWrites } from "./storm/invariants.ts";
import { Nemesis } from "./storm/nemesis.ts";
import { StormWatcher, wholeHistory } from "./storm/watchers.ts";

const SECONDS = Number(process.env.LINEAR_SECONDS ?? 12);
const SEED = Number(process.env.LINEAR_SEED ?? 1);
const CLIENTS = 6;
const DEEDS_MIN = 3;
const WRITES_MIN = 100;
const MORE_MS = 120_000;

describe("random faults on three members", () => {
  let cluster: ClusterProcesses;
  beforeEach(async () => {
    cluster = await ClusterProcesses.create(true);
  });
  afterEach(() => cluster.end());

  it(
    `for ${SECONDS} s, seed ${SEED}: clients and watchers see a linearizable history`,
    { timeout: 300_000 + SECONDS * 3000 },
    async () => {
      await cluster.startNew([false, false, false]);
      const endpoints = cluster.endpoints;
      // clients draw random numbers at a rate that depends on timing, so a shared generator would make the faults
      // irreproducible
      const clients = new StormClients(endpoints, seededRandom(SEED + 1), CLIENTS);
      const watchers = endpoints.map((_, at) => new StormWatcher(endpoints, at));
      const nemesis = new Nemesis(cluster, seededRandom(SEED));
      const writes = (): number => clients.reported.filter(({ wrote }) => wrote).length;
      await sleep(SECONDS * 1000);
      // on a busy machine, continue until the run has had enough activity
      await within(() => writes() >= WRITES_MIN && nemesis.deeds.length >= DEEDS_MIN, {
        timeoutMs: MORE_MS,
        intervalMs: 100,
      });
      await nemesis.stop();
      await clients.stop();
      await Promise.all(cluster.members.map((member) => member.healthy()));

      const end = await putLast(endpoints);
      await Promise.all(watchers.map((watcher) => watcher.reaches(end)));
      await Promise.all(watchers.map((watcher) => watcher.stop()));
      const [whole, ...others] = await Promise.all(endpoints.map((endpoint) => wholeHistory(endpoint, end)));
      const { operations } = clients.history;
      try {
        for (const other of others) expect(other).toEqual(whole);
        for (const watcher of watchers) {
          expect(watcher.wrong).toEqual([]);
          expect(watcher.events).toEqual(whole);
        }
        expect(lostOrPhantomWrites(clients.reported, operations, whole!)).toEqual([]);
        expect(revisionOrderViolations(clients.reported)).toEqual([]);
        expect(violationsOf(operations)).toEqual([]);
      } catch (error) {
        keep({
          deeds: nemesis.deeds,
          operations,
          reported: clients.reported.map(({ revision, wrote, operation }) => ({
            at: operation.called,
            revision,
            wrote,
          })),
          whole,
        });
        throw error;
      }
      expect(new Set(await memberHashes(cluster.members)).size).toBe(1);
      // check that the run had enough activity
      expect(nemesis.deeds.length).toBeGreaterThanOrEqual(DEEDS_MIN);
      expect(writes()).toBeGreaterThanOrEqual(WRITES_MIN);
      expect(Math.max(...watchers.map(({ progresses }) => progresses))).toBeGreaterThan(0);
    },
  );
});

/** Makes a final write. @returns its revision */
async function putLast(endpoints: readonly string[]): Promise<number> {
  const client = new Client(connectAll(endpoints));
  try {
    return (await client.put({ key: Buffer.from(`${PREFIX}end`), value: Buffer.from("end") }, { timeoutMs: 30_000 }))
      .header!.revision;
  } finally {
    client.close();
  }
}

function keep(what: object): void {
  const directory = resolve("test/results");
  mkdirSync(directory, { recursive: true });
  writeFileSync(
    `${directory}/storm-${SEED}.json`,
    JSON.stringify(what, (_, value: unknown) => (value === Infinity ? "unknown" : value), 1),
  );
}
