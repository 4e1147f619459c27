/** For each state of a data directory: the prediction against real etcd, the cause in its log, and the printed fix. */
import { existsSync, readdirSync, renameSync } from "node:fs";
import { basename, join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import type { CheckReport } from "../../core/contract/backups/report.ts";
import type { DiagnosisReport, FixStep } from "../../core/contract/diagnosis/report.ts";
import { diagnose } from "../../core/recovery/diagnosis/index.ts";
import { leaveToNightly } from "../nightly.ts";
import type { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { databaseOf, KEYS, makeCopies, pairs, type State, STATES } from "./directory-states.ts";
import { ALL_FIXES, followFix, inBash, keyCount } from "./follow-fix.ts";
import { copyDirectory, FLAGS, REAL_VERSIONS, startCluster, tryStart } from "./real-members.ts";

const diagnosePaths = (...paths: string[]): Promise<DiagnosisReport> =>
  diagnose(
    paths.map((path) => ({ path })),
    {},
  );

if (!ALL_FIXES) leaveToNightly("fixes", "the rarer fixes, and a single member of each real etcd other than 3.6");

for (const version of REAL_VERSIONS.filter(({ minor }) => ALL_FIXES || minor === "3.6"))
  describe.skipIf(!version.installed)(`a single member of real etcd ${version.minor}`, () => {
    let cluster: ClusterProcesses;
    let member: MemberProcess;

    beforeAll(async () => {
      cluster = await startCluster(version);
      member = cluster.members[0]!;
      await makeCopies(cluster);
    });
    afterEach(() => member.stop());
    afterAll(() => cluster.end());

    async function prepare({ from = "usual", damage }: Omit<State, "title">): Promise<void> {
      await member.stop();
      await copyDirectory(join(cluster.directory, from), member.dataDir);
      for (const step of damage) await step(member.dataDir);
    }

    /** Both the log and the directory, which the failed start may have changed. */
    async function expectRefusal(cause: string): Promise<void> {
      const flags = version.minor === "3.4" ? [...FLAGS, "--logger=capnslog"] : FLAGS;
      expect(await tryStart(cluster, member, flags)).toBe(false);
      const causeInLog = async (): Promise<string> =>
        (await diagnose([{ name: "log", text: member.lastOutput }], {})).causes[0]?.id ?? member.lastOutput;
      await expect.poll(causeInLog).toBe(cause);
      const { causes, directories } = await diagnosePaths(member.dataDir);
      expect([directories[0]!.starts, causes[0]?.id]).toEqual(["no", cause]);
      const [, file, offset] = /in file '(.*?)' at position: (\d+)/.exec(member.lastOutput) ?? [];
      const evidence = causes[0]!.evidence[0]!;
      if (file !== undefined) expect([basename(evidence.file), evidence.offset]).toEqual([file, Number(offset)]);
    }

    it.each(STATES)("$title", async (state) => {
      const cause = state.only?.test(version.minor) === false ? undefined : state.cause;
      const starts = state.starts ?? (cause === undefined || state.startsWith?.test(version.minor) ? "yes" : "no");
      await prepare(state);
      const { causes, directories } = await diagnosePaths(member.dataDir);
      expect(directories).toMatchObject([{ starts, member: "m1", etcdVersion: version.minor }]);
      expect(causes.map(({ id }) => id)).toEqual(cause === undefined ? [] : [cause]);
      if (cause === "database-corrupt") expect(directories[0]!.revision).toBeUndefined();

      if (cause === undefined) expect(await tryStart(cluster, member), member.lastOutput).toBe(true);
      else {
        if (starts === "no") await expectRefusal(cause);
        else {
          await member.start(cluster.initialCluster, "new", FLAGS);
          await expect.poll(() => member.lastOutput).toContain("became leader");
          expect(member.lastOutput.includes("restarting local member")).toBe(starts === "yes");
          if (starts === "as-new-member" && /3\.[67]/.test(version.minor)) {
            const get = `etcdctl --endpoints=${member.clientUrl} --command-timeout=1s get k1`;
            expect((await inBash(cluster, get)).stderr).toContain("deadline exceeded");
          }
          await prepare(state);
        }
        if (state.rare === true && !ALL_FIXES) return;
        await followFix(cluster, member, causes[0]!.fix);
        expect(readdirSync(member.dataDir).join()).toMatch(/^member,member\.old-\d+$/);
      }
      expect(await keyCount(member)).toBe(state.keys ?? KEYS[state.from ?? "usual"]);
      await member.puts([["after", "1"]]);
    });

    it("a separate --wal-dir", async () => {
      const wal = join(cluster.directory, "it's the WAL");
      const flags = [...FLAGS, `--wal-dir=${wal}`];
      await prepare({ damage: [(dataDir) => renameSync(join(dataDir, "member/wal"), wal)] });
      expect((await diagnosePaths(wal)).directories).toMatchObject([{ starts: "not-checked" }]);
      const { command } = (await diagnosePaths(member.dataDir)).causes[0]!.fix[0]!;
      expect(await inBash(cluster, command.replace("WAL_DIR", `"${wal}"`))).toMatchObject({ code: 0 });
      await databaseOf("young")(member.dataDir);
      expect(await tryStart(cluster, member, flags)).toBe(false);
      await followFix(cluster, member, (await diagnosePaths(member.dataDir, wal)).causes[0]!.fix, flags);
      expect(await keyCount(member)).toBe(70);
      expect(existsSync(join(member.dataDir, "member/wal"))).toBe(false);
    });

    it("the fix for Kubernetes bumps the revision", async () => {
      await prepare({ damage: [] });
      await tryStart(cluster, member);
      await member.puts([["/registry/secrets/default/a", "k8s:enc:aescbc:v1:key1:0123456789abcdef0123456789abcdef"]]);
      await member.stop("SIGTERM");
      await databaseOf("young")(member.dataDir);
      const { fix } = (await diagnosePaths(member.dataDir)).causes[0]!;
      // Debian's 3.4 is older than the flag.
      if (version.minor === "3.4") return expect(JSON.stringify(fix)).toContain("needs etcdctl 3.4.27 or later");
      await followFix(cluster, member, fix);
      const { header } = await member.call<{ header: { revision: string } }>("maintenance/status", {});
      expect(header.revision).toBe("1000000072");
    });

    /** Restores 70 keys from salvaged.db, and writes 20 more. @returns the fix that it followed */
    async function restoreAndWrite(): Promise<readonly FixStep[]> {
      await prepare({ damage: [databaseOf("young")] });
      const { fix } = (await diagnosePaths(member.dataDir)).causes[0]!;
      await followFix(cluster, member, fix);
      await member.puts(pairs(70, 90));
      await member.stop("SIGTERM");
      return fix;
    }

    it("a restored member without its snap directory's files has lost keys", async () => {
      await restoreAndWrite();
      await inBash(cluster, "mv salvaged.db base.db; rm m1.etcd/member/snap/*");
      const { causes, directories } = await diagnosePaths(member.dataDir);
      expect(causes).toMatchObject([{ id: "database-behind-snapshot", dataAtRisk: "yes" }]);
      expect(JSON.stringify(causes)).toMatch(/add the snapshot that was restored.*For Kubernetes, add --bump-revision/);
      const { stdout, stderr } = await inBash(cluster, "quorum-lab backup check m1.etcd");
      expect(stdout + stderr).toMatch(/m1.etcd: it has .*no database/);
      await copyDirectory(member.dataDir, join(cluster.directory, "lost"));
      expect(await tryStart(cluster, member)).toBe(version.minor !== "3.7");
      expect([member.running ? "yes" : "no", "not-checked"]).toContain(directories[0]!.starts);
      if (member.running) expect(await keyCount(member)).toBe(20);
      await member.stop();
      await copyDirectory(join(cluster.directory, "lost"), member.dataDir);
      const fix = causes[0]!.fix.map((step) => ({ ...step, command: step.command.replace(" -o ", " base.db -o ") }));
      await followFix(cluster, member, fix);
      expect(await keyCount(member)).toBe(90);
    });

    if (version.minor !== "3.6") return;

    it("a repeated fix does not restore the earlier snapshot", async () => {
      await followFix(cluster, member, await restoreAndWrite());
      expect(await keyCount(member)).toBe(90);
    });

    it("the fix for a copy has the path from the member's own log", async () => {
      await prepare({ damage: [databaseOf("young")] });
      await tryStart(cluster, member);
      const path = join(cluster.directory, "copy");
      await copyDirectory(member.dataDir, path);
      const fixWith = async (text: string): Promise<readonly FixStep[]> =>
        (await diagnose([{ path }, { name: "log", text }], {})).causes[0]!.fix;
      const foreign = member.lastOutput.replaceAll('"m1"', '"m9"').replaceAll("local-member-id", "other");
      expect(JSON.stringify(await fixWith(foreign))).toContain("--data-dir=DATA_DIR/restored");
      await followFix(cluster, member, await fixWith(member.lastOutput));
      expect(await keyCount(member)).toBe(70);
    });

    it("the fix works from the log alone", async () => {
      await prepare({ damage: [databaseOf("young")] });
      await tryStart(cluster, member);
      const { fix } = (await diagnose([{ name: "log", text: member.lastOutput }], {})).causes[0]!;
      const filled = fix.map(({ command, ...step }) => ({
        ...step,
        command: command.replace(/\w*CLIENT_URLS?/, member.clientUrl),
      }));
      await followFix(cluster, member, filled);
      expect(await keyCount(member)).toBe(70);
    });

    it("a member that is being written to is not taken for a damaged one", async () => {
      await prepare({ damage: [] });
      await tryStart(cluster, member);
      const load = member.puts(pairs(0, 20_000)).catch(() => undefined);
      for (let round = 0; round < 3; round++) expect((await diagnosePaths(member.dataDir)).causes).toEqual([]);
      await member.stop();
      await load;
    });

    it("a stored alarm is a cause, although etcd starts", async () => {
      await prepare({ damage: [] });
      await tryStart(cluster, member);
      await member.call("maintenance/alarm", { action: "ACTIVATE", alarm: "NOSPACE", memberID: "1" });
      await member.stop("SIGTERM");
      expect(await diagnosePaths(member.dataDir)).toMatchObject({
        causes: [{ id: "nospace" }],
        directories: [{ starts: "yes" }],
      });
    });

    it("backup check only warns of what may be a copy of a running member", async () => {
      await prepare(STATES.find(({ title }) => title === "WAL behind the database")!);
      const { code, stdout } = await inBash(cluster, "quorum-lab backup check m1.etcd");
      expect([code, stdout]).toEqual([0, expect.stringMatching(/^Will restore.*WARNING startup.*snapshot restore/s)]);
    });

    it("a restore that fails moves nothing", async () => {
      await prepare({ damage: [databaseOf("young")] });
      const { fix } = (await diagnosePaths(member.dataDir)).causes[0]!;
      const restore = fix.find(({ command }) => command.includes("snapshot restore"))!;
      expect((await inBash(cluster, `rm -f salvaged.db; ${restore.command}`)).code).not.toBe(0);
      expect(readdirSync(member.dataDir).filter((name) => name.startsWith("member"))).toEqual(["member"]);
    });

    it.each([
      ["database behind the snapshot", "m1.etcd", 1, /^etcd does not start: its database is older/],
      ["bad WAL record", "m1.tgz", 1, /^etcd does not start: .* is corrupt/],
      ["database missing", "m1.tgz", 1, /^Will not restore: m1.tgz: etcd does not start: its database is missing/],
      ["database empty", "m1.etcd", 1, /^Will not restore: m1.etcd: etcd does not start: its database is empty/],
      ["database behind, but not behind the snapshot", "m1.etcd", 0, /^Will restore/],
    ])("backup check: %s, in %s", async (title, input, code, verdict) => {
      await prepare(STATES.find((state) => state.title === title)!);
      if (input === "m1.tgz") await inBash(cluster, "tar -czf m1.tgz m1.etcd");
      const checked = await inBash(cluster, `rm -f salvaged.db; quorum-lab backup check ${input} --json`);
      expect((JSON.parse(checked.stdout) as CheckReport).verdict).toMatch(verdict);
      expect([checked.code, checked.stdout.includes("force-new-cluster")]).toEqual([code, false]);
      const [salvage] = /quorum-lab salvage .*? -o salvaged\.db/.exec(checked.stdout)!;
      // The values after the bad record are only in the database.
      const first = title === "bad WAL record" ? /^Complete up to revision 71, but not/ : /^Exact up to revision 71/;
      expect((await inBash(cluster, salvage)).stdout).toMatch(first);
    });
  });
