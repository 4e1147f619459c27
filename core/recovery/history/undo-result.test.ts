/** What a plan holds back, because the cluster that it produces would be wrong. test/backup/undo runs the scripts. */
import { gzipSync } from "node:zlib";
import { afterAll, describe, expect, it } from "vitest";
import { TestBackups, type Write } from "../backup/testing/backups.ts";
import { ownedBy } from "../backup/testing/exports.ts";
import { keyOf, put, remove } from "../backup/testing/writes.ts";
import { planner } from "./testing/undo-plans.ts";

const files = new TestBackups();
afterAll(() => files.close());
const plan = planner(files);

const CONTAINER = "spec.template.spec.containers[name=web]";
const IMAGE = `revert web ${CONTAINER}.image`;
const deployment = (name: string, container: object, pod = {}, spec = {}): Write =>
  put("Deployment", `app/${name}`, {
    spec: {
      selector: { matchLabels: { app: name } },
      template: {
        metadata: { labels: { app: name } },
        spec: { containers: [{ name, image: "good", ...container }], ...pod },
      },
      ...spec,
    },
  });
const uses = (name: string) => ({ envFrom: [{ configMapRef: { name } }] });
const usesKey = (key: string) => ({ env: [{ name: "A", valueFrom: { secretKeyRef: { name: "login", key } } }] });
const map = (name: string): Write => put("ConfigMap", `app/${name}`);
const login = (...keys: string[]): Write =>
  put("Secret", "app/login", { data: Object.fromEntries(keys.map((key) => [key, btoa("s3cret")])) });

describe("an invalid result", () => {
  const probes = [{ httpGet: { port: 80 } }, { tcpSocket: { port: 81 } }, { tcpSocket: { port: 80 } }];
  const writes = probes.map((readinessProbe, at) => deployment("web", { readinessProbe, image: at ? "bad" : "good" }));

  it("makes a probe with two handlers one conflict, and the image is still reverted", async () => {
    const id = `app/deployments.apps/web:${CONTAINER}.readinessProbe`;
    expect(await plan(writes, 6)).toMatchObject({
      steps: [IMAGE],
      choices: [`conflict ${id}`],
      text: expect.stringContaining("may not specify more than 1 handler type"),
    });
    const { diff } = (await plan(writes, 6, { force: [id] })).plan.steps[0]!;
    expect(diff).toMatch(/^\+ +httpGet:/m);
    expect(diff).toMatch(/^- +tcpSocket:/m);
  });

  it("keeps a volume that a later write has mounted", async () => {
    const volumes = { volumes: [{ name: "data", emptyDir: {} }] };
    const mounted = deployment("web", { image: "bad", volumeMounts: [{ name: "data", mountPath: "/d" }] }, volumes);
    expect(await plan([deployment("web", {}), deployment("web", { image: "bad" }, volumes), mounted], 6)).toMatchObject(
      {
        steps: [IMAGE],
        choices: ["conflict app/deployments.apps/web:spec.template.spec.volumes[name=data]"],
        text: expect.stringContaining(`together with the later change of ${CONTAINER}.volumeMounts[mountPath=/d]`),
      },
    );
  });

  it("keeps the labels of a template while its immutable selector stays", async () => {
    const other = {
      selector: { matchLabels: { app: "x" } },
      template: { metadata: { labels: { app: "x" } }, spec: { containers: [{ name: "web", image: "bad" }] } },
    };
    const replaced = [
      deployment("web", {}),
      remove("Deployment", "app/web"),
      put("Deployment", "app/web", { metadata: { uid: "new" }, spec: other }),
    ];
    expect(await plan(replaced, { after: 5 })).toMatchObject({
      steps: [IMAGE],
      choices: ["immutable app/deployments.apps/web:immutable"],
      text: expect.stringContaining("not reverted in spec.template.metadata.labels.app"),
    });
  });

  it("is judged by the definition as the plan leaves it", async () => {
    const definition = (maximum: number): Write => {
      const openAPIV3Schema = { properties: { spec: { properties: { size: { type: "integer", maximum } } } } };
      const versions = [{ name: "v1", served: true, schema: { openAPIV3Schema } }];
      return put("CustomResourceDefinition", "widgets.example.com", {
        spec: { group: "example.com", scope: "Namespaced", names: { plural: "widgets", kind: "Widget" }, versions },
      });
    };
    const widget = (size: number): Write => put("Widget", "app/w", { spec: { size } });
    const stricter = [definition(9), widget(9), widget(1), definition(5)];
    const id = "app/widgets.example.com/w:spec.size:breaking";
    expect(await plan(stricter, 7)).toMatchObject({ steps: [], choices: [`breaking ${id}`] });
    await expect(plan(stricter, 7, { force: ["app/widgets.example.com/w:*"] })).rejects.toThrow("no choice");
    expect((await plan(stricter, 7, { force: [id] })).steps).toEqual(["revert w spec.size"]);
    expect(await plan(stricter, { after: 6 })).toMatchObject({ steps: { length: 2 }, choices: [] });
  });

  it("is not an earlier value that only our rules refuse, because the cluster has stored it", async () => {
    const accepted = [deployment("web", { imagePullPolicy: "OfALaterRelease" }), deployment("web", {})];
    expect(await plan(accepted, 6)).toMatchObject({ steps: { length: 1 }, choices: [] });
  });
});

describe("what the change created", () => {
  const writes = [map("good"), deployment("web", uses("good")), map("bad"), deployment("web", uses("bad"))];
  const range = { after: 6, until: 8 };
  const deleteCreated = true;

  it("is deleted if only reverted objects and old replicas use it", async () => {
    const spec = { template: { spec: { containers: [uses("bad")] } } };
    const replicas = put("ReplicaSet", "app/web-1", { ...ownedBy("apps/v1", "Deployment", "web"), spec });
    const { steps, script } = await plan([...writes, replicas], range, { deleteCreated });
    expect(steps).toEqual([`revert web ${CONTAINER}.envFrom`, "delete bad"]);
    expect(script).toMatch(/^needs app configmaps\S*\/good && revert /m);
    expect(script).toMatch(/^unused .* && delete /m);
  });

  it("stays if a later workload uses it, unless that is chosen by its ID", async () => {
    const later = [...writes, deployment("mailer", uses("bad"))];
    expect(await plan(later, range, { deleteCreated })).toMatchObject({
      steps: [`revert web ${CONTAINER}.envFrom`],
      choices: ["conflict app/configmaps/bad"],
      text: expect.stringContaining("These still use it: deployments.apps/mailer in app."),
    });
    const { steps, script } = await plan(later, range, { force: ["app/configmaps/bad"] });
    expect([steps.at(-1), /^unused /m.test(script)]).toEqual(["delete bad", false]);
  });

  it("is an ordinary creation if its only user is deleted too", async () => {
    const created = [map("new"), deployment("web", uses("new"))];
    expect((await plan(created, { after: 4 })).choices.map((one) => one.split(" ")[0])).toEqual([
      "creation",
      "creation",
    ]);
    expect((await plan(created, { after: 4 }, { deleteCreated })).steps).toEqual(["delete web", "delete new"]);
  });

  it("stays while a reference that is held back needs it", async () => {
    const cleaned = [...writes, remove("ConfigMap", "app/good")];
    expect(await plan(cleaned, range, { deleteCreated })).toMatchObject({
      steps: [],
      choices: ["conflict app/configmaps/bad", "conflict app/configmaps/good"],
    });
    expect(await plan(cleaned, range, { deleteCreated, force: ["app/configmaps/good"] })).toMatchObject({
      steps: ["create good", `revert web ${CONTAINER}.envFrom`, "delete bad"],
    });
  });

  it("is not used by a label of the same name", async () => {
    const labeled = put("Widget", "app/w", { metadata: { labels: { service: "web" } } });
    expect((await plan([put("Service", "app/web"), labeled], 5, { deleteCreated })).steps).toEqual(["delete web"]);
  });

  it("is deleted with a note about the objects that could not be searched", async () => {
    const sealed: Write = [keyOf("Widget", "app/w"), "k8s:enc:aescbc:v1:key1:x"];
    expect((await plan([map("new"), sealed], 5, { deleteCreated })).text).toMatch(
      /Not checked for references.*\/w in app/,
    );
  });
});

describe("a reference", () => {
  it("keeps a key that the change added", async () => {
    const { steps, choices, text } = await plan([login("a"), login("a", "b", "c"), deployment("web", usesKey("b"))], 6);
    expect([steps, choices]).toEqual([["revert login data.c"], ["breaking app/secrets/login:data.b:breaking"]]);
    expect(text).toContain("It would lose the key b, but these still use it: deployments.apps/web in app.");
  });

  it("is not restored to a key that is gone, and no value is shown", async () => {
    const writes = [
      login("a", "b"),
      deployment("web", usesKey("a")),
      deployment("web", { ...usesKey("b"), image: "bad" }),
    ];
    const result = await plan([...writes, login("b")], 7);
    expect(result).toMatchObject({ steps: [IMAGE], text: expect.stringContaining("the key a of secrets/login") });
    expect(JSON.stringify(result.plan)).not.toContain(btoa("s3cret"));
  });

  it("makes one decision of an object that several deleted workloads need", async () => {
    const names = ["a", "b"];
    const writes = [
      map("m"),
      ...names.map((name) => deployment(name, uses("m"))),
      ...names.map((name) => remove("Deployment", `app/${name}`)),
      remove("ConfigMap", "app/m"),
    ];
    const range = { after: 7, until: 9 };
    expect(await plan(writes, range)).toMatchObject({ steps: [], choices: ["conflict app/configmaps/m"] });
    expect((await plan(writes, range, { force: ["app/configmaps/m"] })).steps).toEqual([
      "create m",
      "create a",
      "create b",
    ]);
  });
});

describe("what another object has taken", () => {
  const service = (name: string, nodePort: number, selector = "good"): Write =>
    put("Service", `app/${name}`, {
      spec: { type: "NodePort", selector: { app: selector }, ports: [{ port: 80, protocol: "TCP", nodePort }] },
    });
  const ingress = (name: string, host: string): Write => {
    const backend = { service: { name: "s", port: { number: 80 } } };
    return put("Ingress", `app/${name}`, {
      spec: { rules: [{ host, http: { paths: [{ path: "/", pathType: "Prefix", backend }] } }] },
    });
  };

  it("is not reverted if it is a node port", async () => {
    expect(await plan([service("a", 30001), service("a", 30002, "bad"), service("b", 30001)], 6)).toMatchObject({
      steps: ["revert a spec.selector.app"],
      text: expect.stringContaining("Its node port 30001 belongs to services/b in app by now."),
    });
  });

  it("is left out of a Service that is created again", async () => {
    const { steps, script, text } = await plan(
      [service("a", 30001), remove("Service", "app/a"), service("b", 30001)],
      6,
    );
    expect([steps, script.includes("30001")]).toEqual([["create a"], false]);
    expect(text).toContain("services/a in app gets another address");
  });

  it("is freed first, if the plan deletes that object", async () => {
    const writes = [service("a", 30001), remove("Service", "app/a"), service("b", 30001)];
    expect((await plan(writes, { after: 5 }, { deleteCreated: true })).steps).toEqual(["delete b", "create a"]);
  });

  it("is a decision if it is a route, unless the two shared it before", async () => {
    const [first, deletion, second] = [ingress("a", "shop"), remove("Ingress", "app/a"), ingress("b", "shop")];
    expect(await plan([first, deletion, second], 6)).toMatchObject({
      steps: [],
      choices: ["breaking app/ingresses.networking.k8s.io/a:breaking"],
    });
    expect((await plan([first, second, deletion], 7)).steps).toEqual(["create a"]);
  });

  it("is a decision if it is the kind of a definition, and its objects wait for it", async () => {
    const definition = (plural: string): Write =>
      put("CustomResourceDefinition", `${plural}.example.com`, {
        spec: {
          group: "example.com",
          scope: "Namespaced",
          names: { plural, kind: "Widget" },
          versions: [{ name: "v1", served: true }],
        },
      });
    const deletions = [remove("Widget", "app/w"), remove("CustomResourceDefinition", "widgets.example.com")];
    const writes = [definition("widgets"), put("Widget", "app/w"), ...deletions, definition("gadgets")];
    expect(await plan(writes, { after: 6, until: 8 })).toMatchObject({
      steps: [],
      text: expect.stringContaining("Its name Widget in the group example.com belongs to"),
    });
  });
});

describe("a Helm release", () => {
  const path = (version: number): string => `app/sh.helm.release.v1.web.v${version}`;
  const manifest = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}";
  const release = btoa(gzipSync(JSON.stringify({ manifest })).toString("base64"));
  const record = (version: number, status: string): Write =>
    put("Secret", path(version), { metadata: { labels: { status } }, data: { release } });
  const annotations = { "meta.helm.sh/release-name": "web", "meta.helm.sh/release-namespace": "app" };
  const object = (value: string): Write => put("ConfigMap", "app/a", { metadata: { annotations }, data: { value } });
  const installed = [object("1"), record(1, "superseded"), record(2, "deployed")];
  const uninstalling = [record(2, "uninstalling"), remove("ConfigMap", "app/a")];
  const purged = [...installed, ...uninstalling, remove("Secret", path(1)), remove("Secret", path(2))];
  const RECORDS = [1, 2].map((version) => `create sh.helm.release.v1.web.v${version}`);

  it("comes back as deployed", async () => {
    const { steps, script, text } = await plan(purged, { after: 7 });
    expect(steps).toEqual([...RECORDS, "create a"]);
    expect(script.match(/"status":"\w+"/g)).toEqual(['"status":"superseded"', '"status":"deployed"']);
    expect(text).not.toContain("rollback");
  });

  it.each([8, 10, 11])("comes back whole from revision %i, which is a write of a record", async (revision) => {
    expect((await plan(purged, revision)).steps).toEqual([...RECORDS, "create a"]);
  });

  it("is marked as deployed again if its history was kept", async () => {
    const { steps } = await plan([...installed, ...uninstalling, record(2, "uninstalled")], { after: 7 });
    expect(steps).toEqual(["revert sh.helm.release.v1.web.v2 metadata.labels.status", "create a"]);
  });

  it("stays uninstalled if only the history of an earlier uninstall was deleted", async () => {
    const kept = [...installed, ...uninstalling, record(2, "uninstalled")];
    const { script } = await plan([...kept, remove("Secret", path(1)), remove("Secret", path(2))], { after: 10 });
    expect(script.match(/"status":"\w+"/g)).toEqual(['"status":"superseded"', '"status":"uninstalled"']);
  });

  it("is a decision if only its objects are selected", async () => {
    const id = `app/secrets/${path(2).slice(4)}`;
    expect(await plan(purged, 9)).toMatchObject({ steps: ["create a"], choices: [`conflict ${id}`] });
    expect((await plan(purged, 9, { force: [id] })).steps).toEqual([...RECORDS, "create a"]);
  });

  it("gets no record of an earlier installation", async () => {
    expect(await plan([...purged, record(1, "deployed")], { after: 7, until: 11 })).toMatchObject({
      steps: ["create a"],
      text: expect.stringContaining("has been installed again"),
    });
  });

  it("loses its record if the undo deletes all that an install created", async () => {
    const install = [record(1, "pending-install"), object("1"), record(1, "deployed")];
    const options = { deleteCreated: true };
    expect((await plan(install, { after: 4 }, options)).steps).toEqual([
      "delete a",
      "delete sh.helm.release.v1.web.v1",
    ]);
    expect((await plan([...install, deployment("mailer", uses("a"))], { after: 4, until: 7 }, options)).steps).toEqual(
      [],
    );
  });

  it("is rolled back to the version that ran, and only if no later version would be lost", async () => {
    const upgrade = [record(3, "failed"), record(4, "pending-upgrade"), object("2"), record(4, "deployed")];
    expect((await plan([...installed, ...upgrade], 10)).text).toContain("run: helm rollback web 2 -n app");
    expect((await plan([...installed, ...upgrade, record(5, "deployed")], 10)).text).not.toContain("rollback");
  });
});
