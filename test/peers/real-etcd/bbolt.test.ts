/**
 * Compares our bbolt with the real one on a real member's database and on a copy with a stored freelist. Also runs the
 * dump tools on that member's files.
 */
import { copyFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { bbolt } from "../../../core/programs/bbolt/index.ts";
import { etcdDumpDb } from "../../../core/programs/etcd-dump/database.ts";
import { etcdDumpLogs } from "../../../core/programs/etcd-dump/logs.ts";
import { ClusterProcesses } from "../harness/cluster-processes.ts";
import type { MemberProcess } from "../harness/member-process.ts";
import { outcomeOf } from "../harness/run.ts";
import { type ProgramOutcome, runProgram } from "../program-run.ts";
import { isBuilt, needsRelease, newestOf } from "./releases.ts";

const release = newestOf("3.7");
const PAGE = 4096;

const real = (...argv: readonly string[]): Promise<ProgramOutcome> =>
  outcomeOf(join(release.directory, "bbolt"), argv, { env: {}, encoding: "latin1" });
/** Ignores flag descriptions, which are worded differently in our help. */
const plain = ({ code, stdout, stderr }: ProgramOutcome): ProgramOutcome => ({
  code,
  stdout,
  stderr: stderr.replace(/^Flags:\n[^]*/m, ""),
});

describe.skipIf(!isBuilt(release))(`the files of a member of ${release.version} (${needsRelease(release)})`, () => {
  let cluster: ClusterProcesses;
  let member: MemberProcess;
  let hash: number;
  let whileItRuns: ProgramOutcome;
  const at = (name: string): string => join(cluster.directory, name);
  /** Arguments that end in .db are files in the test directory. */
  const words = (line: string): string[] => line.split(" ").map((word) => (word.endsWith(".db") ? at(word) : word));

  /** Checks that both tools print the same output and write the same out.db. @returns the output */
  async function same(line: string): Promise<ProgramOutcome> {
    const made: (Buffer | undefined)[] = [];
    const outcomes: ProgramOutcome[] = [];
    for (const run of [real, (...argv: readonly string[]) => runProgram(bbolt, argv)]) {
      rmSync(at("out.db"), { force: true });
      outcomes.push(plain(await run(...words(line))));
      made.push(line.includes("out.db") && outcomes.at(-1)!.code === 0 ? readFileSync(at("out.db")) : undefined);
    }
    expect(outcomes[1], line).toEqual(outcomes[0]);
    if (made[0] !== undefined) expect(made[0].equals(made[1]!), `the file of ${line}`).toBe(true);
    return outcomes[0]!;
  }

  /** The first page of a type in the real tool's page list. */
  async function pageOf(file: string, type: RegExp): Promise<number> {
    const rows = (await real("pages", at(file))).stdout.split("\n");
    return Number.parseInt(rows.find((row) => type.test(row))!);
  }

  beforeAll(async () => {
    cluster = await ClusterProcesses.create();
    await cluster.startNew(
      [release.etcd],
      ["--bcrypt-cost=4", "--heartbeat-interval=20", "--election-timeout=100", "--snapshot-count=150"],
    );
    member = cluster.members[0]!;
    await member.said(/"new-storage-version":"3\.7\.0"/);
    await member.puts(
      Array.from({ length: 160 }, (_, number) => [`k${number}`, "x".repeat(number % 9 === 0 ? 5000 : 70)] as const),
    );
    await member.call("kv/put", { key: btoa("odd"), value: btoa('k8s\0\n"\xc3\xa9\xff') });
    for (const line of ["del k1", "compact 5 --physical", "user add np --no-password"])
      await member.ctl(...line.split(" "));
    ({ hash } = await member.call<{ hash: number }>("maintenance/hash", {}));
    whileItRuns = await runProgram(etcdDumpLogs, [member.dataDir]);
    await member.stop("SIGTERM");
    copyFileSync(join(member.dataDir, "member/snap/db"), at("member.db"));
    await real(...words("surgery freelist rebuild member.db --output listed.db"));
  });
  afterAll(() => cluster.end());

  it.each(["member.db", "listed.db"])("both bbolt tools print the same output for %s", async (file) => {
    const lines = [
      "buckets",
      "info",
      "check",
      "stats",
      "pages",
      "inspect",
      "page --all",
      "stats F auth",
      "page F 1 99999 0 --format-value hex",
    ];
    for (const format of ["auto", "ascii-encoded", "hex", "bytes", "redacted"])
      lines.push(`keys F key -f ${format}`, `get F meta term --format ${format}`);
    lines.push("get F cluster clusterVersion", "get F meta 7465726d --parse-format hex");
    for (const line of lines)
      expect((await same(line.includes(" F ") ? line.replace("F", file) : `${line} ${file}`)).code).toBe(0);
  });

  it("both bbolt tools report the same errors", async () => {
    for (const line of [
      "buck member.db",
      "buckets",
      "buckets none.db",
      "keys member.db",
      "keys member.db none",
      "keys member.db key -f odd",
      "get member.db meta none",
      "get member.db meta 7g --parse-format hex",
      "stats a b c",
      "page member.db",
      "page member.db x",
      "page member.db 1 --all",
      "compact member.db",
      "surgery revert-meta-page member.db --output listed.db",
      "surgery freelist abandon member.db --output listed.db",
      "surgery freelist rebuild listed.db --output out.db",
      "surgery clear-page member.db",
      "surgery clear-page member.db --pageId 1 --output out.db",
      "surgery copy-page member.db --from-page 2 --to-page 2 --output out.db",
    ])
      expect((await same(line)).code).toBe(1);
  });

  it("bbolt makes the same copies, byte for byte", async () => {
    const [leaf, long, branch] = await Promise.all(
      [/leaf +\d+ +$/, /leaf +\d+ +\d/, /branch/].map((type) => pageOf("listed.db", type)),
    );
    for (const line of [
      "compact -o out.db member.db",
      "compact -o out.db listed.db --tx-max-size 0",
      "surgery freelist abandon listed.db --output out.db",
      "surgery revert-meta-page member.db --output out.db",
      "surgery revert-meta-page listed.db --output out.db",
      `surgery copy-page listed.db --from-page ${leaf} --to-page ${branch} --output out.db`,
      ...[leaf, long, branch].map((id) => `surgery clear-page listed.db --pageId ${id} --output out.db`),
    ])
      expect((await same(line)).code).toBe(0);
  });

  it("bbolt finds the pages that a surgery command leaked, and the rebuilt freelist includes them", async () => {
    await same(`surgery clear-page listed.db --pageId ${await pageOf("listed.db", /leaf +\d+ +\d/)} --output out.db`);
    copyFileSync(at("out.db"), at("cleared.db"));
    expect((await same("check cleared.db")).stdout).toMatch(/unreachable unfreed\n\d errors found\n$/);
    await runProgram(bbolt, words("surgery freelist abandon cleared.db --output abandoned.db"));
    // each tool may write the freelist to a different free page
    await runProgram(bbolt, words("surgery freelist rebuild abandoned.db --output rebuilt.db"));
    expect(await pageOf("rebuilt.db", /freelist/)).toBeGreaterThan(1);
    for (const file of ["abandoned.db", "rebuilt.db"]) expect((await same(`check ${file}`)).stdout).toBe("OK\n");
  });

  it("reports an overwritten page that crashes real bbolt, and scan-keys lists the other keys", async () => {
    const id = await pageOf("member.db", /branch/);
    writeFileSync(at("broken.db"), readFileSync(at("member.db")).fill(0, id * PAGE, (id + 1) * PAGE));
    expect((await real("check", at("broken.db"))).code).toBe(2);
    expect(await runProgram(bbolt, ["check", at("broken.db")])).toMatchObject({
      code: 1,
      stdout: `${at("broken.db")} at offset ${id * PAGE}: page ${id} has the wrong page ID: expected ${id}, found 0\n1 errors found\n`,
    });
    const { stdout, stderr } = await runProgram(etcdDumpDb, ["scan-keys", at("broken.db"), "0"]);
    expect(new Set(stdout.match(/key "k\d+"/g)).size).toBe(160);
    expect(stderr).toContain(`Reading page ${id} failed`);
  });

  // the pinned modules do not include the two dump tools, so the expected output is that of etcd 3.6's
  it("etcd-dump-db prints the member's hash, and decodes its buckets", async () => {
    const output = async (line: string): Promise<string> =>
      Buffer.from((await runProgram(etcdDumpDb, words(line))).stdout, "latin1").toString();
    expect(await output(`hash ${member.dataDir}`)).toBe(`db path: ${member.dataDir}/member/snap/db\nHash: ${hash}\n`);
    expect(await output("list-bucket member.db")).toBe((await real("buckets", at("member.db"))).stdout);
    expect((await output("iterate-bucket member.db key --decode --limit 2")).split("\n")).toEqual([
      'rev={Revision:{Main:163 Sub:0} tombstone:true}, value=[key "k1" | val "" | created 0 | mod 0 | ver 0]',
      String.raw`rev={Revision:{Main:162 Sub:0} tombstone:false}, value=[key "odd" | val "k8s\x00\n\"é\xff" | created 162 | mod 162 | ver 1]`,
      "",
    ]);
    expect(await output("iterate-bucket member.db meta --decode")).toContain('key="finishedCompactRev", value={5 0}\n');
    expect(await output("iterate-bucket member.db authUsers --decode")).toBe(
      'user="np", roles=[], option=no_password:true \n',
    );
  });

  it("etcd-dump-logs begins at the last snapshot, also while the member runs", async () => {
    const [, index] =
      /^Snapshot:\nterm=2 index=(\d+) nodes=\[\w+\] confstate={"voters":\[\d+\],"auto_leave":false}\nStart dumping log/.exec(
        whileItRuns.stdout,
      )!;
    const first = `term\t     index\ttype\tdata\n   2\t${String(Number(index) + 1).padStart(10)}\tnorm\theader:<ID:`;
    expect(whileItRuns.stdout).toContain(first);
    expect(whileItRuns.stdout).toContain(String.raw` > put:<key:"odd" value:"k8s\000\n\"\303\251\377" > `);
    const output = async (...flags: readonly string[]): Promise<string> =>
      (await runProgram(etcdDumpLogs, [...flags, member.dataDir])).stdout;
    expect(await output("-start-index", String(Number(index) + 1))).toContain(first);
    expect(await output("-start-index=1", "-end-index=9", "-entry-type=ConfigChange")).toMatch(
      /WAL entries: 8\n[^]*\n {3}1\t {9}1\tconf\tmethod=ConfChangeAddNode id=\w+\n\nEntry types \(ConfigChange\) count is : 1\n$/,
    );
    expect(await output("-raw")).toMatch(
      /^CRC: 0\nMetadata: NodeID:\d+ ClusterID:\d+ \nSnapshot: \nEntry: Term:1 Index:1 [^]*\nEOF: All entries were processed.\n$/,
    );
  });
});
