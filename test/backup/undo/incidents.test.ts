/** Incidents in a real cluster, repaired with exactly the commands that `history`, `undo` and `extract` print. */
import { existsSync, mkdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { quote } from "../../../core/base/text/shell-quote.ts";
import type { RunResult } from "../../peers/harness/run.ts";
import { hasRealCluster, needsRealCluster, PATIENCE } from "../real-cluster.ts";
import { commandsUnder, UndoCluster } from "./cluster.ts";
import { claimSpec } from "./twins.ts";

const HELM = process.env["PEER_HELM3"];

let cluster: UndoCluster;
let count = 0;

/** A new namespace. `k` is kubectl in that namespace. */
async function incident() {
  const ns = `incident-${++count}`;
  const sh = async (script: string) => (await cluster.shell(`k() { kubectl -n ${ns} "$@"; }\n${script}`)).stdout;
  await sh(`kubectl create namespace ${ns}`);
  const get = (object: string, path: string) =>
    sh(`k get ${object} --ignore-not-found -o jsonpath=${quote(`{${path}}`)}`);
  const apply = (object: object, verb = "apply") => sh(`k ${verb} -f - <<'END'\n${JSON.stringify(object)}\nEND`);
  /** @returns the option that selects what the script wrote */
  const mistake = async (script: string | (() => Promise<unknown>)) => {
    const first = (await cluster.revision()) + 1;
    await (typeof script === "string" ? sh(script) : script());
    return `--change ${first}..${await cluster.revision()}`;
  };
  const undo = async (args: string) => {
    await cluster.copy();
    return cluster.backup("undo", args);
  };
  const extract = async (args: string) => {
    await cluster.copy();
    return cluster.backup("extract", `${args} > export.yaml`);
  };
  /** The nth command of that kind that `history` prints. */
  const suggested = async (kind: string, args: string, nth = 0) => {
    await cluster.copy();
    const { stdout } = await cluster.backup("history", `-n ${ns} ${args}`);
    const command = stdout.match(new RegExp(`^ +quorum-lab backup ${kind} .*`, "gm"))!.at(nth)!;
    return cluster.sh(`bash -c ${quote(command)}`);
  };
  return { ns, sh, get, apply, mistake, undo, extract, suggested };
}

const follow = (printed: RunResult, heading = "To apply it"): Promise<RunResult> => {
  expect(commandsUnder(heading, printed), printed.stdout + printed.stderr).not.toBe("");
  return cluster.sh(`set -e\n${commandsUnder(heading, printed)}`);
};
const succeeds = async (printed: RunResult, heading?: string): Promise<string> => {
  const { code, stdout, stderr } = await follow(printed, heading);
  expect(code, stdout + stderr).toBe(0);
  return stdout;
};
const forceOf = ({ stdout }: RunResult): string => /add: (--force.*)/.exec(stdout)![1]!;

const deployment = (image: string, app = "web") => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "web" },
  spec: {
    selector: { matchLabels: { app } },
    template: { metadata: { labels: { app } }, spec: { containers: [{ name: "web", image }] } },
  },
});

function customResources({ ns, sh, apply }: Awaited<ReturnType<typeof incident>>) {
  const type = `dbs.${ns}.example.com`;
  const define = async (properties: object) => {
    const schema = { openAPIV3Schema: { type: "object", properties: { spec: { type: "object", properties } } } };
    const names = { plural: "dbs", singular: "db", kind: "Db" };
    const versions = [{ name: "v1", served: true, storage: true, schema }];
    const spec = { group: `${ns}.example.com`, scope: "Namespaced", names, versions };
    await apply({
      apiVersion: "apiextensions.k8s.io/v1",
      kind: "CustomResourceDefinition",
      metadata: { name: type },
      spec,
    });
  };
  const put = (name: string, spec: object) =>
    vi.waitFor(async () => {
      await apply({ apiVersion: `${ns}.example.com/v1`, kind: "Db", metadata: { name }, spec });
      expect(JSON.parse(await sh(`k get ${type} ${name} -o jsonpath='{.spec}'`))).toEqual(spec);
    }, PATIENCE);
  return { type, define, put };
}

/** The controller manager deletes the directory of a released volume with the reclaim policy Delete. */
async function volume({ ns, sh, apply }: Awaited<ReturnType<typeof incident>>, policy: string) {
  const path = join(cluster.directory, ns);
  mkdirSync(path);
  writeFileSync(join(path, "data"), "orders");
  const annotations = { "pv.kubernetes.io/provisioned-by": "kubernetes.io/host-path" };
  const spec = {
    capacity: { storage: "1Gi" },
    accessModes: ["ReadWriteOnce"],
    persistentVolumeReclaimPolicy: policy,
    hostPath: { path },
  };
  await apply({ apiVersion: "v1", kind: "PersistentVolume", metadata: { name: ns, annotations }, spec }, "create");
  const bound = (name: string) => sh(`k wait --for=jsonpath='{.status.phase}'=Bound pvc/${name} --timeout=2m`);
  const claim = async (name: string) => {
    await apply(
      { apiVersion: "v1", kind: "PersistentVolumeClaim", metadata: { name }, spec: { ...claimSpec, volumeName: ns } },
      "create",
    );
    await bound(name);
  };
  const setPolicy = (name: string) =>
    sh(`kubectl patch pv ${ns} -p '{"spec":{"persistentVolumeReclaimPolicy":"${name}"}}'`);
  const moveTo = async (name: string) => {
    await setPolicy("Retain");
    await sh(`k delete pvc old --ignore-not-found; kubectl patch pv ${ns} -p '{"spec":{"claimRef":null}}'`);
    await claim(name);
    await setPolicy("Delete");
  };
  await claim("old");
  return { bound, setPolicy, moveTo, hasData: () => existsSync(join(path, "data")) };
}

describe.skipIf(!hasRealCluster)(`in a real cluster (${needsRealCluster})`, { timeout: 300_000 }, () => {
  beforeAll(() => (cluster = new UndoCluster()).start(), 300_000);
  afterAll(() => cluster?.close());

  describe("the commands of extract", () => {
    it.for([
      ["before the copy", ""],
      ["after the copy", ""],
      ["after the copy", "pv,pvc"],
    ])("leave a volume with the claim that got it %s (%s)", async ([when, types]) => {
      const shop = await incident();
      const { moveTo, hasData } = await volume(shop, "Delete");
      const moment = await cluster.revision();
      if (when === "before the copy") await moveTo("new");
      const exported = await shop.extract(`--revision ${moment} -n ${shop.ns} ${types && `pv/${shop.ns} pvc/old`}`);
      if (when === "after the copy") await moveTo("new");
      else expect(exported.stderr).toContain("bound to another claim by now");
      const version = await shop.get(`pv ${shop.ns}`, ".metadata.resourceVersion");
      await succeeds(exported);
      expect(await shop.get(`pv ${shop.ns}`, ".metadata.resourceVersion")).toBe(version);
      expect([await shop.get(`pv ${shop.ns}`, ".spec.claimRef.name"), hasData()]).toEqual(["new", true]);
    });

    it("take a selected volume back while it has the same claim", async () => {
      const shop = await incident();
      await volume(shop, "Retain");
      await shop.sh(`kubectl label pv ${shop.ns} tier=gold`);
      const moment = await cluster.revision();
      await shop.sh(`kubectl label pv ${shop.ns} tier=lead --overwrite`);
      await succeeds(await shop.extract(`--revision ${moment} pv ${shop.ns}`));
      expect(await shop.get(`pv ${shop.ns}`, ".metadata.labels.tier}/{.status.phase")).toBe("gold/Bound");
    });

    it("do not roll back a definition that changed after the copy", async () => {
      const shop = await incident();
      const { type, define, put } = customResources(shop);
      await define({ size: { type: "integer" } });
      await put("a", { size: 1 });
      await put("a", { size: 0 });
      const exported = await shop.suggested("extract", `${type} a`);
      await define({ size: { type: "integer" }, backup: { type: "string" } });
      await put("b", { backup: "nightly" });
      await succeeds(exported);
      expect([
        await shop.get(`${type} a`, ".spec.size"),
        await shop.get(`crd ${type}`, ".metadata.generation"),
      ]).toEqual(["1", "2"]);
    });

    it("leave the replicas alone at the team's next apply", async () => {
      const shop = await incident();
      await shop.apply(deployment("web:1"));
      await shop.sh("k scale deployment web --replicas 4");
      const moment = await cluster.revision();
      await shop.apply(deployment("web:bad"));
      await succeeds(await shop.extract(`--revision ${moment} -n ${shop.ns} deployments.apps web`));
      await shop.apply(deployment("web:2"));
      expect(await shop.get("deployment web", ".spec.replicas")).toBe("4");
    });

    it("of 0.5.0 are made harmless by the command in the changelog", async () => {
      const shop = await incident();
      const manifest = deployment("web:1");
      await shop.apply({ ...manifest, spec: { ...manifest.spec, replicas: 4 } });
      await shop.apply(manifest, "apply set-last-applied");
      await shop.apply(manifest);
      expect(await shop.get("deployment web", ".spec.replicas")).toBe("4");
    });

    it.for(["extract", "undo"])("and of undo bring back the objects of a deleted definition: %s", async (kind) => {
      const shop = await incident();
      const { type, define, put } = customResources(shop);
      await define({ size: { type: "integer" } });
      for (const name of ["a", "b"]) await put(name, { size: 1 });
      await shop.sh(`kubectl delete crd ${type}`);
      await succeeds(await shop.suggested(kind, `crd ${type}`, -1));
      expect(await shop.get(type, ".items[*].spec.size")).toBe("1 1");
    });

    it.skipIf(!HELM)(
      "suggest a rollback that Helm makes, if the release has been upgraded since (PEER_HELM3)",
      async () => {
        const shop = await incident();
        const helm = `${quote(HELM!)} -n ${shop.ns}`;
        mkdirSync(join(cluster.directory, "web/templates"), { recursive: true });
        const files = {
          "Chart.yaml": "{apiVersion: v2, name: web, version: 1.0.0}",
          "templates/a.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: v{{ .Values.v }} }}",
        };
        for (const [name, text] of Object.entries(files)) writeFileSync(join(cluster.directory, "web", name), text);
        await shop.sh(`${helm} install web ./web --set v=1`);
        const moment = await cluster.revision();
        const upgrade = await shop.mistake(`${helm} upgrade web ./web --set v=2`);
        const { stderr } = await shop.extract(`--revision ${moment} -n ${shop.ns} --helm-release web`);
        expect(stderr).toMatch(/do not delete them: .*configmaps\/v2/);
        const plan = await shop.undo(`${upgrade} -n ${shop.ns}`);
        expect(plan.stderr).toContain(`Helm manages objects of this plan (release web in ${shop.ns})`);
        expect(plan.stdout).toContain("only Helm should change");
        await shop.sh(/helm rollback .*/.exec(stderr)![0].replace("helm", quote(HELM!)));
        expect([await shop.get("cm v1", ".metadata.name"), await shop.get("cm v2", ".metadata.name")]).toEqual([
          "v1",
          "",
        ]);
      },
    );
  });

  describe("the script of undo", () => {
    it("keeps a rotated password, which extract says it would revert, and can be tried, repeated and taken back", async () => {
      const shop = await incident();
      await shop.sh(`k create secret generic login --from-literal host=db.prod --from-literal password=leaked
        k patch secret login -p '{"stringData":{"host":"db.test"}}'
        k patch secret login --field-manager rotation -p '{"stringData":{"password":"rotated"}}'`);
      const later = await shop.get("secret login", ".metadata.resourceVersion");
      const values = async () => (await shop.get("secret login", ".data.host} {.data.password")).split(" ").map(atob);
      expect((await shop.suggested("extract", "secret login")).stderr).toMatch(
        new RegExp(`reverts the later change at revision ${later} \\(.*by rotation\\): data.password of secrets/login`),
      );
      const plan = await shop.suggested("undo", "secret login");
      for (const value of ["db.prod", "db.test", "leaked", "rotated"])
        for (const form of [value, btoa(value)]) expect(plan.stdout + plan.stderr).not.toContain(form);
      expect(statSync(join(cluster.directory, /Wrote (\S+),/.exec(plan.stderr)![1]!)).mode & 0o777).toBe(0o600);
      expect(await succeeds(plan, "To try it")).toContain("would be reverted");
      expect(await values()).toEqual(["db.test", "rotated"]);
      await succeeds(plan);
      expect(await succeeds(plan)).toContain("already reverted");
      expect(await values()).toEqual(["db.prod", "rotated"]);
      await succeeds(plan, "To take the undo back");
      expect(await values()).toEqual(["db.test", "rotated"]);
    });

    it("refuses to overwrite a value from after the copy, also in a field that it would add, and does its other steps", async () => {
      const shop = await incident();
      await shop.sh("for n in a b c; do k create configmap $n --from-literal x=1 --from-literal y=1; done");
      const change = await shop.mistake(
        `k patch cm a -p '{"data":{"x":"2"}}'; k patch cm b c -p '{"data":{"x":null}}'`,
      );
      const plan = await shop.undo(`${change} -n ${shop.ns}`);
      await shop.sh(`k patch cm a b -p '{"data":{"x":"newer"}}'`);
      const { code, stderr } = await follow(plan);
      expect([code, stderr.match(/NOT DONE: it has changed since the copy/g)?.length]).toEqual([1, 2]);
      expect(await shop.get("cm a b c", ".items[*].data.x")).toBe("newer newer 1");
    });

    it("reverts a cordon and taints, and keeps a later taint and that of the node controller", async () => {
      const shop = await incident();
      await shop.apply({ apiVersion: "v1", kind: "Node", metadata: { name: "n1" } }, "create");
      await shop.sh("k taint node n1 gpu=1:NoSchedule");
      const change = await shop.mistake("k cordon n1; k taint node n1 gpu-; k taint node n1 oops=1:NoExecute");
      await shop.sh("k taint node n1 good=1:PreferNoSchedule");
      await succeeds(await shop.undo(`${change} node n1`));
      const keys = (await shop.get("node n1", ".spec.unschedulable}{.spec.taints[*].key")).split(" ");
      expect(keys.sort()).toEqual(["good", "gpu", "node.kubernetes.io/not-ready"]);
      await shop.sh("k delete node n1");
    });

    it("gives a Service its addresses back, unless another Service has them by now", async () => {
      const shop = await incident();
      await shop.sh("for n in a b; do k create service nodeport $n --tcp 80; done");
      const addresses = (name: string) => shop.get(`service ${name}`, ".spec.clusterIP} {.spec.ports[0].nodePort");
      const [a, b] = [await addresses("a"), await addresses("b")];
      const plan = await shop.undo(`${await shop.mistake("k delete service a b")} -n ${shop.ns}`);
      await shop.sh(`k create service nodeport c --tcp 80 --node-port ${b.split(" ")[1]}`);
      expect(await succeeds(plan)).toMatch(/services\/a .*: created\nservices\/b .*: created with new addresses/);
      expect(await succeeds(plan)).not.toContain("created");
      expect(await addresses("a")).toBe(a);
    });

    it("saves a dependent that the garbage collector has not reached, and gives it to the new owner", async () => {
      const shop = await incident();
      await shop.apply({
        apiVersion: "v1",
        kind: "ConfigMap",
        metadata: { name: "owner", finalizers: ["example.com/hold"] },
      });
      const ownerReferences = [
        { apiVersion: "v1", kind: "ConfigMap", name: "owner", uid: await shop.get("cm owner", ".metadata.uid") },
      ];
      await shop.apply({ apiVersion: "v1", kind: "Secret", metadata: { name: "owned", ownerReferences } });
      const uid = await shop.get("secret owned", ".metadata.uid");
      const plan = await shop.undo(`${await shop.mistake("k delete cm owner --wait=false")} -n ${shop.ns} cm owner`);
      expect((await follow(plan)).stderr).toContain("its deletion has not finished");
      expect(await shop.get("secret owned", ".metadata.ownerReferences")).toBe("");
      await shop.sh(`k patch cm owner --type merge -p '{"metadata":{"finalizers":null}}'`);
      await succeeds(plan);
      const owner = await shop.get("cm owner", ".metadata.uid");
      expect(await shop.get("secret owned", ".metadata.uid} {.metadata.ownerReferences[0].uid")).toBe(
        `${uid} ${owner}`,
      );
    });

    it("refuses another cluster", async () => {
      const shop = await incident();
      await shop.sh("k create configmap a");
      const plan = await shop.undo(`${await shop.mistake("k delete configmap a")} -n ${shop.ns} -o other.sh`);
      const uid = await shop.get("namespace kube-system", ".metadata.uid");
      await shop.sh(`sed -i s/${uid}/of-another-cluster/ other.sh`);
      expect((await follow(plan)).stderr).toContain("does not point to the cluster of the copy");
      expect(await shop.get("configmap a", ".metadata.name")).toBe("");
    });

    it("replaces an object with an immutable field only on request, and says what goes with it", async () => {
      const shop = await incident();
      await shop.apply(deployment("web:1"));
      await shop.sh("k create rolebinding team --clusterrole view --user alice");
      const moment = await cluster.revision();
      const change = await shop.mistake(async () => {
        await shop.sh(
          "k delete rolebinding/team deployment/web; k create rolebinding team --clusterrole admin --user alice",
        );
        await shop.apply(deployment("web:1", "other"));
        await vi.waitUntil(async () => (await shop.get("rs -l app=other", ".items[*].kind")) !== "", PATIENCE);
      });
      expect((await shop.extract(`--revision ${moment} -n ${shop.ns} rolebinding team`)).stderr).toMatch(
        /immutable: rolebindings.*roleRef.*deleted first/,
      );
      const offer = await shop.undo(`${change} -n ${shop.ns}`);
      expect(offer.stdout).toMatch(/Immutable, left alone: deployments.*\n.*deletes these with it: replicasets/);
      const plan = await shop.undo(`${change} -n ${shop.ns} ${offer.stdout.match(/--force.*/g)!.join(" ")}`);
      const state = async () => [
        await shop.get("rolebinding team", ".roleRef.name"),
        await shop.get("deployment web", ".spec.selector.matchLabels.app"),
      ];
      await succeeds(plan, "To try it");
      expect(await state()).toEqual(["admin", "other"]);
      for (let run = 0; run < 2; run++) await succeeds(plan);
      expect(await state()).toEqual(["view", "web"]);
      await succeeds(plan, "To take the undo back");
      expect(await state()).toEqual(["admin", "other"]);
    });

    it("deletes a created object only on request and only if it is unchanged, and can create it again", async () => {
      const shop = await incident();
      const change = `${await shop.mistake("for n in a b; do k create configmap $n --from-literal x=1; done")} -n ${shop.ns} cm a b`;
      expect((await shop.undo(change)).stderr).toContain("Nothing to apply");
      const plan = await shop.undo(`${change} --delete-created`);
      await succeeds(plan, "To try it");
      await shop.sh(`k patch cm b -p '{"data":{"y":"newer"}}'`);
      expect((await follow(plan)).stderr).toMatch(/configmaps\/b .*has changed since the copy/);
      expect(await shop.get("cm a b", ".items[*].metadata.name")).toBe("b");
      await follow(plan, "To take the undo back");
      expect(await shop.get("cm a b", ".items[*].data")).toBe('{"x":"1"} {"x":"1","y":"newer"}');
    });

    it("waits for a deletion to finish, and then restores a namespace with its volume and its default account", async () => {
      const shop = await incident();
      const { bound, hasData } = await volume(shop, "Retain");
      await vi.waitFor(() => shop.sh(`k patch sa default -p '{"imagePullSecrets":[{"name":"registry"}]}'`), PATIENCE);
      await shop.apply({
        apiVersion: "v1",
        kind: "ConfigMap",
        metadata: { name: "held", finalizers: ["example.com/hold"] },
      });
      const plan = await shop.undo(
        `${await shop.mistake(`kubectl delete namespace ${shop.ns} --wait=false`)} -n ${shop.ns}`,
      );
      expect((await follow(plan)).stderr).toContain("its deletion has not finished");
      await shop.sh(
        `k patch cm held --type merge -p '{"metadata":{"finalizers":null}}'; kubectl wait --for=delete namespace/${shop.ns} --timeout=2m`,
      );
      expect(await succeeds(plan, "To try it")).toContain("not checked, because its namespace");
      await succeeds(plan);
      await bound("old");
      expect([
        await shop.get("sa default", ".imagePullSecrets[0].name"),
        await shop.get("cm held", ".kind"),
        hasData(),
      ]).toEqual(["registry", "ConfigMap", true]);
    });

    it.for(["before", "after"])(
      "does not give the reclaim policy Delete back to a volume that was released %s the copy",
      async (when) => {
        const shop = await incident();
        const { setPolicy, hasData } = await volume(shop, "Delete");
        const change = `${await shop.mistake(() => setPolicy("Retain"))} pv ${shop.ns}`;
        const release = () =>
          shop.sh(
            `k delete pvc old; kubectl wait --for=jsonpath='{.status.phase}'=Released pv/${shop.ns} --timeout=2m`,
          );
        if (when === "before") await release();
        const plan = await shop.undo(change);
        if (when === "after") await release();
        if (when === "before")
          expect([plan.stdout, commandsUnder("To apply it", plan)], plan.stdout).toEqual([
            expect.stringContaining("delete it with its data"),
            "",
          ]);
        else expect((await follow(plan)).stderr).toContain("has changed since the copy");
        expect([await shop.get(`pv ${shop.ns}`, ".spec.persistentVolumeReclaimPolicy"), hasData()]).toEqual([
          "Retain",
          true,
        ]);
      },
    );

    it("reverts a conflict on request, in an object whose name is a command with a line break", async () => {
      const shop = await incident();
      const name = "x\n$(touch injected) `touch injected` 'y";
      const role = (verb: string) => ({
        apiVersion: "rbac.authorization.k8s.io/v1",
        kind: "Role",
        metadata: { name, annotations: { [verb]: name } },
        rules: [{ apiGroups: [""], resources: ["pods"], verbs: [verb] }],
      });
      for (const verb of ["get", "delete", "watch"]) await shop.apply(role(verb));
      const offer = await shop.suggested("undo", "roles --diff");
      expect(offer.stdout).toMatch(/before the change: .*"get".*\n.*after the change: .*"delete".*\n.*now: .*"watch"/);
      expect((await shop.suggested("extract", "roles --diff")).stderr).toContain("Exported 1 object");
      const [, revision] = /revision (\d+)/.exec(offer.stdout)!;
      const force = offer.stdout.match(/--force.*rules.*/)![0];
      const undo = `quorum-lab backup undo etcd-copy --encryption-config encryption.json --change ${revision} ${force}`;
      await succeeds(await cluster.sh(`bash -c ${quote(undo)}`));
      expect(await shop.get("roles", ".items[0].rules[0].verbs")).toBe('["get"]');
      expect(existsSync(join(cluster.directory, "injected"))).toBe(false);
    });

    it("removes a field from a definition only on request, because its objects would lose it", async () => {
      const shop = await incident();
      const { type, define, put } = customResources(shop);
      await define({ size: { type: "integer" } });
      const change = `${await shop.mistake(() => define({ size: { type: "integer" }, backup: { type: "string" } }))} crd ${type}`;
      await put("b", { backup: "nightly" });
      const offer = await shop.undo(change);
      expect([offer.stdout, commandsUnder("To apply it", offer)]).toEqual([
        expect.stringContaining(`These have it: ${type}/b`),
        "",
      ]);
      await succeeds(await shop.undo(`${change} ${forceOf(offer)}`));
      await vi.waitFor(async () => expect(await shop.get(`${type} b`, ".spec.backup")).toBe(""), PATIENCE);
    });
  });
});
