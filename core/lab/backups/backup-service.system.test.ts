import { createCipheriv, createHash, pbkdf2Sync } from "node:crypto";
import { appendFileSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import { FIXTURES, type Write } from "../../recovery/backup/testing/backups.ts";
import { PASSWORD, writeMistakes } from "../../recovery/backup/testing/mistakes.ts";
import type { BackupSearch } from "../../contract/backups/selection.ts";
import { checkArgs } from "../../contract/check.ts";
import { compact, logOf, put, remove, writeDirectory } from "../../recovery/salvage/testing/directories.ts";
import { READER, RUN_READER, TestLibrary } from "../testing/test-library.ts";
import { OPEN_BACKUPS_MAX } from "./backup-service.ts";

const WAIT = { timeout: 60_000 };
const ALL: BackupSearch = { text: "", kind: "", namespace: null, show: "all" };
const ENCRYPTION_CONFIG = readFileSync(join(FIXTURES, "encryption.yaml"), "utf8");
const RECORD_PID = '(await import("node:fs")).writeFileSync("../../pid", String(process.pid));';

let library: TestLibrary;
afterEach(() => library.close());

/** @param script runs in the reader process, after the real reader has been loaded */
function begin(script?: string): void {
  library = new TestLibrary(script === undefined ? {} : { [READER]: `${RECORD_PID}\n${RUN_READER}\n${script}` });
}
const open = (path: string): string => library.service.openInPlace(path);
const openWrites = async (...writes: Write[]): Promise<string> => open(await library.files.snapshot(writes));
const readerPid = (): number => Number(readFileSync(join(library.files.directory, "pid"), "utf8"));
const object = async (id: string, key: string, reveal = false) =>
  (await library.call("backups.object", { id, key, revision: 0, reveal })).detail;

describe("reading", WAIT, () => {
  it("checks, pages through all keys, exports and compares", async () => {
    begin();
    const [id, later] = [open(library.files.fixture("plain")), open(library.files.fixture("later"))];
    expect(await library.list()).toMatchObject([{ id, name: "plain.db", state: "opening" }, { id: later }]);
    const { report } = await library.call("backups.check", { id });
    expect(report).toMatchObject({ restores: true, backup: { file: { name: "plain.db" } } });

    const search = { ...ALL, show: "existing" } as const;
    const first = await library.call("backups.search", { id, search, from: 0, limit: 2000 });
    const rest = await library.call("backups.search", { id, search, from: 2000, limit: 2000 });
    expect(first.total).toBe(report.backup.keys);
    expect(new Set([...first.rows, ...rest.rows].map(({ key }) => key)).size).toBe(first.total);

    const selection = { search: { ...ALL, text: "shop/feature-flags", show: "deleted" } } as const;
    const exported = await library.call("backups.extract", { id, selection, secrets: false });
    expect(exported.report.objects).toMatchObject([{ resource: "configmaps", name: "feature-flags" }]);

    const pair = { old: id, new: later };
    const page = await library.call("backups.diff", { ...pair, changes: ["changed"], from: 0, limit: 1 });
    expect(page).toMatchObject({ total: page.report.changed, report: { changes: [{ change: "changed" }] } });
    const { diff } = await library.call("backups.diffObject", { ...pair, key: page.report.changes[0]!.key });
    expect(diff).toMatch(/^@@/m);
    const swapped = await library.call("backups.diff", { old: later, new: id, changes: [], from: 0, limit: 1 });
    expect(swapped.report).toMatchObject({ added: page.report.removed, old: { file: { name: "later.db" } } });
  });

  it("lists a data directory's history with Secrets masked, but measures only its database", async () => {
    begin();
    await writeMistakes(join(library.files.directory, "etcd"));
    const id = open(join(library.files.directory, "etcd"));
    const search = { text: "login", namespace: "app", routine: false, span: null };
    const { rows } = await library.call("backups.changes", { id, search, expanded: [], from: 0, limit: 5 });
    expect(rows.map(({ change }) => change)).toEqual(["changed", "created"]);
    const { diff } = await library.call("backups.diffChange", { id, key: rows[0]!.key, revision: rows[0]!.revision });
    expect(diff).toContain("password");
    expect(diff).not.toContain(PASSWORD);
    const all = { ...search, text: "scheduler", namespace: null, routine: true };
    const { overview } = await library.call("backups.timeline", { id, search: all });
    expect(overview.bars.reduce((sum, { changes }) => sum + changes, 0)).toBe(120);

    const { report, contents } = await library.call("backups.size", { id });
    const namespaces = [report, contents!].map((one) => one.namespaces.some(({ name }) => name === "shop"));
    expect(namespaces).toEqual([false, true]);
  });

  it("shows a value from before the WAL as unknown, except while an older snapshot is in use", async () => {
    begin();
    const path = join(library.files.directory, "etcd");
    const log = logOf([
      put("/a", "first"),
      put("/b", "b"),
      put("/b", "c"),
      put("/a", "second"),
      put("/b", "d"),
      compact(6),
    ]);
    await writeDirectory(path, { commits: [log], segments: [log.slice(4)] });
    await writeDirectory(`${path}-older`, { commits: [log.slice(0, 4)] });
    const [id, older] = [open(path), open(`${path}-older/member/snap/db`)];
    const change = (revision = 5) => library.call("backups.diffChange", { id, key: "/a", revision });
    expect((await change()).diff).toMatch(/^# The old value is unknown/);
    await expect(change(2)).rejects.toThrow("revision 1");
    expect((await object(id, "/a")).history.map(({ bytes }) => bytes)).toEqual([6, null]);
    await expect(library.call("backups.useOlder", { id: older, older: id })).rejects.toThrow("only a data directory");

    await library.call("backups.useOlder", { id, older });
    expect(await library.list()).toMatchObject([{ olderSnapshot: older }, { olderSnapshot: null }]);
    expect((await change()).diff).toContain("-first");
    await library.call("backups.close", { id: older });
    expect(await library.list()).toMatchObject([{ olderSnapshot: null }]);
    expect((await change()).diff).not.toContain("first");
  });

  it("exports all keys that one request deleted", async () => {
    begin();
    const path = join(library.files.directory, "etcd");
    const range = { ...remove("/a/").deleteRange!, rangeEnd: Buffer.from("/a0") };
    const log = logOf([put("/a/1"), put("/a/2"), put("/b"), { deleteRange: range }, compact(5)]);
    await writeDirectory(path, { commits: [log], segments: [log] });
    const args = { id: open(path), selection: { deletedAt: 5 }, revision: 4, secrets: false };
    const { report } = await library.call("backups.extract", args);
    expect(report.objects.map(({ key }) => key)).toEqual(["/a/1", "/a/2"]);
  });

  it("decrypts with an encryption configuration, and shows a Secret's values only on request", async () => {
    begin();
    const id = open(library.files.fixture("encrypted"));
    const search = { ...ALL, kind: "secrets", namespace: "shop", show: "existing" } as const;
    const { key } = (await library.call("backups.search", { id, search, from: 0, limit: 1 })).rows[0]!;
    expect(await object(id, key, true)).toMatchObject({ text: "", problems: [expect.stringContaining("encrypted")] });
    await expect(library.call("backups.unlock", { id, encryptionConfig: "{", token: null })).rejects.toThrow(
      "not valid",
    );
    expect(await library.list()).toMatchObject([{ hasEncryptionConfig: false }]);

    await library.call("backups.unlock", { id, encryptionConfig: ENCRYPTION_CONFIG, token: null });
    expect(await library.list()).toMatchObject([{ hasEncryptionConfig: true, hasToken: false }]);
    const value = /^data:\n +\S+: (\S+)/m.exec((await object(id, key, true)).text)![1]!;
    const exported = async (secrets: boolean): Promise<string> =>
      JSON.stringify(await library.call("backups.extract", { id, selection: { keys: [key] }, secrets }));
    expect(JSON.stringify(await object(id, key))).not.toContain(value);
    expect(await exported(false)).not.toContain(value);
    expect(await exported(true)).toContain(value);
    expect(readdirSync(join(library.catalog.directory, library.entries[0]!))).toEqual(["lab.lock"]);
  });

  it("decrypts the Secrets of K3s with its token", async () => {
    begin();
    const token = "the-server-token";
    const encrypted = await library.files.open(library.files.fixture("encrypted"));
    const { key, record } = encrypted.objects.list("secrets")[0]!;
    const nonce = Buffer.alloc(12);
    const cipher = createCipheriv("aes-256-gcm", pbkdf2Sync(token, "salt", 4096, 32, "sha1"), nonce);
    const files = JSON.stringify({ EncryptionConfig: { Content: Buffer.from(ENCRYPTION_CONFIG).toString("base64") } });
    const sealed = Buffer.concat([nonce, cipher.update(files), cipher.final(), cipher.getAuthTag()]);
    const id = await openWrites(
      [key, encrypted.database.value(record)],
      [
        `/bootstrap/${createHash("sha256").update(token).digest("hex").slice(0, 12)}`,
        `salt:${sealed.toString("base64")}`,
      ],
    );
    await library.call("backups.unlock", { id, encryptionConfig: null, token: `${token}\n` });
    expect(await object(id, key)).toMatchObject({ masked: true, text: expect.stringContaining("kind: Secret") });
    const { findings } = (await library.call("backups.check", { id })).report;
    expect(findings.find(({ rule }) => rule === "token")?.status).toBe("passed");
  });

  it("points to the command line for a value or an export that is too large", async () => {
    begin();
    const key = "/registry/configmaps/shop/large";
    const id = await openWrites([
      key,
      { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "large" }, data: { text: "x".repeat(9_000_000) } },
    ]);
    await expect(object(id, key)).rejects.toThrow("limit of 8.0 MB. Use the command line: quorum-lab backup get");
    await expect(library.call("backups.extract", { id, selection: { keys: [key] }, secrets: false })).rejects.toThrow(
      "Use the command line: quorum-lab backup extract",
    );
    // Refused before any of them is looked up.
    const keys = Array.from({ length: 40_000 }, (_, at) => `missing-${at}`);
    await expect(library.call("backups.extract", { id, selection: { keys }, secrets: false })).rejects.toMatchObject({
      code: "too-large",
    });
  });

  it("exports and undoes nothing from a snapshot whose digest does not match", async () => {
    begin();
    const bytes = readFileSync(
      await library.files.snapshot([
        ["a", "password"],
        ["a", "other"],
      ]),
    );
    bytes[bytes.indexOf("password")]! ^= 1;
    const id = open(library.files.file(bytes, "flipped.db"));
    const refusal = "the SHA-256 of flipped.db does not match";
    await expect(library.call("backups.extract", { id, selection: { keys: ["a"] }, secrets: false })).rejects.toThrow(
      refusal,
    );
    await expect(library.call("backups.undo", { id, revisions: [3], force: [] })).rejects.toThrow(refusal);
  });

  it("reads no values from a file that has changed since it was opened", async () => {
    begin();
    const path = await library.files.snapshot([["a", "1"]]);
    const id = open(path);
    expect((await object(id, "a")).text).toBe("1");
    appendFileSync(path, "more");
    await expect(object(id, "a")).rejects.toMatchObject({ code: "changed" });
  });

  it("accepts no path and no unknown selection", () => {
    begin();
    expect(checkArgs("backups.size", { id: "a", path: "/etc/hosts" })).toEqual({ id: "a" });
    expect(() => checkArgs("backups.extract", { id: "a", selection: {}, secrets: false })).toThrow(
      "selection: expected",
    );
  });
});

describe("opening and closing", WAIT, () => {
  it("lists why a file cannot be opened, and keeps no files for it", async () => {
    begin();
    const id = open(library.files.file("SQLite format 3\0".padEnd(4096, "\0"), "state.db"));
    await expect(library.call("backups.size", { id })).rejects.toThrow("SQLite");
    expect(await library.list()).toMatchObject([{ state: "failed", error: expect.stringContaining("SQLite") }]);
    await expect.poll(() => library.entries, WAIT).toEqual([]);
  });

  it("unpacks into its temporary directory, and stops the reader when the last backup is closed", async () => {
    begin("");
    const [packed, other] = [open(join(FIXTURES, "plain.db.gz")), await openWrites(["a", "1"])];
    await library.call("backups.size", { id: packed });
    const files = (): string[] => readdirSync(library.catalog.directory, { recursive: true, encoding: "utf8" });
    expect(files().length).toBeGreaterThan(4);
    await library.call("backups.close", { id: packed });
    expect(files()).toHaveLength(2);
    await expect(library.call("backups.size", { id: packed })).rejects.toMatchObject({ code: "unknown-backup" });
    expect((await object(other, "a")).text).toBe("1");
    await library.call("backups.close", { id: other });
    expect(files()).toEqual([]);
    expect(() => process.kill(readerPid(), 0)).toThrow("ESRCH");
  });

  it("limits the number of open backups", async () => {
    begin();
    const path = await library.files.snapshot([["a", "1"]]);
    const [id] = Array.from({ length: OPEN_BACKUPS_MAX }, () => open(path));
    expect(() => open(path)).toThrow("8 backups are already open: close one first");
    await expect(library.service.checkUpload(1)).rejects.toMatchObject({ code: "too-many" });
    await library.call("backups.close", { id: id! });
    expect((await object(open(path), "a")).text).toBe("1");
    await library.service.close();
    expect(library.entries).toEqual([]);
  });

  it("survives a crash of the reader", async () => {
    begin('process.on("message", ({ name }) => name === "backups.check" && process.exit(3));');
    const path = await library.files.snapshot([["a", "1"]]);
    const id = open(path);
    await expect(library.call("backups.check", { id })).rejects.toThrow("stopped unexpectedly (exit code 3)");
    await expect.poll(() => library.list(), WAIT).toMatchObject([{ state: "failed" }]);
    await expect.poll(() => library.entries, WAIT).toEqual([]);
    expect((await object(open(path), "a")).text).toBe("1");
  });
});

describe("canceling", WAIT, () => {
  /** From the given command until a cancellation, every checkpoint takes long, however fast the computer is. */
  const slowFrom = (command: string): string => `
    const [now, immediate] = [performance.now, setImmediate];
    let clock = 0;
    process.prependListener("message", ({ type, name, args }) => {
      if (type === "cancel") [performance.now, globalThis.setImmediate] = [now, immediate];
      if (!(${command})) return;
      performance.now = () => (clock += 1000);
      globalThis.setImmediate = (callback) => setTimeout(callback, 200);
    });`;

  it("shows a comparison's progress on both backups, and either cancels it", async () => {
    begin(slowFrom('name === "backups.diff"'));
    const [old, next] = [open(library.files.fixture("plain")), open(library.files.fixture("later"))];
    const result = library
      .call("backups.diff", { old, new: next, changes: [], from: 0, limit: 1 })
      .catch((error: unknown) => error);
    const comparing = { progress: { phase: "comparing" } };
    await expect.poll(() => library.list(), WAIT).toMatchObject([comparing, comparing]);
    await library.call("backups.cancel", { id: next });
    expect(await result).toMatchObject({ code: "canceled" });
    const idle = { state: "ready", progress: null };
    expect(await library.list()).toMatchObject([idle, idle]);
    expect((await library.call("backups.size", { id: old })).report.total.keys).toBeGreaterThan(0);
  });

  it("closes a backup that is being opened, and the others stay open", async () => {
    begin(slowFrom('args?.name === "plain.db.gz"'));
    const other = await openWrites(["a", "1"]);
    await object(other, "a");
    const id = open(join(FIXTURES, "plain.db.gz"));
    await expect.poll(async () => (await library.list())[1]?.progress, WAIT).toBeTruthy();
    await library.call("backups.close", { id });
    expect(library.entries).toHaveLength(1);
    expect(await library.list()).toMatchObject([{ id: other, state: "ready" }]);
    expect((await object(other, "a")).text).toBe("1");
  });
});
