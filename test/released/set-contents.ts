/** What the stored set of the next release holds, and what later builds must find in it. Add each new format here. */
import { execFileSync } from "node:child_process";
import { copyFileSync, cpSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DEFAULT_SETTINGS } from "../../core/contract/rehearsal/commands.ts";
import { LessonLibrary } from "../../core/lessons/library.ts";
import { Places } from "../../core/lessons/places.ts";
import { Backup } from "../../core/recovery/backup/index.ts";
import { readRehearsalSubject } from "../../core/recovery/cluster-profile/index.ts";
import { RecordFile } from "../../core/rehearsal/record/record-file.ts";
import type { RecordedResult } from "../../core/rehearsal/record/results.ts";
import { QUORUM_LAB } from "../shell/quorum-lab.ts";
import { type Step, StoredSet } from "./stored-set.ts";

const sh = (lab: string, script: string, ...prints: string[]): Step => ({
  args: ["sh", "--lab", lab, "-c", `set -e; export ETCDCTL_DIAL_TIMEOUT=60s ETCDCTL_COMMAND_TIMEOUT=60s\n${script}`],
  prints,
});
const command = (line: string, ...prints: string[]): Step => ({ args: line.split(" "), prints });

const WRITES: readonly Step[] = [
  command("lab create faults --members 3 --spare 1 --tls"),
  sh(
    "faults",
    `etcdctl put /app/greeting first; etcdctl put /app/greeting 'Grüße, 世界'
    etcdctl snapshot save /root/backup.db
    useradd alice; echo notes > /root/notes.txt; chown alice /root/notes.txt; chmod 600 /root/notes.txt
    ln -s /root/notes.txt /root/link; systemctl stop cron
    ssh m3 systemctl stop etcd; fault flip-bit m3 member/snap/db
    fault delay m1 m2 20; fault power-off m4`,
  ),
  command("lab save faults faults.qlab"),
  command("lab create sites --template kubeadm --members 1 --spare 1 --zone dc1=m1 --zone dc2=m2"),
  sh(
    "sites",
    `until kubectl create configmap greeting --from-literal=text=Grüße; do sleep 0.5; done
    until kubectl get node m1; do sleep 0.5; done
    systemctl stop kubelet; quorum-lab diagnose --collect /root/m1.txt || true; systemctl start kubelet
    fault isolate m1 kube-scheduler; fault stall m1 m2 300; fault zone dc2 off`,
  ),
  command("lab create vip --template kubeadm-vip"),
  sh(
    "vip",
    `until kubectl create deployment web --image=nginx; do sleep 0.5; done
    until kubectl get pods | grep Running; do sleep 0.5; done
    ip address add \${IP1%.*}.150 dev eth0
    fault pause m2 kube-scheduler; fault vrrp m1 m2 --one-way; fault firewall m2 m3 --one-way`,
  ),
  command("class new course"),
  command("class pack course"),
  command("class add course.qclass"),
  { args: ["drill", "run", "course-drill", "--seed", "3"], input: "etcdctl put /shop/replicas 9\n" },
  { args: ["drill", "run", "on-call", "--seed", "7"], input: "drill reveal\ndrill give-up\n", exits: 1 },
  command("class export results.json --name Zoë"),
];

const REHEARSAL = command("backup rehearse backup.db --auto --scenario total-loss --keep --runbook runbook.md");
const PAGE_BYTES = 4096;

/** Salvages a database without its WAL, after the pages with the ConfigMap were lost. */
async function writePartialSnapshot(set: StoredSet): Promise<void> {
  const database = readFileSync(set.path("data/quorum-lab/labs/sites/hosts/m1/var/lib/etcd/member/snap/db"));
  for (let start = 0; start < database.length; start += PAGE_BYTES) {
    const page = database.subarray(start, start + PAGE_BYTES);
    if (page.includes("/registry/configmaps/default/greeting")) page.fill(0);
  }
  writeFileSync(set.path("files/damaged.db"), database);
  await set.perform(command("salvage damaged.db -o partial.db", "Partial"));
  rmSync(set.path("files/damaged.db"));
}

/** Only a class with an incident has version 2. */
async function writeClassWithIncident(set: StoredSet): Promise<void> {
  const incident = join(QUORUM_LAB, "../../incidents/apiserver-unknown-flag");
  cpSync(incident, set.path("files/team/incidents/ours"), { recursive: true });
  writeFileSync(set.path("files/team/class.yaml"), "name: team\ntitle: Our incidents\n");
  await set.output("class pack team");
  await set.output("class add team.qclass");
}

const NIGHTLY_CHECK = "backup check nightly --max-age 36500d --metrics-file nightly.prom";

/** Afterward, only the check's memory has the name of the first backup. */
async function writeRememberedBackup(set: StoredSet): Promise<void> {
  const first = set.path("files/nightly/etcd-2026-01-01.db");
  mkdirSync(set.path("files/nightly"));
  copyFileSync(set.path("files/backup.db"), first);
  await set.output(NIGHTLY_CHECK);
  renameSync(first, set.path("files/nightly/etcd-2026-01-02.db"));
}

/** A debrief's ID is a hash of its attempt, so this check cannot be a constant. */
async function findsDebrief(set: StoredSet): Promise<Step> {
  const results = (await set.json("drill results --json")) as { id: string }[];
  const { id } = results.find((result) => JSON.stringify(result).includes('"course-drill"'))!;
  return command(`drill results ${id}`, "etcdctl put /shop/replicas 9");
}

const findsFaults = (lab: string): Step =>
  sh(
    lab,
    `etcdctl get /app/greeting --print-value-only; etcdctl get /app/greeting --rev 2 --print-value-only
    stat -c '%U %a' /root/notes.txt; cat /root/link; systemctl is-active cron || true
    fault list | cut -f1; fault heal; ssh m3 systemctl start etcd
    until ssh m3 etcdctl get /app/greeting --keys-only; do sleep 0.2; done`,
    "Grüße, 世界\nfirst\nalice 600\nnotes\ninactive\n",
    ...["flipped-bit:m3:1\n", "delay:m1>m2\n", "off:m4\n", "all faults are healed\n/app/greeting\n"],
  );

const CHECKS: readonly Step[] = [
  findsFaults("faults"),
  command("lab open faults.qlab imported"),
  findsFaults("imported"),
  sh(
    "sites",
    `fault list | cut -f1; fault zone
    until kubectl get configmap greeting -o jsonpath={.data.text}; do sleep 0.5; done
    kubectl version; fault heal`,
    ...["stall:m1>m2\n", "zone-off:dc2\n", "kube-scheduler", "dc1\tm1\ndc2\tm2\n", "Grüße"],
    ...["Server Version: v1.36.", "all faults are healed\n"],
  ),
  { ...command("diagnose m1.txt", "First broken link: Kubelet, on m1"), exits: 1 },
  command("replay ../data/quorum-lab/labs/vip/history/1.qrec -o vip.html"),
  sh(
    "vip",
    `fault list | cut -f1; ip -brief address show eth0; fault heal
    until kubectl get deployment web -o name; do sleep 0.5; done`,
    ...["component-paused:m2/kube-scheduler\n", "vrrp:m1>m2\n", "firewall:m2>m3\n", ".150/32"],
    ...["all faults are healed\n", "deployment.apps/web\n"],
  ),
  sh(
    "rehearsal-total-loss",
    "cd /etc/etcd/pki; etcdctl --cacert ca.crt --cert client.crt --key client.key get /app/greeting",
    "Grüße, 世界\n",
  ),
  command("class list", "course-lesson", "course-drill"),
  command("class list --json", '"name": "team"', '"count": 1'),
  command("class remove team"),
  command("class add team.qclass"),
  command("drill lint team/incidents/ours", "1 incident is valid"),
  command("drill run course-drill --seed 3 --solution reference"),
  command("class remove course"),
  command("class add course.qclass"),
  command("lesson lint --lessons course/lessons", "1 lesson is valid"),
  command("drill lint --drills course/drills", "1 drill is valid"),
  command("drill progress --json", '"learner": "Zoë"', '"drill": "course-drill"', '"points": 100'),
  command("drill progress --json", '"drill": "on-call"', '"incidents": [', '"revealed": true'),
  command("drill overview results.json --class course", "Zoë", "course-drill"),
  command("backup check backup.db", "Will restore"),
  command("backup check partial.db", "This is the partial result of quorum-lab salvage."),
  command(NIGHTLY_CHECK, "same cluster as etcd-2026-01-01.db"),
];

export const LESSON_PLACE = { page: 1, answers: [[], [0]], leader: "m1" };

/** Only the UI writes and reads a learner's place, so no command can check it. */
export function lessonPlaceIn(set: StoredSet): { places: Places; lesson: ReturnType<LessonLibrary["read"]> } {
  const lesson = new LessonLibrary(set.path("files/course/lessons")).read("course-lesson");
  return { places: new Places(set.path("data/quorum-lab/lesson-places")), lesson };
}

export const REHEARSAL_SETTINGS = { ...DEFAULT_SETTINGS, overrides: ["data-dir=/mnt/etcd"] };
export const REHEARSAL_RESULT: RecordedResult = {
  scenario: "total-loss",
  mode: "auto",
  basis: "stored",
  passed: true,
  points: 100,
  seconds: 9,
  finishedAt: "2026-01-01T00:00:00.000Z",
  steps: [],
  checks: [],
};

/** Only the Rehearse tab writes and reads this file. */
export async function rehearsalRecordIn(set: StoredSet): Promise<RecordFile> {
  const backup = await Backup.open(set.path("files/backup.db"));
  try {
    return new RecordFile(set.path("data/quorum-lab/rehearsals"), await readRehearsalSubject(backup));
  } finally {
    backup.close();
  }
}

const readme = (build: string): string => `# What Quorum Lab stored for a user

Made by ${build} on ${process.platform}, with Node ${process.versions.node}, on ${new Date().toISOString().slice(0, 10)}.
The release commit follows that commit, and changes only the version, the docs and this set.

\`data\` is the user's data directory (\`XDG_DATA_HOME\`), and \`files\` is what the user saved elsewhere. Always work on a copy.
\`checks.json\` lists commands of quorum-lab. Run in that order in \`files\`, each must exit with \`exits\`, or else 0, and print the texts in \`prints\`.
The keys in this set were made for it alone.
`;

/** Has the built program write a set, and packs it. */
export async function makeSet(archive: string): Promise<void> {
  const set = new StoredSet();
  try {
    for (const step of WRITES) await set.perform(step);
    copyFileSync(set.path("data/quorum-lab/labs/faults/hosts/m1/root/backup.db"), set.path("files/backup.db"));
    copyFileSync(set.path("data/quorum-lab/labs/sites/hosts/m1/root/m1.txt"), set.path("files/m1.txt"));
    await set.perform(REHEARSAL);
    await writePartialSnapshot(set);
    await writeClassWithIncident(set);
    await writeRememberedBackup(set);
    const record = await rehearsalRecordIn(set);
    record.saveSettings(REHEARSAL_SETTINGS, Date.now());
    record.saveResult(REHEARSAL_RESULT, "");
    const { places, lesson } = lessonPlaceIn(set);
    places.write(lesson, LESSON_PLACE);
    writeFileSync(set.path("README.md"), readme((await set.perform(command("--version"))).trim()));
    writeFileSync(set.path("checks.json"), `${JSON.stringify([await findsDebrief(set), ...CHECKS], null, 2)}\n`);
    // A WAL is 64 MB, nearly all of it a hole.
    execFileSync("tar", ["--sparse", "--owner=0", "--group=0", "-czf", archive, "-C", set.directory, "."]);
  } finally {
    set.remove();
  }
}
