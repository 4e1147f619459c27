/**
 * Checks that everything stored by the build of commit ecb14fef still opens. The README in the archive lists the
 * expected contents, in this order. `newest.e2e.test.ts` checks the library and the lab `kube`.
 */
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { parseAllDocuments } from "yaml";
import { Replay } from "../../core/contract/recording/replay.ts";
import { zonesOf } from "../../core/contract/zones/state.ts";
import { openRecordingFile } from "../../core/lab/index.ts";
import { clusterStatusOf } from "../../renderer/derive/cluster-status.ts";
import { directFaultsOf, statesOf } from "../../renderer/derive/zones.ts";
import { statusOf } from "../../renderer/views/control-plane/status.ts";
import { type Check, containing, expectFieldsOf, expectInLab, expectMetricsOf } from "./expectations.ts";
import { keysAt, segmentsOf } from "./recording.ts";
import { canUseSets, StoredSet } from "./stored-set.ts";

const SITES: readonly Check[] = [
  ["until etcdctl get /app/colour > /dev/null 2>&1; do sleep 0.5; done"],
  ["fault zone", "dc1\tm1 m2", "dc2\tm3"],
  ["fault list | cut -f1", "zone-latency:dc1+dc2", "zone-isolated:dc2"],
  ["fault list | grep -o '[0-9]* ms'", "40 ms"],
  [
    "etcdctl get /app/ --prefix --command-timeout=60s",
    "/app/after",
    "isolation",
    "/app/colour",
    "green",
    "/app/umlaut",
    "Grüße",
  ],
  ["etcdctl --endpoints $IP3:2379 get /app/after > /dev/null 2>&1 || echo fails", "fails"],
  ["fault undo zone-isolated:dc2 > /dev/null"],
  [
    "until etcdctl --endpoints $IP3:2379 get /app/after --print-value-only 2> /dev/null; do sleep 0.5; done",
    "isolation",
  ],
];

describe.skipIf(!canUseSets)("data stored by ecb14fef (Linux; npm run build)", { timeout: 600_000 }, () => {
  let set: StoredSet;
  beforeEach(() => void (set = new StoredSet(join(import.meta.dirname, "ecb14fef.tar.gz"))));
  afterEach(() => set.remove());

  it("the lab in two zones, with its faults and their undo", () => expectInLab(set, "sites", SITES));

  it("the recording: its control plane, events and keys at the end", async () => {
    const backend = await openRecordingFile(set.path("files/control-plane.qrec"));
    const { lab, note, from, to } = backend.recording.facts;
    expect([lab, note]).toEqual(["two-sites", "A rollout, a step of the controllers, and the isolation of dc2"]);
    expect(Math.floor((to - from) / 1000)).toBe(27);
    const replay = new Replay((await segmentsOf(backend)).at(-1)!);
    replay.moveTo(to);
    const { state } = replay;

    const cluster = clusterStatusOf(state);
    expect(cluster).toMatchObject({ serving: 2, members: 3, leader: { host: "m1", raft: { term: 2 } } });
    expect(directFaultsOf(state.faults).map(({ text }) => text)).toEqual(["zone dc2 is isolated from all other hosts"]);
    expect(zonesOf(state.members).map((zone) => ({ ...zone, marks: statesOf(zone, state.faults) }))).toEqual([
      { name: "dc1", hosts: ["m1", "m2"], marks: [] },
      { name: "dc2", hosts: ["m3"], marks: ["isolated"] },
    ]);
    for (const name of ["kube-controller-manager", "kube-scheduler"] as const) {
      expect(state.controlPlane!.leases).toEqual(containing({ name, holderAt: { host: "m2", name } }));
      expect(statusOf(state, cluster, { host: "m2", name }, to).leads).toBe(true);
    }
    expect(state.controlPlane!.connections).toContainEqual({
      from: { host: "m2", name: "kube-scheduler" },
      to: { host: "m2", name: "kube-apiserver" },
      watches: 5,
    });
    expect(statusOf(state, cluster, { host: "m3", name: "kube-apiserver" }, to).state).toBe("waiting for etcd");

    const held = "the controllers' watch events are held";
    expect(state.timeline.filter(({ text }) => text.includes(held))).toMatchObject([
      { text: held },
      { text: `fault removed: ${held}` },
    ]);
    expect(await keysAt(backend, to)).toContain("/registry/deployments/default/web");
  });

  it("the recording: its traffic", async () => {
    const marks = (await segmentsOf(await openRecordingFile(set.path("files/control-plane.qrec"))))
      .flatMap(({ frames }) => frames.flatMap(({ changes }) => changes))
      .flatMap((change) => (change.type === "traffic" ? change.marks : []));
    const count = (wanted: string): number => marks.filter(({ kind }) => kind === wanted).length;
    expect([marks.length, count("request"), count("event")]).toEqual([655, 359, 296]);
    expect(marks.filter(({ kind, revision }) => kind === "request" && revision === 301)).toMatchObject([
      {
        verb: "create",
        resource: "deployments",
        name: "web",
        path: [{ name: "client" }, { host: "m1", name: "kube-apiserver" }, { host: "m1", name: "etcd" }],
      },
    ]);
  });

  it("the drill with zones", async () => {
    expect(await set.output("drill lint --drills drills")).toBe("1 drill is valid\n");
    const shown = await set.output("drill show zoned-setting --drills drills --seed 3");
    expect(shown).toMatch(/`\/shop\/replicas`.* Set it to `9`/);
    expect(shown.match(/(?<=^\[ \] ).*/gm)).toEqual([
      "The shop has its replicas again",
      "Both zones have a voter",
      "The cluster is healthy",
    ]);
    // A wrong solution is "ok" only if it fails the checks that it declares.
    expect(set.text("files/drills/zoned-setting/wrong-1.sh")).toContain("cluster-health");
    const tested = await set.output("drill test --drills drills");
    expect(tested).toMatch(/reference, seed \d+: ok \(100 points\)/);
    expect(tested).toMatch(/wrong-1, seed \d+: ok /);
  });

  it("the saved lab", async () => {
    await set.output("lab open sites.qlab imported");
    await expectInLab(set, "imported", SITES);
  });

  it("the partial snapshot, which stays partial", async () => {
    expect(await set.json("salvage partial.db -o new.db --json")).toMatchObject({
      exact: false,
      revision: 287,
      keys: 201,
    });
  });

  it("the objects of the data directory at an earlier time", async () => {
    const exported = await set.output("backup extract etcd-copy.tar.gz -n shop configmaps --at 2027-01-04T05:32:39Z");
    expect(parseAllDocuments(exported).map((document): unknown => document.toJS())).toEqual([
      expect.objectContaining({ metadata: { name: "facts", namespace: "shop" }, data: { colour: "blue" } }),
      expect.objectContaining({ metadata: { name: "old", namespace: "shop" } }),
    ]);
    expect(exported).toMatch(/^#undo shop\/configmaps\/facts\/.*"size":null/m);
  });

  it("the history of a namespace, and its fields", async () => {
    const report = await set.json("backup history etcd-copy.tar.gz -n shop --json");
    expect(report).toMatchObject({
      reach: { from: { revision: 1 }, to: { revision: 287 } },
      entries: containing(
        { resource: "configmaps", name: "facts", change: "changed", revision: 266, manager: "kubectl-patch" },
        { resource: "configmaps", name: "old", change: "deleted", revision: 273 },
        {
          resource: "deployments.apps",
          name: "web",
          change: "created",
          revision: 184,
          cascade: containing({ resource: "replicasets.apps" }),
        },
      ),
    });
    expectFieldsOf(set, "history.json", report);
  });

  it("the history of an object, and its fields", async () => {
    const report = await set.json("backup history etcd-copy.tar.gz -n shop configmaps facts --json");
    const diff: unknown = expect.stringMatching(/^- +colour: blue\n\+ +colour: green\n\+ +size: /m);
    expect(report).toMatchObject({ entries: [{ revision: 189 }, { revision: 266, diff }] });
    expectFieldsOf(set, "history-object.json", report);
  });

  it("the check of a directory of backups, its fields and its metrics", async () => {
    const report = await set.json("backup check backups --max-age 36500d --json --metrics-file nightly.prom");
    expect(report).toMatchObject({
      restores: true,
      newest: "backups/second.db.gz",
      backups: [
        { name: "second.db.gz", revision: 284, result: "restores" },
        { name: "first.db.gz", revision: 250, result: "restores" },
      ],
      skipped: ["SHA256SUMS"],
    });
    expectFieldsOf(set, "check-directory.json", report);
    expectMetricsOf(set, "nightly.prom", "files/nightly.prom");
    const samples = [
      'check_success{check="nightly"} 1',
      'restorable{check="nightly"} 1',
      'newest_revision{check="nightly"} 284',
      'newest_objects{check="nightly"} 175',
      'newest_timestamp_seconds{check="nightly"} 1799040774',
      'files{check="nightly",result="restores"} 2',
    ];
    for (const sample of samples) expect(set.text("files/nightly.prom")).toContain(`\nquorum_lab_backup_${sample}\n`);
  });

  it("the check of the partial snapshot, and its fields", async () => {
    const report = await set.json("backup check partial.db --json");
    const evidence: unknown = expect.arrayContaining([expect.stringContaining("187 to 189, 264 to 269")]);
    expect(report).toMatchObject({
      restores: true,
      findings: containing({ rule: "partial", status: "warning", evidence }),
    });
    expectFieldsOf(set, "check-partial.json", report);
  });
});
