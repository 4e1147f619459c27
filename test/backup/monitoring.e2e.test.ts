/** `quorum-lab backup check` as a nightly job: its text, its metrics, and the files in examples/. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { CLUSTER } from "../../core/recovery/backup/testing/writes.ts";
import { inDirectory, TestPki } from "../../core/recovery/backup/testing/pki.ts";
import { TestSeries } from "../../core/recovery/backup/testing/series.ts";
import type { SeriesReport } from "../../core/contract/backups/series.ts";
import { DAY_MS, HOUR_MS } from "../../core/recovery/findings/thresholds.ts";
import { outcomeOf, run } from "../peers/harness/run.ts";
import { QUORUM_LAB, quorumLab } from "../shell/quorum-lab.ts";

const series = new TestSeries(Date.now());
afterAll(() => series.close());

const promtool = process.env["PEER_PROMTOOL"] ?? "";
const env = { ...process.env, XDG_CACHE_HOME: join(series.directory, "cache"), QUORUM_LAB_CODE_CACHE: "off" };
const example = (name: string): string => readFileSync(join("examples", name), "utf8");
const check = (...args: string[]) => quorumLab(["backup", "check", ...args], { env });
const newDirectory = (): string => mkdtempSync(join(series.directory, "metrics-"));

const takenMs = Math.floor(Date.now() / 1000) * 1000 - HOUR_MS;
const [older, newer] = [
  await series.bytes({ at: takenMs - DAY_MS, revision: 10 }),
  await series.bytes({ at: takenMs, revision: 20 }),
];
const healthy = series.write({ "etcd-1.db": older, "etcd-2.db": newer });
const failing = series.write({ "etcd-1.db": older, "etcd-2.db": "" });
const pki = new TestPki(new Date(takenMs));
const kubeadm = series.write({
  "etcd.db": [readFileSync(await series.snapshot([...CLUSTER, ...pki.writes])), takenMs],
});
/** stands for the root directory of a control-plane host */
const host = series.write(inDirectory("etc/kubernetes/pki/", pki.files));

/** The samples by name and labels, without the common prefix and the label `check`. */
function samplesOf(text: string): Record<string, number> {
  const lines = [...text.matchAll(/^quorum_lab_backup_(\w+)\{check="(?:[^"\\]|\\.)*",?(.*)\} (\S+)$/gm)];
  return Object.fromEntries(lines.map(([, name, labels, value]) => [`${name} ${labels}`.trim(), Number(value)]));
}

describe("a directory of backups", () => {
  it("has a row for each backup, and says which rows are remembered", async () => {
    const root = series.write({ "etcd-1.db": older, "it's\n\x1b[2J.db": newer, "a b.log": "" });
    const [first, second] = [await check(root), await check(root)];
    const name = String.raw`it\'s\x0a\x1b[2J.db'`;
    expect([first.code, first.stderr, first.stdout.includes("remembered")]).toEqual([0, "", false]);
    expect(second.stdout).not.toContain("\x1b");
    expect(second.stdout).toContain(`\n$'${name}  `);
    expect(second.stdout).toMatch(
      / data +20 +3 +\d+ kB +now +will restore\netcd-1\.db .* \d{4}-\d\d-\d\d +will restore\n/,
    );
    expect(second.stdout).toContain("READ: 1 row is remembered from the run on that date.\nSkipped: 'a b.log'\n");
    const word = /^The newest backup that will restore is (.*)\. Will restore/.exec(second.stdout)![1]!;
    expect((await outcomeOf("bash", ["-c", `test -f ${word}`])).code).toBe(0);
  });

  it("is suggested in place of several files", async () => {
    expect(await check(join(healthy, "etcd-1.db"), join(healthy, "etcd-2.db"))).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(`name their directory: quorum-lab backup check ${healthy}\n`) as string,
    });
  });

  it("exits with 1 for an error, unless its rule is ignored", async () => {
    const { code, stdout } = await check(failing, "--json");
    expect([code, (JSON.parse(stdout) as SeriesReport).newest]).toEqual([1, join(failing, "etcd-1.db")]);
    expect((await check(failing, "--ignore=failed-backups")).code).toBe(0);
  });
});

describe("a stopped job", () => {
  const staleMs = takenMs - 5 * DAY_MS;

  async function watched(path: string) {
    const metrics = join(newDirectory(), "a.prom");
    const outcome = await check(path, "--max-age=36h", "--metrics-file", metrics);
    return { ...outcome, samples: samplesOf(readFileSync(metrics, "utf8")) };
  }

  it("is not hidden by a running member's data directory, which keeps its verdict", async () => {
    const root = series.write({
      "member/snap/db": newer.subarray(0, -32),
      "backup/etcd-1.db": await series.bytes({ at: staleMs, revision: 10 }),
    });
    const { code, stdout, samples } = await watched(root);
    expect([code, samples]).toMatchObject([
      1,
      { newest_timestamp_seconds: staleMs / 1000, 'finding rule="data-directory",level="error"': 1 },
    ]);
    const advised = await check(/name their directory: quorum-lab backup check (.*)/.exec(stdout)![1]!);
    expect(advised.stdout).toContain("The backup is 5d1h old");
    const plain = await check(root, "--json");
    expect([plain.code, JSON.parse(plain.stdout)]).toMatchObject([
      1,
      { restores: true, usable: false, backup: { revision: 20, file: { kind: "data-directory" } } },
    ]);
    expect((await check(join(root, "member"))).code).toBe(0);
  });

  it("is not hidden by an object that is dated later than a single file", async () => {
    const root = series.write({ a: [await series.bytes({ at: staleMs, strayAt: takenMs, revision: 10 }), staleMs] });
    expect(await watched(join(root, "a"))).toMatchObject({
      code: 1,
      samples: { newest_timestamp_seconds: staleMs / 1000 },
    });
  });
});

describe("a job that remembers", () => {
  it("needs no metrics file and no cache for a directory", async () => {
    const root = series.write({ "snapshot.db": older });
    expect((await check(root)).code).toBe(0);
    series.write({ "snapshot.db": await series.bytes({ at: takenMs, revision: 5, uid: "new" }) }, root);
    rmSync(env.XDG_CACHE_HOME, { recursive: true, force: true });
    expect(await check(root)).toMatchObject({ code: 1, stdout: expect.stringContaining("ERROR cluster") as string });
  });

  it("reports a rebuilt cluster across a failed run, until the printed option is added", async () => {
    const root = series.write({ "snapshot.db": older });
    const job = [join(root, "snapshot.db"), "--metrics-file", join(newDirectory(), "a.prom")];
    expect((await check(...job)).code).toBe(0);
    series.write({ "snapshot.db": "" }, root);
    expect([(await check(...job)).code, (await check(...job, "--max-age=1")).code]).toEqual([1, 2]);
    series.write({ "snapshot.db": await series.bytes({ at: takenMs, revision: 5, uid: "new" }) }, root);
    const { code, stdout } = await check(...job);
    expect([code, stdout]).toEqual([1, expect.stringMatching(/^Has the cluster's data: +no /m)]);
    expect((await check(...job, .../--accept-before \S+/.exec(stdout)![0].split(" "))).code).toBe(0);
  });

  it.each(["2d", "14:00", "2999-01-01"])(
    "refuses --accept-before %s, which would accept a later loss",
    async (time) => {
      expect(await check(healthy, "--accept-before", time)).toMatchObject({ code: 2, stdout: "" });
    },
  );
});

describe("a directory of encrypted backups", () => {
  const exists = (program: string): boolean => spawnSync(program, ["--version"]).status === 0;
  const TOOLS = [
    ["age", "age-keygen -o KEY_FILE", "age --encrypt --identity KEY_FILE"],
    ["gpg", "gpg --batch --passphrase '' --quick-generate-key a future-default default", "gpg --encrypt --recipient a"],
  ] as const;

  for (const [tool, makeKey, encrypt] of TOOLS)
    it.skipIf(!exists(tool))(
      `gets a command that checks the newest with ${tool} (apt-get install age gnupg)`,
      async () => {
        const cwd = newDirectory();
        const bash = (script: string) =>
          outcomeOf("bash", ["-ec", `cd ${cwd}; trap 'gpgconf --kill all || true' EXIT; ${script}`], {
            env: { ...env, GNUPGHOME: cwd },
          });
        const files = [1, 2].map((day) => `${encrypt} < ${healthy}/etcd-${day}.db > backups/etcd-${day}.db.${tool}`);
        expect((await bash([makeKey, "mkdir backups", ...files].join("; "))).code).toBe(0);
        const { code, stdout } = await check(join(cwd, "backups"));
        expect([code, stdout.split("\n")[0]]).toEqual([1, "Not checked: all 2 backups are encrypted."]);
        const command = /other options: (.*)/
          .exec(stdout)![1]!
          .replace("| quorum-lab", `| ${process.execPath} ${QUORUM_LAB}`);
        const checked = await bash(`${command} --max-age 24h --json`);
        expect([checked.code, JSON.parse(checked.stdout)]).toMatchObject([
          0,
          { usable: true, backup: { revision: 20 } },
        ]);
      },
    );
});

describe("--metrics-file", () => {
  const directory = newDirectory();
  const JOBS = {
    healthy: [healthy],
    failing: [failing],
    file: [join(healthy, "etcd-2.db")],
    pki: [kubeadm, "--pki", host],
    missing: [join(healthy, "missing")],
    empty: [newDirectory()],
    "no-key": [healthy, "--token-file", join(healthy, "missing")],
    'wrong "usage\\': [healthy, "--max-age=1"],
  };
  const text = (job: string): string => readFileSync(join(directory, `${job}.prom`), "utf8");
  const codes: Record<string, unknown> = {};

  beforeAll(async () => {
    for (const [job, args] of Object.entries(JOBS)) {
      const command = [
        process.execPath,
        QUORUM_LAB,
        "backup",
        "check",
        ...args,
        `--metrics-file=${directory}/${job}.prom`,
      ];
      codes[job] = (await outcomeOf("sh", ["-c", 'umask 077; exec "$@"', "sh", ...command], { env })).code;
    }
  }, 120_000);

  it.each(["healthy", "file"])("describes the newest backup: %s", (job) => {
    expect([codes[job], samplesOf(text(job))]).toMatchObject([
      0,
      {
        ...{ check_success: 1, restorable: 1, newest_timestamp_seconds: takenMs / 1000, newest_revision: 20 },
        ...{ newest_objects: 3, newest_size_bytes: newer.length, 'files result="restores"': job === "file" ? 1 : 2 },
        'finding rule="failed-backups",level="error"': 0,
      },
    ]);
  });

  it("describes a failed check", () => {
    expect(samplesOf(text("failing"))).toMatchObject({
      ...{ check_success: 0, restorable: 1, newest_revision: 10, 'files result="fails"': 1 },
      'finding rule="failed-backups",level="error"': 1,
    });
  });

  it.each(Object.keys(JOBS).slice(4))("is written although nothing could be checked: %s", (job) => {
    const samples = samplesOf(text(job));
    expect([codes[job], samples]).toMatchObject([job.startsWith("wrong") ? 2 : 1, { check_success: 0, restorable: 0 }]);
    expect(samples["check_timestamp_seconds"]).toBeGreaterThan(takenMs / 1000);
    expect(samples).not.toHaveProperty("newest_timestamp_seconds");
  });

  it("is readable by others, and shares no series with another job's file", () => {
    expect(readdirSync(directory).map((name) => statSync(join(directory, name)).mode & 0o777)).toEqual(
      Object.keys(JOBS).map(() => 0o644),
    );
    const all = Object.keys(JOBS).flatMap((job) => text(job).match(/^\w+\{.*\}/gm)!);
    expect(new Set(all).size).toBe(all.length);
  });

  it("replaces its own earlier file by a new one, and refuses any other", async () => {
    const path = series.file(text("healthy"), "own.prom");
    const { ino } = statSync(path);
    expect((await check(failing, "--metrics-file", path)).code).toBe(1);
    expect([statSync(path).ino === ino, samplesOf(readFileSync(path, "utf8"))["check_success"]]).toEqual([false, 0]);
    for (const other of [join(healthy, "etcd-1.db"), join(healthy, "missing/a.prom")])
      expect(await check(healthy, "--metrics-file", other)).toMatchObject({
        code: 2,
        stderr: expect.stringContaining(`cannot write the metrics to ${other}`) as string,
      });
    expect(readFileSync(join(healthy, "etcd-1.db")).equals(older)).toBe(true);
  });

  it("has every metric and label value that the alert rules and their tests use, as do the docs", () => {
    const written = text("pki");
    const names = (source: string): string[] => [...new Set(source.match(/quorum_lab_backup_\w+/g))].sort();
    const rules = example("etcd-backup.rules.yaml") + example("etcd-backup.rules_test.yaml");
    const labels = [...rules.matchAll(/\b(rule|level|result)=~?"(.*?)"/g)].flatMap(([, label, values]) =>
      values!.split("|").map((value) => `${label}="${value}"`),
    );
    expect(labels).toContain('rule="object-drop"');
    expect(
      [...names(rules).map((name) => `\n${name}{check=`), ...labels].filter((part) => !written.includes(part)),
    ).toEqual([]);
    expect(names(readFileSync("docs/reference/checking-backups.md", "utf8"))).toEqual(names(written));
  });

  it.skipIf(promtool === "")("is accepted by promtool (PEER_PROMTOOL)", async () => {
    for (const job of Object.keys(JOBS))
      expect(await outcomeOf(promtool, ["check", "metrics"], { input: text(job) })).toMatchObject({
        code: 0,
        stderr: "",
      });
  });
});

describe("the examples", () => {
  it.skipIf(promtool === "")("promtool accepts the alert rules, and their tests pass (PEER_PROMTOOL)", async () => {
    for (const args of [
      ["check", "rules", "examples/etcd-backup.rules.yaml"],
      ["test", "rules", "examples/etcd-backup.rules_test.yaml"],
    ])
      expect(await outcomeOf(promtool, args)).toMatchObject({
        code: 0,
        stdout: expect.stringContaining("SUCCESS") as string,
      });
  });

  it("each alert has a test in which it fires, and one in which it does not", () => {
    const { tests } = parse(example("etcd-backup.rules_test.yaml")) as {
      tests: { alert_rule_test: { alertname: string; exp_alerts?: unknown }[] }[];
    };
    const tested = tests
      .flatMap((test) => test.alert_rule_test)
      .map((one) => `${one.alertname} ${"exp_alerts" in one}`);
    const alerts = example("etcd-backup.rules.yaml").match(/(?<=- alert: )\w+/g)!;
    expect(new Set(tested)).toEqual(new Set(alerts.flatMap((alert) => [`${alert} true`, `${alert} false`])));
  });

  const analyze = (...args: string[]) => spawnSync("systemd-analyze", args, { encoding: "utf8" });

  it.skipIf(analyze("--version").status !== 0)("systemd-analyze accepts the units (apt-get install systemd)", () => {
    const units = readdirSync("examples")
      .filter((name) => /\.(service|timer)$/.test(name))
      .map((name) => series.file(example(name).replace("/usr/local/bin/quorum-lab", QUORUM_LAB), name));
    const { status, stderr } = analyze("verify", ...units);
    // It also reports on the computer's own units.
    expect([status, stderr.split("\n").filter((line) => /etcd-backup|kubernetes-files/.test(line))]).toEqual([0, []]);
  });

  /** As a shell takes them. */
  const commandsOf = (unit: string): string[] =>
    example(unit)
      .replaceAll("\\\n", " ")
      .replace(/([$%])\1/g, "$1")
      .match(/(?<=^ExecStart(Pre)?=).*/gm)!;

  /** Runs kubernetes-files-backup.service for `host`. @returns the directory of its archives */
  async function saveFiles(): Promise<string> {
    const directory = join(newDirectory(), "saved");
    const unit = "kubernetes-files-backup.service";
    const script = [`umask ${/^UMask=(.*)/m.exec(example(unit))![1]!}`, ...commandsOf(unit)].join("\n");
    await run("sh", ["-ec", script.replaceAll("/var/backups/kubernetes", directory).replace("-C / ", `-C ${host} `)]);
    return directory;
  }

  it("the saved keys are readable only by their owner", async () => {
    const directory = await saveFiles();
    expect([directory, join(directory, "latest.tar.gz")].map((path) => statSync(path).mode & 0o777)).toEqual([
      0o700, 0o600,
    ]);
  });

  it.each([
    ["service", commandsOf("etcd-backup-check.service")[0]!.split(/ +/).slice(1)],
    ["CronJob", /args:\n((?: +- .*\n)+)/.exec(example("etcd-backup-check.cronjob.yaml"))![1]!.match(/(?<=- ).*/g)!],
  ])("the command of the %s passes, and writes its metrics", async (_, args) => {
    const directory = newDirectory();
    const saved = await saveFiles();
    const here = args.map((arg) =>
      arg
        .replace("/var/backups/etcd", kubeadm)
        .replace("/var/backups/kubernetes", saved)
        .replace(/\/.*(?=\/[^/]+\.prom$)/, directory),
    );
    expect([(await quorumLab(here, { env })).code, readdirSync(directory)]).toEqual([0, ["etcd-backup.prom"]]);
    expect(samplesOf(readFileSync(join(directory, "etcd-backup.prom"), "utf8"))["pki_complete"]).toBe(1);
  });
});
