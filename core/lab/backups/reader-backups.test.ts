/** What the reader answers the UI. backup-service.system.test.ts runs it in its process. */
import { mkdtempSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import type { GivenFiles } from "../../contract/backups/given-files.ts";
import { checkArgs } from "../../contract/check.ts";
import type { Args, Reply, ServedBy } from "../../contract/commands.ts";
import { configOf, encrypted, secret } from "../../recovery/backup/check/testing/keys.ts";
import { FIXTURES, TestBackups, type Write } from "../../recovery/backup/testing/backups.ts";
import { tar } from "../../recovery/backup/testing/containers.ts";
import { writeMistakes } from "../../recovery/backup/testing/mistakes.ts";
import { inDirectory, TestPki, type TextFiles } from "../../recovery/backup/testing/pki.ts";
import { CLUSTER, put, remove } from "../../recovery/backup/testing/writes.ts";
import { cliAdviceIn } from "../testing/cli-advice.ts";
import { ReaderBackups } from "./reader-backups.ts";
import type { ReaderCommand } from "./reader-protocol.ts";

const files = new TestBackups();
afterAll(() => files.close());

type Call = <K extends ServedBy<"backups"> & ReaderCommand>(name: K, args: Omit<Args<K>, "id">) => Promise<Reply<K>>;

async function open(path: string): Promise<{ call: Call; temporaryDirectory: string }> {
  const reader = new ReaderBackups();
  const temporaryDirectory = mkdtempSync(join(files.directory, "temporary-"));
  await reader.execute("backups.open", { id: "b", path, name: basename(path), temporaryDirectory }, {});
  onTestFinished(async () => void (await reader.execute("backups.close", { id: "b" }, {})));
  const call: Call = (name, args) => reader.execute(name, checkArgs(name, { id: "b", ...args }), {}) as Promise<never>;
  return { call, temporaryDirectory };
}
const openCluster = async (...writes: Write[]) => open(await files.snapshot([...CLUSTER, ...writes]));
const settings = (mode: string, name = "settings"): Write => put("ConfigMap", `app/${name}`, { data: { mode } });

describe("the files of a check", () => {
  const [own, other] = [new TestPki(new Date()), new TestPki(new Date())];
  const directoryOf = (texts: TextFiles): GivenFiles => ({
    directory: "kubernetes",
    files: Object.entries(texts).map(([name, text]) => ({ name, content: btoa(text) })),
  });
  const fileOf = (name: string, content: Buffer): GivenFiles => ({
    directory: "",
    files: [{ name, content: content.toString("base64") }],
  });
  async function check(call: Call, given: GivenFiles | null, purpose: "pki" | "config" = "pki") {
    await call("backups.useFiles", { purpose, given });
    const { report } = await call("backups.check", {});
    expect(textsOf(report).flatMap(cliAdviceIn)).toEqual([]);
    const results = Object.fromEntries(report.pki?.files.map(({ name, result }) => [name, result]) ?? []);
    return { ...report, results, rules: Object.fromEntries(report.findings.map((one) => [one.rule, one])) };
  }

  it("tells the cluster's PKI from a foreign PKI, and neither stores nor returns a key", async () => {
    const { call, temporaryDirectory } = await openCluster(...own.writes);
    const matching = await check(call, directoryOf(inDirectory("pki/", own.files)));
    expect(matching.pki).toMatchObject({ path: "kubernetes", complete: true });
    expect(matching.results).toMatchObject({ "ca.key": "belongs", "sa.key": "belongs" });
    expect(JSON.stringify(matching)).not.toContain(own.files["ca.key"]!.split("\n")[1]);
    const foreign = await check(call, fileOf("pki.tar.gz", gzipSync(await tar(other.files))));
    expect(foreign.pki).toMatchObject({ path: "pki.tar.gz", complete: false });
    expect(foreign.results).toMatchObject({ "ca.crt": "foreign" });
    expect(readdirSync(temporaryDirectory)).toEqual([]);
    expect((await check(call, null)).pki).toBeUndefined();
  });

  it("does not count the encryption configuration of one copy for the next copy", async () => {
    const { call } = await openCluster(...own.writes, encrypted(secret("a")));
    const withKeys = await check(call, directoryOf({ ...own.files, "enc.yaml": configOf("aescbc", 1) }));
    expect(withKeys.results).toMatchObject({ "enc.yaml": "belongs" });
    expect((await check(call, directoryOf(own.files))).results).toMatchObject({ EncryptionConfiguration: "missing" });
  });

  it.each([
    [fileOf("ca.crt", Buffer.from("text")), "ca.crt is neither a directory nor a tar or zip archive."],
    [
      fileOf("pki.zip", Buffer.from("PK\x03\x04".padEnd(64, "\0"))),
      "pki.zip is a zip archive. Unpack it, and choose its directory.",
    ],
    [fileOf("pki.age", Buffer.from("age-encryption.org/v1\n")), "pki.age is encrypted with age. Decrypt it first."],
    [{ directory: "pki", files: [{ name: "ca.key", content: null }] }, "pki has none of kubeadm's files"],
  ])("says why a copy cannot be checked (%#)", async (given, message) => {
    const { call } = await openCluster(...own.writes);
    expect((await check(call, given)).rules["pki"]).toMatchObject({
      status: "error",
      message: expect.stringContaining(message) as string,
    });
  });

  it("checks the flags of a configuration, and skips the copies that kubeadm leaves", async () => {
    const { call } = await openCluster();
    const unit = (flag: string): string => `[Service]\nExecStart=/usr/bin/etcd ${flag}\n`;
    const given = directoryOf({
      "etcd.service": unit("--unsafe-no-fsync"),
      "tmp/old.service": unit("--force-new-cluster"),
    });
    const { rules } = await check(call, given, "config");
    expect(rules["config"]).toMatchObject({ status: "passed", evidence: ["kubernetes/etcd.service"] });
    expect(JSON.stringify(rules["flags"])).toContain("--unsafe-no-fsync loses acknowledged writes");
    const binary = await check(call, fileOf("etcd", Buffer.from([0, 0, 1])), "config");
    expect(binary.rules["config"]?.evidence).toEqual([expect.stringContaining("etcd: not a text file")]);
    expect((await check(call, null, "config")).rules["config"]).toBeUndefined();
  });
});

describe("an undo", () => {
  it("takes several rows, and refuses none", async () => {
    const { call } = await openCluster(settings("a"), settings("a", "flags"), settings("b"), settings("b", "flags"));
    const { plan } = await call("backups.undo", { revisions: [7, 8], force: [] });
    expect(plan.steps.map(({ action, name }) => `${action} ${name}`).sort()).toEqual([
      "revert flags",
      "revert settings",
    ]);
    expect(() => call("backups.undo", { revisions: [], force: [] })).toThrow("at least one revision");
  });

  it("names the revision that belongs to it", async () => {
    const again = put("ConfigMap", "app/settings", { data: { mode: "b" }, metadata: { uid: "another" } });
    const { call } = await openCluster(settings("a"), remove("ConfigMap", "app/settings"), again);
    const { plan } = await call("backups.undo", { revisions: [6], force: [] });
    expect(plan).toMatchObject({ related: [7], steps: [] });
    expect(plan.notes.join(" ")).toContain("add revision 7 to this undo");
    const both = (await call("backups.undo", { revisions: [6, 7], force: [] })).plan;
    expect(both).toMatchObject({ related: [], steps: [{ action: "revert" }] });
  });

  it.each([
    [[7], "all"],
    [[7, 8], "some"],
    [[8], "none"],
  ])("of the revisions %j can take back %s of its steps", async (revisions, takesBack) => {
    const { call } = await openCluster(
      settings("a"),
      settings("a", "flags"),
      settings("b"),
      remove("ConfigMap", "app/flags"),
    );
    expect((await call("backups.undo", { revisions, force: [] })).plan.script).toMatchObject({ takesBack });
  });

  it("names the zone of a time in its sentences", async () => {
    await writeMistakes(join(files.directory, "etcd"));
    const { call } = await open(join(files.directory, "etcd"));
    const { plan } = await call("backups.undo", { revisions: [6], force: [] });
    expect(plan.choices[0]?.reason).toMatch(/written again at revision \d+ \(2027-01-0\d [\d:]{8} UTC\S* ±/);
  });
});

it("finds objects and changes by kubectl's names of their types", async () => {
  const { call } = await openCluster(
    put("Deployment", "app/web"),
    put("Service", "app/web"),
    put("Deployment", "web/api"),
    settings("a"),
    put("Secret", "app/settings"),
  );
  const searches = {
    "deploy/web": ["deployments.apps/web"],
    "Deployment.apps/web": ["deployments.apps/web"],
    "deploy/web/api": ["deployments.apps/api"],
    "cm settings": ["configmaps/settings"],
    "svc web": ["services/web"],
    "svc/api": [],
  };
  const page = { from: 0, limit: 10 };
  for (const [text, expected] of Object.entries(searches)) {
    const objects = await call("backups.search", { search: { text, kind: "", namespace: null, show: "all" }, ...page });
    const search = { text, namespace: null, routine: false, span: null };
    const changes = await call("backups.changes", { search, expanded: [], ...page });
    for (const { rows } of [objects, changes])
      expect(
        rows.map((row) => `${row.resource}/${row.name}`),
        text,
      ).toEqual(expected);
  }
});

it.each(["plain", "later", "encrypted", "kubeadm-etcd35"])(
  "gives no advice for the command line about %s",
  async (name) => {
    const { call } = await open(join(FIXTURES, `${name}.db.gz`));
    const { report } = await call("backups.check", {});
    const search = { text: "", namespace: null, routine: false, span: null };
    const { overview } = await call("backups.timeline", { search });
    const texts = [report, overview.reach].flatMap(textsOf);
    const everything = { selection: { namespace: "", allNamespaces: true }, secrets: true };
    for (const revision of [undefined, overview.reach.from.revision]) {
      const { notes, leftOut } = (await call("backups.extract", { ...everything, revision })).report;
      texts.push(...notes, ...leftOut.map(({ reason }) => reason));
    }
    await call("backups.extract", { selection: { namespace: "gone" }, secrets: false }).catch((error: Error) =>
      texts.push(error.message),
    );
    expect(texts.length).toBeGreaterThan(50);
    expect(texts.filter((text) => cliAdviceIn(text).length > 0)).toEqual([]);
  },
);

function textsOf(value: unknown): string[] {
  if (typeof value === "string") return [value];
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(textsOf) : [];
}
