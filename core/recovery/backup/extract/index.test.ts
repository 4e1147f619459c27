/** What an export contains, on small snapshots: which state, which objects, which fields and which notes. */
import { afterAll, describe, expect, it } from "vitest";
import { encodeRevision } from "../../../etcd/mvcc/revision.ts";
import { encodeStored } from "../../../kubernetes/schema/index.ts";
import { TestBackups, type Write } from "../testing/backups.ts";
import { APP, extractor, ownedBy, TERMINATING } from "../testing/exports.ts";
import { keyOf, put, remove } from "../testing/writes.ts";

const files = new TestBackups();
afterAll(() => files.close());
const extract = extractor(files);

describe("deletions", () => {
  const deletedNamespace = [
    put("ConfigMap", "app/early"),
    put("ConfigMap", "app/kept", { metadata: { finalizers: ["example.com/mine", "foregroundDeletion"] } }),
    remove("ConfigMap", "app/early"),
    put("Namespace", "app", TERMINATING),
    put("ConfigMap", "app/kept", TERMINATING),
    remove("ConfigMap", "app/kept"),
    put("Namespace", "app", TERMINATING),
  ];

  it("exports a namespace as it was before its deletion began, without what was deleted earlier", async () => {
    const { names, object, text } = await extract([...deletedNamespace, remove("Namespace", "app")]);
    expect(names).toEqual(["namespaces/app", "configmaps/kept"]);
    expect(object("kept").metadata).toEqual({ name: "kept", namespace: "app", finalizers: ["example.com/mine"] });
    expect(text).toContain("began at revision 8");
    expect(text).toMatch(/configmaps\/early.*--revision 6 /);
    expect(text).not.toContain("Terminating");
  });

  it("says that a namespace is still Terminating", async () => {
    const { names, text } = await extract(deletedNamespace);
    expect(names).toEqual(["namespaces/app", "configmaps/kept"]);
    expect(text).toContain("Still Terminating in the backup: namespaces/app");
  });

  it("exports a Terminating object of an existing namespace as it was before", async () => {
    const writes = [put("ConfigMap", "app/a", { data: { k: "before" } }), put("ConfigMap", "app/a", TERMINATING)];
    const { object, text } = await extract(writes);
    expect(object("a")["data"]).toEqual({ k: "before" });
    expect(text).toContain("Still Terminating in the backup: configmaps/a");
  });

  it("finds a deleted object by name, with its Namespace only if that was deleted too", async () => {
    const early = { ...APP, targets: [{ type: "cm", name: "early" }] };
    expect((await extract(deletedNamespace, early)).names).toEqual(["namespaces/app", "configmaps/early"]);
    expect((await extract(deletedNamespace.slice(0, 3), early)).names).toEqual(["configmaps/early"]);
  });

  it("exports the newer of two namespaces of one name, and names the revision of the earlier", async () => {
    const writes = [...deletedNamespace, remove("Namespace", "app"), put("Namespace", "app")];
    const newer = await extract(writes);
    expect(newer.names).toEqual(["namespaces/app"]);
    expect(newer.text).toContain("--revision 7 exports the earlier one");
    expect((await extract(writes, APP, { revision: 7 })).names).toContain("configmaps/kept");
  });

  it("names the revision of an object's predecessor", async () => {
    const writes = [put("ConfigMap", "app/a"), remove("ConfigMap", "app/a"), put("ConfigMap", "app/a")];
    expect((await extract(writes, { keys: [keyOf("ConfigMap", "app/a")] })).text).toContain("--revision 5 ");
  });

  it("says that compaction has cut off the start of the deletion", async () => {
    const writes = [put("Namespace", "cut", TERMINATING), put("ConfigMap", "cut/a", TERMINATING)];
    const buckets = { meta: { finishedCompactRev: encodeRevision(6, 0, false) } };
    const { names, yaml, text } = await extract(writes, { namespace: "cut" }, { buckets });
    expect(names).toEqual(["namespaces/cut", "configmaps/a"]);
    expect(yaml).not.toContain("deletionTimestamp");
    expect(text).toContain("deleted by revision 6 are missing");
    expect(text).toContain("have been compacted: configmaps/a");
    await expect(extract(writes, { namespace: "gone" }, { buckets })).rejects.toThrow(
      "The history begins at revision 6. A copy of a member's data directory usually reaches further back",
    );
    await expect(extract(writes, APP, { buckets, revision: 3 })).rejects.toThrow("has been compacted");
  });
});

describe("what is left out", () => {
  const token = (account: string) => ({
    type: "kubernetes.io/service-account-token",
    data: { token: "b2xk" },
    metadata: {
      annotations: { "kubernetes.io/service-account.name": account, "kubernetes.io/service-account.uid": "old" },
    },
  });
  const writes = [
    put("Deployment", "app/web"),
    put("ReplicaSet", "app/web-1", ownedBy("apps/v1", "Deployment", "web")),
    put("Pod", "app/web-1-a", ownedBy("apps/v1", "ReplicaSet", "web-1")),
    put("Pod", "app/orphan", ownedBy("apps/v1", "ReplicaSet", "unknown")),
    put("Secret", "app/password", ownedBy("apps/v1", "Deployment", "web")),
    put("PersistentVolumeClaim", "app/data", ownedBy("apps/v1", "Deployment", "web")),
    put("PersistentVolumeClaim", "app/scratch", ownedBy("v1", "Pod", "web-1-a")),
    put("Job", "app/done", { status: { conditions: [{ type: "Complete", status: "True" }] } }),
    put("Service", "app/web", { spec: { selector: { app: "web" } } }),
    put("Endpoints", "app/web"),
    put("Service", "app/external"),
    put("Endpoints", "app/external"),
    put("Lease", "app/leader"),
    put("ConfigMap", "app/kube-root-ca.crt"),
    put("ServiceAccount", "app/default", { secrets: [{ name: "default-token-x7k2p" }] }),
    put("Secret", "app/default-token-x7k2p", token("default")),
    put("Secret", "app/ci", token("ci")),
  ];

  it("is what the cluster recreates or would run again, but never data", async () => {
    const { reasons, object } = await extract(writes);
    expect(Object.keys(reasons).sort()).toEqual([
      "configmaps/kube-root-ca.crt",
      "endpoints/web",
      "jobs.batch/done",
      "leases.coordination.k8s.io/leader",
      "persistentvolumeclaims/scratch",
      "pods/web-1-a",
      "replicasets.apps/web-1",
      "secrets/default-token-x7k2p",
      "serviceaccounts/default",
    ]);
    expect(object("password").metadata.ownerReferences).toBeUndefined();
    expect(object("ci")).not.toHaveProperty("data");
    expect(object("ci").metadata.annotations).toEqual({ "kubernetes.io/service-account.name": "ci" });
  });

  it("is exported when it is asked for by key", async () => {
    const keys = [keyOf("Job", "app/done"), keyOf("Pod", "app/web-1-a"), keyOf("Lease", "app/leader"), "plain"];
    const { names, reasons, text } = await extract([...writes, ["plain", "x"]], { keys });
    expect(names).toHaveLength(3);
    expect(reasons).toEqual({ plain: "not a Kubernetes object" });
    expect(text).toContain("run again when they are applied: jobs.batch/done");
  });

  it("includes unreadable objects, first, and their dependents are exported instead", async () => {
    const { leftOut, unreadable, names } = await extract([...writes, [keyOf("Deployment", "app/web"), "{broken"]]);
    expect([unreadable, leftOut[0]]).toMatchObject([1, { name: "web", reason: expect.stringContaining("decodable") }]);
    expect(names).toContain("replicasets.apps/web-1");
  });
});

describe("fields", () => {
  it("of a Pod and a Job that admission and the API server added are removed", async () => {
    const mounts = [{ name: "kube-api-access-x7k2p" }, { name: "data" }];
    const labels = { app: "a", "controller-uid": "1", "batch.kubernetes.io/controller-uid": "1", "job-name": "j" };
    const job = { selector: { matchLabels: { "controller-uid": "1" } }, template: { metadata: { labels } } };
    const { object } = await extract([
      put("Pod", "app/p", {
        spec: {
          nodeName: "n",
          priority: 5,
          ephemeralContainers: [{}],
          volumes: mounts,
          containers: [{ volumeMounts: mounts }],
        },
      }),
      put("Job", "app/j", { metadata: { labels }, spec: job }),
      put("Job", "app/manual", { spec: { ...job, manualSelector: true } }),
    ]);
    expect(object("p")["spec"]).toMatchObject({ volumes: [mounts[1]], containers: [{ volumeMounts: [mounts[1]] }] });
    for (const field of ["nodeName", "priority", "ephemeralContainers"])
      expect(object("p")["spec"]).not.toHaveProperty(field);
    expect(JSON.stringify(object("j"))).not.toMatch(/controller-uid|job-name/);
    expect(object("j").metadata.labels).toEqual({ app: "a" });
    expect(object("manual")["spec"]).toMatchObject(job);
  });

  it("of a Service stay only if the user chose them", async () => {
    const fieldsV1 = { "f:spec": { "f:ports": { 'k:{"port":80,"protocol":"TCP"}': { "f:nodePort": {} } } } };
    const ports = [80, 81].map((port) => ({ port, protocol: "TCP", nodePort: 30000 + port }));
    const { yaml, documents, object, text } = await extract([
      put("Service", "app/a", { metadata: { managedFields: [{ fieldsV1 }] }, spec: { clusterIP: "10.0.0.1", ports } }),
      put("Service", "app/headless", { spec: { clusterIP: "None" } }),
    ]);
    expect(yaml).toContain("nodePort: 30080");
    expect(JSON.stringify(documents)).not.toMatch(/30081|10\.0\.0\.1/);
    expect(object("headless")["spec"]).toMatchObject({ clusterIP: "None" });
    expect(text).toMatch(/chosen again.*30081 \(a\)/);
  });

  it("that cannot be decoded are named", async () => {
    const metadata = { name: "a", namespace: "app" };
    const stored = encodeStored({ apiVersion: "v1", kind: "ConfigMap", metadata, data: { k: "v" }, immutable: true });
    // `immutable` is field 4; no ConfigMap has a field 15.
    stored[stored.lastIndexOf(Buffer.from([4 << 3, 1]))] = 15 << 3;
    const { names, text } = await extract([[keyOf("ConfigMap", "app/a"), stored]]);
    expect(names).toContain("configmaps/a");
    expect(text).toMatch(/configmaps\/a lacks fields that could not be decoded: .*15/);
  });

  it("of the wrong shape do not stop the export", async () => {
    const odd = { spec: [7], status: "x", metadata: { annotations: "x", ownerReferences: [null], finalizers: 3 } };
    const kinds = ["Pod", "Service", "Job", "Secret", "PersistentVolumeClaim", "ServiceAccount", "Widget"] as const;
    const { objects, unreadable } = await extract(kinds.map((kind) => put(kind, "app/odd", odd as object)));
    expect(objects.length + unreadable).toBe(kinds.length + 1);
  });
});

describe("volumes", () => {
  const annotations = { "pv.kubernetes.io/bind-completed": "yes" };
  const claim = put("PersistentVolumeClaim", "app/data", { metadata: { annotations }, spec: { volumeName: "pv" } });
  const volume = (policy: string, name = "data"): Write =>
    put("PersistentVolume", "pv", {
      spec: {
        persistentVolumeReclaimPolicy: policy,
        claimRef: { namespace: "app", name, uid: "1", resourceVersion: "2" },
      },
    });

  it("are reserved for the new claim, in their newest state", async () => {
    const { object, steps } = await extract([
      claim,
      volume("Delete"),
      put("Namespace", "app", TERMINATING),
      volume("Retain"),
    ]);
    expect(object("pv")["spec"]).toHaveProperty("claimRef", { namespace: "app", name: "data" });
    expect(object("pv")["spec"]).toHaveProperty("persistentVolumeReclaimPolicy", "Retain");
    expect(object("data").metadata.annotations).toBeUndefined();
    expect(steps.at(-1)).toContain("kubectl patch pv pv -p");
  });

  it("never get the reclaim policy Delete, and are reported as lost if they had it", async () => {
    const { object, text } = await extract([claim, volume("Delete"), remove("PersistentVolume", "pv")]);
    expect(object("pv")["spec"]).not.toHaveProperty("persistentVolumeReclaimPolicy");
    expect(text).toContain("probably lost, because they were released with the reclaim policy Delete: pv.");
    expect((await extract([claim, volume("Delete")])).text).toContain("if their claims were deleted after the backup");
  });

  it("are not taken away from another claim", async () => {
    const { reasons, text } = await extract([claim, volume("Retain", "other")]);
    expect(reasons).toEqual({ "persistentvolumes/pv": "bound to another claim by now" });
    expect(text).toContain("stay Pending unless you remove their volumeName: data (volume pv)");
  });

  it("are exported without a namespace, and a strange name stays out of the suggested command", async () => {
    const write = put("PersistentVolume", "$(id)", { spec: { claimRef: { name: "data" } } });
    const { names, steps } = await extract([write], { namespace: "", targets: [{ type: "pv" }] });
    expect(names).toEqual(["persistentvolumes/$(id)"]);
    expect(steps.at(-1)).toContain("kubectl patch pv NAME -p");
  });
});

it("orders the objects so that none is rejected or recreated before its turn", async () => {
  const kinds = [
    "Secret",
    "Service",
    "ServiceAccount",
    "Pod",
    "LimitRange",
    "Deployment",
    "Widget",
    "ResourceQuota",
  ] as const;
  const writes = kinds.toReversed().map((kind) => put(kind, "app/default", { metadata: { labels: { a: "b" } } }));
  const { yaml, text } = await extract(writes);
  expect(yaml.match(/(?<=^kind: ).*/gm)).toEqual(["Namespace", ...kinds]);
  expect(text).toContain("no CustomResourceDefinition for widgets.example.com");
  expect(text).toContain("If kubectl reports that it already exists");
});

it("names the cluster-scoped objects that it does not export", async () => {
  const { names, text } = await extract([
    put("Deployment", "app/web", { spec: { template: { spec: { priorityClassName: "high" } } } }),
    put("ClusterRoleBinding", "mine", { subjects: [{ namespace: "app" }] }),
    put("ClusterRoleBinding", "other", { subjects: [{ namespace: "default" }] }),
    put("ValidatingWebhookConfiguration", "hook", { webhooks: [{ clientConfig: { service: APP } }] }),
  ]);
  expect(names).toEqual(["namespaces/app", "deployments.apps/web"]);
  expect(text).toContain("priorityclasses.scheduling.k8s.io/high");
  expect(text).toContain("service accounts (mine)");
  expect(text).toContain("until their Pods run: hook.");
});

it("warns of a removed API, and of a definition that a cluster no longer creates", async () => {
  const write = (key: string, apiVersion: string, kind: string, name: string, spec: object): Write => [
    `/registry/${key}/${name}`,
    JSON.stringify({ apiVersion, kind, metadata: { name }, spec }),
  ];
  const [group, names] = ["example.com", { plural: "widgets", kind: "Widget" }];
  const writes = [
    write("podsecuritypolicy", "policy/v1beta1", "PodSecurityPolicy", "old", {}),
    write(
      "apiextensions.k8s.io/customresourcedefinitions",
      "apiextensions.k8s.io/v1",
      "CustomResourceDefinition",
      "widgets.example.com",
      { group, names, preserveUnknownFields: true },
    ),
  ];
  const { text } = await extract(writes, { keys: writes.map(([key]) => String(key)) });
  expect(text).toContain("alpha or beta APIs: policy/v1beta1.");
  expect(text).toContain("no longer creates one: widgets.example.com.");
});

it("asks for server-side apply only if an object is too large for the annotation", async () => {
  const withText = (text: string) => extract([put("ConfigMap", "app/a", { data: { text } })]);
  expect((await withText("x".repeat(250_000))).text).toBe("");
  expect((await withText("<".repeat(50_000))).text).toContain("--server-side");
});

it("refuses YAML beyond its limit", async () => {
  await expect(extract([], APP, { bytesMax: 10 })).rejects.toMatchObject({ code: "too-large" });
});
