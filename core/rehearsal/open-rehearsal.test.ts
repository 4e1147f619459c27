/** What the Rehearse tab keeps. Opening a backup again is what a restart does, because only the directory is shared. */
import { mkdtempSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { DEFAULT_SETTINGS, type RehearsalSettings, type RehearsalView } from "../contract/rehearsal/commands.ts";
import { type Scenario, type ScenarioResult, SCENARIOS } from "../contract/rehearsal/state.ts";
import { FIXTURES, fixtureBytes, TestBackups } from "../recovery/backup/testing/backups.ts";
import { kubeadmNodes, membersBucket } from "../recovery/backup/testing/clusters.ts";
import { CLUSTER, put } from "../recovery/backup/testing/writes.ts";
import { readRehearsalSource, readRehearsalSubject } from "../recovery/cluster-profile/index.ts";
import { procedure, procedureInput } from "../recovery/runbook/index.ts";
import { OpenRehearsal } from "./open-rehearsal.ts";
import { RecordFile } from "./record/record-file.ts";
import { type LabSettings, Rehearsal } from "./rehearsal.ts";

const KEYS = readFileSync(join(FIXTURES, "encryption.yaml"), "utf8");
const MINE: RehearsalSettings = { ...DEFAULT_SETTINGS, overrides: ["data-dir=/mnt/etcd"] };
const files = new TestBackups();
afterAll(() => files.close());

let directory: string;
let now = Date.parse("2026-03-01T12:00:00Z");
beforeEach(() => void (directory = join(mkdtempSync(join(files.directory, "data-")), "rehearsals")));

/** Reads the backup as `BackupService` does, but in this process. */
async function open(path: string | Promise<string>) {
  const backup = await files.open(path);
  let keys = new AbortController();
  const lab = { version: "test", clock: { now: () => (now += 1000) } } as LabSettings;
  const tab = new OpenRehearsal(
    new RecordFile(directory, await readRehearsalSubject(backup)),
    async ({ configFiles, overrides, namespace }) => {
      const configPaths = configFiles.map(({ name, content }) => files.file(Buffer.from(content, "base64"), name));
      const options = { configPaths, overrides, namespace: namespace || undefined, isNamespaceOptional: true };
      const source = await readRehearsalSource(backup, options);
      const usedConfigPaths = source.usedConfigPaths.map((one) => basename(one));
      return { source: { ...source, usedConfigPaths }, outdated: keys.signal };
    },
    lab,
  );
  return {
    backup,
    tab,
    unlock(): void {
      backup.setEncryptionConfig(KEYS);
      keys.abort();
      keys = new AbortController();
    },
    async finish(scenario: Scenario, change: Partial<ScenarioResult> = {}): Promise<void> {
      (await tab.rehearsalOf(scenario)).record(resultOf(scenario, change));
    },
  };
}

function resultOf(scenario: Scenario, change: Partial<ScenarioResult>): ScenarioResult {
  const finishedAt = new Date((now += 1000)).toISOString();
  return {
    scenario,
    mode: "auto",
    passed: true,
    points: 100,
    seconds: 9,
    finishedAt,
    steps: [],
    checks: [],
    ...change,
  };
}

const small = (...namespaces: string[]): Promise<string> =>
  files.snapshot([...CLUSTER, ...kubeadmNodes(["cp1"]), ...namespaces.map((name) => put("Namespace", name))], {
    buckets: { members: membersBucket(["cp1"]) },
  });
const outcomes = ({ scenarios }: RehearsalView): string[] =>
  scenarios.flatMap(({ results }) =>
    results.map(
      (one) => `${one.scenario} ${one.mode} ${one.passed ? "passed" : "failed"}${one.outdated ? " outdated" : ""}`,
    ),
  );
const storedPath = (): string => join(directory, readdirSync(directory)[0]!);
const configFile = (name: string, text: string) => ({ name, content: Buffer.from(text).toString("base64") });

test("new keys keep the settings and the results, and so does a restart without the keys", async () => {
  const first = await open(files.fixture("encrypted"));
  await first.tab.apply(MINE);
  await first.finish("total-loss");
  first.unlock();
  expect(first.tab.view).toBeNull();
  expect(await first.tab.runbook()).toMatch(/Passed, 9 s in the lab[^]*\/mnt\/etcd/);
  const { namespace } = await first.tab.apply();
  await first.tab.apply({ ...MINE, namespace });
  await first.finish("deleted-namespace");

  const view = await (await open(files.fixture("encrypted"))).tab.apply();
  expect(view).toMatchObject({ settings: { ...MINE, namespace }, inherited: false, storageProblem: "" });
  expect(outcomes(view)).toEqual(["total-loss auto passed", "deleted-namespace auto passed"]);
  expect(view.scenarios[2]!.whyNot).toContain("without the encryption configuration");
});

test("a namespace that was chosen as typical keeps its result", async () => {
  const first = await open(files.fixture("encrypted"));
  first.unlock();
  await first.finish("deleted-namespace");
  const view = await (await open(files.fixture("encrypted"))).tab.apply();
  expect([view.settings.namespace, outcomes(view)]).toEqual(["", ["deleted-namespace auto passed"]]);
});

test("a try by hand leaves the unattended result, and a failure leaves the last pass, with its date", async () => {
  const path = await small();
  const { finish } = await open(path);
  await finish("nospace", { passed: false });
  await finish("nospace", { finishedAt: "2026-04-01T00:00:00.000Z" });
  await finish("nospace", { mode: "manual" });
  await finish("nospace", { mode: "manual", passed: false });
  const { tab } = await open(path);
  const view = await tab.apply();
  expect(outcomes(view)).toEqual(["nospace auto passed", "nospace manual failed", "nospace manual passed"]);
  expect(await tab.runbook()).toContain("Passed, 9 s in the lab (2026-04-01). A try by hand failed |");
});

test("a result does not count for other settings, and counts again with its own", async () => {
  const { tab, finish } = await open(small("shop", "blog"));
  await tab.apply({ ...MINE, namespace: "shop" });
  await finish("total-loss");
  await finish("deleted-namespace");
  expect(outcomes(await tab.apply({ ...MINE, namespace: "blog" }))).toEqual([
    "total-loss auto passed",
    "deleted-namespace auto passed outdated",
  ]);
  expect(outcomes(await tab.apply(DEFAULT_SETTINGS))[0]).toBe("total-loss auto passed outdated");
  expect(await tab.runbook()).toContain("This runbook was not rehearsed");
  expect(outcomes(await tab.apply({ ...MINE, namespace: "shop" })).join()).not.toContain("outdated");
});

test("a result does not count after a release has changed the steps", async () => {
  const path = await small();
  await (await open(path)).finish("total-loss");
  const runbook = await import("../recovery/runbook/index.ts");
  const steps = runbook.procedure;
  const spy = vi.spyOn(runbook, "procedure").mockImplementation((...args) => steps(...args).slice(0, -1));
  onTestFinished(() => spy.mockRestore());
  expect(outcomes(await (await open(path)).tab.apply())).toEqual(["total-loss auto passed outdated"]);
});

test("a result that finishes after new settings belongs to the settings that it began with", async () => {
  const { tab } = await open(small());
  const running = await tab.rehearsalOf("total-loss");
  await tab.apply(MINE);
  running.record(resultOf("total-loss", {}));
  expect(outcomes(tab.view!)).toEqual(["total-loss auto passed outdated"]);
});

test("a compressed copy is the same backup, and a newer backup gets only the settings", async () => {
  const { tab, finish } = await open(files.fixture("plain"));
  await tab.apply({ ...MINE, namespace: "payments" });
  await finish("total-loss");
  const copy = await (await open(files.file(gzipSync(fixtureBytes("plain")), "copy.gz"))).tab.apply();
  expect(outcomes(copy)).toEqual(["total-loss auto passed"]);
  const later = await (await open(files.fixture("later"))).tab.apply();
  expect([later.settings, later.inherited, outcomes(later)]).toEqual([{ ...MINE, namespace: "payments" }, true, []]);
  const other = await (await open(small())).tab.apply();
  expect([other.settings, other.inherited]).toEqual([DEFAULT_SETTINGS, false]);
});

test("databases without a digest are told apart", async () => {
  const database = (value: string): Promise<string> => files.snapshot([["a", value]], { digest: false });
  const path = await database("1");
  await (await open(path)).finish("total-loss");
  expect(outcomes(await (await open(database("2"))).tab.apply())).toEqual([]);
  expect(outcomes(await (await open(path)).tab.apply())).toHaveLength(1);
});

test("refused settings replace nothing, and of two at once the later wins", async () => {
  const path = await small();
  const { tab } = await open(path);
  await Promise.all([tab.apply(DEFAULT_SETTINGS), tab.apply(MINE), tab.apply()]);
  await expect(tab.apply({ ...MINE, namespace: "nope" })).rejects.toThrow("no namespace nope");
  expect([tab.settings, (await open(path)).tab.settings]).toEqual([MINE, MINE]);
});

test("two tabs of one backup do not overwrite each other's results", async () => {
  const path = await small();
  const [a, b] = [await open(path), await open(path)];
  await Promise.all([a.tab.apply(), b.tab.apply()]);
  await a.finish("total-loss");
  await b.finish("nospace");
  expect(outcomes(await (await open(path)).tab.apply())).toHaveLength(2);
});

test("the file has no key, name or value of the backup, and no secret of the user's files", async () => {
  const { backup, tab, unlock, finish } = await open(files.fixture("encrypted"));
  unlock();
  const { namespace } = await tab.apply();
  const environment = "ETCD_QUOTA_BACKEND_BYTES=4000000000\nETCD_ROOT_PASSWORD=hunter2\n";
  const configFiles = [configFile("keys.yaml", KEYS), configFile("a", "hunter2"), configFile("etcd.env", environment)];
  const applied = await tab.apply({ ...DEFAULT_SETTINGS, namespace, configFiles });
  const quoted = "Secret /registry/secrets/shop/db-password is hunter2";
  for (const { scenario } of applied.scenarios.filter(({ whyNot }) => whyNot === "")) {
    const rehearsal = await tab.rehearsalOf(scenario);
    const steps = procedure(scenario, procedureInput(rehearsal.source));
    await finish(scenario, {
      passed: false,
      steps: steps.map(({ id, title }) => ({ id, title, seconds: 1, problem: quoted })),
      checks: rehearsal.drill(scenario).checks.map(({ id, name }) => ({ id, name, passed: false, reason: quoted })),
    });
  }
  expect(tab.view!.scenarios[0]!.results[0]!.steps[0]!.problem).toBe(quoted);

  const text = readFileSync(storedPath(), "utf8");
  const contents = [...text.matchAll(/"content":"(.*?)"/g)].map(([, one]) => Buffer.from(one!, "base64").toString());
  expect(contents).toEqual(["", "", environment.replace("hunter2", "x")]);
  const own = backup.objects.list("namespaces").map(({ name }) => name);
  const forbidden = [...own, ...backup.database.records.keys, applied.cluster.identity.uid, "db-password", "hunter2"];
  expect(forbidden.filter((one) => text.includes(one))).toEqual([]);
  if (process.platform !== "win32") expect(statSync(storedPath()).mode & 0o777).toBe(0o600);
  const again = await (await open(files.fixture("encrypted"))).tab.apply();
  expect(again.cluster.flags).toEqual(applied.cluster.flags);
  expect(again.scenarios[0]!.results[0]).toMatchObject({ outdated: false, passed: false });
  expect(again.scenarios[0]!.results[0]!.steps[0]!.problem).toContain("not kept");
});

test("no step's title and no check's name has a name from the backup, because they are stored", async () => {
  const names = ["zebra1", "zebra2", "zebra3"];
  const writes = [...CLUSTER, ...kubeadmNodes(names, "/zebra"), put("Namespace", "zebra")];
  const backup = await files.open(files.snapshot(writes, { buckets: { members: membersBucket(names) } }));
  const source = await readRehearsalSource(backup, { namespace: "zebra" });
  const kubeadm = { version: "v1.36.0", endpoint: "zebra:6443", certificatesDir: "/zebra", hasExternalCa: false };
  const rehearsal = new Rehearsal({ ...source, profile: { ...source.profile, kubeadm } });
  const labels = SCENARIOS.flatMap((scenario) => [
    ...procedure(scenario, procedureInput(rehearsal.source)).flatMap(({ id, title }) => [id, title]),
    ...rehearsal.drill(scenario).checks.flatMap(({ id, name }) => [id, name]),
  ]);
  expect(labels.length).toBeGreaterThan(100);
  expect(labels.filter((label) => label.includes("zebra"))).toEqual([]);
});

test("the task says what a host stands for only if its name differs", async () => {
  const backup = await files.open(files.snapshot([["a", "b"]]));
  const rehearsal = new Rehearsal(await readRehearsalSource(backup, { overrides: ["m1:host=m1"] }));
  const { profile } = rehearsal.source;
  expect(rehearsal.drill("total-loss").task).toContain("**m1** runs the member `m1`, with");
  const lab = { ...profile, members: [{ ...profile.members[0]!, host: "m2" }] };
  expect(rehearsal.drill("total-loss", lab).task).toContain("**m2** stands for `m1`. Its member is");
});

test("a damaged file is reported and set aside, and a later release's file is left as it is", async () => {
  const path = await small();
  await (await open(path)).tab.apply(MINE);
  const file = storedPath();
  writeFileSync(file, '{"version":2}');
  const later = await open(path);
  await later.finish("total-loss");
  expect([outcomes(later.tab.view!), readFileSync(file, "utf8")]).toEqual([
    ["total-loss auto passed"],
    '{"version":2}',
  ]);
  expect(later.tab.view!.storageProblem).toContain(file);

  writeFileSync(file, "{");
  const { tab } = await open(path);
  expect((await tab.apply()).storageProblem).toContain("cannot be read");
  expect((await tab.apply(MINE)).storageProblem).toBe("");
  expect(readFileSync(`${file}.damaged`, "utf8")).toBe("{");
});

test("a result that cannot be stored is still shown, with the reason", async () => {
  writeFileSync(directory, "");
  const { tab, finish } = await open(small());
  await finish("total-loss");
  expect(outcomes(tab.view!)).toEqual(["total-loss auto passed"]);
  expect(tab.view!.storageProblem).toContain("cannot be written");
});
