/** `quorum-lab backup extract PREFIX`, whose script is run with a real shell and real etcd. */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { extractKeys } from "../../core/recovery/backup/key-script/index.ts";
import { TestBackups, type Write } from "../../core/recovery/backup/testing/backups.ts";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { havePeers, needsPeers, realEtcd, realEtcdctl } from "../peers/harness/programs.ts";
import { outcomeOf, run } from "../peers/harness/run.ts";
import { isBuilt, needsRelease, newestOf } from "../peers/real-etcd/releases.ts";
import { quorumLab } from "../shell/quorum-lab.ts";

const files = new TestBackups();
afterAll(() => files.close());
const extract = (...args: string[]) => quorumLab(["backup", "extract", ...args]);

async function exported(writes: Write[], prefixes: string[], options = {}) {
  const report = await extractKeys(
    await files.open(files.snapshot(writes)),
    { prefixes },
    { secrets: true, ...options },
  );
  return { ...report, keys: report.keys.map(({ key }) => key), notes: report.notes.join("\n") };
}

describe("the selection", () => {
  const routes: Write[] = [
    ["/a/old", "0"],
    ["/a/old", null],
    ["/a/1", "1"],
    ["/a/2", "2"],
    ["/b/1", "3"],
  ];

  it("has a key once if prefixes overlap", async () => {
    expect((await exported(routes, ["/a/", "/"])).keys).toEqual(["/a/1", "/a/2", "/b/1"]);
  });

  it("is the state before the deletion began if no key is left", async () => {
    const { keys, notes } = await exported([...routes, ["/a/1", null], ["/a/2", null]], ["/a/"]);
    expect(keys).toEqual(["/a/1", "/a/2"]);
    expect(notes).toMatch(/as they were at revision 6\.\nThe script lacks 1 deleted key/);
  });

  it("says how to get deleted keys if others exist", async () => {
    const writes: Write[] = [...routes, ["/a/1", null], ["/a/2", null], ["/a/", "init_dir"]];
    const { keys, notes } = await exported(writes, ["/a/"]);
    expect(keys).toEqual(["/a/"]);
    const revision = Number(/--revision (\d+)/.exec(notes)![1]);
    expect((await exported(writes, ["/a/"], { revision })).keys).toEqual(["/a/1", "/a/2"]);
    expect((await exported(writes, ["/a/"], { deleted: true })).keys).toEqual(["/a/", "/a/1", "/a/2", "/a/old"]);
    expect((await exported(writes, ["/a/old"])).keys).toEqual(["/a/old"]);
  });

  it("names the keys that were created after the revision", async () => {
    const writes: Write[] = [...routes, ["/a/old", "again"], ["/a/lock", "", 7n]];
    expect((await exported(writes, ["/a/"], { revision: 4 })).notes).toContain("does not delete them: /a/2, /a/old.");
    expect((await exported(writes, ["/a/"])).notes).not.toContain("created after");
  });

  it("leaves out a key with a lease unless it is named", async () => {
    const patroni: Write[] = [
      ["/service/db/config", "{}"],
      ["/service/db/leader", "pg1", 7n],
    ];
    expect(await exported(patroni, ["/service/"])).toMatchObject({
      keys: ["/service/db/config"],
      leftOut: [{ key: "/service/db/leader", reason: expect.stringContaining("lease") }],
    });
    const deletions = patroni.map(([key]): Write => [key, null]);
    expect((await exported([...patroni, ...deletions], ["/service/"])).leftOut).toHaveLength(1);
    expect((await exported(patroni, ["/service/db/leader"])).notes).toContain("will no longer expire");
  });

  it("leaves out secrets on request", async () => {
    expect((await exported([...routes, ["/b/secrets/1", "x"]], ["/b"], { secrets: false })).keys).toEqual(["/b/1"]);
  });
});

it("refuses an unknown prefix, the keys of Kubernetes, and options for objects", async () => {
  const file = await files.snapshot([["app/1", "x"]]);
  const refusal = (code: number, text: string) => ({ code, stdout: "", stderr: expect.stringContaining(text) });
  expect(await extract(file, "/app")).toEqual(refusal(1, 'no key begins with "/app"'));
  expect(await extract(file, "/app", "-n", "shop")).toEqual(refusal(2, "--namespace"));
  expect(await extract(files.fixture("plain"), "/registry/pods/")).toEqual(refusal(2, "by type and name"));
  expect(JSON.parse((await extract(file, "app/", "--json")).stdout).keys).toEqual([{ key: "app/1", revision: 2 }]);
});

const allBytes = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));
const pairs: [Buffer | string, Buffer | string][] = [
  [allBytes, allBytes],
  ["--prefix", "-h"],
  ["/empty", ""],
  ["/literal\\xff", "ends with \\"],
  ["/$(touch ran)", "`touch ran`\nEND\ntouch ran\n'\"\n\n"],
  ["/路由", '{"uri": "/é"}\r\n'],
  ["/large/1", Buffer.alloc(1_000_000, "x")],
  ["/large/2", Buffer.alloc(600_000, "y")],
  ...Array.from({ length: 300 }, (_, n): [string, string] => [`/many/${n}`, `${n}`]),
];

const programs = [
  { etcd: realEtcd!, etcdctl: realEtcdctl!, needs: needsPeers, available: havePeers },
  ...["3.5", "3.6", "3.7"].map(newestOf).map((one) => ({ ...one, needs: needsRelease(one), available: isBuilt(one) })),
];

for (const { etcd, etcdctl, needs, available } of programs)
  it.skipIf(!available)(`puts every byte back, and stops at an error (${needs})`, async () => {
    const cluster = await ClusterProcesses.create();
    onTestFinished(() => cluster.end());
    await cluster.startNew([etcd]);
    const { stdout, stderr } = await extract(await files.snapshot(pairs), "");
    files.file(stdout, "keys.sh");
    const options = { cwd: files.directory, env: { PATH: `${dirname(etcdctl)}:${process.env["PATH"]}` } };
    const flags = `--endpoints ${cluster.endpoints[0]} --dial-timeout 1m --command-timeout 1m`;
    const command = `${stderr.trim().split("\n").at(-1)} ${flags}`;
    expect(await outcomeOf("sh", ["-c", `${command} --cacert missing`], options)).toMatchObject({
      code: 1,
      stdout: "",
      stderr: expect.stringContaining("Stopped after 0 of 308 keys"),
    });
    expect((await run("sh", ["-c", command], options)).stdout).toBe("Put 308 keys.\n");
    const { kvs } = JSON.parse((await run(etcdctl, [...flags.split(" "), "get", "", "--prefix", "-w", "json"])).stdout);
    expect(new Map(kvs.map(({ key, value = "" }: Record<string, string>) => [key, value]))).toEqual(
      new Map(
        pairs.map(([key, value]) => [Buffer.from(key).toString("base64"), Buffer.from(value).toString("base64")]),
      ),
    );
    expect(existsSync(join(files.directory, "ran"))).toBe(false);
  });
