/** Prefixes, resources, history and decryption. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { FIXTURES, TestBackups, type Write } from "../testing/backups.ts";
import { readKeyFile } from "./keyring.ts";
import { maskSecret } from "./secrets.ts";

const files = new TestBackups();
afterAll(() => files.close());
const { objects } = await files.open(files.fixture("plain"));

const cluster = (prefix: string, configMap: string): Write[] => [
  ...["default", "kube-system"].map((name): Write => [
    `${prefix}/namespaces/${name}`,
    { apiVersion: "v1", kind: "Namespace", metadata: { name } },
  ]),
  [
    `${prefix}/configmaps/default/${configMap}`,
    { apiVersion: "v1", kind: "ConfigMap", metadata: { name: configMap, namespace: "default" } },
  ],
];

describe("keys", () => {
  it.each([
    ["/registry/minions/worker-1", "nodes", "", "worker-1"],
    ["/registry/services/specs/shop/web", "services", "shop", "web"],
    ["/registry/services/endpoints/shop/web", "endpoints", "shop", "web"],
    ["/registry/shop.example.com/databases/shop/orders", "databases.shop.example.com", "shop", "orders"],
    ["/registry/org.example.com/tenants/acme", "tenants.org.example.com", "", "acme"],
    ["/registry/masterleases/192.0.2.10", "", "", "/registry/masterleases/192.0.2.10"],
    ["compact_rev_key", "", "", "compact_rev_key"],
  ])("%s", (key, resource, namespace, name) => {
    expect(objects.layout.locate(key)).toEqual({ key, resource, namespace, name });
  });

  it.each(["/custom/prefix", "/registry/tenant-a", ""])("are found under the prefix '%s'", async (prefix) => {
    const backup = await files.open(files.snapshot(cluster(prefix, "one")));
    expect(backup.summary.prefixes).toEqual([prefix]);
    expect(backup.objects.list("configmaps").map(({ name }) => name)).toEqual(["one"]);
  });

  it("are found under both of OpenShift's prefixes, with kinds that are not built in", async () => {
    // Only the envelope matters for the prefix; a Route has its metadata where a ConfigMap has it.
    const route = cluster("", "web")[2]![1];
    const backup = await files.open(
      files.snapshot([...cluster("/kubernetes.io", "one"), ["/openshift.io/routes/default/web", route]]),
    );
    expect(backup.summary.prefixes).toEqual(["/kubernetes.io", "/openshift.io"]);
    expect(backup.objects.findResource("routes")).toMatchObject({ origin: "unknown", namespaced: true });
  });

  it("of several clusters are read one cluster at a time", async () => {
    const path = await files.snapshot([...cluster("/a", "one"), ...cluster("/b", "two")]);
    expect(await (await files.open(path)).warnings()).toEqual([expect.stringContaining("Reading /a, not /b")]);
    const chosen = await files.open(path, { prefix: "/b/" });
    expect(chosen.objects.list("configmaps").map(({ name }) => name)).toEqual(["two"]);
    await expect(files.open(path, { prefix: "/c" })).rejects.toThrow("no key begins with /c/");
  });

  it("under /registry are not taken for Kubernetes' if their values are not", async () => {
    const backup = await files.open(files.snapshot([["/registry/services/web", '{"port":80}']]));
    expect([backup.summary.prefixes, backup.objects.storedResources]).toEqual([[], [""]]);
  });
});

describe("resources", () => {
  it.each([
    ["deploy", "deployments.apps"],
    ["Deployment.v1.apps", "deployments.apps"],
    ["db", "databases.shop.example.com"],
    ["events", "events"],
    ["events.events.k8s.io", "events.events.k8s.io"],
    ["deploy.batch", undefined],
  ])("%s is %s", (text, name) => expect(objects.findResource(text)?.name).toBe(name));

  it("prefer the highest version of a custom resource, whichever is stored", () => {
    const [orders] = objects.list("databases.shop.example.com", { namespace: "shop" });
    expect(objects.readStored(orders!.record).object?.apiVersion).toBe("shop.example.com/v1beta1");
    expect(objects.read(orders!.record).object).toMatchObject({
      apiVersion: "shop.example.com/v1",
      spec: { bytes: 9007199254740993n },
    });
  });
});

describe("history", () => {
  it("has a deleted object, and the past in which it exists", () => {
    const names = (options: object) =>
      objects.list("configmaps", { namespace: "shop", ...options }).map(({ name }) => name);
    const [deleted] = objects.list("configmaps", { namespace: "shop", show: "deleted" });
    expect(objects.read(deleted!.record).object).toMatchObject({ data: { checkout: "v2" } });
    expect(names({})).not.toContain("feature-flags");
    expect(names({ revision: deleted!.deletedAt })).not.toContain("feature-flags");
    expect(names({ revision: deleted!.deletedAt - 1 })).toContain("feature-flags");
  });

  it("refuses a revision that is compacted or in the future", async () => {
    const compacted = await files.open(files.fixture("encrypted"));
    expect(() => compacted.objects.list("pods", { revision: 100 })).toThrow("revision 100 has been compacted");
    expect(() => objects.list("pods", { revision: 2978 })).toThrow("is later than this backup");
  });
});

describe("Secrets", () => {
  const config = readFileSync(join(FIXTURES, "encryption.yaml"), "utf8");
  const read = async (encryptionConfig?: string) => {
    const backup = await files.open(files.fixture("encrypted"), { encryptionConfig });
    return backup.objects.read(backup.objects.entry("/registry/secrets/shop/db-password")!.record);
  };

  it("are decrypted with the right key, also beside a KMS provider", async () => {
    const withKms = config.replace("  - identity", "  - kms: {apiVersion: v2, name: vault}\n  - identity");
    expect((await read(withKms)).object?.["data"]).toEqual({ password: btoa("made-up-shop") });
  });

  it.each([
    [undefined, "encryption configuration is needed"],
    [config.replace("key1", "key2"), "not in the encryption configuration"],
    [config.replace(/secret: "[^"]+"/, `secret: ${btoa("x".repeat(32))}`), "does not decrypt it"],
  ])("say why they cannot be decrypted (%#)", async (text, problem) => {
    expect(await read(text)).toMatchObject({ reason: "encrypted", problem: expect.stringContaining(problem) });
  });

  it("are masked, in the copy that kubectl apply keeps too", async () => {
    const { object } = await read(config);
    expect(JSON.stringify(object!.metadata)).toContain(btoa("made-up-shop"));
    expect(JSON.stringify(maskSecret(object!))).not.toContain(btoa("made-up-shop"));
  });

  it("are not quoted from a configuration that does not parse", () => {
    expect(() => readKeyFile(config.replace("}]}", "}]"))).toThrow(
      /^the encryption configuration is not valid: it has a YAML syntax error at line \d+, column \d+$/,
    );
  });

  it.each(["*", "|", "!"])("are not quoted in an error or a warning if %s precedes a key", (indicator) => {
    const warn = vi.spyOn(process, "emitWarning");
    onTestFinished(() => warn.mockRestore());
    const text = config.replace(/secret: "[^"]+"/, `secret: ${indicator}hunter2 `);
    expect(() => readKeyFile(text)).toThrow(/^the encryption configuration is not valid: (?!.*hunter2).*$/);
    expect(warn).not.toHaveBeenCalled();
  });
});
