/** The vendors' blocks in real bash: each refuses a wrong fact before it changes anything, and works with the right one. */
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { afterAll, afterEach, beforeEach, describe, expect, it } from "vitest";
import { TestBackups, type Write } from "../../core/recovery/backup/testing/backups.ts";
import { tar } from "../../core/recovery/backup/testing/containers.ts";
import { CLUSTER, put } from "../../core/recovery/backup/testing/writes.ts";
import type { VendorFacts } from "../../core/contract/rehearsal/state.ts";
import type { Vendor } from "../../core/contract/diagnosis/distributions.ts";
import type { RunbookInput } from "../../core/recovery/runbook/markdown/index.ts";
import { QUORUM_LAB } from "../shell/quorum-lab.ts";
import { runbookInput } from "./runbook-harness/inputs.ts";
import { stepOf, VendorHost } from "./vendor-host.ts";

const onLinux = describe.runIf(process.platform === "linux");
const files = new TestBackups();
let host: VendorHost;
beforeEach(async () => {
  host = new VendorHost();
  host.standIn("quorum-lab", `exec '${process.execPath}' '${QUORUM_LAB}' "$@"`);
});
afterEach(() => host.close());
afterAll(() => files.close());

/** The backup has revision 5. */
const inputOf = (distribution: Vendor, vendor: VendorFacts = {}): RunbookInput =>
  runbookInput({ distribution, vendor, identity: { uid: "uid-kube-system", memberIds: [] } }, {}, { revision: 5 });

const CURRENT = [...CLUSTER, put("ConfigMap", "app/a")];
const database = async (writes: readonly Write[]): Promise<Buffer> =>
  readFileSync(await files.snapshot(writes, { digest: false }));

onLinux.each(["k3s", "rke2"] as const)("%s (needs bash)", (program) => {
  const input = inputOf(program, { dataDir: "/data/r", controlPlaneNodes: [{ name: "api1", address: "" }] });
  const [config, dropIn] = [
    `/etc/rancher/${program}/config.yaml`,
    `/etc/rancher/${program}/config.yaml.d/50-rancher.yaml`,
  ];
  const [token, db] = ["/data/r/server/token", "/data/r/server/db/etcd/member/snap/db"];
  const flag = "/data/r/server/db/reset-flag";
  const step = (title: string) => stepOf(input, "lost-quorum", title);
  beforeEach(() => {
    host.write(token, "made-up");
    host.write(db, "old");
  });

  it("checks the unit and the data directory of every server, also of one without etcd", () => {
    const [check] = step("Check every server").actions;
    expect(check!.label).toBe("On each of `cp1`, `cp2`, `cp3` and `api1`:");
    host.write(config, `data-dir: '${host.root}/data/r/' # moved\r\n`);
    expect(host.paste(check)).toBe("OK");
    host.write(dropIn, '{\n  "data-dir": "/srv/other",\n  "token": "x"\n}');
    expect(host.paste(check)).toMatch(/^STOP: .* The data-dir here is \/srv\/other$/);
    host.remove(dropIn);
    host.remove("/data/r");
    expect(host.paste(check)).toMatch(/^STOP: \/data\/r is not the data-dir/);
    host.standIn("systemctl", "exit 1");
    expect(host.paste(check)).toMatch(/^STOP: This host has no unit/);
  });

  it("neither takes an inactive unit for a stopped etcd, nor copies or moves an open database", () => {
    host.standIn("systemctl", '[ "$1" != is-active ]');
    expect(step("Stop every server").actions.at(-1)!.label).toContain("`api1`");
    const [stopped] = step("Stop every server").verify;
    expect(host.paste(stopped)).toBe("OK");
    for (const block of [stopped, step("Check the survivor").actions[0], step("Reset").actions[0]])
      expect(host.paste(block, {}, db)).toMatch(/^STOP: etcd still has its database open/);
    host.write(config, "server: https://cp1:9345");
    expect(host.paste(step("Rejoin").actions[0], {}, db)).toMatch(/^STOP: etcd still has/);
    expect([host.read(db), host.read("/data/r/server/db.before-recovery")]).toEqual(["old", undefined]);
    expect(host.calls).not.toContain("--cluster-reset");
  });

  it("resets any survivor that has data and no server option, and puts its data back", () => {
    const { actions, backOut } = step("Reset");
    expect(actions[0]!.label).toBe("On the survivor:");
    expect(host.paste(backOut[0])).toMatch(/^STOP: This host has no copy/);
    host.write(dropIn, '{\n  "server": "https://cp1:9345"\n}');
    expect(host.paste(actions[0])).toMatch(/^STOP: Comment out/);
    host.remove(dropIn);
    host.remove(db);
    expect(host.paste(actions[0])).toMatch(/^STOP: This host has no \/data/);
    expect(host.paste(step("Check the survivor").actions[0])).toBe("STOP: This server has no database.");
    expect(host.calls).not.toContain("--cluster-reset");

    host.write(db, "old");
    host.standIn(program, `echo reset > ~${db}; touch ~${flag}`);
    expect(host.paste(actions[0])).toBe("OK");
    expect(host.calls).toContain(`${program} server --cluster-reset --data-dir=/data/r\n`);
    expect(host.paste(actions[0])).toMatch(/^STOP: This server has been reset already/);
    expect(host.paste(backOut[0])).toBe("OK");
    expect([host.read(db), host.read(flag)]).toEqual(["old", undefined]);
  });

  it("restores only where the snapshot and the token are", () => {
    const [restore] = stepOf(input, "total-loss", "Restore one").actions;
    expect(host.paste(restore)).toMatch(/^STOP: This host has no .*snapshot.db/);
    host.write("/var/backups/etcd-recovery/snapshot.db", "new");
    expect(host.paste(restore)).toBe("OK");
    host.remove(token);
    expect(host.paste(restore)).toMatch(/^STOP: \/data\/r is not the data-dir/);
    expect(host.calls.match(/--cluster-reset-restore-path=\/var\/backups/g)).toHaveLength(1);
  });

  it("rejoins no server that would start on its old data or form its own cluster", () => {
    const [rejoin] = step("Rejoin").actions;
    host.write(config, "cluster-init: true\n# server: https://cp1:9345\n");
    expect(host.paste(rejoin)).toMatch(/^STOP: Set server:/);
    host.write(config, "server: https://cp1:9345\n");
    expect(host.paste(rejoin)).toMatch(/^STOP: Set token: .* \/data\/r\/server\/token/);
    host.write(config, "server: https://cp1:9345\ntoken: made-up\n");
    host.write(flag, "");
    expect(host.paste(rejoin)).toMatch(/^STOP: This is the server that you reset/);
    host.remove(flag);
    host.remove("/data/r/server/db");
    expect(host.paste(rejoin)).toMatch(/^STOP: This host has no \/data\/r\/server\/db\./);
    expect(host.calls).not.toContain("systemctl start");
    host.write(db, "old");
    expect(host.paste(rejoin)).toBe("OK");
    expect([host.read(db), host.read(db.replace("/db/", "/db.before-recovery/"))]).toEqual([undefined, "old"]);
  });

  it("replaces a server only with the name of its node, and after it has stopped", () => {
    const [remove] = stepOf(input, "replace-member", "Remove").actions;
    host.write("/data/r/bin/kubectl", '#!/bin/bash\nexec kubectl "$@"');
    expect(host.paste(stepOf(input, "replace-member", "Copy").actions[0])).toBe("STOP: Set HEALTHY first.");
    expect([host.paste(remove), host.paste(remove, { NAME: "cp2" })]).toEqual(["STOP: Set NAME first.", "OK"]);
    expect(host.calls).toBe("kubectl delete node cp2\n");
    expect(host.paste(stepOf(input, "replace-member", "Join").actions[0], {}, db)).toMatch(/^STOP: etcd still has/);
  });

  it("refuses a survivor that is older than the backup", async () => {
    host.write("/etcd-recovery/survivor.db", await database(CLUSTER));
    expect(host.paste(step("Check the survivor").verify[0])).toMatch(/^STOP: It is empty or older .* 4$/);
  });
});

onLinux("Talos (needs bash)", () => {
  const input = inputOf("talos");
  const DB = "/var/lib/etcd/member/snap/db";
  const NODE = "192.0.2.2";
  const [copy] = stepOf(input, "lost-quorum", "Copy").actions;
  const [wipe] = stepOf(input, "lost-quorum", "Wipe").actions;
  beforeEach(() =>
    host.standIn(
      "talosctl",
      `case "$2 $3" in
        "cp "*) cp -r "$3/." "$4" ;;
        "get machinetype") echo "${NODE} config MachineType machine-type 2 \${TYPE:-controlplane}" ;;
        "service etcd") echo "HEALTH   \${HEALTH:-Fail}" ;;
        "etcd members") printf '192.0.2.1 a%s t https://192.0.2.%s:2380\\n' 1 1 2 2 ;;
      esac`,
    ),
  );

  it.each([
    ["is older than the backup", CLUSTER, /older than the backup, which has revision 5. Its revision: 4$/],
    [
      "is from another cluster",
      [...CURRENT, put("Namespace", "kube-system", { metadata: { uid: "other" } })],
      /another cluster/,
    ],
  ])("wipes no node if the survivor %s", async (_, writes, problem) => {
    host.write(DB, await database(writes));
    expect(host.paste(copy)).toBe("OK");
    expect(host.paste(wipe, { NODE })).toMatch(problem);
    expect(host.calls).not.toContain("reset");
  });

  it("wipes no node if the survivor is empty", async () => {
    host.write(DB, await database([]));
    expect(host.paste(copy)).not.toBe("OK");
    expect(host.paste(wipe, { NODE })).toMatch(/^STOP: It will not restore/);
    host.write("/etcd-recovery/survivor.db", await database([]));
    expect(host.paste(wipe, { NODE })).toMatch(/^STOP: It (is empty|will not restore)/);
    expect(host.calls).not.toContain("reset");
  });

  it("refuses an empty survivor by its revision if the cluster's identity is unknown", async () => {
    host.write("/etcd-recovery/survivor.db", await database([]));
    const [verify] = stepOf(runbookInput({ distribution: "talos" }), "lost-quorum", "Copy").verify;
    expect(host.paste(verify)).toMatch(/^STOP: It is empty or older/);
  });

  it("recovers from any node", async () => {
    host.write(DB, await database(CURRENT));
    expect(host.paste(copy)).toBe("OK");
    expect(host.paste(wipe, { NODE })).toBe("OK");
    expect(host.paste(stepOf(input, "lost-quorum", "Bootstrap").actions[0], { NODE })).toBe("OK");
    expect(host.calls).toContain("bootstrap --recover-from /etcd-recovery/survivor.db\n");
  });

  it("wipes a node after a total loss only with a usable backup, and after copying its data", async () => {
    const [block] = stepOf(input, "total-loss", "Wipe").actions;
    host.write("/snapshot.db", "not a database");
    expect(host.paste(block, { NODE })).toMatch(/^STOP: It will not restore/);
    host.write("/snapshot.db", await database(CURRENT));
    // The copy fails, because the node has no such directory.
    expect(host.paste(block, { NODE })).not.toBe("OK");
    expect(host.calls).not.toContain("reset");
    host.write(DB, "old");
    expect(host.paste(block, { NODE, HEALTH: "OK" })).toMatch(/^STOP: etcd works/);
    expect(host.paste(block, { NODE, HEALTH: "OK", ROLL_BACK: "yes" })).toBe("OK");
    expect(host.calls).toMatch(/cp \/var\/lib\/etcd \S+\n.* get volumestatus\n.* reset --graceful=false/);
  });

  it("neither removes nor wipes a working member, another member or a worker", () => {
    const [remove] = stepOf(input, "replace-member", "Remove").actions;
    const [wipeOne] = stepOf(input, "replace-member", "Wipe").actions;
    const right = { NODE, HEALTHY: "192.0.2.1", MEMBER: "a2" };
    expect(host.paste(remove, { ...right, MEMBER: "a1" })).toMatch(/^STOP: MEMBER is not/);
    for (const block of [remove, wipeOne])
      expect(host.paste(block, { ...right, HEALTH: "OK" })).toMatch(/^STOP: etcd works/);
    for (const TYPE of ["worker", "init"])
      expect(host.paste(wipeOne, { NODE, TYPE })).toMatch(/^STOP: .* not controlplane/);
    expect(host.calls).not.toMatch(/reset|remove-member/);
    expect(host.paste(remove, right)).toBe("OK");
    expect(host.calls).toContain("talosctl --nodes=192.0.2.1 etcd remove-member a2");
  });
});

onLinux("OpenShift (needs bash)", () => {
  const input = inputOf("openshift");

  it("disables etcd only on a host with the script, and restores only two files that belong together", () => {
    const { actions, backOut } = stepOf(input, "total-loss", "Disable");
    expect(host.paste(actions[0])).toMatch(/^STOP: This host has no disable-etcd.sh/);
    host.write("/home/core/assets/manifests-stopped/etcd-pod.yaml", "pod");
    host.write("/etc/kubernetes/manifests/other.yaml", "");
    expect([host.paste(backOut[0]), host.read("/etc/kubernetes/manifests/etcd-pod.yaml")]).toEqual(["OK", "pod"]);

    const [restore] = stepOf(input, "total-loss", "Restore").actions;
    for (const name of ["snapshot_1.db", "static_kuberesources_1.tar.gz", "snapshot_2.db"])
      host.write(`/home/core/etcd-recovery/${name}`, "x");
    expect(host.paste(restore)).toMatch(/^STOP: .* two files of one backup/);
    expect(host.calls).toBe("");
    host.remove("/home/core/etcd-recovery/snapshot_2.db");
    expect(host.paste(restore)).toBe("OK");
  });

  it("restores the quorum only on a current voter, and while a majority is down", () => {
    const [restore] = stepOf(input, "lost-quorum", "Restore the quorum").actions;
    const right = { REVISION: "5", LEARNER: "false", RUNNING: "1" };
    host.standIn(
      "crictl",
      `case "$*" in *fields) printf '"Revision" : %s\\n"IsLearner" : %s\\n' $REVISION $LEARNER ;; *status) seq $RUNNING; exit 1 ;; esac`,
    );
    expect(host.paste(restore, right)).toMatch(/^STOP: This host has no quorum-restore.sh/);
    host.write("/usr/local/bin/quorum-restore.sh", "");
    expect(host.paste(restore, { ...right, LEARNER: "true" })).toBe("STOP: This member is a learner.");
    expect(host.paste(restore, { ...right, REVISION: "4" })).toMatch(/^STOP: It is empty or older/);
    expect(host.paste(restore, { ...right, RUNNING: "2" })).toMatch(/^STOP: The cluster could split.* 2$/);
    expect(host.calls).not.toContain("sudo");
    expect(host.paste(restore, right)).toBe("OK");
  });
});

onLinux("k0s (needs bash)", () => {
  const input = inputOf("k0s");
  const config = (address: string): string => `spec:\n  storage:\n    etcd:\n      peerAddress: "${address}"\n`;
  beforeEach(() => host.standIn("ip", "echo '2: eth0    inet 127.0.0.22/24 scope global eth0'"));

  it("restores only on a fresh host with the archive's peerAddress", async () => {
    const [restore] = stepOf(input, "total-loss", "Restore").actions;
    const archive = async (text: string): Promise<void> =>
      host.write("/var/backups/etcd-recovery/k0s_backup.tar.gz", gzipSync(await tar({ "k0s.yaml": text })));
    await archive(config("127.0.0.2"));
    expect(host.paste(restore)).toBe("STOP: Restore on the host with the archive's peerAddress: 127.0.0.2");
    await archive(config("127.0.0.22"));
    host.write("/var/lib/k0s/pki/ca.crt", "");
    expect(host.paste(restore)).toMatch(/^STOP: This host has old data/);
    expect(host.calls).not.toContain("k0s restore");
    host.remove("/var/lib/k0s");
    expect(host.paste(restore)).toBe("OK");
    await archive("spec: {}\n");
    expect(host.paste(restore)).toBe("OK");
  });

  it("joins no controller with another one's address", () => {
    const block = stepOf(input, "total-loss", "Join").actions[1];
    host.write("/etc/k0s/k0s.yaml", config("127.0.0.2"));
    expect(host.paste(block)).toMatch(/^STOP: The peerAddress .* 127.0.0.2$/);
    expect(host.calls).not.toContain("k0s install");
    host.write("/etc/k0s/k0s.yaml", config("127.0.0.22"));
    expect(host.paste(block)).toBe("OK");
  });

  it("removes only a listed member, and not the healthy one itself", () => {
    const [remove] = stepOf(input, "replace-member", "Remove").actions;
    host.standIn("k0s", `echo '{"members":{"c1":"https://127.0.0.22:2380","c2":"https://127.0.0.2:2380"}}'`);
    expect(host.paste(remove, { NAME: "c1", PEER: "127.0.0.2" })).toMatch(/^STOP: No member has/);
    expect(host.paste(remove, { NAME: "c1", PEER: "127.0.0.22" })).toBe("STOP: PEER is this host.");
    expect(host.calls).not.toMatch(/leave|delete/);
    expect(host.paste(remove, { NAME: "c2", PEER: "127.0.0.2" })).toBe("OK");
  });
});

onLinux("kOps (needs bash)", () => {
  const input = inputOf("kops", { controlPlaneNodes: [{ name: "i-0abc", address: "192.0.2.1" }] });

  it("queues no restore unless both backups exist, and withdraws both to back out", () => {
    const { actions, backOut } = stepOf(input, "total-loss", "Request");
    const right = { KOPS_STATE_STORE: "s3://b", CLUSTER_NAME: "c", MAIN_BACKUP: "main-1", EVENTS_BACKUP: "events-1" };
    host.standIn("etcd-manager-ctl", 'echo "Backup Store: $1"; [ "$2" != list-backups ] || echo "${1##*/}-1"');
    for (const EVENTS_BACKUP of ["main-1", ""])
      expect(host.paste(actions[0], { ...right, EVENTS_BACKUP })).toBe("STOP: EVENTS_BACKUP is not a listed backup.");
    expect(host.calls).not.toContain("restore-backup");
    expect([host.paste(actions[0], right), host.paste(backOut[0], right)]).toEqual(["OK", "OK"]);
    for (const name of ["main", "events"])
      for (const command of ["restore-backup", "delete-command"])
        expect(host.calls).toContain(`--backup-store=s3://b/c/backups/etcd/${name} ${command} ${name}-1\n`);
  });

  it("restarts etcd-manager on the nodes, and refuses a host that does not run it", () => {
    const [restart] = stepOf(input, "total-loss", "Restart").actions;
    expect(restart!.label).toBe("On `i-0abc`:");
    expect(host.paste(restart)).toMatch(/^STOP: etcd-manager does not run/);
    host.standIn("crictl", '[ "$1" != ps ] || printf "a\\nb\\n"');
    expect(host.paste(restart)).toBe("OK");
    expect(host.calls).toContain("crictl stop a b\n");
  });
});
