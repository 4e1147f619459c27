/** Tests `quorum-lab backup get` on a real cluster's snapshots, and on small ones with unusual content. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { FIXTURES, TestBackups, type Write } from "../../core/recovery/backup/testing/backups.ts";
import { encodeStored, type KubeObject } from "../../core/kubernetes/schema/index.ts";
import { quorumLab, quorumLabSync } from "../shell/quorum-lab.ts";

const configMap = (name: string, data: object = {}): Write => [
  `/registry/configmaps/default/${name}`,
  { apiVersion: "v1", kind: "ConfigMap", metadata: { name, namespace: "default" }, data },
];

describe("quorum-lab backup get", { timeout: 120_000 }, () => {
  const backups = new TestBackups();
  const plain = backups.fixture("plain");
  const encrypted = backups.fixture("encrypted");
  afterAll(() => backups.close());

  const get = (file: string, line: string, ...more: string[]) =>
    quorumLabSync(["backup", "get", file, ...line.split(" "), ...more]);
  const items = <T = KubeObject>({ stdout }: { stdout: string }): T[] => (JSON.parse(stdout) as { items: T[] }).items;

  it("prints kubectl's tables, for lists of short names and for all", () => {
    expect(get(plain, "deploy,db -n shop").stdout).toMatch(
      new RegExp(
        "^NAME                  READY   UP-TO-DATE   AVAILABLE   AGE\n" +
          "deployment.apps/web   3/3     3            3           \\w+\n\n" +
          "NAME                               ENGINE\n" +
          "database.shop.example.com/orders   postgres\n$",
      ),
    );
    const names = get(plain, "all -n shop -o name").stdout.trimEnd().split("\n");
    expect(names).toEqual(expect.arrayContaining(["pod/pg-0", "service/web", "statefulset.apps/pg"]));
    expect(names.filter((name) => /^(secret|configmap)/.test(name))).toEqual([]);
    expect(get(plain, "po -A -o wide -l app=web --no-headers").stdout).toMatch(
      /^(\w+ +web-\S+ +1\/1 +Running +0 +\w+ +\S+ +worker-\d +<none> +<none>\n)+$/,
    );
    expect(get(plain, "no --field-selector spec.unschedulable=false,metadata.name!=worker-2 -o=name").stdout).toBe(
      "node/worker-1\nnode/worker-3\n",
    );
  });

  it("has the columns of kinds that the lab does not serve", () => {
    const kinds = "flowschemas,ip,servicecidrs,validatingadmissionpolicies,vac,resourceclaims,resourceslices";
    const text = get(plain, `${kinds} -n shop`).stdout.replace(/ +/g, " ");
    // by precedence, not by name
    expect(text).toMatch(/MISSINGPL\n\S+\/exempt exempt 1 <none> \w+ False\n\S+\/probes exempt 2 /);
    for (const row of [
      "/10.100.234.96 services/payments/web\n",
      "/more 10.200.0.0/24 ",
      "/few-replicas 1 <unset> ",
      "/gold csi.example.com ",
      "/gpu allocated,reserved ",
      "/worker-1-gpu worker-1 gpu.example.com worker-1 ",
    ])
      expect(text).toContain(row);
  });

  it("prints the objects that the real API server returned, without managedFields unless asked", () => {
    const truth = items({ stdout: gunzipSync(readFileSync(join(FIXTURES, "truth-plain.json.gz"))).toString() });
    const expected = truth.filter(({ kind }) => kind === "Secret" || kind === "Database");
    const seen = items(get(plain, "secrets,databases -A --json --show-managed-fields"));
    expect(seen).toHaveLength(expected.length);
    expect(seen).toEqual(expect.arrayContaining(expected));
    const { stdout } = get(plain, "db/orders -n shop -o yaml");
    expect(stdout).toMatch(/^apiVersion: shop.example.com\/v1\nkind: Database\n/);
    expect(stdout).toContain("bytes: 9007199254740993\n");
    expect(stdout).not.toContain("managedFields");
  });

  it("prints a List as JSON even for one name, and the same List as YAML", () => {
    expect(JSON.parse(get(plain, "cm settings -n shop -o json").stdout)).toMatchObject({ kind: "List", items: [{}] });
    for (const line of ["cm -A", "cm -n nowhere"])
      expect(parse(get(plain, `${line} -o yaml`).stdout)).toEqual(JSON.parse(get(plain, `${line} -o json`).stdout));
  });

  it("shows deleted objects, and the past", () => {
    const [header, row] = get(plain, "cm -n shop --deleted").stdout.split("\n");
    expect(header).toBe("NAME            DATA   AGE".padEnd(header!.indexOf("DELETION")) + "DELETION-REVISION");
    expect(row).toMatch(/^feature-flags /);
    const deletedAt = Number(row!.split(" ").at(-1));
    expect(get(plain, `cm feature-flags -n shop -o yaml --revision ${deletedAt - 1}`).stdout).toContain("checkout: v2");
    expect(get(plain, `cm feature-flags -n shop --revision ${deletedAt}`).status).toBe(1);
    expect(get(encrypted, "cm feature-flags -n shop --deleted").stderr).toMatch(
      /up to revision \d+ is not in the history.*data directory/,
    );
    expect(get(encrypted, "cm --revision 2").stderr).toContain("revision 2 has been compacted");
  });

  it("prints no value of a snapshot whose digest does not match, unless it is told to", async () => {
    const { valueOffset } = (await backups.open(plain)).database.records.at("/registry/configmaps/shop/settings")!;
    const bytes = readFileSync(plain);
    expect(get(backups.file(bytes.subarray(0, -32)), "ns shop")).toMatchObject({ status: 0, stderr: "" });
    bytes[valueOffset + 100]! ^= 1;
    const altered = backups.file(bytes);
    expect(get(altered, "ns shop")).toMatchObject({
      status: 1,
      stdout: "",
      stderr: expect.stringMatching(
        /the SHA-256 of .* does not match.* --verify-digest=false on the command line\.\n$/,
      ),
    });
    expect(get(altered, "ns shop --verify-digest=false")).toMatchObject({
      status: 0,
      stdout: expect.stringContaining("shop"),
      stderr: `warning: the SHA-256 of ${altered} was not verified.\n`,
    });
    expect(get(altered, "ns shop --verify-digest=no").status).toBe(2);
    const page = valueOffset - (valueOffset % 4096);
    expect(get(backups.file(bytes.fill(0, page, page + 4096)), "ns shop --verify-digest=false")).toMatchObject({
      status: 1,
      stdout: expect.stringContaining("shop"),
      stderr: expect.stringMatching(/is damaged: .*page \d+/),
    });
  });

  it.each([
    "get FILE /registry/secrets",
    "serve FILE",
    "diff FILE FILE",
    "history FILE",
    "extract FILE -n shop",
    "extract FILE /registry/ranges",
    "undo FILE --change 2",
  ])("like get, %s refuses a wrong digest", async (line) => {
    const bytes = readFileSync(plain);
    bytes[bytes.indexOf("made-up-shop")]! ^= 1;
    const args = line.split(" ").map((word) => (word === "FILE" ? backups.file(bytes) : word));
    expect(await quorumLab(["backup", ...args])).toMatchObject({
      code: 1,
      stdout: "",
      stderr: expect.stringContaining("does not match, so any value may be altered"),
    });
  });

  it("says where else to look when it finds nothing", () => {
    expect(get(plain, "pods")).toMatchObject({
      status: 0,
      stdout: "",
      stderr:
        "No resources found in default namespace.\nThe backup has 24 objects of that type in the namespaces " +
        "monitoring, payments, shop, staging: use -n NAMESPACE or -A.\n",
    });
    expect(get(plain, "all -n legacy").stderr).toMatch(/\d+ deleted objects of that type: add --deleted/);
    expect(get(plain, "cm feature-flags").stderr).toMatch(/2 deleted objects .* legacy, shop: .*, and add --deleted/);
    const partly = get(plain, "cm settings absent -n shop -o name");
    expect(partly).toMatchObject({ status: 1, stdout: "configmap/settings\n" });
    expect(partly.stderr).toContain('configmaps "absent" not found');
    expect(JSON.parse(get(plain, "cm absent --json").stdout)).toMatchObject({ error: { code: "not-found" } });
  });

  it("prints a field of one object", () => {
    expect(get(plain, "deploy web -n shop -o jsonpath={.spec.replicas}")).toMatchObject({ status: 0, stdout: "3" });
  });

  it.each([
    ["ingres", 1, 'no resource type "ingres". It has ingressclasses'],
    ["pods -l (", 1, "the selector is not valid"],
    ["pods -o xml", 2, "-o takes yaml, json, name, wide"],
    ["pods -o jsonpath={.kind}", 2, "needs one object"],
    ["/registry -o jsonpath={.kind}", 2, "needs one object"],
    ["node worker-1 -o jsonpath={.kind", 2, "unclosed action"],
    ["node worker-1 -o jsonpath={.absent}", 1, "absent is not found"],
    ["pods -o yaml --json", 2, "cannot be combined"],
    ["pods web -l a=b", 2, "cannot be combined"],
    ["pod/a b", 2, "TYPE/NAME"],
    ["/registry -n shop", 2, "takes no namespace"],
  ])("refuses %s", (line, status, message) => {
    expect(get(plain, line)).toMatchObject({ status, stdout: "", stderr: expect.stringContaining(message) as string });
  });

  it("names encrypted objects, and decrypts them with the configuration", () => {
    const table = get(encrypted, "secrets -n shop");
    expect(table.status).toBe(0);
    expect(table.stdout).toMatch(/\ndb-password +<encrypted> /);
    expect(table.stderr).toMatch(/"shop\/db-password".* encrypted with the aescbc key "key1".*--encryption-config/);
    const names = get(encrypted, "secrets -A -o name --verify-digest");
    expect(names.stdout).toContain("secret/db-password\n");
    expect(names.stderr).toMatch(/^warning: secrets .* and \d+ more are encrypted.*\n$/);
    expect(get(encrypted, "secrets -A -l a=b").stderr).toContain("the selector cannot be applied");
    expect(get(encrypted, "secret db-password -n shop -o yaml")).toMatchObject({ status: 1, stdout: "" });
    const opened = get(encrypted, "secrets -A -o json --encryption-config", join(FIXTURES, "encryption.yaml"));
    expect(opened).toMatchObject({ status: 0, stderr: "" });
    expect(items(opened)).toHaveLength(names.stdout.split("\n").length - 1);
  });

  it("prints what it can of malformed objects, and no control characters", async () => {
    const good = encodeStored(configMap("cut", { password: "hunter2" })[1] as KubeObject);
    const odd = { apiVersion: "v1", kind: "Pod", metadata: { name: "a\x1b[2Jb", labels: 7 }, spec: [], status: "x" };
    const file = await backups.snapshot([
      configMap("good", { text: "\x1b[2J\x9b2J" }),
      ["/registry/configmaps/default/cut", good.subarray(0, -12)],
      ["/registry/pods/default/a\x1b[2Jb", JSON.stringify(odd)],
    ]);
    const table = get(file, "cm,pods --show-labels");
    expect(table.stdout).toMatch(/configmap\/cut +<undecodable> [^]*configmap\/good +1 [^]*pod\/a \[2Jb /);
    expect(table.stderr).toMatch(/^warning: configmaps "default\/cut" is not decodable/m);
    const json = get(file, "cm -o json");
    expect(json.status).toBe(1);
    expect(items(json)).toMatchObject([{ data: { text: "\x1b[2J\x9b2J" } }]);
    for (const { stdout, stderr } of [table, json, get(file, "cm,pods -o yaml"), get(file, "pods -o name")])
      expect((stdout + stderr).replaceAll("\n", "")).not.toMatch(/\p{Cc}|hunter2/u);
  });

  it("aligns a table that is longer than a page", async () => {
    const names = [...Array.from({ length: 600 }, (_, index) => `c${index}`), "z-the-last-is-the-longest"];
    const { stdout } = get(await backups.snapshot(names.map((name) => configMap(name))), "cm --no-headers");
    const rows = stdout.trimEnd().split("\n");
    expect(rows.map((row) => row.split(" ")[0])).toEqual(names.sort());
    expect(new Set(rows.map((row) => row.indexOf(" 0 "))).size).toBe(1);
  });

  it("reads a database without Kubernetes by key prefix", async () => {
    const file = await backups.snapshot([
      ["app/text", "old"],
      ["app/text", "Zoë"],
      ["app/bytes", Buffer.from([0xff, 0])],
      ["app/gone", "last"],
      ["app/gone", null],
      ["other", "x"],
    ]);
    expect(get(file, "app/").stdout).toBe(
      "KEY         CREATE-REVISION   MOD-REVISION   VERSION   SIZE\n" +
        "app/bytes   4                 4              1         2 B\n" +
        "app/text    2                 3              2         4 B\n",
    );
    expect(items(get(file, "app/ -o json"))).toMatchObject([
      { key: "app/bytes", encoding: "base64", value: "/wA=" },
      { key: "app/text", encoding: "text", value: "Zoë" },
    ]);
    expect(items(get(file, "app --json --revision 2"))).toMatchObject([{ value: "old" }]);
    expect(items(get(file, "app --json --deleted"))).toMatchObject([{ value: "last", deletionRevision: 6 }]);
    expect(get(file, "app/gone").stderr).toContain("1 deleted key with that prefix: add --deleted");
    expect(get(file, "pods").stderr).toContain("TYPE is a key prefix");
    expect(get(plain, "/registry/masterleases -o name").stdout).toBe("/registry/masterleases/192.0.2.10\n");
  });
});
