/** Values reach etcd and come back unchanged, through our API server and our kubectl. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { yamlText } from "../../core/kubernetes/schema/index.ts";
import { jsonText, jsonValue } from "../../core/kubernetes/schema/json-text.ts";
import { parseObjectYaml } from "../../core/kubernetes/server/objects/yaml-object.ts";
import { prettyJson } from "../../renderer/derive/bytes.ts";
import { ApiServer } from "./api-server.ts";
import { realKubectls } from "./real-kubectl.ts";
import { run } from "../peers/harness/run.ts";

const BIG = "9007199254740993";
const server = new ApiServer();

async function kubectl(line: string, file?: string): Promise<string> {
  if (file !== undefined) writeFileSync(join(server.directory, "file"), file);
  const { stdout, stderr, code } = await server.own(line.split(" "));
  if (code !== 0) throw new Error(stderr);
  return stdout;
}
const database = (name: string, spec: string): string =>
  `{apiVersion: shop.example.com/v1, kind: Database, metadata: {name: ${name}}, spec: {${spec}}}`;
const stored = (name: string): string =>
  server.etcdctl("get", `/registry/shop.example.com/databases/default/${name}`).toString();

beforeAll(async () => {
  await server.serve("--quorum-lab-controllers=false");
  const properties = { bytes: { type: "integer", minimum: 0, maximum: 2n ** 63n - 1n }, engine: { type: "string" } };
  const schema = { openAPIV3Schema: { type: "object", properties: { spec: { type: "object", properties } } } };
  const versions = ["v1beta1", "other", "v2alpha1", "v1", "v1beta2"].map((name) => ({
    name,
    served: true,
    storage: name === "v1beta1",
    schema,
    selectableFields: [{ jsonPath: ".spec.engine" }],
  }));
  const spec = {
    group: "shop.example.com",
    scope: "Namespaced",
    names: { plural: "databases", kind: "Database" },
    versions,
  };
  const metadata = { name: "databases.shop.example.com" };
  await kubectl(
    "create -f file",
    yamlText({ apiVersion: "apiextensions.k8s.io/v1", kind: "CustomResourceDefinition", metadata, spec }),
  );
  await vi.waitFor(() => kubectl("get --raw /apis/shop.example.com/v1/databases"), { timeout: 60_000 });
}, 120_000);
afterAll(() => server.close());

it("the highest version of a group is the preferred one", async () => {
  const group = JSON.parse(await kubectl("get --raw /apis/shop.example.com")) as {
    versions: { version: string }[];
    preferredVersion: { version: string };
  };
  expect(group.versions.map(({ version }) => version)).toEqual(["v1", "v1beta2", "v1beta1", "v2alpha1", "other"]);
  expect(group.preferredVersion.version).toBe("v1");
});

it("a custom resource is stored in the storage version, and read and changed in any", async () => {
  await kubectl("create -f file", database("versions", "engine: mysql"));
  await kubectl("label databases.v1beta2.shop.example.com versions a=b");
  expect(stored("versions")).toContain('"apiVersion":"shop.example.com/v1beta1","kind"');
  expect(await kubectl("get database versions -o jsonpath={.apiVersion}")).toBe("shop.example.com/v1");
});

it("custom resources are selected by their selectableFields", async () => {
  await kubectl("create -f file", database("selected", "engine: sqlite"));
  expect(await kubectl("get databases --field-selector spec.engine=sqlite -o name")).toBe(
    "database.shop.example.com/selected\n",
  );
  await expect(kubectl("get databases --field-selector spec.bytes=1")).rejects.toThrow(
    "field label not supported: spec.bytes",
  );
});

it("a 64-bit integer stays exact through every kind of write", async () => {
  const writes: readonly (readonly [line: string, file: string, bytes: string])[] = [
    ["apply -f file", database("orders", `bytes: ${BIG}`), BIG],
    ["label database orders a=b", "", BIG],
    ["apply -f file", database("orders", "bytes: 9007199254740992"), "9007199254740992"],
    ['patch database orders --type merge -p {"spec":{"bytes":9223372036854775807}}', "", "9223372036854775807"],
    [`patch database orders --type json -p [{"op":"replace","path":"/spec/bytes","value":${BIG}}]`, "", BIG],
    [
      "apply --server-side --force-conflicts -f file",
      database("orders", "bytes: 9007199254740995"),
      "9007199254740995",
    ],
    ["replace -f file", database("orders", `bytes: ${BIG}`), BIG],
  ];
  for (const [line, file, bytes] of writes) {
    await kubectl(line, file);
    expect(stored("orders"), line).toContain(`"spec":{"bytes":${bytes}}`);
  }
  for (const output of [
    "yaml",
    "json",
    "jsonpath={.spec}",
    "custom-columns=B:.spec.bytes",
    "go-template={{.spec.bytes}}",
  ])
    expect(await kubectl(`get database orders -o ${output}`), output).toContain(BIG);
  await expect(kubectl("apply -f file", database("orders", `bytes: -${BIG}`))).rejects.toThrow(
    `Invalid value: -${BIG}`,
  );
}, 60_000);

it("a 64-bit integer stays exact in an object that is stored as protobuf", async () => {
  const template = `{metadata: {labels: {a: b}}, spec: {terminationGracePeriodSeconds: ${BIG}, containers: [{name: c, image: nginx}]}}`;
  await kubectl(
    "create -f file",
    `{apiVersion: v1, kind: ReplicationController, metadata: {name: a}, spec: {template: ${template}}}`,
  );
  await kubectl("label rc a a=b");
  expect(await kubectl("get rc a -o yaml")).toContain(`terminationGracePeriodSeconds: ${BIG}\n`);
});

it("digits in strings, fractions and numbers beyond int64 are not treated as 64-bit integers", () => {
  const text = `{"a":"\\",${BIG},","b":0.${BIG},"c":[${BIG},-${BIG},1000000000000000],"d":9223372036854775808}`;
  const value = { a: `",${BIG},`, b: Number(`0.${BIG}`), c: [BigInt(BIG), -BigInt(BIG), 1e15], d: 2 ** 63 };
  expect(jsonValue(text)).toEqual(value);
  expect(jsonValue(jsonText(value))).toEqual(value);
});

it("the UI indents JSON without rounding numbers", () => {
  expect(prettyJson(`{"n":[${BIG},"n1 \\"2\\""]}`)).toBe(`{\n  "n": [\n    ${BIG},\n    "n1 \\"2\\""\n  ]\n}`);
});

const TEXTS = [
  "on",
  "yes",
  "N",
  "~",
  "",
  "01234",
  "1e3",
  "0x_",
  "1_000",
  "12:30",
  "2026-01-01",
  ".",
  "e5",
  "<<",
  " a",
  "a\n b\n",
  "a\u2028b\nc",
  "a: b",
  "#",
];
const tricky = {
  apiVersion: "a.example.com/v1",
  kind: "A",
  metadata: { name: "a" },
  spec: Object.fromEntries(TEXTS.map((text) => [text, text])),
};

it("printed YAML is read back as the same object", () => {
  expect(parseObjectYaml(yamlText(tricky))).toEqual(tricky);
});

it.skipIf(realKubectls.length === 0)(
  "a real kubectl reads printed YAML back as the same object",
  async () => {
    const file = join(server.directory, "tricky.yaml");
    writeFileSync(file, yamlText(tricky));
    const env = { ...process.env, KUBECONFIG: join(server.directory, "config"), HOME: server.directory };
    const { stdout } = await run(realKubectls[0]!.program, ["label", "--local", "-f", file, "a=b", "-o", "json"], {
      env,
    });
    expect((JSON.parse(stdout) as typeof tricky).spec).toEqual(tricky.spec);
  },
  60_000,
);
