import { appendFileSync, readdirSync, readFileSync } from "node:fs";
import { afterEach, beforeEach, expect, it } from "vitest";
import { runScript } from "../../userland/script-runner.ts";
import { CapturingTerminal } from "../../userland/terminal.ts";
import { TestLibrary } from "../testing/test-library.ts";

const SLOW = { timeout: 90_000 };

let library: TestLibrary;
beforeEach(() => void (library = new TestLibrary()));
afterEach(() => library.close());

const snapshotOf = (version: string, digest = true): Promise<string> =>
  library.files.snapshot([["greeting", "hello"]], {
    digest,
    buckets: { meta: { storageVersion: version }, cluster: { clusterVersion: version } },
  });

/** Starts a lab, runs a script on its host and returns the output. */
async function inLab(id: string, script: string): Promise<string> {
  const lab = await library.open(library.catalog.directoryOf(id), id);
  try {
    lab.start();
    expect(await lab.waitForLeader(SLOW.timeout)).toBe(true);
    const terminal = new CapturingTerminal();
    await runScript(script, { world: lab.world, host: lab.machine("m1"), terminal }, new AbortController().signal);
    return terminal.stdout.toString();
  } finally {
    await lab.close();
  }
}

it("restores a backup of 3.6 into a lab without Kubernetes, whose snapshots are still of 3.6", SLOW, async () => {
  const id = library.service.openInPlace(library.files.fixture("plain"));
  const original = (await library.call("backups.size", { id })).report.backup;
  expect(await library.call("backups.createLab", { id })).toEqual({ lab: "plain-db", note: "" });
  await library.call("backups.close", { id });
  expect(library.entries).toEqual(["plain-db"]);
  expect(library.catalog.fileOf("plain-db").shape).toMatchObject({ voters: 1, tls: true, etcd: "3.6" });

  const script = "etcdctl snapshot save /root/saved.db > /dev/null; systemctl is-active kube-apiserver";
  expect(await inLab("plain-db", script)).toBe("inactive\n");
  const saved = await library.files.open(`${library.catalog.directoryOf("plain-db")}/hosts/m1/root/saved.db`);
  expect(saved.database.metadata).toMatchObject({ storageVersion: "3.6.0", members: [{ name: "m1" }] });
  expect(saved.summary.etcdVersion).toBe("3.6");
  // Leases may expire meanwhile, so only the original revision is compared.
  const { records } = saved.database;
  expect(records.keys.filter((key) => records.at(key, original.revision)?.deleted === false)).toHaveLength(
    original.keys,
  );
});

it("restores a database of 3.7 without a digest into 3.7", SLOW, async () => {
  const id = library.service.openInPlace(await snapshotOf("3.7.0", false));
  const { lab, note } = await library.call("backups.createLab", { id });
  expect(note).toBe("");
  expect(await inLab(lab, "etcdctl get greeting; etcd --version")).toMatch(/^greeting\nhello\netcd Version: 3\.7\./);
});

it("probes a restored backup with reads only", SLOW, async () => {
  const { lab: id } = await library.call("backups.createLab", {
    id: library.service.openInPlace(await snapshotOf("3.7.0")),
  });
  const lab = await library.open(library.catalog.directoryOf(id), id);
  try {
    lab.start();
    await expect
      .poll(() => lab.execute("survival.read", { probe: true }), SLOW)
      .toMatchObject({
        observed: {
          reads: { outcome: "continues" },
          writes: { outcome: "unknown", reason: "the lab does not write to a copy of your backup" },
        },
      });
  } finally {
    await lab.close("discard");
  }
});

it("runs a backup of 3.4 on 3.6 and says so, and numbers a second lab of the same file", SLOW, async () => {
  const id = library.service.openInPlace(library.files.fixture("plain-etcd34"));
  const first = await library.call("backups.createLab", { id });
  expect(first.note).toContain("The backup is of etcd 3.4. The lab runs 3.6");
  const { lab } = await library.call("backups.createLab", { id });
  expect(library.catalog.fileOf(lab).name).toBe("plain-etcd34.db (2)");
  expect(await inLab(lab, "etcdctl get /registry/namespaces/default --keys-only")).toContain("/registry/namespaces/");
});

it("refuses a damaged, a changed and a too recent backup, and leaves nothing behind", SLOW, async () => {
  const damaged = readFileSync(await snapshotOf("3.6.0"));
  damaged[damaged.length - 1]! ^= 1;
  const changing = await snapshotOf("3.6.0");
  const paths = { damaged: library.files.file(damaged), changed: changing, unsupported: await snapshotOf("3.8.0") };
  for (const [code, path] of Object.entries(paths)) {
    const id = library.service.openInPlace(path);
    await library.call("backups.size", { id });
    if (path === changing) appendFileSync(path, "more");
    await expect(library.call("backups.createLab", { id })).rejects.toMatchObject({ code });
    await library.call("backups.close", { id });
  }
  expect(library.entries).toEqual([]);
});

it.for(["fails", "is canceled"])("leaves nothing behind if the restore %s", SLOW, async (outcome) => {
  const started = `${library.files.directory}/started`;
  const etcdutl =
    outcome === "fails"
      ? 'console.error("Error: no space left on device"); process.exitCode = 1;'
      : `require("node:fs").writeFileSync(${JSON.stringify(started)}, ""); setInterval(() => {}, 1000);`;
  const other = new TestLibrary({ "bin/etcdutl": etcdutl });
  try {
    const id = other.service.openInPlace(await snapshotOf("3.6.0"));
    const [before, result] = [
      other.entries,
      other.call("backups.createLab", { id }).catch((error: Error) => error.message),
    ];
    if (outcome === "is canceled") {
      await expect.poll(() => readdirSync(library.files.directory), SLOW).toContain("started");
      await other.call("backups.cancel", { id });
    }
    expect(await result).toBe(
      outcome === "fails" ? "etcdutl snapshot restore failed: no space left on device" : "canceled",
    );
    expect(other.entries).toEqual(before);
  } finally {
    await other.close();
  }
});
