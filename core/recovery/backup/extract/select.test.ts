/** Which objects an export selects: by type, label, definition and owner. */
import { afterAll, describe, expect, it } from "vitest";
import { encodeRevision } from "../../../etcd/mvcc/revision.ts";
import { TestBackups, type Write } from "../testing/backups.ts";
import { APP, extractor, ownedBy, TERMINATING } from "../testing/exports.ts";
import { keyOf, put, remove } from "../testing/writes.ts";

const files = new TestBackups();
afterAll(() => files.close());
const extract = extractor(files);

const ALL = { namespace: "", allNamespaces: true };

describe("types and labels", () => {
  const web = { metadata: { labels: { app: "web" } } };
  const writes = [
    put("ConfigMap", "app/a", web),
    put("ConfigMap", "default/b"),
    put("Service", "default/c", web),
    put("ClusterRoleBinding", "d", web),
    put("Namespace", "gone"),
    put("ConfigMap", "gone/e", web),
    put("Namespace", "gone", TERMINATING),
    remove("ConfigMap", "gone/e"),
    remove("Namespace", "gone"),
  ];

  it.each([
    [ALL, "app default kube-system a b c"],
    [{ ...ALL, labels: "app=web" }, "a d c"],
    [{ ...APP, labels: "app in (web)" }, "a"],
    [{ namespace: "gone", labels: "app" }, "gone e"],
    [{ ...ALL, targets: [{ type: "cm" }, { type: "svc" }, { type: "pods" }] }, "a b c"],
    [{ ...ALL, targets: [{ type: "all" }] }, "c"],
    [{ ...ALL, targets: [{ type: "cm", name: "e" }] }, "gone e"],
    [{ ...APP, targets: [{ type: "cm" }, { type: "clusterrolebinding", name: "d" }] }, "a d"],
    [{ keys: [keyOf("ConfigMap", "app/a"), keyOf("ConfigMap", "default/b")], labels: "!app" }, "b"],
  ])("%j selects %s", async (selection, expected) => {
    expect((await extract(writes, selection)).objects.map(({ name }) => name).join(" ")).toBe(expected);
  });

  it.each([
    [{ ...ALL, labels: "app=typo" }, 'cannot find objects with the labels "app=typo"'],
    [{ ...ALL, labels: "a in (" }, "the selector is not valid"],
    [{ ...ALL, labels: " " }, "the selector is blank"],
    [{ ...APP, targets: [{ type: "svc" }, { type: "po" }] }, 'cannot find services, pods in the namespace "app"'],
    [{ namespace: "" }, "name a namespace"],
  ])("%j is refused", async (selection, message) => {
    await expect(extract(writes, selection)).rejects.toThrow(message);
  });

  it("reports an object whose labels cannot be read", async () => {
    const broken: Write = [keyOf("Secret", "app/s"), "{broken"];
    expect((await extract([...writes, broken], { ...APP, labels: "app=web" })).unreadable).toBe(1);
  });
});

describe("a definition", () => {
  const name = "widgets.example.com";
  const definition = (fields = {}): Write =>
    put("CustomResourceDefinition", name, {
      ...fields,
      spec: {
        group: "example.com",
        scope: "Namespaced",
        names: { plural: "widgets", kind: "Widget" },
        versions: [{ name: "v1", served: true, storage: true }],
      },
    });
  const existing = [
    definition(),
    put("Widget", "app/a", { spec: "before" }),
    put("Deployment", "default/owner"),
    put("Widget", "default/b", ownedBy("apps/v1", "Deployment", "owner")),
  ];
  const deletion = [
    definition(TERMINATING),
    put("Widget", "app/a", { spec: "during" }),
    remove("Widget", "app/a"),
    remove("Widget", "default/b"),
    remove("CustomResourceDefinition", name),
  ];
  const byName = { namespace: "", targets: [{ type: "crd", name }] };
  const byType = { ...ALL, targets: [{ type: "widgets" }] };

  it.each([byName, byType, { keys: [keyOf("CustomResourceDefinition", name)] }])(
    "that was deleted comes with all its objects: %j",
    async (selection) => {
      const { objects, object } = await extract([...existing, ...deletion], selection);
      expect(objects.map((one) => one.name)).toEqual([name, "a", "b"]);
      expect(object("a")["spec"]).toBe("before");
    },
  );

  it.each([
    [byName, ownedBy("example.com/v1", "Widget", "a")],
    [{ ...APP, targets: [{ type: "widget", name: "a" }] }, ownedBy("example.com/v1", "Widget", "a")],
    [{ ...APP, targets: [{ type: "sts", name: "db" }] }, ownedBy("apps/v1", "StatefulSet", "db")],
  ])("or another deleted owner brings the Secrets and claims that went with it: %j", async (selection, owned) => {
    const kinds = ["Secret", "ConfigMap", "PersistentVolumeClaim"] as const;
    const before = [...existing, put("StatefulSet", "app/db"), ...kinds.map((kind) => put(kind, "app/x", owned))];
    const after = [
      ...before,
      ...deletion,
      remove("StatefulSet", "app/db"),
      ...kinds.map((kind) => remove(kind, "app/x")),
    ];
    const brought = async (writes: Write[], secrets: boolean): Promise<string[]> =>
      (await extract(writes, selection, { secrets })).names.filter((one) => one.endsWith("/x"));
    expect(await brought(after, true)).toEqual(["secrets/x", "persistentvolumeclaims/x"]);
    expect(await brought(after, false)).toEqual(["persistentvolumeclaims/x"]);
    expect(await brought(before, true)).toEqual([]);
  });

  it("has its first status before a command reads its conditions", async () => {
    expect((await extract([...existing, ...deletion], byName)).steps.slice(1, 3)).toEqual([
      `kubectl wait --for=jsonpath='{.status.acceptedNames.plural}'=widgets crd ${name}`,
      `kubectl wait --for=condition=established crd ${name}`,
    ]);
  });

  it("comes with the objects of a namespace that was being deleted at the same time", async () => {
    const writes = [
      ...existing,
      put("Namespace", "app", TERMINATING),
      remove("Widget", "app/a"),
      definition(TERMINATING),
    ];
    expect((await extract(writes, byName)).objects.map((one) => one.name)).toEqual(["app", name, "a", "b"]);
  });

  it("that exists comes alone, and the note says how to get its objects", async () => {
    const { objects, text } = await extract(existing, byName);
    expect([objects.length, text]).toEqual([1, expect.stringContaining("as the TYPE, with -A")]);
    expect((await extract(existing, { ...ALL, targets: [{ type: name }] })).names).toContain(`${name}/a`);
  });

  it.each([byName, byType])("that was installed again still names its lost objects: %j", async (selection) => {
    const writes = [...existing, ...deletion, definition()];
    expect((await extract(writes, selection)).text).toContain("--revision 8 exports the earlier one");
    expect((await extract(writes, byType, { revision: 8 })).names).toContain(`${name}/a`);
  });

  it("says that objects are missing if its deletion began before the history", async () => {
    const buckets = { meta: { finishedCompactRev: encodeRevision(6, 0, false) } };
    const { text } = await extract([put("Widget", "app/a"), definition(TERMINATING)], byName, { buckets });
    expect(text).toContain("deleted by revision 6 are missing");
  });
});

describe("what an operator owns", () => {
  const owned = ownedBy("example.com/v1", "Widget", "ceph");
  const writes = [
    put("Widget", "app/ceph"),
    put("ConfigMap", "app/endpoints", owned),
    put("ConfigMap", "app/unrelated"),
    put("Deployment", "app/mon", owned),
    put("ReplicaSet", "app/mon-1", ownedBy("apps/v1", "Deployment", "mon")),
    put("Job", "app/prepare", owned),
    put("Pod", "app/prepare-1", ownedBy("batch/v1", "Job", "prepare")),
  ];
  const ceph = { ...APP, targets: [{ type: "widget", name: "ceph" }] };

  it.each([APP, ceph])("is left out with a note, and included on request: %j", async (selection) => {
    const without = await extract(writes, selection);
    expect(without.names).not.toContain("configmaps/endpoints");
    expect(without.text).toMatch(/configmaps\/endpoints.*--include-owned/);
    const { names, reasons, text } = await extract(writes, selection, { owned: true });
    expect(names).toEqual(expect.arrayContaining(["configmaps/endpoints", "replicasets.apps/mon-1"]));
    expect(reasons).toEqual({ "pods/prepare-1": "managed by its Job" });
    expect(text).toContain("Owner references are removed");
  });

  it("is exported as it was before the deletion of its owner began", async () => {
    const deletion = [
      remove("Job", "app/prepare"),
      put("Widget", "app/ceph", TERMINATING),
      remove("ConfigMap", "app/endpoints"),
    ];
    const { objects } = await extract([...writes, ...deletion], ceph, { owned: true });
    expect(objects.map(({ name }) => name)).toEqual(["endpoints", "mon-1", "mon", "ceph"]);
  });

  it("may be incomplete if objects are unreadable", async () => {
    const { text } = await extract([...writes, [keyOf("Secret", "app/s"), "{broken"]], ceph, { owned: true });
    expect(text).toContain("Not checked whether the exported objects own the unreadable secrets");
  });
});

describe("keys from the UI", () => {
  const writes = [
    put("Deployment", "app/web"),
    put("ReplicaSet", "app/web-1", ownedBy("apps/v1", "Deployment", "web")),
    put("ConfigMap", "app/kube-root-ca.crt"),
  ];
  const keys = writes.map(([key]) => String(key));
  const namespace = put("Namespace", "app", TERMINATING);

  it("that a search found lack what controllers recreate, unless owned objects are included", async () => {
    const matches = { keys, areMatches: true };
    expect((await extract(writes, matches)).names).toEqual(["deployments.apps/web"]);
    expect((await extract(writes, matches, { owned: true })).names).toEqual([
      "replicasets.apps/web-1",
      "deployments.apps/web",
    ]);
  });

  it("that a search found may be newer than the exported moment", async () => {
    const later = put("ConfigMap", "app/later");
    const matches = { keys: [...keys, String(later[0])], areMatches: true };
    const { names, text } = await extract([...writes, later], matches, { revision: 7 });
    expect(names).toEqual(["deployments.apps/web"]);
    expect(text).toContain("do not delete them: configmaps/later.");
  });

  it("bring the objects of a deleted namespace, but not of an existing namespace", async () => {
    const selection = { keys: [String(namespace[0])] };
    expect((await extract([...writes, namespace], selection)).names).toEqual([
      "namespaces/app",
      "deployments.apps/web",
    ]);
    const existing = await extract(writes, selection);
    expect(existing.names).toEqual(["namespaces/app"]);
    expect(existing.text).toContain("do not bring their objects: app.");
  });
});
