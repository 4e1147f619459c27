import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { PutRequest } from "../../../../base/proto/gen/etcdserverpb.ts";
import { KeyValue } from "../../../../base/proto/gen/mvccpb.ts";
import { logOf, writeDirectory } from "../../../salvage/testing/directories.ts";
import { FIXTURES, type Write } from "../../testing/backups.ts";
import { bootstrapRecord, node, TestChecks } from "../testing/checks.ts";
import { bootstrapWith, configOf, configText, encrypted, IDENTITY, keyOf, provider, secret } from "../testing/keys.ts";

const checks = new TestChecks();
afterAll(() => checks.close());

describe("plaintext-secrets", () => {
  it("names Secrets in plain text, but not their values", async () => {
    const report = await checks.checkCluster([
      secret("a"),
      encrypted(secret("b")),
      secret("gone"),
      [secret("gone")[0], null],
    ]);
    expect(report.rules["plaintext-secrets"]).toMatchObject({
      status: "warning",
      message: "Anyone who has this file can read 1 of its 2 Secrets.",
      evidence: ["in plain text: default/a", "only in the history: default/gone"],
    });
    expect(JSON.stringify(report)).not.toMatch(/czNjcmV0|s3cret/);
  });

  it("finds one that was encrypted later", async () => {
    const { rules } = await checks.checkCluster([secret("a"), encrypted(secret("a"))]);
    expect(rules["plaintext-secrets"]).toMatchObject({
      status: "warning",
      evidence: ["only in the history: default/a"],
    });
  });

  it("finds a Secret that is only in a free page", async () => {
    const [key, value] = secret("a").map((part) => Buffer.from(part as string)) as [Buffer, Buffer];
    const record = KeyValue.encode(KeyValue.create({ key, value, createRevision: 32, modRevision: 300, version: 2 }));
    const database = readFileSync(await checks.cluster([encrypted(secret("a"))])).subarray(0, -32);
    // The search reads a MiB at a time.
    const padded = Buffer.concat([database], 1024 * 1024 - 12);
    const { rules } = await checks.check(checks.file(Buffer.concat([padded, record], 2 * 1024 * 1024)));
    expect(rules["plaintext-secrets"]).toMatchObject({ status: "warning", evidence: ["in free pages: default/a"] });
  });

  it.each([
    [secret("a"), { status: "warning", evidence: ["in the WAL: default/a"] }],
    [encrypted(secret("a")), { status: "passed", message: "Every Secret is encrypted (1)." }],
  ])("reads the WAL of a data directory (%#)", async ([key, value], finding) => {
    const path = mkdtempSync(join(checks.directory, "member-"));
    const request = {
      put: PutRequest.create({ key: Buffer.from(key as string), value: Buffer.from(value as string) }),
    };
    await writeDirectory(path, { segments: [logOf([request])] });
    mkdirSync(join(path, "member/snap"), { recursive: true });
    writeFileSync(
      join(path, "member/snap/db"),
      readFileSync(await checks.cluster([encrypted(secret("a"))])).subarray(0, -32),
    );
    expect((await checks.check(path)).rules["plaintext-secrets"]).toMatchObject(finding);
  });
});

describe("encryption-keys", () => {
  it("asks for the key of a real cluster, and decrypts with it", async () => {
    const path = checks.fixture("encrypted");
    const without = await checks.check(path);
    expect(without.rules["plaintext-secrets"]?.status).toBe("passed");
    expect(without.rules["encryption-keys"]?.message).toBe("Encryption keys: not checked: needs --encryption-config.");
    expect(without.keep).toContain('the aescbc key "key1"');
    const given = await checks.check(path, {
      encryptionConfig: readFileSync(join(FIXTURES, "encryption.yaml"), "utf8"),
    });
    expect([given.rules["encryption-keys"]?.status, given.keep]).toEqual(["passed", without.keep]);
  });

  it.each(["aescbc", "aesgcm", "secretbox"] as const)(
    "distinguishes the right %s key from a wrong one",
    async (cipher) => {
      const path = await checks.cluster([encrypted(secret("a"), cipher)]);
      const finding = async (encryptionConfig: string) =>
        (await checks.check(path, { encryptionConfig })).rules["encryption-keys"];
      expect((await finding(configOf(cipher, 1)))?.status).toBe("passed");
      const wrong = await finding(configOf(cipher, 2));
      expect([wrong?.status, wrong?.evidence[0]]).toEqual(["error", expect.stringContaining("decrypts 0 of 1")]);
      expect(JSON.stringify(wrong)).not.toContain(keyOf(2).toString("base64"));
      const missing = await finding(configOf(cipher, 1, "other"));
      expect([missing?.status, missing?.evidence[0]]).toEqual(["error", expect.stringContaining("is not in the")]);
    },
  );

  it("names a value that the key of the others does not decrypt", async () => {
    const writes = [encrypted(secret("a"), "aesgcm"), encrypted(secret("b"), "aesgcm", 2)];
    const { rules } = await checks.checkCluster(writes, { encryptionConfig: configOf("aesgcm", 1) });
    expect(rules["decoding"]?.evidence).toEqual([expect.stringContaining("secrets default/b does not decrypt")]);
  });

  it("does not need a key that only the history uses", async () => {
    const { keep } = await checks.checkCluster([encrypted(secret("a"), "aesgcm"), encrypted(secret("a"))]);
    expect(keep.slice(1)).toEqual(['the aescbc key "k"']);
  });

  it("cannot check a KMS provider, and asks to keep it", async () => {
    const writes: Write[] = [[secret("a")[0], "k8s:enc:kms:v2:vault:envelope"]];
    const without = await checks.checkCluster(writes, { encryptionConfig: configOf("aescbc", 1) });
    expect(without.rules["encryption-keys"]?.message).toContain('does not use the KMS provider "vault" for secrets');
    const encryptionConfig = configText([
      "secrets",
      { kms: { apiVersion: "v2", name: "vault", endpoint: "unix:///kms.sock", timeout: "1m3s" } },
    ]);
    const { verdict, rules } = await checks.checkCluster(writes, { encryptionConfig });
    expect(rules["encryption-keys"]?.status).toBe("not-checked");
    expect(verdict).toContain('the KMS provider "vault" and its key');
  });

  it("accepts what only KMS v1 allows, and names its feature gate", async () => {
    const v1 = { kms: { name: "a:b", endpoint: "unix:///@kms", cachesize: -1 } };
    const encryptionConfig = configText(["secrets", v1, v1, IDENTITY]);
    const { rules } = await checks.checkCluster([secret("a")], { encryptionConfig });
    expect(rules["encryption-keys"]?.status).toBe("not-checked");
    expect(rules["encryption-keys"]?.message).toContain("--feature-gates=KMSv1=true");
  });
});

describe("token", () => {
  const k3s = [bootstrapWith("pass:word", configOf("aescbc", 1)), encrypted(secret("a"))];

  it("is asked for in place of the PKI", async () => {
    const { keep, rules } = await checks.checkCluster(k3s);
    expect(rules["token"]?.status).toBe("not-checked");
    expect(keep).toEqual(["the K3s/RKE2 server token", 'the aescbc key "k"']);
    expect(rules["restore"]?.fix).toContain("--cluster-reset-restore-path=");
  });

  it.each(["pass:word", `K10${"ab".repeat(32)}::server:pass:word\r\n`])(
    "%j fits, and unlocks the keys",
    async (token) => {
      const { keep, rules } = await checks.checkCluster(k3s, { token });
      expect([rules["token"]?.status, rules["encryption-keys"]?.status]).toEqual(["passed", "passed"]);
      expect(keep).toEqual(["the K3s/RKE2 server token"]);
    },
  );

  it.each(["K10ab::server:password", ""])("fits old data that is encrypted with %j", async (password) => {
    const writes = [bootstrapWith(password, configOf("aescbc", 1)), encrypted(secret("a"))];
    const { rules } = await checks.checkCluster(writes, { token: "K10ab::server:password\n" });
    expect([rules["token"]?.status, rules["encryption-keys"]?.status]).toEqual(["passed", "passed"]);
  });

  it("says why the keys that it unlocks cannot be used", async () => {
    const { rules } = await checks.checkCluster([bootstrapWith("a", "{"), encrypted(secret("a"))], { token: "a" });
    expect(rules["encryption-keys"]?.status).toBe("not-checked");
    expect(rules["encryption-keys"]?.evidence[0]).toMatch(/^In the bootstrap data, .* YAML syntax error/);
  });

  it("does not hide that a given configuration is wrong", async () => {
    const { rules } = await checks.checkCluster(k3s, { token: "pass:word", encryptionConfig: configOf("aescbc", 2) });
    expect(rules["encryption-keys"]?.status).toBe("error");
  });

  it("fits the data of a server in FIPS mode", async () => {
    const { rules } = await checks.checkCluster([bootstrapRecord("a", {}, "sha256")], { token: "a" });
    expect(rules["token"]?.status).toBe("passed");
  });

  it("is an error if it is wrong, and is not printed", async () => {
    const report = await checks.checkCluster(k3s, { token: "other-token" });
    expect(report.rules["token"]?.status).toBe("error");
    expect(report.verdict).toContain("but the given token does not fit");
    expect(JSON.stringify(report)).not.toContain("other-token");
  });

  it("is an error if the bootstrap data is corrupt or missing", async () => {
    const corrupt = await checks.checkCluster([[bootstrapRecord("a")[0], bootstrapRecord("b")[1]]], { token: "a" });
    expect(corrupt.verdict).toContain("its bootstrap data does not decrypt");
    expect((await checks.checkCluster([], { token: "a" })).rules["token"]?.status).toBe("error");
  });
});

it("the right key is an error if it is listed for another resource, but not if a wildcard covers it", async () => {
  const status = async (resource: string) => {
    const encryptionConfig = configOf("aescbc", 1).replace('"secrets"', `"${resource}"`);
    return (await checks.checkCluster([encrypted(secret("a"))], { encryptionConfig })).rules["encryption-keys"]?.status;
  };
  const resources = ["configmaps", "*.apps", "*.", "*.*"];
  expect(await Promise.all(resources.map(status))).toEqual(["error", "error", "passed", "passed"]);
});

it.each([
  ["aescbckey-2026-03-04T09:15:27Z", true],
  ["aescbckey-2026-03-04T09:15:27-05:00", true],
  ["team:a:1", false],
])("names the key %s in full", async (name, withoutConfig) => {
  const path = await checks.cluster([encrypted(secret("a"), "aescbc", 1, name)]);
  const given = await checks.check(path, { encryptionConfig: configOf("aescbc", 1, name) });
  expect(given.rules["encryption-keys"]?.message).toBe(`All encrypted objects decrypt with the aescbc key "${name}".`);
  expect((await checks.check(path)).verdict.includes(`"${name}"`)).toBe(withoutConfig);
});

it("finds the one object among many that another key of the same name encrypted", async () => {
  const writes = Array.from({ length: 100 }, (_, at) => encrypted(secret(`s${at}`), "aesgcm", at === 37 ? 2 : 1));
  const { rules } = await checks.checkCluster(writes, { encryptionConfig: configOf("aesgcm", 1) });
  expect(rules["encryption-keys"]).toMatchObject({ status: "error", evidence: [expect.stringContaining("99 of 100")] });
});

it.each([
  ["v1.30.4", "warning"],
  ["v1.31.0", "error"],
])(
  "with Kubernetes %s, an unknown field gives %s, and is not quoted if it may be a key",
  async (kubeletVersion, status) => {
    const field = `secret:${keyOf(1).toString("base64")}`;
    const encryptionConfig = configText([
      "secrets",
      { aescbc: { ...provider("aescbc", 1)["aescbc"], [field]: "" } },
      IDENTITY,
    ]);
    const report = await checks.checkCluster([node({ kubeletVersion })], { encryptionConfig });
    expect(report.rules["encryption-keys"]?.status).toBe(status);
    expect(JSON.stringify(report)).not.toContain(field);
  },
);
