/**
 * The expected sizes and checksum are those that upstream auger prints for this database. The test does not run auger,
 * whose module is not pinned.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { Database } from "../../core/etcd/bbolt/database.ts";
import { encodeRevision } from "../../core/etcd/mvcc/revision.ts";
import { nodeDisk } from "../../core/base/platform/node/disk.ts";
import { KeyValue } from "../../core/base/proto/gen/mvccpb.ts";
import { encodeStored } from "../../core/kubernetes/schema/index.ts";
import { auger } from "../../core/programs/auger/index.ts";
import { runProgram } from "./program-run.ts";

const directory = mkdtempSync(join(tmpdir(), "quorum-lab-auger-"));
const file = join(directory, "db");
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const keyOf = (name: string): string => `/registry/configmaps/default/${name}`;
const stored = (name: string, a: string): Buffer =>
  encodeStored({ apiVersion: "v1", kind: "ConfigMap", metadata: { name }, data: { a } });

beforeAll(async () => {
  const database = await Database.open(nodeDisk, file, { growth: "doubling" });
  const transaction = database.beginWrite();
  transaction.root.createBucket(Buffer.from("meta"));
  const keys = transaction.root.createBucket(Buffer.from("key"));
  // version 0 is a deletion
  for (const [at, [name, version, text]] of (
    [
      ["kept", 1, "one"],
      ["gone", 1, "precious"],
      ["kept", 2, "second"],
      ["gone", 0, ""],
    ] as const
  ).entries()) {
    const pair = KeyValue.create({
      key: Buffer.from(keyOf(name)),
      version,
      ...(version > 0 && { value: stored(name, text) }),
    });
    keys.put(encodeRevision(at + 2, 0, version === 0), KeyValue.encode(pair));
  }
  await transaction.commit();
  await database.close();
});

async function output(line: string, input = ""): Promise<string> {
  const { stdout, stderr } = await runProgram(auger, line.replace("DB", file).split(" "), input);
  return stdout + stderr.split("\n")[0]!;
}

it("recovers a deleted object, and an earlier version of an object", async () => {
  expect(await output(`extract -f DB -k ${keyOf("gone")}`)).toMatch(
    /^apiVersion: v1\ndata:\n {2}a: precious\nkind: ConfigMap\n/,
  );
  expect(await output(`extract -f DB -k ${keyOf("gone")} --list-versions`)).toBe("1\n0\n");
  expect(await output(`extract -f DB -k ${keyOf("kept")} -o json`)).toContain('"data":{"a":"second"}');
  expect(await output(`extract -f DB -k ${keyOf("kept")} -v 1 -o json`)).toContain('"data":{"a":"one"}');
});

it("lists, counts and checksums the keys at a revision", async () => {
  expect(await output("extract -f DB --fields key,version-count,value-size,all-versions-value-size")).toBe(
    `${keyOf("kept")} 2 62 121\n`,
  );
  expect(await output(`extract -f DB -r 3 --keys-by-prefix ${keyOf("g")}`)).toBe(`${keyOf("gone")}\n`);
  expect(await output("checksum -f DB -r 3")).toBe("checksum: 4181759295\ncompact-revision: 0\nrevision: 3\n");
  expect(await output("analyze -f DB")).toMatch(
    /^Total kubernetes objects: 1\n[^]*\t1\tv1\/ConfigMap\n[^]*\t121\t\S+kept \(v1\/ConfigMap\)\n$/,
  );
});

it("decodes its own output, even when a line with the key precedes it", async () => {
  const value = await output(
    "encode -f yaml",
    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: kept}\ndata:\n  a: |\n    text\n",
  );
  expect(value).toBe(stored("kept", "text\n").toString("latin1"));
  expect(await output("decode --meta-only", `${keyOf("kept")}\n${value}\n`)).toBe(
    "TypeMeta.APIVersion: v1\nTypeMeta.Kind: ConfigMap\n",
  );
});

it.each([
  ["extract -f DB --filter x", "", "unknown flag: --filter"],
  ["extract -f DB -k none", "", "no versions found for key: none"],
  ["extract -f DB --list-versions", "", "--list-versions may only be used with --key"],
  ["decode", "", "no input data"],
  [
    "decode",
    "k8s:enc:aescbc:v1:key1:{",
    "the value is encrypted at rest (k8s:enc:aescbc:v1:key1): only the API server has the key",
  ],
])("refuses %s", async (line, input, words) => expect(await output(line, input)).toBe(`Error: ${words}`));

it("extracts a key as it was at a revision", async () => {
  expect(await output(`extract -f DB -r 3 -k ${keyOf("kept")} -o json`)).toContain('"data":{"a":"one"}');
  expect(await output(`extract -f DB -r 4 -k ${keyOf("kept")} -o json`)).toContain('"data":{"a":"second"}');
  expect(await output(`extract -f DB -r 3 -k ${keyOf("kept")} --list-versions`)).toBe("1\n");
  expect(await output(`extract -f DB -r 4 -k ${keyOf("gone")}`)).toContain("a: precious");
  for (const revision of [2, 5])
    expect(await output(`extract -f DB -r ${revision} -k ${keyOf("gone")}`)).toContain(
      `key not found at revision ${revision}`,
    );
});

it("keeps 64-bit integers exact, and quotes what YAML 1.1 reads as a boolean", async () => {
  const json =
    '{"apiVersion":"a.example.com/v1","kind":"A","metadata":{"name":"a"},"spec":{"bytes":9007199254740993,"on":"yes"}}\n';
  const yaml = await output("decode", json);
  expect(yaml).toContain('  bytes: 9007199254740993\n  "on": "yes"\n');
  expect(await output("decode -o json", json)).toBe(json);
  expect(await output("encode", yaml)).toContain('"spec":{"bytes":9007199254740993,"on":"yes"}');
});

it("decodes every value of a real cluster", async () => {
  const backups = new TestBackups();
  onTestFinished(() => backups.close());
  const real = backups.fixture("plain");
  const { stdout } = await runProgram(auger, ["extract", "-f", real, "--fields", "key,value"]);
  const lines = stdout.trimEnd().split("\n");
  expect(lines).toHaveLength(2434);
  expect(lines.filter((line) => !/^\S+ \{.*"kind":"\w+"/.test(line))).toEqual([]);
  expect(await runProgram(auger, ["extract", "-f", real, "-k", "/registry/flowschemas/catch-all"])).toMatchObject({
    stdout: expect.stringContaining("\n  matchingPrecedence: 10000\n") as string,
    stderr: "",
  });
  expect((await runProgram(auger, ["analyze", "-f", real])).stdout).toContain(
    "\t12\tflowcontrol.apiserver.k8s.io/v1/FlowSchema\n",
  );
});

it("keeps the order of JSON fields, and a template's empty timestamp", async () => {
  const backups = new TestBackups();
  onTestFinished(() => backups.close());
  const key = "/registry/deployments/shop/web";
  const { stdout } = await runProgram(auger, ["extract", "-f", backups.fixture("plain"), "-k", key, "-o", "json"]);
  expect(stdout).toContain('"template":{"metadata":{"creationTimestamp":null,');
  expect(stdout).toMatch(/"conditions":\[\{"type":"\w+","status":"\w+","reason":/);
});

it("names the fields that it cannot encode", async () => {
  const { stderr } = await runProgram(auger, ["encode"], "apiVersion: v1\nkind: Pod\nspec:\n  later: 1\n");
  expect(stderr).toBe('warning: not encoded: unknown field "spec.later"\n');
});

it("encode refuses a file as its format, instead of waiting for standard input", async () => {
  const { code, stderr } = await runProgram(auger, ["encode", "-f", "pod.yaml"]);
  expect(code).toBe(1);
  expect(stderr).toContain("--format takes yaml or json, not pod.yaml; name a file with --file");
});
