import { afterAll, describe, expect, it } from "vitest";
import { fixtureBytes } from "../../testing/backups.ts";
import { checkBackup } from "../index.ts";
import { stored, TestChecks } from "../testing/checks.ts";

const checks = new TestChecks();
afterAll(() => checks.close());

const snapshot = fixtureBytes("plain");
const database = snapshot.subarray(0, -32);

function flipped(bytes: Buffer, offset: number): string {
  const copy = Buffer.from(bytes);
  copy[offset]! ^= 1;
  return checks.file(copy);
}

describe("a healthy backup", () => {
  it.each([
    ["plain", "3.6", "etcdutl"],
    ["plain-etcd34", "3.4", "etcdctl"],
  ] as const)("%s restores with etcd %s, and has no error", async (name, version, program) => {
    const { verdict, restores, findings, rules } = await checks.check(checks.fixture(name), {
      now: Date.parse("2027-01-01"),
    });
    expect(verdict).toBe(
      `Will restore with etcd ${version}. Also keep: the cluster's PKI (CAs and service account key).`,
    );
    expect(restores).toBe(true);
    const raised = findings.filter(({ status }) => status === "error" || status === "warning");
    expect(raised.map(({ rule }) => rule)).toEqual(["plaintext-secrets"]);
    expect(findings[0]).toBe(raised[0]);
    for (const rule of ["file", "pages", "digest", "contents"]) expect(rules[rule]?.status).toBe("passed");
    expect(rules["restore"]?.fix).toMatch(new RegExp(`^${program} snapshot restore .* --mark-compacted$`));
  });

  it("needs nothing else without Kubernetes, and has none of its rules", async () => {
    const { verdict, rules } = await checks.check(checks.snapshot([["/app/a", "1"]]));
    expect(verdict).toBe("Will restore with etcd 3.6. Nothing else is needed.");
    for (const rule of ["decoding", "plaintext-secrets", "webhooks", "token", "wal"])
      expect(rules[rule]).toBeUndefined();
    expect(rules["restore"]?.fix).not.toContain("--bump-revision");
  });

  it("needs --skip-hash-check if it is a copied database", async () => {
    const { verdict, restores, rules } = await checks.check(checks.file(database, "it's a copy"));
    expect(verdict).toMatch(/^Will restore with etcd 3.6, using --skip-hash-check\./);
    expect([restores, rules["digest"]?.status]).toEqual([true, "info"]);
    expect(rules["restore"]?.fix).toMatch(/it'\\''s a copy' --data-dir=NEW_DIRECTORY .*--skip-hash-check/);
  });

  it("fails if it is empty", async () => {
    expect((await checks.check(checks.snapshot([]))).rules["contents"]?.status).toBe("error");
  });

  it("stops when it is canceled", async () => {
    const backup = await checks.open(checks.cluster());
    await expect(checkBackup(backup, { signal: AbortSignal.abort(new Error("canceled")) })).rejects.toThrow("canceled");
  });
});

describe("damage", () => {
  it("finds a flipped bit in a value by the digest", async () => {
    const { verdict, restores, rules } = await checks.check(flipped(snapshot, snapshot.lastIndexOf("Back-off")));
    expect(verdict).toMatch(/^Will not restore: its SHA-256 digest does not match\./);
    expect([restores, rules["digest"]?.status, rules["pages"]?.status]).toEqual([false, "error", "passed"]);
    expect(rules["digest"]?.fix).toContain("--skip-hash-check");
    expect(rules["restore"]).toBeUndefined();
  });

  it("says how much of a truncated file can be saved", async () => {
    const { verdict, rules } = await checks.check(checks.file(snapshot.subarray(0, 2_000_000)));
    expect(verdict).toMatch(/^Will not restore: the file is truncated\./);
    expect(rules["pages"]?.message).toMatch(/^The last 1.2 MB of 3.2 MB are missing; 1,735 records with 1,496 /);
    for (const rule of ["digest", "alarms", "members"]) expect(rules[rule]?.status).toBe("not-checked");
  });

  it("names a corrupt page, and does not suggest --skip-hash-check", async () => {
    const { restores, rules } = await checks.check(flipped(snapshot, 662 * 4096));
    expect(restores).toBe(false);
    expect(rules["pages"]?.evidence.at(-1)).toMatch(/page 662 .* revisions from 2726 to 2731/);
    expect(rules["digest"]?.fix).not.toContain("--skip-hash-check");
  });

  it("reports a bad meta page of a copy, which still restores", async () => {
    const { verdict, restores, rules } = await checks.check(flipped(database, 40));
    expect([restores, rules["pages"]?.status]).toEqual([true, "error"]);
    expect(verdict).toContain("but it is damaged");
  });

  it.each([1, 480, 512])("shows that a snapshot is intact before %i appended bytes", async (count) => {
    const { restores, rules } = await checks.check(checks.file(Buffer.concat([snapshot, Buffer.alloc(count, "x")])));
    // With 480 more, it has the size of a copied database.
    expect(restores).toBe(count === 480);
    expect(rules["digest"]?.fix).toContain(count === 480 ? "snapshot save" : `head -c ${snapshot.length} `);
  });

  it("verifies the database by what is left of its digest", async () => {
    const cut = snapshot.subarray(0, -16);
    expect((await checks.check(checks.file(cut))).rules["digest"]?.message).toContain("the database is intact");
    const altered = await checks.check(flipped(cut, cut.lastIndexOf("Back-off")));
    expect(altered.rules["digest"]?.message).toContain("cannot be verified");
  });

  it("reports a damaged archive, and a file that changed while it was read", async () => {
    const backup = await checks.open(checks.cluster());
    Object.assign(backup.input, { problems: ["the gzip stream fails its checksum"] });
    expect((await checkBackup(backup)).findings[0]).toMatchObject({
      rule: "file",
      status: "error",
      evidence: ["the gzip stream fails its checksum"],
    });
    Object.assign(backup.database, { changedWhileRead: true });
    expect((await checkBackup(backup)).verdict).toContain("but it is still being written to");
  });
});

it.each([
  [0, "", "passed"],
  [3, "", "warning"],
  [0, "a record fails its checksum", "warning"],
])("wal: %i newer writes and the problem %j give %s", async (writes, problem, status) => {
  const backup = await checks.open(checks.cluster());
  Object.assign(backup.input, { walAfter: () => Promise.resolve({ writes, problem }) });
  expect((await checkBackup(backup)).findings.find(({ rule }) => rule === "wal")?.status).toBe(status);
});

describe("decoding", () => {
  const good = Array.from({ length: 40 }, (_, index) => stored(`configmaps/default/c${index}`, "ConfigMap"));
  const broken = ["/registry/configmaps/default/broken", '{"data": s3cret'] as const;

  it("takes a sample if the digest is valid", async () => {
    expect((await checks.checkCluster(good)).rules["decoding"]).toMatchObject({
      status: "passed",
      message: expect.stringContaining("A sample of 7 objects") as string,
    });
  });

  it("decodes all without a digest, and names what fails without quoting it", async () => {
    const report = await checks.checkCluster([...good.slice(0, 3), broken, ...good.slice(3)], { digest: false });
    expect(report.rules["decoding"]).toMatchObject({ status: "error", message: "1 of 43 objects cannot be decoded." });
    expect(report.rules["decoding"]?.evidence[0]).toContain("configmaps default/broken");
    expect(JSON.stringify(report)).not.toContain("s3cret");
  });

  it("only notes another program's keys under the prefix", async () => {
    expect((await checks.checkCluster([["/registry/other/a", "1"]])).rules["decoding"]?.status).toBe("info");
  });
});
