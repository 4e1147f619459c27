/**
 * Checks that everything stored by the build of commit d78c246f still opens, with the built program. The README in the
 * archive lists the expected contents, in this order.
 */
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { ClassStore } from "../../core/classroom/class-store.ts";
import { UiSettingsFile } from "../../core/lab/ui-server/ui-settings.ts";
import { LessonLibrary } from "../../core/lessons/library.ts";
import { hasScript, PROMPT, PseudoTerminal } from "../drills/pseudo-terminal.ts";
import { type Check, expectColumnsOf, expectFieldsOf, expectInLab } from "./expectations.ts";
import { canUseSets, StoredSet } from "./stored-set.ts";

const EXAM = "0000Z-XYG47";
const BACKUP_WARNING = "holds a full copy of the data in a backup";
const HASH = " 1923854447, 7";

const FAULTS: readonly Check[] = [
  // The nine of the README, and the member that it describes as killed, which d78c246f did not list.
  [
    "fault list | cut -f1 | LC_ALL=C sort | xargs",
    "clock-skew:m2 cut:m1>m3 cut:m3>m1 delay:m1>m2 delay:m2>m1 flipped-bit:m3:1 killed:m3 loss:m2>m3 off:m4 slow-fsync:m2",
  ],
  [
    "fault list | cut -f2 | grep -oE '[0-9]+( ms|%| hour ahead)' | LC_ALL=C sort",
    "1 hour ahead",
    "10%",
    "20 ms",
    "20 ms",
    "5 ms",
  ],
  ['ssh m3 iptables -S | grep -cFx -- "-A INPUT -s $IP1/32 -j DROP"', "1"],
  [
    "for unit in cron by-hand; do systemctl is-active $unit; systemctl is-enabled $unit; done | xargs",
    "inactive enabled active static",
  ],
  ["ssh m3 systemctl is-active etcd", "failed"],
  ["etcdctl endpoint hashkv | cut -d, -f2-", HASH],
  ["for key in item/3 umlaut; do etcdctl get --print-value-only /app/$key; done", "value 3", "Grüße, 世界"],
  ["cat /root/link-to-notes", "a file of the user's"],
  ["fault heal; ssh m3 systemctl start etcd", "all faults are healed"],
  ["until etcdctl endpoint health --cluster > /dev/null 2>&1; do sleep 0.2; done"],
  ["etcdctl endpoint hashkv --cluster | cut -d, -f2-", HASH, HASH, HASH],
];

const REHEARSAL: readonly Check[] = [
  ["until kubectl get namespace shop > /dev/null 2>&1; do sleep 0.5; done"],
  ["kubectl -n shop create deployment later --image nginx", "deployment.apps/later created"],
  ["kubectl -n shop get deployment web --no-headers | awk '{ print $2 }'", "2/2"],
  ["kubectl -n shop get configmap facts -o jsonpath='{.data.colour}'; echo", "green"],
  ["kubectl -n shop get secret pass -o jsonpath='{.data.word}' | base64 -d; echo", "correct-horse"],
  ["etcdctl endpoint status -w json | jq '.[0].Status.header.revision > 1000000000'", "true"],
  ["curl -sk https://127.0.0.1:2379/v3/kv/range -d {} || echo refused", "refused"],
  ["sleep 2; kubectl -n shop get replicasets -o name | cut -d- -f1", "replicaset.apps/web"],
];

describe.skipIf(!canUseSets)("data stored by d78c246f (Linux; npm run build)", { timeout: 1_200_000 }, () => {
  let set: StoredSet;
  beforeEach(() => void (set = new StoredSet(join(import.meta.dirname, "d78c246f.tar.gz"))));
  afterEach(() => set.remove());

  it("the library, and the lab with nine faults", async () => {
    expect(await set.json("lab list --json")).toMatchObject([
      { id: "faults", problem: "" },
      { id: "rehearsal-total-loss", problem: "", shape: { rehearsal: true } },
    ]);
    await expectInLab(set, "faults", FAULTS);
  });

  it("a rehearsal's lab has the backup's objects, runs no controller, and warns when it is copied", async () => {
    expect((await set.run(["lab", "save", "rehearsal-total-loss", "copy.qlab"])).stderr).toContain(BACKUP_WARNING);
    expect((await set.run(["lab", "open", "copy.qlab", "copy"])).stderr).toContain(BACKUP_WARNING);
    await expectInLab(set, "rehearsal-total-loss", REHEARSAL);
  });

  it("the learner's record, which a new attempt keeps", async () => {
    const drill = "etcd-101-drill";
    const record = {
      learner: "Zoë Müller",
      id: "b5864ca0-34bf-4827-81e5-a37e03c632f8",
      namedAt: 1798727577233,
      attempts: [
        { drill, seed: 3, points: 0, failed: [{ id: "replicas" }, { id: "prices" }] },
        { drill, seed: 454166, points: 0 },
        { drill, seed: 3, points: 100, passed: true },
      ],
      lessons: [{ lesson: "etcd-101-lesson", questions: [{ correct: false }] }],
      exams: [{ code: EXAM, passed: false, points: 0 }],
    };
    expect(await set.json("drill progress --json")).toMatchObject(record);
    await set.perform({ args: ["drill", "run", drill, "--seed", "3"], input: "etcdctl put /shop/replicas 9\n" });
    expect(await set.json("drill progress --json")).toMatchObject({
      ...record,
      attempts: [...record.attempts, { drill, passed: true }],
    });
  });

  const CLASS = {
    name: "etcd-101",
    title: "Übung 101",
    problem: "",
    lessons: [{ name: "etcd-101-lesson" }],
    drills: [{ name: "etcd-101-drill" }],
    labs: [{ path: expect.stringMatching(/small\.qlab$/) as unknown }],
    exam: EXAM,
  };

  it("the class, with its drill, its lab and its lesson", async () => {
    const classes = (await set.json("class list --json")) as [{ labs: [{ path: string }] }];
    expect(classes).toMatchObject([CLASS]);
    expect(await set.output("drill show etcd-101-drill --seed 3")).toContain("Set `/shop/replicas` to `9`");
    for (const [solution, code] of Object.entries({ reference: 0, "wrong-1": 1 }))
      expect(await set.run(["drill", "run", "etcd-101-drill", "--seed", "3", "--solution", solution])).toMatchObject({
        code,
        stderr: "",
      });
    await set.perform({ args: ["lab", "open", classes[0].labs[0].path, "small"] });
    await expectInLab(set, "small", [
      ["etcdctl member list | wc -l", "1"],
      ["etcdctl get from --print-value-only", "the-class"],
      ["fault list | cut -f1", "slow-fsync:m1"],
    ]);
    const store = new ClassStore(set.path("data/quorum-lab/classes"));
    const lessons = new LessonLibrary(set.path("no-lessons"), () => store.directories("lesson"));
    expect(lessons.read("etcd-101-lesson")).toMatchObject({
      title: "A follower fails",
      steps: { length: 2 },
      questions: { length: 1 },
    });
  });

  it("the class's exam", async () => {
    const view = await set.json(`exam --code ${EXAM} --solution reference --json`);
    expect(view).toMatchObject({ code: EXAM, tasks: [{ name: "etcd-101-drill" }] });
  });

  it.skipIf(!hasScript)(
    "the fields of the report of an exam that is failed by hand (util-linux's script)",
    async () => {
      const args = ["exam", "--code", EXAM, "--report", set.path("files/failed.json")];
      const terminal = new PseudoTerminal(args, { data: set.path("data") });
      await terminal.sees(PROMPT);
      terminal.type("drill finish\r");
      expect((await terminal.exit()).status).toBe(1);
      const report: unknown = JSON.parse(set.text("files/failed.json"));
      expect(report).toMatchObject({ code: EXAM, tasks: [{ name: "etcd-101-drill" }] });
      expectFieldsOf(set, "exam-report.json", report);
    },
  );

  it("the UI settings", () => {
    expect(JSON.parse(new UiSettingsFile(set.path("data/quorum-lab/window.json")).text)).toMatchObject({ view: "log" });
  });

  it("the saved lab", async () => {
    await set.output("lab open faults.qlab imported");
    await expectInLab(set, "imported", FAULTS);
  });

  it("the class file, and the teacher's own files", async () => {
    const added = async (file: string, data: string): Promise<unknown> => {
      expect(await set.run(["class", "add", file], { data })).toMatchObject({ code: 0 });
      return JSON.parse((await set.run(["class", "list", "--json"], { data })).stdout);
    };
    expect(await added("etcd-101.qclass", "empty")).toMatchObject([CLASS]);
    expect(await set.output("lesson lint --lessons etcd-101/lessons")).toBe("1 lesson is valid\n");
    expect(await set.output("drill lint --drills etcd-101/drills")).toBe("1 drill is valid\n");
    await set.output("class pack etcd-101 again.qclass");
    expect(await added("again.qclass", "also-empty")).toMatchObject([{ ...CLASS, labs: [] }]);
  });

  it("the exported results", async () => {
    await set.output("drill overview results.json --report new.csv");
    expectColumnsOf(set, "overview.csv", "files/new.csv", "The shop has its replicas again | The prices are unchanged");
  });

  it("the backup, and the fields of backup check and backup size", async () => {
    expect(await set.output("backup get backup.db.gz cm -A --deleted")).toMatch(/^shop +gone /m);
    const check = await set.json("backup check backup.db.gz --json");
    expect(check).toMatchObject({
      restores: true,
      backup: { etcdVersion: "3.6", revision: 372, keys: 256 },
      findings: expect.arrayContaining([
        expect.objectContaining({ rule: "plaintext-secrets", status: "warning" }),
      ]) as unknown,
    });
    expectFieldsOf(set, "backup-check.json", check);
    const size = await set.json("backup size backup.db.gz --json");
    expect(size).toMatchObject({ total: { keys: 256, historyRecords: 115 } });
    expect(size).toHaveProperty("kinds.0", expect.objectContaining({ name: "pods", keys: 19 }));
    expectFieldsOf(set, "backup-size.json", size);
  });

  // These need several hosts. test/window/rehearsal.test.ts runs the other scenarios on kubeadm.
  it.each(["lost-quorum", "replace-member"])(
    "a rehearsal of %s passes, replaces the runbook, and prints the same fields",
    async (scenario) => {
      const before = set.text("files/runbook.md");
      const report = await set.json(
        `backup rehearse backup.db.gz --auto --scenario ${scenario} --keep -n shop --runbook runbook.md --json`,
      );
      expect(report).toMatchObject({ scenarios: [{ scenario, passed: true }] });
      expectFieldsOf(set, "backup-rehearse.json", report);
      expect(set.text("files/runbook.md")).not.toBe(before);
    },
  );
});
