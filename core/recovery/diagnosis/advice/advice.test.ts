/** The rules that hold for the advice of every cause on every platform, and the steps that only one platform has. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type { Cause } from "../../../contract/diagnosis/report.ts";
import { type Platform, PLATFORMS } from "../../../contract/diagnosis/platforms.ts";
import { diagnose } from "../diagnose.ts";
import { ONE_OF_TWO } from "../logs/causes.ts";
import { causeOf, everyCause, ODD } from "../testing/causes.ts";
import { lackedCommands } from "../testing/commands.ts";
import { failure, reportOf, start, zap } from "../testing/logs.ts";
import { diagnosisText, FIX_LINES } from "../text.ts";

const GIVES_UP =
  /member remove|remove-member|delete (node|pvc)|--cluster-reset| reset --|force-new-cluster|\bmv [^\n]*(\/member|\/db)/;
/** Before a restore, it is the snapshot that must have the data. */
const SHOWS_DATA = /Revision.*member list|etcd snapshot.*etcd members|^quorum-lab backup check/s;
const CHANGES =
  /\b(mv|cp|rm|mkdir|chown|chmod|sed|compact|defrag|disarm|renew|reset|salvage|bootstrap|delete|remove|restore|start|restart|stop|up|member (add|update))\b/;

/** These fixes replace a member, or force a new cluster. With their checks and copies, they do not fit in FIX_LINES. */
const LONG_FIXES = [
  "database-behind-snapshot",
  "database-corrupt",
  "wal-corrupt",
  "wal-missing",
  "member-removed",
  "member-data-lost",
  "member-not-added",
  "data-inconsistent",
  "cluster-id-mismatch",
];
/** The line on which the longest of them ends. */
const LONGEST: Readonly<Record<Platform | "none", number>> = {
  none: 47,
  kubeadm: 82,
  systemd: 50,
  k3s: 60,
  rke2: 59,
  rke1: 40,
  talos: 49,
  openshift: 44,
  k0s: 40,
  kops: 40,
  bitnami: 67,
  compose: 61,
};

function textOf(cause: Cause, platform: Platform | undefined, withAlternatives = false): string {
  const detected = platform && { platform: { id: platform, from: "the static pod kube-system/etcd-*" } };
  const report = { verdict: cause.summary, causes: [cause], symptoms: [], logs: [], directories: [], notes: [] };
  return diagnosisText({ ...report, ...detected }, withAlternatives);
}

function lastLineOfFix(text: string): number {
  const lines = text.split("\n");
  return lines.indexOf(
    "",
    lines.findLastIndex((line) => /^ {1,2}\d+\. /.test(line)),
  );
}

describe.each([undefined, ...PLATFORMS])("on %s", (platform) => {
  const causes = everyCause(platform);

  it("no cause says that the data is safe", () => {
    expect(causes.filter(({ dataAtRisk }) => dataAtRisk === "no")).toEqual([]);
  });

  it("a member is given up only after a step that shows who has the data", () => {
    const guarded = causes.flatMap(({ id, fix }) =>
      fix.flatMap((step, at) => {
        if (!GIVES_UP.test(step.command)) return [];
        const before = fix.slice(0, at).filter(({ when }) => when === undefined || when === step.when);
        return [{ id, isGuarded: before.some(({ command }) => SHOWS_DATA.test(command)) }];
      }),
    );
    expect(guarded.filter(({ isGuarded }) => !isGuarded)).toEqual([]);
    const hasOnlyLinks = ["openshift", "rke1", "k0s", "kops"].includes(platform ?? "");
    expect(guarded.length > 0).toBe(!hasOnlyLinks);
  });

  it("the first command changes nothing", () => {
    const first = causes.flatMap(({ id, fix }) => {
      const step = fix.find(({ command }) => command !== "");
      return step !== undefined && CHANGES.test(step.command) ? [`${id}: ${step.command}`] : [];
    });
    expect(first).toEqual([]);
  });

  it("the report reaches the first step within 25 rows, after what not to do", () => {
    for (const cause of causes) {
      const text = textOf(cause, platform);
      const rows = text.split("\n").flatMap((line) => line.match(/.{1,100}/g) ?? [""]);
      const screen = rows.slice(0, 25).join("\n");
      expect(screen, cause.id).toMatch(cause.avoid.length > 0 ? /\nWhat not to do\n.*\n {2}1\. /s : /\n {2}1\. /);
      expect(text.match(/^ {2}log:\d: long/gm)).toHaveLength(4);
    }
  });

  it("the likeliest fix is complete within 40 lines, unless it replaces a member or forces a new cluster", () => {
    const tooLong = causes.flatMap((cause) => {
      const isLong = LONG_FIXES.includes(cause.id) || cause.summary === ONE_OF_TWO.summary;
      const end = lastLineOfFix(textOf(cause, platform));
      return end > (isLong ? LONGEST[platform ?? "none"] : FIX_LINES) ? [`${cause.id}: ${end}`] : [];
    });
    expect(tooLong).toEqual([]);
  });

  it("one line names the option if the text leaves steps out, and the option prints every step", () => {
    const count = (text: string): number => text.match(/^ {1,2}\d+\. /gm)!.length;
    for (const cause of causes) {
      const [short, whole] = [textOf(cause, platform), textOf(cause, platform, true)];
      expect(count(whole), cause.id).toBe(cause.fix.length);
      expect(short.match(/^--alternatives /gm)?.length ?? 0, cause.id).toBe(Number(count(short) < count(whole)));
    }
  });

  it("every drill exists", () => {
    const drills = join(import.meta.dirname, "../../../../resources/drills");
    expect(causes.filter(({ drill }) => !existsSync(join(drills, drill)))).toEqual([]);
  });

  it.skipIf(process.platform === "win32")("every command is valid in bash, and quotes what the log has", () => {
    const commands = [...new Set(causes.flatMap(({ fix }) => fix.map(({ command }) => command)))];
    const functions = commands.map((command) => `f() { :\n${command}\n}`).join("\n");
    expect(spawnSync("bash", ["-n"], { input: functions, encoding: "utf8" })).toMatchObject({ status: 0, stderr: "" });
    expect(commands.filter((command) => command.includes(ODD))).toEqual([]);
  });

  it("has no command that the platform lacks", () => {
    expect(
      lackedCommands(
        causes.flatMap(({ fix }) => fix),
        platform,
      ),
    ).toEqual([]);
  });
});

it("asks whether a cluster has the data before a member joins it, and does not warn against a restore", async () => {
  const [cause] = (await reportOf(start(0), failure(1, "member count is unequal"))).causes;
  expect(cause).toMatchObject({ id: "member-not-added", dataAtRisk: "unknown" });
  expect(cause!.fix[0]!.command).toMatch(SHOWS_DATA);
  expect(cause!.avoid.join()).not.toContain("restore");
});

it("stops the API server of a static pod before etcd, waits for both, and edits the manifest", () => {
  const { fix } = causeOf("member-removed", "kubeadm", {});
  expect(fix.map(({ text, command }) => `${text}\n${command}`).join("\n")).toMatch(
    /while pgrep -x kube-apiserver.*while pgrep -x etcd.*sed .*--initial-cluster-state=existing.*etcd\.yaml.*a minute or two/s,
  );
});

describe("the fix for a log of", () => {
  async function fixOf(...lines: string[]): Promise<string> {
    const [cause] = (await diagnose([{ name: "log", text: lines.join("\n") }])).causes;
    return [...cause!.avoid, ...cause!.fix.flatMap(({ text, command }) => [text, command])].join("\n");
  }

  it("RKE2 has its own directory and restore, although the log is of its temporary etcd", async () => {
    const fix = await fixOf(
      start(0, "cp1-5be0a1c7", { "data-dir": "/var/lib/rancher/rke2/server/db/etcd-tmp" }),
      zap(1, "failed to recover v3 backend from snapshot", {
        level: "panic",
        error: "failed to find database snapshot file (snap: snapshot file doesn't exist)",
      }),
    );
    expect(fix).toContain("kubectl delete node ");
    expect(fix).toContain("salvage /var/lib/rancher/rke2/server/db/etcd -o");
    expect(fix).toMatch(/rke2 server --cluster-reset .*\n.*--cluster-reset-restore-path="\$PWD"\/salvaged.db/);
    expect(fix).not.toMatch(/etcd-tmp|DATA_DIR\b(?<!RKE2_DATA_DIR)|etcdutl/);
  });

  it("K3s with NOSPACE restarts it, and names --etcd-arg", async () => {
    const fix = await fixOf("Mar 01 11:00:30 srv1 k3s[4000]: panic: etcdserver: mvcc: database space exceeded");
    expect(fix).toMatch(/defragments its member and disarms the alarm when it starts.*--etcd-arg=quota-backend-bytes/s);
    expect(fix).not.toMatch(/etcdctl|Do not only restart/);
  });

  it("RKE2 on the wrong interface sets node-ip before any reset", async () => {
    const fix = await fixOf(
      'Nov 02 08:30:15 cp1 rke2[3110]: time="2031-11-02T08:30:15Z" level=info msg="Failed to test data store connection: this server is a not a member of the etcd cluster. Found [cp1-7d20be41=https://198.51.100.15:2380], expect: cp1-7d20be41=https://192.0.2.61:2380"',
    );
    expect(fix).toMatch(/^(?:(?!cluster-reset).)*node-ip.*rke2 server --cluster-reset/s);
  });

  it("Bitnami's chart replaces the volume and the pod", async () => {
    const fix = await fixOf(
      start(0, "gw-etcd-1", {
        "data-dir": "/bitnami/etcd/data",
        "initial-advertise-peer-urls": ["http://gw-etcd-1.gw-etcd-headless.demo.svc.cluster.local:2380"],
      }),
      zap(1, "server error", { error: "the member has been permanently removed from the cluster" }),
    );
    expect(fix).toContain(
      "kubectl -n demo delete pvc data-gw-etcd-1 --wait=false &&\nkubectl -n demo delete pod gw-etcd-1",
    );
    expect(fix).not.toMatch(/static pod|\bmv |--initial-cluster-state/);
  });

  it("Talos with NOSPACE uses talosctl", async () => {
    const fix = await fixOf(
      '192.0.2.31: user: warning: [2031-02-17T12:00:41.100200300Z]: [talos] controller failed {"error": "error creating etcd session: etcdserver: mvcc: database space exceeded"}',
    );
    expect(fix).toMatch(/talosctl \S+ etcd defrag.*talosctl \S+ etcd alarm disarm/s);
    expect(fix).not.toContain("etcdctl");
  });
});
