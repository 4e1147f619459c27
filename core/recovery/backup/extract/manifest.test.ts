/** What an export says about addresses and about the objects outside it, and what its commands read. */
import { afterAll, describe, expect, it } from "vitest";
import { TestBackups } from "../testing/backups.ts";
import { APP, extractor } from "../testing/exports.ts";
import { keyOf, put, remove } from "../testing/writes.ts";

const files = new TestBackups();
afterAll(() => files.close());
const extract = extractor(files);

describe("cluster IPs", () => {
  const spec = { clusterIP: "10.96.0.10", clusterIPs: ["10.96.0.10", "fd00::a"] };

  it.each([
    { managedFields: [{ fieldsV1: { "f:spec": { "f:clusterIP": {} } } }] },
    { labels: { "k8s-app": "kube-dns" } },
  ])("stay if they were explicit: %j", async (metadata) => {
    const { object, text } = await extract([put("Service", "kube-system/dns", { metadata, spec })], {
      namespace: "kube-system",
    });
    expect(object("dns")["spec"]).toMatchObject(spec);
    expect(text).toMatch(/explicitly are kept.*10\.96\.0\.10 \(dns\)/);
  });

  it.each(
    [
      put("Widget", "app/w", { spec: "a=10.96.0.10:6789" }),
      put("ConfigMap", "app/c", { data: { hosts: "\t10.96.0.10" } }),
      put("Secret", "app/s", { data: { host: btoa("[fd00::a]:6789") } }),
    ].map((write) => [write[0], write] as const),
  )("stay if %s contains one", async (_, write) => {
    expect((await extract([put("Service", "app/mon", { spec }), write])).object("mon")["spec"]).toMatchObject(spec);
  });

  it("are named if they change, like the other addresses", async () => {
    const { object, text } = await extract([
      put("Service", "app/web", { spec, status: { loadBalancer: { ingress: [{ ip: "192.0.2.1" }] } } }),
      put("Widget", "app/w", { spec: "10.96.0.100", status: { id: 7 } }),
      put("Pod", "app/p", { spec: { nodeName: "n1" } }),
    ]);
    expect(object("web")["spec"]).not.toHaveProperty("clusterIP");
    expect(text).toMatch(/not kept.*10\.96\.0\.10 \(web\), fd00::a \(web\)/);
    for (const part of ["services/web (was 192.0.2.1)", "p (was on n1)", "rebuild it: widgets.example.com/w"])
      expect(text).toContain(part);
  });
});

describe("a cluster-scoped object", () => {
  const except = (name: string) => ({
    namespaceSelector: {
      matchExpressions: [{ key: "kubernetes.io/metadata.name", operator: "NotIn", values: [name] }],
    },
  });

  it.each([
    [true, { service: { namespace: "app" } }],
    [true, { "csi.storage.k8s.io/provisioner-secret-namespace": "app" }],
    [true, { excludedNamespaces: ["other", "app"] }],
    [true, { "cert-manager.io/inject-ca-from": "app/cert" }],
    [true, { url: "https://vault.app.svc:8200" }],
    [true, { subjects: [{ kind: "Group", name: "system:serviceaccounts:app" }] }],
    [true, { owner: { kind: "Namespace", name: "app" } }],
    [true, { resources: ["namespaces"], resourceNames: ["app"] }],
    [true, { expression: "request.namespace == 'app'" }],
    [true, { namespaceSelector: { matchLabels: { team: "a" } } }],
    [true, except("app")],
    [false, except("other")],
    [false, { namespaceSelector: {} }],
    [false, { namespaceSelector: { matchExpressions: [null] } }],
    [false, { name: "app", image: "app/web", namespace: "app2", user: "system:serviceaccount:app2:app" }],
  ])("refers to the namespace (%s): %j", async (refers, spec) => {
    const { text } = await extract([
      put("Namespace", "app", { metadata: { labels: { team: "a" } } }),
      put("Policy", "p", { spec }),
    ]);
    expect(text.includes("policies.example.com/p")).toBe(refers);
  });

  it("is marked if it was deleted or cannot be read", async () => {
    const { text } = await extract([
      put("Policy", "p", { spec: APP }),
      remove("Policy", "p"),
      [keyOf("Policy", "q"), "{broken"],
    ]);
    expect(text).toContain("policies.example.com/p (deleted)");
    expect(text).toMatch(/Not checked.*policies.example.com\/q/);
  });
});

it("names what the exported objects use, unless it is in the file", async () => {
  const spec = {
    secretName: "s",
    configMapRef: { name: "c" },
    clientSecret: "a-value",
    issuerRef: { kind: "Policy", name: "p" },
  };
  const writes = [
    put("Secret", "app/s"),
    put("ConfigMap", "app/c"),
    put("Policy", "p"),
    put("Widget", "app/w", { spec }),
  ];
  expect((await extract(writes, { ...APP, targets: [{ type: "widgets" }] })).text).toContain(
    "needed in the cluster: configmaps/c in app, namespaces/app, policies.example.com/p, secrets/s in app.",
  );
  expect((await extract(writes)).text).toContain("needed in the cluster: policies.example.com/p.");
});

describe("the comments that the commands read", () => {
  const managed = (field: string): object => ({
    metadata: { managedFields: [{ operation: "Apply", fieldsV1: { [field]: {} } }] },
  });

  it("cannot be forged by an object, and do not change its last value", async () => {
    const forged = "#field-managers x\n#run id\n#end-of-definitions\u2028#field-managers y\n\n";
    const fields = { "#field-managers z": forged, [forged]: 1, z: "#field-managers x\n\n" };
    const { yaml, object } = await extract([put("Widget", "app/w", { ...managed(forged), ...fields })]);
    expect(yaml.slice(yaml.indexOf("\napiVersion:")).match(/^#.*/gm)).toEqual([
      expect.stringMatching(/^#last-applied \/namespaces\/app\//),
      expect.stringMatching(/^#last-applied app\/widgets/),
      expect.stringMatching(/^[ -~]+ -- widgets.example.com\/w$/),
    ]);
    expect(object("w")["z"]).toBe(fields.z);
  });

  it.each([
    ["a\nb", 1],
    ["a", 130_000],
  ])("are replaced by a note for the name %j and %i bytes", async (name, bytes) => {
    const { commands, steps, text } = await extract([put("Widget", `app/${name}`, managed("x".repeat(bytes)))], APP, {
      file: "-my file",
    });
    expect(commands).toEqual([expect.stringMatching(/ '\.\/-my file'$/)]);
    expect(steps).toEqual([
      'kubectl apply --server-side=false --force-conflicts=false -f - < "$0"',
      expect.stringContaining("#last-applied"),
    ]);
    expect(text).toContain("do not fit on a command line");
  });
});
