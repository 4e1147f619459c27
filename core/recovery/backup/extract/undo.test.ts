/** An export from an earlier revision, whose objects still exist. test/backup/history.test.ts runs its commands. */
import { afterAll, describe, expect, it } from "vitest";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { TestBackups, type Write } from "../testing/backups.ts";
import { APP, extractor, ownedBy, TERMINATING } from "../testing/exports.ts";
import { keyOf, type Kind, put, remove } from "../testing/writes.ts";

const files = new TestBackups();
afterAll(() => files.close());
const extract = extractor(files);

const APPLY = [
  'kubectl apply --server-side=false --force-conflicts=false -f - < "$0"',
  expect.stringContaining("#last-applied"),
];

/** Exports the first of two writes. */
async function undo(then: Write, now: Write) {
  const report = await extract([then, now], { keys: [String(then[0])] }, { revision: 5 });
  const [, target, patch] = /^#undo ((?:[^/]*\/){3})(.*)$/m.exec(report.yaml) ?? [];
  return { ...report, target, patch: patch === undefined ? undefined : (JSON.parse(patch) as unknown) };
}

describe("the patch", () => {
  it("removes added keys, and has the changed values, which are in no command", async () => {
    const { target, patch, steps, text } = await undo(
      put("Secret", "app/a", { data: { same: "cw==", changed: "Z29vZA==" } }),
      put("Secret", "app/a", {
        metadata: { labels: { bad: "yes" } },
        data: { same: "cw==", changed: "YmFk", constructor: "YmFk" },
      }),
    );
    expect(target).toBe("app/secrets/a/");
    expect(patch).toEqual({ metadata: { labels: { bad: null } }, data: { changed: "Z29vZA==", constructor: null } });
    expect(steps).toEqual([expect.stringContaining("#undo"), ...APPLY]);
    expect(steps.join()).not.toContain("Z29vZA==");
    expect(text).toContain("which kubectl apply alone would keep: secrets/a");
  });

  it("replaces a list, in the version of the document", async () => {
    const { target, patch } = await undo(
      put("Widget", "app/a", { spec: { items: ["line\u2028break"] } }),
      put("Widget", "app/a", { spec: { items: ["line\u2028break", "added"] } }),
    );
    expect([target, patch]).toEqual(["app/widgets.v1.example.com/a/", { spec: { items: ["line\u2028break"] } }]);
  });

  it.each<[string, Kind, string, Partial<KubeObject>]>([
    ["a changed value", "ConfigMap", "app/a", { spec: { value: "other" } }],
    ["a status", "Widget", "app/a", { status: { ready: true } }],
    ["a finalizer", "Widget", "app/a", { metadata: { finalizers: ["example.com/cleanup"] } }],
    ["an owner", "Widget", "app/a", ownedBy("apps/v1", "Deployment", "web")],
    ["a cluster IP", "Service", "app/a", { spec: { value: "v", clusterIP: "10.96.0.9", clusterIPs: ["10.96.0.9"] } }],
    ["a claim's volume", "PersistentVolumeClaim", "app/a", { spec: { value: "v", volumeName: "pv" } }],
    ["a Pod's tolerations", "Pod", "app/a", { spec: { value: "v", tolerations: [{ operator: "Exists" }] } }],
  ])("is not written for %s", async (_, kind, path, now) => {
    const fields = { spec: { value: "v" } };
    const { patch, steps } = await undo(put(kind, path, fields), put(kind, path, { ...fields, ...now }));
    expect([patch, steps]).toEqual([undefined, APPLY]);
  });

  it("is not written for an object that was deleted", async () => {
    expect((await undo(put("ConfigMap", "app/a"), remove("ConfigMap", "app/a"))).patch).toBeUndefined();
  });

  it.each<[string, string, Write]>([
    ["an unreadable newest state", "app/a", [keyOf("ConfigMap", "app/a"), "k8s:enc:aescbc:v1:key1:xyz"]],
    ["a name that would end the comment", "app/a\nb", put("ConfigMap", "app/a\nb", { data: { added: "" } })],
  ])("is replaced by a note for %s", async (_, path, now) => {
    const { patch, text } = await undo(put("ConfigMap", path), now);
    expect(patch).toBeUndefined();
    expect(text).toContain("could not be compared with their newest state: configmaps/a");
  });
});

describe("the notes", () => {
  it("say that an object is Terminating at the newest revision, and not that it was at the exported one", async () => {
    const writes = [put("ConfigMap", "app/a"), put("ConfigMap", "app/a", TERMINATING)];
    expect((await extract(writes, APP, { revision: 5 })).text).toContain("Still Terminating in the backup");
    expect((await extract([...writes, remove("ConfigMap", "app/a")], APP, { revision: 6 })).text).not.toContain(
      "Still",
    );
  });

  it("name the selected objects that were created later, but not what a controller made or what is gone", async () => {
    const web = { metadata: { labels: { app: "web" } } };
    const writes = [
      put("ConfigMap", "app/a", web),
      put("ConfigMap", "app/later", web),
      put("Deployment", "app/web"),
      put("ReplicaSet", "app/web-1", ownedBy("apps/v1", "Deployment", "web")),
      put("ConfigMap", "default/elsewhere"),
      put("ConfigMap", "app/gone"),
      remove("ConfigMap", "app/gone"),
    ];
    const later = async (selection: Parameters<typeof extract>[1], revision?: number) =>
      /do not delete them: (.*)\./.exec((await extract(writes, selection, { revision })).text)?.[1];
    expect(await later(APP, 5)).toBe("configmaps/later, deployments.apps/web");
    expect(await later({ ...APP, labels: "app=web" }, 5)).toBe("configmaps/later");
    expect(await later({ ...APP, targets: [{ type: "cm" }] }, 5)).toBe("configmaps/later");
    expect(await later({ ...APP, targets: [{ type: "cm", name: "a" }] }, 5)).toBeUndefined();
    expect(await later(APP)).toBeUndefined();
  });
});
