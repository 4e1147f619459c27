/**
 * Checks that everything stored by the build of commit 6c6bbcba still opens, with the built program. The README in the
 * archive lists the expected contents, in this order.
 */
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { type Check, classLessonOf, expectColumnsOf, expectFieldsOf, expectInLab } from "./expectations.ts";
import { canUseSets, StoredSet } from "./stored-set.ts";

const EXAM = "0001C-DYGKB";

const KUBE: readonly Check[] = [
  ["until kubectl get namespace shop > /dev/null 2>&1; do sleep 0.5; done"],
  ["kubectl get nodes --no-headers | awk '{ print $1, $2, $3, $5 }'", "m1 Ready control-plane v1.32.4"],
  ["kubectl -n shop get deployment web --no-headers | awk '{ print $2 }'", "2/2"],
  ["kubectl -n shop get configmap facts -o jsonpath='{.data.colour}'; echo", "green"],
  ["kubectl -n shop get secret pass -o jsonpath='{.data.word}' | base64 -d; echo", "correct-horse"],
];

const UPGRADE: readonly Check[] = [
  ["sed -i s/v1.32/v1.33/ /etc/apt/sources.list.d/kubernetes.list; apt-get update > /dev/null"],
  ["apt-get install -y kubeadm='1.33.2-*' > /dev/null"],
  ["kubectl wait --for=condition=Ready node/m1 --timeout=300s > /dev/null"],
  ["kubeadm upgrade apply -y v1.33.2 | grep -o SUCCESS", "SUCCESS"],
  [
    "grep -ho 'k8s.io/[a-z-]*:.*\\|probe-port' /etc/kubernetes/manifests/{etcd,kube-apiserver}.yaml",
    "k8s.io/etcd:3.6.17-0",
    "k8s.io/kube-apiserver:v1.33.2",
  ],
];

const CLASS = {
  name: "etcd-201",
  title: "Übung 201",
  problem: "",
  lessons: [{ name: "etcd-201-lesson" }],
  drills: [{ name: "etcd-201-drill" }],
  exam: EXAM,
};

describe.skipIf(!canUseSets)("data stored by 6c6bbcba (Linux; npm run build)", { timeout: 600_000 }, () => {
  let set: StoredSet;
  beforeEach(() => void (set = new StoredSet(join(import.meta.dirname, "6c6bbcba.tar.gz"))));
  afterEach(() => set.remove());

  it("the library, and the kubeadm lab, which still upgrades to 1.33", async () => {
    expect(await set.json("lab list --json")).toMatchObject([{ id: "kube", problem: "" }]);
    await expectInLab(set, "kube", [...KUBE, ...UPGRADE]);
  });

  it("the class, with its drill and its exam", async () => {
    expect(await set.json("class list --json")).toMatchObject([CLASS]);
    expect(await set.output("drill show etcd-201-drill --seed 3")).toContain("Set `/shop/replicas` to `9`");
    await set.output("drill run etcd-201-drill --seed 3 --solution reference");
    const exam = await set.json(`exam --code ${EXAM} --solution reference --json`);
    expect(exam).toMatchObject({ code: EXAM, tasks: [{ name: "etcd-201-drill" }] });
  });

  it("the class's lesson, and the learner's place in it", () => {
    const { lesson, place } = classLessonOf(set, "etcd-201-lesson");
    expect(lesson).toMatchObject({ title: "Etcd 201 lesson", steps: [{}, { title: "Write without it" }] });
    expect(place).toEqual({ page: 1, answers: [[], []], leader: "m2" });
  });

  it("the learner's record", async () => {
    const failed = ["healthy", "keys", "writes", "member", "service", "kept", "reboot"].map((id) => ({ id }));
    expect(await set.json("drill progress --json")).toMatchObject({
      learner: "Zoë Müller",
      id: "d072b64c-3f3a-4e87-bf43-39d7916183a4",
      namedAt: 1798838119502,
      attempts: [
        { drill: "etcd-201-drill", seed: 3, passed: true, points: 100 },
        { drill: "power-loss", seed: 2, passed: false, points: 0, hints: 1, outageMs: 15972, failed },
        { drill: "member-does-not-start", seed: 1, passed: true, points: 100 },
      ],
    });
  });

  it("the saved lab", async () => {
    await set.output("lab open kube.qlab imported");
    await expectInLab(set, "imported", KUBE);
  });

  it("the class file, and the teacher's own files", async () => {
    expect(await set.classesAfterAdding("etcd-201.qclass")).toMatchObject([CLASS]);
    expect(await set.output("lesson lint --lessons etcd-201/lessons")).toBe("1 lesson is valid\n");
    expect(await set.output("drill lint --drills etcd-201/drills")).toBe("1 drill is valid\n");
    await set.output("class pack etcd-201 again.qclass");
    expect(await set.classesAfterAdding("again.qclass")).toMatchObject([CLASS]);
  });

  it("the exported results", async () => {
    await set.output("drill overview results.json --report new.csv");
    expectColumnsOf(set, "overview.csv", "files/new.csv");
  });

  it("the diagnosis of the damaged member, and its fields", async () => {
    const { code, stdout } = await set.run(["diagnose", "etcd.log", "m1.tar.gz", "--json"]);
    expect(code).toBe(1);
    const report: unknown = JSON.parse(stdout);
    expect(report).toMatchObject({
      causes: [{ id: "database-corrupt", members: ["m1"], dataAtRisk: "yes" }],
      directories: [{ starts: "no" }],
    });
    expectFieldsOf(set, "diagnose.json", report);
  });

  it("the salvage of the damaged member, and its fields", async () => {
    const report = await set.json("salvage m1.tar.gz -o salvaged.db --json");
    expect(report).toMatchObject({ exact: true, revision: 4, keys: 2 });
    expectFieldsOf(set, "salvage.json", report);
    expect((await set.output("backup get salvaged.db /app/")).match(/\/app\/\S+/g)).toEqual([
      "/app/item/2",
      "/app/umlaut",
    ]);
  });

  it("the fields of check", async () => {
    const cluster = await ClusterProcesses.create();
    onTestFinished(() => cluster.end());
    await cluster.startNew([false]);
    await cluster.decided();
    const patient = "--dial-timeout=60s --command-timeout=60s";
    const report = await set.json(`check --endpoints ${cluster.endpoints[0]} --cluster --hash-kv --json ${patient}`);
    expect(report).toMatchObject({
      available: true,
      findings: expect.arrayContaining(
        ["quorum", "alarms"].map((rule): unknown => expect.objectContaining({ rule, status: "passed" })),
      ) as unknown,
    });
    expectFieldsOf(set, "check.json", report);
  });

  it("the fields of a drill's report", async () => {
    await set.output("drill run member-does-not-start --seed 1 --solution reference --report report.json");
    const report: unknown = JSON.parse(set.text("files/report.json"));
    expect(report).toMatchObject({ passed: true });
    expectFieldsOf(set, "drill-report.json", report);
  });
});
