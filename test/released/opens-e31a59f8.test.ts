/**
 * Checks that everything stored by the build of commit e31a59f8 still opens. The README in the archive lists the
 * expected contents, in this order.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { readProgress } from "../../core/drills/progress.ts";
import { serveUi } from "../../core/lab/ui-server/serve-ui.ts";
import { UiSettingsFile } from "../../core/lab/ui-server/ui-settings.ts";
import { Replay } from "../../core/contract/recording/replay.ts";
import { LabCatalog, openRecordingFile } from "../../core/lab/index.ts";
import { missing, needs } from "../shell/quorum-lab.ts";
import { REDUCED_MOTION, chromiumPath, launchChromium } from "../window/browser.ts";
import { RecordedLab } from "../../renderer/testing/recorded-lab.ts";
import { inLab } from "./in-lab.ts";
import { keysAt, segmentsOf } from "./recording.ts";

const archive = join(import.meta.dirname, "e31a59f8.tar.gz");
const windowDirectory = join(import.meta.dirname, "../../dist/window");

const ALL_HEALTHY =
  "until etcdctl endpoint health --cluster > /dev/null 2>&1; do sleep 0.2; done; etcdctl endpoint hashkv --cluster | cut -d, -f2-";
const SECURE =
  "etcdctl get secure/key --print-value-only; etcdctl endpoint hashkv | cut -d, -f2-; stat -c '%U %a' /root/hers.txt; fault list | cut -f1";
const SECURE_SAYS = "over TLS\n 572247963, 2\nalice 400\n";
const HA = `
  until [ "$(kubectl get nodes 2> /dev/null | grep -c ' Ready ')" = 2 ]; do sleep 0.5; done
  kubectl get nodes --no-headers | awk '{ print $1, $3, $5 }'
  for host in m3 m4 m5; do ssh $host test -e /etc/kubernetes/kubelet.conf || echo $host is empty; done
  until kubectl -n shop get deployment web --no-headers | grep -o ' 2/2 '; do sleep 0.5; done
  kubectl -n shop get service web -o jsonpath='{.spec.clusterIP}'; echo
  kubectl -n shop get configmap facts -o jsonpath='{.data.colour}'; echo
  kubectl -n shop get secret pass -o jsonpath='{.data.word}' | base64 -d; echo
  ls /etc/kubernetes/manifests | xargs
  kubectl -n shop create deployment later --image nginx > /dev/null && kubectl -n shop rollout status deployment later | tail -1
  kubeadm token create --print-join-command | ssh m3 > /dev/null 2>&1; kubectl get node m3 -o name`;
const HA_SAYS = [
  "m1 control-plane v1.32.4",
  "m2 <none> v1.32.4",
  ...["m3", "m4", "m5"].map((host) => `${host} is empty`),
  " 2/2 ",
  "10.106.156.71",
  "green",
  "correct-horse",
  "etcd.yaml kube-apiserver.yaml kube-controller-manager.yaml kube-scheduler.yaml",
  'deployment "later" successfully rolled out',
  "node/m3",
  "",
];

describe.skipIf(missing.length > 0)(`data stored by e31a59f8${needs}`, { timeout: 240_000 }, () => {
  let base: string;
  let catalog: LabCatalog;
  const stored = (path: string): string => join(base, path);
  const imported = async (name: string): Promise<string> =>
    catalog.directoryOf((await catalog.import(stored(`files/${name}.qlab`), `${name} again`)).id);

  beforeEach(() => {
    base = mkdtempSync(join(tmpdir(), "quorum-released-"));
    execFileSync("tar", ["-xzf", archive, "-C", base, "--strip-components=1"]);
    const data = stored("data/quorum-lab");
    catalog = new LabCatalog({
      directory: join(data, "labs"),
      saved: join(data, "saved-labs"),
      version: "0",
      now: () => Date.now(),
    });
  });
  afterEach(() => rmSync(base, { recursive: true, force: true }));

  it("the default lab: keys, history, lease, users, files, owners, cron, journal, its link, and faults with their undo", async () => {
    const checks: readonly (readonly [line: string, ...says: unknown[]])[] = [
      [
        `etcdctl endpoint status -w json | jq -r '.[].Status | .version + " on " + .storageVersion'`,
        expect.stringMatching(/^3\.7\.\d+ on 3\.7\.0$/),
      ],
      [
        "etcdctl get --prefix /app/ --count-only --write-out=fields | grep -E 'Revision|Count'",
        '"Revision" : 53',
        '"Count" : 41',
      ],
      ["etcdctl endpoint hashkv | cut -d, -f2-", " 2517056282, 53"],
      [
        "for key in /app/umlaut /app/item/{3,39,40} /recorded/key; do etcdctl get --print-value-only $key; done",
        "Grüße, 世界",
        "value 3, second",
        "seen in the recording",
      ],
      ["etcdctl get /app/binary -w json | jq -r '.kvs[0].value'", "AAH+/w=="],
      ["etcdctl get /app/item/3 --rev=30 --print-value-only", "value 3"],
      ["etcdctl get /app/item/3 --rev=29 2>&1 | grep -o 'has been compacted' | head -1", "has been compacted"],
      ["ETCDCTL_API=2 etcdctl get key1", "value1"],
      ["etcdctl lease list", "found 1 leases", "4cb5a2c82f7d4035"],
      [
        "etcdctl lease timetolive 4cb5a2c82f7d4035 --keys | grep -oE 'TTL.1000000s|keys.*'",
        "TTL(1000000s",
        "keys([/app/leased])",
      ],
      ["etcdctl user get reader | tail -1", "Roles: readers"],
      ["etcdctl role get readers | tail -3", "KV Read:", "\t[/app/, /app0) (prefix /app/)", "KV Write:"],
      ["etcdctl auth status | head -1", "Authentication Status: false"],
      [
        "cat /root/notes.txt; etcdutl snapshot status /root/before.db",
        "a file of the user's",
        "c3345b2e, 51, 44, 25 kB, 3.7.0",
      ],
      ["cat /root/link-to-notes; readlink /root/link-to-notes", "a file of the user's", "/root/notes.txt"],
      [
        "stat -c '%U:%G %a' /home/alice/private.txt; sudo -u alice cat /home/alice/private.txt",
        "alice:alice 600",
        "of alice alone",
      ],
      [
        "sudo -u bob cat /home/alice/private.txt 2>&1 | grep -o 'Permission denied'; test -e /etc/everybody-is-root; echo $?",
        "Permission denied",
        "1",
      ],
      ["crontab -l; journalctl -u etcd | head -1 | cut -c1-6", "*/5 * * * * etcdctl endpoint health", "Dec 30"],
      ["fault list | cut -f1; ssh m3 systemctl is-enabled etcd", "flipped-bit:m3:1", "data-deleted:m3:2", "disabled"],
      [
        "fault undo data-deleted:m3:2 > /dev/null; fault undo flipped-bit:m3:1; ssh m3 bbolt check /var/lib/etcd/member/snap/db",
        "no active faults",
        "OK",
      ],
      [`ssh m3 systemctl start etcd; ${ALL_HEALTHY}`, ...Array<string>(3).fill(" 2517056282, 53")],
      [
        "(etcdctl user add root:root && etcdctl user grant-role root root && etcdctl auth enable) | tail -1",
        "Authentication Enabled",
      ],
      ["etcdctl --user reader:secret-of-the-test get --print-value-only /app/umlaut", "Grüße, 世界"],
    ];
    const output = await inLab(stored("data/quorum-lab/lab"), checks.map(([line]) => line).join("\n"));
    expect(output.split("\n")).toEqual([...checks.flatMap(([, ...says]) => says), ""]);
  });

  it("saved labs: the kubeadm cluster ha still works", async () => {
    expect((await catalog.list(() => false)).map(({ id, problem }) => id + problem)).toEqual(["ha", "secure"]);
    expect((await inLab(catalog.directoryOf("ha"), HA)).split("\n")).toEqual(HA_SAYS);
  });

  it("saved labs: secure keeps its expired certificate, and a clone of it can be healed too", async () => {
    const end = "ssh m3 openssl x509 -noout -enddate -in /etc/etcd/pki/server.crt | awk '{ print $1, $2, $4 }'";
    for (const id of [await catalog.clone("secure", "secure clone"), "secure"]) {
      expect(await inLab(catalog.directoryOf(id), `${SECURE}; ${end}; fault heal; ${end}`)).toBe(
        `${SECURE_SAYS}certificate-expired:m3:1\nnotAfter=Dec 29 2026\nall faults are healed\nnotAfter=Dec 30 2027\n`,
      );
    }
    // From December 2027 on, opening the lab renews the restored certificates.
    expect(await inLab(catalog.directoryOf("secure"), ALL_HEALTHY)).toBe(" 572247963, 2\n".repeat(3));
  });

  it("drill progress", () => {
    const { learner, attempts } = readProgress(stored("data/quorum-lab/drills.json"), "somebody");
    expect(learner).toBe("root");
    expect(attempts).toMatchObject([
      { drill: "first-key", seed: 3, passed: true, points: 100 },
      { drill: "first-key", seed: 4, passed: false, points: 15, hints: 1 },
    ]);
  });

  it.skipIf(chromiumPath === undefined)("the UI settings, in Chromium (apt-get install chromium)", async () => {
    const lab = new RecordedLab();
    const served = await serveUi({
      host: lab,
      directory: windowDirectory,
      port: 0,
      settings: new UiSettingsFile(stored("data/quorum-lab/window.json")),
    });
    const browser = await launchChromium();
    onTestFinished(async () => {
      await browser.close();
      lab.stop();
      await served.close();
    });
    const page = await (await browser.newContext(REDUCED_MOTION)).newPage();
    await page.goto(served.url);
    await page.getByTestId("key-list").waitFor();
    expect(await page.locator("html").getAttribute("data-theme")).toBe("dark");
  });

  it("lab archives", async () => {
    expect(await inLab(await imported("secure"), `${SECURE}; ${ALL_HEALTHY}`)).toBe(
      `${SECURE_SAYS}no active faults\n${" 572247963, 2\n".repeat(3)}`,
    );
    expect((await inLab(await imported("ha"), HA)).split("\n")).toEqual(HA_SAYS);
  });

  it("a recording, with its final keys and terminal", async () => {
    const host = await openRecordingFile(stored("files/lab.qrec"));
    const { facts, segments } = host.recording;
    expect(facts.note).toBe("released at e31a59f8");
    const names = await keysAt(host, facts.keys!.spans.at(-1)!.to);
    expect(names).toContain("/recorded/key");
    expect(names).not.toContain("/app/item/39");
    const replay = new Replay((await segmentsOf(host)).at(-1)!);
    replay.moveTo(segments.at(-1)!.to);
    const terminal = replay.state.terminals.find((one) => one.host === "m1")!;
    expect(replay.terminals[terminal.id]).toContain("fault cut m1 m2; sleep 2; fault heal");
  });
});
