/**
 * Checks that everything stored by the build of commit e1f7677b still opens. The README in the archive lists the
 * expected contents, in this order.
 */
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { RECORDING_START } from "../../core/contract/replay-file/template.ts";
import { Replay } from "../../core/contract/recording/replay.ts";
import { openRecordingFile } from "../../core/lab/index.ts";
import { clusterStatusOf } from "../../renderer/derive/cluster-status.ts";
import { statusMessageOf } from "../../renderer/derive/headline.ts";
import { storyText } from "../../renderer/text/story.ts";
import { podsOf } from "../../renderer/views/control-plane/pods.ts";
import {
  type Check,
  classLessonOf,
  containing,
  expectColumnsOf,
  expectFieldsOf,
  expectInLab,
  expectMetricsOf,
} from "./expectations.ts";
import { segmentsOf } from "./recording.ts";
import { canUseSets, StoredSet } from "./stored-set.ts";

const COLOR = "kubectl -n shop get configmap facts -o jsonpath='{.data.colour}'; echo";
/** The load balancer resets the connections that it sends to an API server that is still starting. */
const WAIT: Check = [
  "for host in m1 m2 m3 m4; do until kubectl -s https://$host:6443 get namespace shop > /dev/null 2>&1; do sleep 0.5; done; done",
];

const WORKERS: readonly Check[] = [
  WAIT,
  [
    "kubectl -n shop get pods -o custom-columns=:.metadata.name,:.spec.nodeName --no-headers | sed 's/.*-//; s/  */ /'",
    "74m89 m4",
    "ft9qr m5",
    "sxfpc m4",
    "xcjhw m5",
  ],
  ["fault list | cut -f1", "off:m5"],
  // Whether m5 is still listed as Ready depends on how long the lab took to open.
  [
    "kubectl get nodes --no-headers | awk '{ print $1, $3, $5 }'",
    ...["m1", "m2", "m3"].map((node) => `${node} control-plane v1.36.7`),
    ...["m4", "m5"].map((node) => `${node} <none> v1.36.7`),
  ],
  ["kubectl config view -o jsonpath='{.clusters[0].cluster.server}'; echo", "https://m4:6443"],
  [COLOR, "green"],
  ["kubectl -n shop get secret pass -o jsonpath='{.data.word}' | base64 -d; echo", "correct-horse"],
  ["fault undo off:m5 > /dev/null"],
  ["kubectl wait --for=condition=Ready node/m5 --timeout=300s", "node/m5 condition met"],
  ["until kubectl -n shop get deployment web --no-headers | grep -o 4/4; do sleep 0.5; done", "4/4"],
  [
    "for host in m1 m2 m3 m4 m5; do ssh $host grep -c BEGIN.CERT /var/lib/kubelet/pki/kubelet-client-current.pem; done",
    ...Array<string>(5).fill("1"),
  ],
];

const CLASS = {
  name: "kube-301",
  title: "Übung 301",
  problem: "",
  lessons: [{ name: "kube-301-lesson" }],
  drills: [{ name: "kube-301-drill" }],
  exam: "0000T-KMGJ7",
};

describe.skipIf(!canUseSets)("data stored by e1f7677b (Linux; npm run build)", { timeout: 600_000 }, () => {
  let set: StoredSet;
  beforeEach(() => void (set = new StoredSet(join(import.meta.dirname, "e1f7677b.tar.gz"))));
  afterEach(() => set.remove());

  it("the library, and the lab with workers", async () => {
    expect(await set.json("lab list --json")).toMatchObject([{ id: "workers", problem: "" }]);
    await expectInLab(set, "workers", WORKERS);
  });

  it("the class, with its drill", async () => {
    expect(await set.json("class list --json")).toMatchObject([CLASS]);
    expect(await set.output("drill show kube-301-drill --seed 3")).toContain("Set `/shop/replicas` to `9`");
    await set.output("drill run kube-301-drill --seed 3 --solution reference");
  });

  it("the class's lesson, and the learner's place in it", () => {
    const { lesson, place } = classLessonOf(set, "kube-301-lesson");
    expect(lesson).toMatchObject({
      title: "Pods on a worker",
      needs: { shape: { workers: 1 } },
      steps: [{}, { title: "Copy a ConfigMap", display: { actual: "/registry/configmaps/default/actual" } }],
    });
    expect(place).toEqual({ page: 1, answers: [[], []], leader: "m1" });
  });

  it("the learner's record", async () => {
    expect(await set.json("drill progress --json")).toMatchObject({
      learner: "Zoë Müller",
      id: "4dfc3133-8f58-4378-93b0-b90121790bb9",
      attempts: [
        { drill: "kube-301-drill", seed: 3, passed: true, points: 100 },
        {
          drill: "first-key",
          seed: 2,
          passed: false,
          points: 0,
          failed: ["put", "answer", "deleted"].map((id) => ({ id })),
        },
      ],
    });
  });

  it("the recording: its status, pods and story at the end", async () => {
    const backend = await openRecordingFile(set.path("files/workers.qrec"));
    const { lab, note, from, to } = backend.recording.facts;
    expect([lab, note]).toEqual(["workers", "A Deployment on two workers, and the loss of m5"]);
    expect(Math.round((to - from) / 1000)).toBe(31);
    const replay = new Replay((await segmentsOf(backend)).at(-1)!);
    replay.moveTo(to);
    const { state } = replay;
    const { leases, stored, running, story } = state.controlPlane!;

    expect(statusMessageOf(state, true, "", to, to)).toMatchObject({
      first: "2 pods on m5 are gone. 2 of 4 pods running.",
      rest: expect.stringMatching(/^Host m5 is down\./) as string,
    });
    expect(clusterStatusOf(state)).toMatchObject({ serving: 3, members: 3, leader: { host: "m1", raft: { term: 2 } } });
    for (const name of ["kube-controller-manager", "kube-scheduler"])
      expect(leases).toEqual(containing({ name, holderAt: { host: "m2", name } }));
    const pods = podsOf({ stored: stored!, running: running! });
    expect(pods.map((pod) => `${pod.name.slice(-5)} ${pod.host} ${pod.state}`).sort()).toEqual([
      "74m89 m4 running",
      "ft9qr m5 missing",
      "sxfpc m4 running",
      "xcjhw m5 missing",
    ]);
    expect(story!.steps.map((step) => storyText.step(step, story!.command).join(" "))).toEqual([
      "kubectl creates Deployment web.",
      "The controller manager creates ReplicaSet web-fhcfggcchb.",
      "The controller manager creates 4 pods.",
      "The scheduler places 4 pods on m4 and m5.",
      "The kubelet on m4 starts 2 pods.",
      "The kubelet on m5 starts 2 pods.",
    ]);
  });

  it("the recording as a replay, without the typed Secret", async () => {
    await set.output("replay workers.qrec -o new.html");
    const embedded = /^[\w+/=]+/.exec(set.text("files/new.html").split(RECORDING_START).at(-1)!)![0];
    const recorded = gunzipSync(Buffer.from(embedded, "base64")).toString();
    expect(recorded).toContain("word=*************");
    expect(recorded).not.toContain("correct-horse");
  });

  it("the backup that the metrics file remembers", async () => {
    const { code, stdout, stderr } = await set.run("backup check wiped --metrics-file nightly.prom --json".split(" "));
    expect([code, stderr]).toEqual([1, ""]);
    expect(JSON.parse(stdout)).toMatchObject({ findings: containing({ rule: "cluster", status: "error" }) });
    expect(stdout).toContain("second.db.gz");
    expect(stdout).not.toMatch(/is damaged|newer version/);
  });

  it("the saved lab", async () => {
    await set.output("lab open workers.qlab imported");
    await expectInLab(set, "imported", WORKERS);
  });

  it("the class file, and the teacher's own files", async () => {
    expect(await set.classesAfterAdding("kube-301.qclass")).toMatchObject([CLASS]);
    await set.output("class pack kube-301 again.qclass");
    expect(await set.classesAfterAdding("again.qclass")).toMatchObject([CLASS]);
  });

  it("the exported results", async () => {
    await set.output("drill overview results.json --report new.csv");
    expectColumnsOf(set, "overview.csv", "files/new.csv");
  });

  it("the script of an undo, and its take-back", async () => {
    copyFileSync(set.path("files/undo-487.sh"), set.path("data/quorum-lab/labs/workers/hosts/m1/root/undo-487.sh"));
    await expectInLab(set, "workers", [
      WAIT,
      [`sh undo-487.sh > /dev/null; ${COLOR}`, "blue"],
      [`sh undo-487.sh --take-back > /dev/null; ${COLOR}`, "green"],
    ]);
  });

  it("the check of the backups with their PKI, its fields and its metrics", async () => {
    const line = "backup check backups --pki kubernetes.tar.gz --max-age 36500d --metrics-file nightly.prom --json";
    // The example is of a second check, which has the older backup's result from the cache.
    await set.output(line);
    const report = await set.json(line);
    const belonging = ["ca.crt", "ca.key", "front-proxy-ca.crt", "front-proxy-ca.key"];
    expect(report).toMatchObject({
      newest: "backups/second.db.gz",
      usable: true,
      requirements: [{ result: "yes" }, { result: "yes" }, { result: "yes" }],
      pki: {
        files: containing(...belonging.map((name) => ({ name, result: "belongs" })), {
          name: "sa.key",
          result: "not-checked",
        }),
      },
    });
    expectFieldsOf(set, "check-pki.json", report);
    expectMetricsOf(set, "nightly.prom", "files/nightly.prom");
    const samples = [
      ...["restores", "recent", "cluster-data"].map((one) => `requirement_met{check="nightly",requirement="${one}"} 1`),
      'newest_revision{check="nightly"} 545',
      'newest_objects{check="nightly"} 197',
      'newest_timestamp_seconds{check="nightly"} 1799154825',
      'pki_not_checked{check="nightly"} 2',
    ];
    for (const sample of samples) expect(set.text("files/nightly.prom")).toContain(`\nquorum_lab_backup_${sample}\n`);
  });

  it("the plan of an undo, and its fields", async () => {
    const plan = await set.json("backup undo backups/second.db.gz --change 487 -o new.sh --json");
    expect(plan).toMatchObject({
      steps: [{ action: "revert", fields: ["data.colour"], resource: "configmaps", namespace: "shop", name: "facts" }],
      choices: [],
    });
    expectFieldsOf(set, "undo.json", plan);
  });
});
