/** What a plan selects, holds back and warns of. test/backup/undo runs the scripts. */
import { afterAll, describe, expect, it } from "vitest";
import { TestBackups, type Write } from "../backup/testing/backups.ts";
import { ownedBy, TERMINATING } from "../backup/testing/exports.ts";
import { CLUSTER, keyOf, put, remove } from "../backup/testing/writes.ts";
import type { UndoSelection } from "./changes/undo-selection.ts";
import { planner } from "./testing/undo-plans.ts";
import { undoChanges } from "./undo.ts";

const files = new TestBackups();
afterAll(() => files.close());
const plan = planner(files);

const settings = (data: object, metadata = {}): Write => put("ConfigMap", "app/settings", { data, metadata });
const by = (manager: string, second: number, fieldsV1 = {}, operation = "Update") => ({
  managedFields: [{ manager, operation, time: `2027-01-01T00:00:0${second}Z`, fieldsV1 }],
});
const claim = (name: string, metadata = {}): Write =>
  put("PersistentVolumeClaim", `app/${name}`, { metadata, spec: { volumeName: "pv" } });
const volume = (policy: string, name = "data", phase = "Bound"): Write =>
  put("PersistentVolume", "pv", {
    spec: { persistentVolumeReclaimPolicy: policy, claimRef: { namespace: "app", name, uid: `uid-${name}` } },
    status: { phase },
  });
const store = (replicas: number, whenScaled: string): Write =>
  put("StatefulSet", "app/db", {
    spec: {
      replicas,
      persistentVolumeClaimRetentionPolicy: { whenScaled },
      volumeClaimTemplates: [{ metadata: { name: "data" } }],
    },
  });

describe("a conflict", () => {
  const writes = [settings({ a: "1", b: "1" }), settings({ a: "2", b: "2" }), settings({ a: "3", b: "2" })];

  it("has three values, and is reverted only if it is chosen", async () => {
    const {
      steps,
      plan: { choices },
    } = await plan(writes, 6);
    expect([steps, choices[0]!.values]).toEqual([
      ["revert settings data.b"],
      { before: '"1"', after: '"2"', now: '"3"' },
    ]);
    for (const id of [choices[0]!.id, "app/configmaps/settings:*"])
      expect((await plan(writes, 6, { force: [id] })).steps).toEqual(["revert settings data.a data.b"]);
    await expect(plan(writes, 6, { force: ["data.a"] })).rejects.toThrow(
      'no choice "data.a"; it has app/configmaps/settings:data.a',
    );
  });

  it("is also a value that was changed and then set again", async () => {
    expect((await plan([...writes, settings({ a: "2", b: "2" })], 6)).choices).toEqual([
      "conflict app/configmaps/settings:data.a",
    ]);
  });

  it("is not a later write that is undone too, or that has already reverted the field", async () => {
    expect(await plan(writes, { after: 5 })).toMatchObject({ choices: [], steps: ["revert settings data.a data.b"] });
    expect(await plan([...writes, settings({ a: "1", b: "1" })], 6)).toMatchObject({
      choices: [],
      steps: [],
      script: "",
    });
  });

  it("is a value that a later apply has repeated", async () => {
    const owner = (second: number) => by("pipeline", second, { "f:data": { "f:a": {}, "f:b": {} } }, "Apply");
    const applies = [
      settings({ a: "1" }, owner(1)),
      settings({ a: "2" }, owner(2)),
      settings({ a: "2", b: "1" }, owner(3)),
    ];
    expect((await plan(applies, 6)).text).toContain("Its manifest was applied again at revision 7 (by pipeline)");
  });

  it("shows no value of a Secret", async () => {
    const secrets = ["b25l", "dHdv", "c2l4"].map((value) =>
      put("Secret", "app/a", { data: { value }, metadata: { annotations: { value } } }),
    );
    for (const options of [{}, { force: ["app/secrets/a:*"] }])
      expect(JSON.stringify((await plan(secrets, 6, options)).plan)).not.toMatch(/b25l|dHdv|c2l4/);
  });
});

describe("the selection", () => {
  it.each(["kube-controller-manager", "k3s", "kubelite"])(
    "leaves a write of %s in a range to that controller, but undoes it by its revision",
    async (manager) => {
      const writes = [settings({ a: "1" }, by("helm", 1)), settings({ a: "2" }, by(manager, 2))];
      expect([(await plan(writes, { after: 5 })).steps, (await plan(writes, 6)).steps]).toEqual([
        [],
        ["revert settings data.a"],
      ]);
    },
  );

  it("includes an apply that changed only the record of applies", async () => {
    const applied = (text: string) =>
      settings({}, { annotations: { "kubectl.kubernetes.io/last-applied-configuration": text } });
    expect((await plan([applied("1"), applied("2")], 6)).steps).toEqual([
      expect.stringContaining("last-applied-configuration"),
    ]);
  });

  it.each<[number | UndoSelection, string]>([
    [6, 'is not a change that "backup history" lists'],
    [7, "is later than this backup"],
    [{ revisions: [5], namespace: "default" }, "does not match the filter"],
    [{ after: 5 }, "no change in that period matches"],
  ])("refuses %j", async (selection, message) => {
    const writes = [0, 1].map((ready) => put("Deployment", "app/web", { status: { ready } }));
    await expect(plan(writes, selection)).rejects.toThrow(message);
  });

  it("warns of a gap in the history after the change", async () => {
    const backup = await files.open(files.snapshot([...CLUSTER, settings({ a: "1" }), settings({ a: "2" })]));
    Object.assign(backup, { reach: { ...backup.reach, gaps: [{ from: 7, to: 9 }] } });
    expect((await undoChanges(backup, { revisions: [6] }, {})).plan.warnings).toEqual([
      expect.stringContaining("revisions 7 to 9"),
    ]);
  });

  it("names an object that cannot be decrypted", async () => {
    const writes = ["x", "y"].map((text): Write => [keyOf("Secret", "app/a"), `k8s:enc:aescbc:v1:key1:${text}`]);
    expect((await plan(writes, 6)).plan).toMatchObject({ unreadable: 1, leftAlone: [{ name: "a" }], script: null });
  });
});

describe("a deletion", () => {
  const owned = ownedBy("example.com/v1", "Widget", "w");

  it("comes back with the Secrets that it took, but not with what its controller creates or with an orphan", async () => {
    const writes = [
      put("Widget", "app/w"),
      ...["taken", "orphan"].map((name) => put("Secret", `app/${name}`, owned)),
      put("ConfigMap", "app/made", owned),
      put("Widget", "app/w", TERMINATING),
      put("Secret", "app/orphan"),
      ...[
        remove("Secret", "app/taken"),
        remove("ConfigMap", "app/made"),
        remove("Widget", "app/w"),
        remove("Secret", "app/orphan"),
      ],
    ];
    for (const revision of [9, 13]) expect((await plan(writes, revision)).steps).toEqual(["create taken", "create w"]);
  });

  it("comes back with a Service's manual Endpoints, and with a ServiceAccount's token", async () => {
    const annotations = { "kubernetes.io/service-account.name": "a" };
    const token = { type: "kubernetes.io/service-account-token", metadata: { annotations } };
    const kinds = ["Service", "Endpoints", "ServiceAccount", "Secret"] as const;
    const writes = [
      ...kinds.map((kind) => put(kind, "app/a", kind === "Secret" ? token : {})),
      ...kinds.map((kind) => remove(kind, "app/a")),
    ];
    const resources = async (revision: number) =>
      (await plan(writes, revision)).plan.steps.map(({ resource }) => resource);
    expect([await resources(9), await resources(11)]).toEqual([
      ["services", "endpoints"],
      ["serviceaccounts", "secrets"],
    ]);
  });

  it("stays if its namespace was deleted later, unless that is chosen", async () => {
    const writes = [settings({}), remove("ConfigMap", "app/settings"), remove("Namespace", "app")];
    expect(await plan(writes, 6)).toMatchObject({ steps: [], choices: ["conflict app/configmaps/settings"] });
    expect((await plan(writes, 6, { force: ["app/configmaps/settings"] })).steps).toEqual([
      "create app",
      "create settings",
    ]);
  });

  it("of a claim frees a retained volume, but takes none from another claim", async () => {
    const writes = [volume("Retain"), claim("data"), remove("PersistentVolumeClaim", "app/data")];
    expect((await plan(writes, 7)).steps).toEqual(["revert pv spec.claimRef.uid", "create data"]);
    expect(await plan([...writes, volume("Delete", "other")], 7)).toMatchObject({
      steps: [],
      text: expect.stringContaining("belongs to the claim app/other"),
    });
  });

  it("of a claim warns that a deleted volume's data is lost, and does not point the claim to that volume", async () => {
    const gone = [
      remove("PersistentVolumeClaim", "app/data"),
      volume("Delete", "data", "Released"),
      remove("PersistentVolume", "pv"),
    ];
    const { steps, text, script } = await plan([volume("Delete"), claim("data"), ...gone], { after: 6 });
    expect([steps, script.includes("volumeName")]).toEqual([["create data"], false]);
    expect(text).toContain("its data is probably lost");
  });
});

describe("what can destroy data needs its own ID", () => {
  it.each<[string, Write[], string, string]>([
    [
      "a scale-down that deletes claims",
      [store(1, "Delete"), store(3, "Delete")],
      "app/statefulsets.apps/db:spec.replicas",
      "claims of its Pods 1 to 2",
    ],
    [
      "a volume that another claim uses",
      [claim("new"), volume("Retain"), volume("Retain", "new")],
      "persistentvolumes/pv:spec.claimRef",
      "new in app uses the volume",
    ],
    [
      "an owner that is gone",
      [settings({}, ownedBy("apps/v1", "Deployment", "web").metadata), settings({})],
      "app/configmaps/settings:metadata.ownerReferences",
      "garbage collector",
    ],
    [
      "a created claim",
      [volume("Delete"), claim("data")],
      "app/persistentvolumeclaims/data",
      "data of the volume pv is deleted",
    ],
    ["a created namespace", [put("Namespace", "new")], "namespaces/new", "after the copy goes too"],
  ])("%s", async (_, writes, field, reason) => {
    const id = `${field}:data-loss`;
    const revision = 4 + writes.length;
    const offered = await plan(writes, revision, { deleteCreated: true });
    expect(offered).toMatchObject({ steps: [], choices: [`destructive ${id}`], text: expect.stringContaining(reason) });
    await expect(plan(writes, revision, { force: [`${id.split(":")[0]}:*`] })).rejects.toThrow("no choice");
    expect((await plan(writes, revision, { force: [id] })).steps).toHaveLength(1);
  });

  it("also if a conflict in the same field is chosen", async () => {
    const id = "app/statefulsets.apps/db:spec.replicas";
    expect(
      await plan(
        [1, 3, 4].map((replicas) => store(replicas, "Delete")),
        6,
        { force: [id] },
      ),
    ).toMatchObject({
      steps: [],
      choices: [`conflict ${id}`, `destructive ${id}:data-loss`],
    });
  });

  it("and a scale-down that keeps claims checks that it still does", async () => {
    const { script } = await plan([store(1, "Retain"), store(3, "Retain")], 6);
    expect(script).toContain(
      '"op":"test","path":"/spec/persistentVolumeClaimRetentionPolicy","value":{"whenScaled":"Retain"}',
    );
  });
});

describe("the plan says", () => {
  it("how to get the claims back that a scale-down deleted", async () => {
    const writes = [
      claim("data-db-1"),
      store(2, "Delete"),
      store(1, "Delete"),
      remove("PersistentVolumeClaim", "app/data-db-1"),
    ];
    expect((await plan(writes, 7)).text).toMatch(/will create empty ones: data-db-1.*add --change 8/);
  });

  it("that a larger claim cannot shrink, and does not offer to replace it", async () => {
    const sized = (storage: string) =>
      put("PersistentVolumeClaim", "app/a", {
        spec: { resources: { requests: { storage } } },
        status: { phase: "Bound", capacity: { storage } },
      });
    expect(await plan([sized("1Gi"), sized("9Gi")], 6)).toMatchObject({
      steps: [],
      choices: [],
      text: expect.stringContaining("copy the data"),
    });
  });

  it("that a definition's rule makes a field immutable", async () => {
    const engine = { type: "string", "x-kubernetes-validations": [{ rule: "self == oldSelf" }] };
    const versions = [
      { name: "v1", served: true, schema: { openAPIV3Schema: { properties: { spec: { properties: { engine } } } } } },
    ];
    const names = { plural: "widgets", kind: "Widget" };
    const definition = put("CustomResourceDefinition", "widgets.example.com", {
      spec: { group: "example.com", scope: "Namespaced", names, versions },
    });
    const widget = (value: string) => put("Widget", "app/w", { metadata: { uid: value }, spec: { engine: value } });
    const { choices } = await plan([definition, widget("a"), remove("Widget", "app/w"), widget("b")], { after: 6 });
    expect(choices).toEqual(["immutable app/widgets.example.com/w:immutable"]);
  });

  it.each([
    [{ annotations: { "meta.helm.sh/release-name": "web" } }, "Helm manages objects of this plan (release web)"],
    [
      { annotations: { "argocd.argoproj.io/tracking-id": "shop:/ConfigMap:app/settings" } },
      "Argo CD manages objects of this plan (shop)",
    ],
    [{ labels: { "kustomize.toolkit.fluxcd.io/name": "apps" } }, "Flux manages objects of this plan (apps)"],
  ])("to correct the source of %j", async (metadata, note) => {
    expect((await plan([settings({ a: "1" }, metadata), settings({ a: "2" }, metadata)], 6)).text).toContain(note);
  });
});
