/** Labs whose members are real etcd: elections, restores, an upgrade, and what the UI shows of them. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { nodeClock } from "../../../core/base/platform/node/clock.ts";
import { type LabShape, PLAIN_SHAPE } from "../../../core/contract/labs/state.ts";
import { createLab, spawnNodeMember } from "../../../core/lab/index.ts";
import { labPrograms } from "../../../core/userland/programs.ts";
import { runScript } from "../../../core/userland/script-runner.ts";
import { CapturingTerminal } from "../../../core/userland/terminal.ts";
import { ourEtcd } from "../harness/programs.ts";
import { outputOf } from "../../captured-output.ts";
import { isBuilt, needsRelease, newestOf, type Release } from "./releases.ts";

const WAIT = { timeout: 60_000, interval: 100 };
const [v35, v36, v37] = ["3.5", "3.6", "3.7"].map(newestOf) as [Release, Release, Release];

async function open(releases: readonly Release[], shape: Partial<LabShape> = {}, hosts: readonly string[] = []) {
  const dir = mkdtempSync(join(tmpdir(), "quorum-real-lab-"));
  const lab = await createLab({
    directory: dir,
    name: "real",
    members: 3,
    shape: { ...PLAIN_SHAPE, ...shape },
    version: "test",
    clock: nodeClock,
    spawnMember: spawnNodeMember,
    etcdProgram: await ourEtcd(),
    realEtcd: releases.map(({ directory, version }) => ({ directory, version, hosts })),
    programs: labPrograms,
  });
  onTestFinished(async () => {
    await lab.close("discard");
    rmSync(dir, { recursive: true, force: true });
  });
  lab.subscribe(() => undefined);
  lab.start();
  const state = () => lab.snapshot().state;
  const running = () => lab.hosts.map((host) => host.view()).filter(({ process }) => process === "running");
  /** @returns all of its output */
  async function sh(script: string, host = "m1"): Promise<string> {
    const terminal = new CapturingTerminal();
    await runScript(script, { world: lab.world, host: lab.machine(host), terminal }, new AbortController().signal);
    return outputOf(terminal);
  }
  /** Waits until that many members run and report the same leader, which is one of them. */
  async function leader(members: number) {
    const find = () => {
      const all = running();
      const found = all.find(({ raft }) => raft?.role === "leader");
      return all.length === members && all.every(({ raft }) => raft?.lead === found?.id) ? found : undefined;
    };
    let found: ReturnType<typeof find>;
    await expect.poll(() => (found = find()), WAIT).toBeDefined();
    return found!;
  }
  /** Repeats the script, because an election on a busy machine can fail any request. */
  const until = (script: string, output: string, host?: string): Promise<void> =>
    expect.poll(() => sh(script, host), WAIT).toContain(output);
  return { lab, state, running, sh, leader, until };
}

describe("a lab of real etcd", { timeout: 240_000 }, () => {
  for (const release of [v35, v36, v37])
    it.skipIf(!isBuilt(release))(`starts, loses its leader and is restored (${needsRelease(release)})`, async () => {
      const { lab, state, running, sh, leader, until } = await open([release], { tls: release === v36 });
      await leader(3);
      const versions = await sh("etcd --version; etcdctl version; etcdutl version");
      expect(versions.split(`ersion: ${release.version}\n`)).toHaveLength(4);
      expect(versions).toContain("Go Version: go");
      expect(versions + (await sh("journalctl -u etcd"))).not.toContain("not passed to real etcd");
      await until(
        "etcdctl put kept 1 && etcdctl get kept && etcdctl snapshot save /tmp/s.db",
        "Snapshot saved at /tmp/s.db",
      );
      await expect
        .poll(() => state().logs.filter(({ entries }) => entries.some(({ key }) => key === "kept")).length, WAIT)
        .toBe(3);

      const first = await leader(3);
      expect(first).toMatchObject({ real: release.version, raft: { dbSize: expect.toSatisfy((size) => size > 0) } });
      await sh(`fault kill ${first.host}`);
      await expect.poll(() => lab.machine(first.host).view().process, WAIT).toBe("killed");
      // A member can name the new leader before it has written the new term.
      await expect.poll(async () => (await leader(2)).raft!.term, WAIT).toBeGreaterThan(first.raft!.term);
      const second = await leader(2);
      await until("etcdctl put lost 2", "OK", second.host);

      for (const { name } of lab.hosts) await sh("fault kill $(hostname); systemctl stop etcd", name);
      for (const { name } of lab.hosts) {
        const { command } = lab.snapshots.restore({ host: name, path: "/tmp/restored.db" });
        const replace = "rm -rf /var/lib/etcd && mv /var/lib/etcd-restored /var/lib/etcd";
        const script = `scp m1:/tmp/s.db /tmp/restored.db && ${command} && ${replace} && echo replaced`;
        expect(await sh(script, name)).toMatch(/^replaced$/m);
      }
      await Promise.all(lab.hosts.map(({ name }) => sh("systemctl start etcd", name)));
      await until("echo keys: $(etcdctl get '' --prefix --keys-only).", "keys: kept.", "m3");
      await expect
        .poll(
          () => running().filter(({ clusterId, raft }) => clusterId !== first.clusterId && raft?.keys === 1).length,
          WAIT,
        )
        .toBe(3);
    });

  it.skipIf(!isBuilt(v35) || !isBuilt(v36))(
    `is upgraded from 3.5 to 3.6, one member at a time (${needsRelease(v35)})`,
    async () => {
      const { running, sh, leader, until } = await open([v35, v36]);
      await until("etcdctl put kept 1", "OK");
      await until("curl -s localhost:2379/version", '"etcdcluster":"3.5.0"');
      // The first step of etcd's upgrade guide.
      expect(await sh("systemctl stop etcd; etcdutl check v2store --data-dir /var/lib/etcd")).toContain(
        "No custom content",
      );
      for (const host of ["m1", "m2", "m3"]) {
        await sh(`install /opt/real-etcd/v${v36.version}/* /usr/local/bin/ && systemctl restart etcd`, host);
        await until("etcdctl get kept", "kept\n1\n", host);
      }
      await until("curl -s localhost:2379/version", '"etcdcluster":"3.6.0"');
      await leader(3);
      expect(running().map(({ real }) => real)).toEqual([v36.version, v36.version, v36.version]);
    },
  );

  it.skipIf(!isBuilt(v37))(`refuses only the faults that involve a real member (${needsRelease(v37)})`, async () => {
    const { lab, sh, leader } = await open([v37], {}, ["m1"]);
    await leader(3);
    expect(lab.hosts.map((host) => host.view().real)).toEqual([v37.version, undefined, undefined]);
    for (const line of [
      "fault cut m2 m1",
      "fault isolate m2",
      "fault partition m2",
      "fault full-disk m1",
      "fault skew-clock m1 5",
      "fault slow-motion 2",
      "step on",
    ])
      expect(await sh(line)).toContain("m1: this needs the built-in etcd: ");
    await sh("fault delay m2 m3 1 --one-way; fault pause m1");
    expect(
      lab.faults
        .list()
        .map(({ kind }) => kind)
        .sort(),
    ).toEqual(["delay", "paused"]);
  });

  it.skipIf(!isBuilt(v35))(`restarts 3.5 under a built-in leader (${needsRelease(v35)})`, async () => {
    const { sh, leader } = await open([v35], { etcd: "3.6" }, ["m1"]);
    await leader(3);
    await sh("fault kill m1; systemctl stop etcd");
    await leader(2);
    await sh("systemctl start --no-block etcd");
    await leader(3);
  });

  it.skipIf(!isBuilt(v36))(`reports an alarm, with auth enabled (${needsRelease(v36)})`, async () => {
    const { lab, state, running, sh } = await open([v36], { voters: 1, auth: true });
    expect(await lab.whenFounded(WAIT.timeout)).toBe(true);
    await sh("echo 'quota-backend-bytes: 1000' >> /etc/etcd/etcd.conf.yml; systemctl restart etcd");
    await expect.poll(() => sh("etcdctl put a b"), WAIT).toContain("database space exceeded");
    await expect.poll(() => running()[0]?.raft?.alarms, WAIT).toEqual(["NOSPACE"]);
    await expect.poll(() => state().timeline.map(({ what }) => what), WAIT).toContain("alarm-raised");
  });
});
