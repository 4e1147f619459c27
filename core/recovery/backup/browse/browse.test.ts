import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { BackupSearch } from "../../../contract/backups/selection.ts";
import { encodeStored, type KubeObject } from "../../../kubernetes/schema/index.ts";
import type { Backup } from "../backup.ts";
import { measureSize } from "../size/index.ts";
import { TestBackups } from "../testing/backups.ts";
import { describeObject } from "./object-detail.ts";
import { KeySearch } from "./search.ts";

const PASSWORD = "hunter2-hunter2";
const ENCODED = Buffer.from(PASSWORD).toString("base64");
const ALL: BackupSearch = { text: "", kind: "", namespace: null, show: "all" };

const object = (kind: string, name: string, rest: object = {}): KubeObject => ({
  apiVersion: "v1",
  kind,
  metadata: { name },
  ...rest,
});
const secret = object("Secret", "db", { data: { password: ENCODED } });

const files = new TestBackups();
let backup: Backup;

beforeAll(async () => {
  backup = await files.open(
    files.snapshot([
      ["/registry/configmaps/shop/Flags", object("ConfigMap", "Flags", { data: { sale: "first" } })],
      ["/registry/configmaps/shop/Flags", object("ConfigMap", "Flags", { data: { sale: "second" } })],
      ["/registry/configmaps/shop/Flags", null],
      ["/registry/configmaps/bank/rates", object("ConfigMap", "rates")],
      ...["/registry", "/other"].flatMap((prefix) =>
        ["default", "kube-system"].map((name) => [`${prefix}/namespaces/${name}`, object("Namespace", name)] as const),
      ),
      ["/registry/secrets/shop/db", secret],
      ["/registry/secrets/shop/sh.helm.release.v1.web.v1", secret],
      ["/registry/secrets/shop/cut", encodeStored(secret).subarray(0, -8)],
      ["/registry/secrets/shop/text", PASSWORD],
      ["/registry/secrets/shop/shape", JSON.stringify({ ...secret, data: PASSWORD })],
      ["/registry/secrets/shop/kind", JSON.stringify({ ...secret, kind: "Secres" })],
      ["/registry/secrets/shop/locked", "k8s:enc:aescbc:v1:key1:0123456789abcdef"],
      ["/other/secrets/shop/db", secret],
      ["/other/secrets/shop/json", JSON.stringify(secret)],
      ["/copied/db", secret],
      ["/bootstrap/0123456789ab", PASSWORD],
      ["/app/settings", '{ "kept":  "as written" }'],
      ["/app/binary", Buffer.from([0, 1, 0x41])],
    ]),
  );
});
afterAll(() => files.close());

describe("search", () => {
  const names = async (search: Partial<BackupSearch>): Promise<string[]> =>
    (await new KeySearch(backup).find({ ...ALL, ...search })).map(({ name }) => name);

  it("matches all words in any case, a namespace/name and a pasted key", async () => {
    expect(await names({ text: " flags  SHOP " })).toEqual(["Flags"]);
    expect(await names({ text: "flags bank" })).toEqual([]);
    expect(await names({ text: "bank/rates" })).toEqual(["rates"]);
    expect(await names({ text: "/registry/configmaps/bank/" })).toEqual(["rates"]);
    expect(await names({ text: "/app/" })).toEqual(["/app/binary", "/app/settings"]);
  });

  it("sorts by namespace, and lists a deleted object with its last value", async () => {
    expect(await names({ kind: "configmaps" })).toEqual(["rates", "Flags"]);
    expect(await names({ kind: "configmaps", show: "existing" })).toEqual(["rates"]);
    expect(await new KeySearch(backup).find({ ...ALL, show: "deleted" })).toMatchObject([
      { resource: "configmaps", namespace: "shop", name: "Flags", revision: 3, deletedAt: 4 },
    ]);
  });

  it("finds as many keys in each group as the size report counts", async () => {
    const { kinds } = await measureSize(backup);
    expect(kinds.map(({ name }) => name)).toEqual(expect.arrayContaining(["secrets (Helm releases)", "/app/"]));
    for (const kind of kinds)
      for (const { name, keys } of kind.namespaces)
        expect(await names({ kind: kind.name, namespace: name, show: "existing" })).toHaveLength(keys);
  });
});

describe("an object's detail", () => {
  const detail = (key: string, revision = 0, reveal = false) => describeObject(backup, key, { revision, reveal });

  it("has the history, and the value at a revision or before the deletion", () => {
    const key = "/registry/configmaps/shop/Flags";
    expect(detail(key).history.map(({ revision, deleted }) => `${revision} ${deleted}`)).toEqual([
      "4 true",
      "3 false",
      "2 false",
    ]);
    expect(detail(key)).toMatchObject({ revision: 3, masked: false, text: expect.stringContaining("sale: second") });
    expect(detail(key, 2).text).toContain("sale: first");
    expect(() => detail(key, 1)).toThrow("has no value at revision 1");
    expect(() => detail("/missing")).toThrow("/missing has no value in the backup");
  });

  it("shows other keys as their text or as a hex dump", () => {
    expect(detail("/app/settings").text).toBe('{ "kept":  "as written" }');
    expect(detail("/app/binary").text).toMatch(/^0000 {2}00 01 41 +\.\.A$/);
  });

  it("says why an encrypted value cannot be read", () => {
    expect(detail("/registry/secrets/shop/locked")).toMatchObject({
      text: "",
      problems: [expect.stringContaining('encrypted with the aescbc key "key1"')],
    });
  });

  it.for([
    ...["db", "cut", "text", "shape", "kind"].map((name) => `/registry/secrets/shop/${name}`),
    "/other/secrets/shop/db",
    "/other/secrets/shop/json",
    "/copied/db",
    "/bootstrap/0123456789ab",
  ])("masks %s until it is revealed", (key) => {
    // A hex dump may break the password across two lines.
    const password = new RegExp(`hunt|ter2|${ENCODED}`);
    expect(detail(key).masked).toBe(true);
    expect(JSON.stringify(detail(key))).not.toMatch(password);
    expect(detail(key, 0, true)).toMatchObject({ masked: false, text: expect.stringMatching(password) });
  });
});
