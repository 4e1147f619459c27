/**
 * Checks that everything stored by version 0.1.0 still opens. The README in the archive lists the expected contents.
 * Never modify an archive: a format change needs a migration, which these tests verify.
 */
import { execFileSync } from "node:child_process";
import { cpSync, lstatSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { readProgress } from "../../core/drills/progress.ts";
import { expiredCopy } from "../../core/base/tls/expired-copy.ts";
import { openOwners } from "../../core/hosts/files/host-owners.ts";
import { HostTree } from "../../core/hosts/files/host-tree.ts";
import type { KeySpan } from "../../core/contract/recording/keys.ts";
import { LabCatalog, openRecordingFile } from "../../core/lab/index.ts";
import { killedAt } from "../../core/lab/testing/killed-at.ts";
import { missing, needs } from "../shell/quorum-lab.ts";
import { inLab } from "./in-lab.ts";
import { keysAt } from "./recording.ts";

const archive = join(import.meta.dirname, "2b63522.tar.gz");

describe.skipIf(missing.length > 0)(`data stored by 0.1.0${needs}`, { timeout: 240_000 }, () => {
  let base: string;
  let catalog: LabCatalog;
  const stored = (path: string): string => join(base, path);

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

  it("a crash during the migration of file owners loses nothing, and the next start completes it", async () => {
    const contents = (root: string): string[][] =>
      (readdirSync(root, { recursive: true }) as string[])
        .filter((name) => lstatSync(join(root, name)).isFile())
        .sort()
        .map((name) => [name, readFileSync(join(root, name), "latin1")]);
    const outcomes: unknown[] = [];
    for (let at = 1, cut = true; cut; at++) {
      const root = stored(`killed-${at}`);
      cpSync(stored("data/quorum-lab/lab/hosts/m1"), root, {
        recursive: true,
        verbatimSymlinks: true,
        filter: (path) => !path.endsWith("wal"),
      });
      const before = contents(root);
      const migrate = (): void => openOwners(new HostTree(root), `${root}.jsonl`).close();
      cut = await killedAt(at, root, migrate);
      migrate();
      expect(contents(root), `killed at change ${at}`).toEqual(before);
      outcomes.push(readFileSync(`${root}.jsonl`, "utf8"));
    }
    expect(outcomes.length).toBeGreaterThan(3);
    expect([...new Set(outcomes)]).toEqual([expect.stringContaining('"/tmp"')]);
  });

  it("the default lab: keys, revisions, v2 keys, leases, users, files, cron and journal", async () => {
    const output = await inLab(
      stored("data/quorum-lab/lab"),
      `
      until [ "$(etcdctl endpoint health --cluster 2>&1 | grep -c 'is healthy')" = 3 ]; do sleep 0.2; done
      etcdctl endpoint status --cluster -w json | jq -r '.[].Status | .version + " on " + .storageVersion' | uniq
      etcdctl get --prefix /app/ --count-only --write-out=fields | grep -E 'Revision|Count'
      etcdctl endpoint hashkv --cluster | cut -d, -f2-
      etcdctl get --print-value-only /app/umlaut
      etcdctl get --print-value-only /app/item/3
      etcdctl get /app/item/39; etcdctl get /app/item/40
      etcdctl get --print-value-only /recorded/key
      etcdctl get /app/item/1 --rev=20 2>&1 | grep -o 'required revision has been compacted' | head -1
      ETCDCTL_API=2 etcdctl get key1
      etcdctl lease timetolive 4cb5a2a6576d003b --keys | grep -oE 'TTL.1000000s|keys.*'
      cat notes.txt
      etcdutl snapshot status before.db
      crontab -l | wc -l
      journalctl -u etcd | grep -m1 -o '^Dec 24'
      etcdctl role get readers | tail -2
      etcdctl user add root:root && etcdctl user grant-role root root && etcdctl auth enable
      etcdctl --user reader:secret-of-the-test get --print-value-only /app/umlaut
      `,
    );
    expect(output.split("\n")).toEqual([
      "3.6.14 on 3.6.0",
      '"Revision" : 57',
      '"Count" : 40',
      ...Array<string>(3).fill(" 2126009815, 57"),
      "Grüße, 世界",
      "value 3, second",
      "seen in the recording",
      "required revision has been compacted",
      "value1",
      "TTL(1000000s",
      "keys([/app/leased])",
      "a file of the user's",
      "2c0f2895, 55, 43, 25 kB, ",
      "1",
      "Dec 24",
      "\t[/app/, /app0) (prefix /app/)",
      "KV Write:",
      "User root created",
      "Role root is granted to user root",
      "Authentication Enabled",
      "Grüße, 世界",
      "",
    ]);
  });

  const SECURE =
    "until etcdctl endpoint health --cluster > /dev/null 2>&1; do sleep 0.2; done; etcdctl get secure/key; etcdctl endpoint hashkv --cluster | cut -d, -f2-";
  const SECURE_SAYS = `secure/key\nover TLS\n${" 572247963, 2\n".repeat(3)}`;
  const PRACTICE = `
    until kubectl get nodes 2> /dev/null | grep -c ' Ready ' | grep -q 3; do sleep 0.5; done
    kubectl -n shop get configmap facts -o jsonpath='{.data.colour}'; echo
    kubectl -n shop get secret pass -o jsonpath='{.data.word}' | base64 -d; echo
    until kubectl -n shop get deployment web --no-headers | grep ' 2/2 '; do sleep 0.5; done | wc -l
    # its API servers did the work of scheduler and controller manager then: now it has these as pods
    kubectl -n shop create deployment later --image nginx > /dev/null && kubectl -n shop rollout status deployment later | tail -1
    kubectl -n shop delete deployment later > /dev/null
    ls /etc/kubernetes/manifests | xargs`;
  const PRACTICE_SAYS = `green\ncorrect-horse\n1\ndeployment "later" successfully rolled out\netcd.yaml kube-apiserver.yaml kube-controller-manager.yaml kube-scheduler.yaml\n`;

  it("saved labs: one with TLS, and one with kubeadm", async () => {
    expect((await catalog.list(() => false)).map(({ id, problem }) => id + problem)).toEqual(["practice", "secure"]);
    expect(await inLab(catalog.directoryOf("secure"), SECURE)).toBe(SECURE_SAYS);
    expect(await inLab(catalog.directoryOf("practice"), PRACTICE)).toBe(PRACTICE_SAYS);
  });

  it("a lab whose certificates have since expired", async () => {
    const directory = catalog.directoryOf("secure");
    const [ca, key] = ["ca.crt", "ca.key"].map((name) => readFileSync(join(directory, "pki", name))) as [
      Buffer,
      Buffer,
    ];
    for (const host of ["m1", "m2", "m3"]) {
      const pki = join(directory, "hosts", host, "etc/etcd/pki");
      for (const name of readdirSync(pki).filter((one) => one.endsWith(".crt") && one !== "ca.crt"))
        writeFileSync(join(pki, name), expiredCopy(readFileSync(join(pki, name)), ca, key, new Date()));
    }
    expect(await inLab(directory, SECURE)).toBe(SECURE_SAYS);
  });

  it("lab archives", async () => {
    const open = async (name: string): Promise<string> => {
      const { id } = await catalog.import(stored(`files/${name}.quorum-lab.tar.gz`), `${name} again`);
      return catalog.directoryOf(id);
    };
    expect(await inLab(await open("secure"), SECURE)).toBe(SECURE_SAYS);
    expect(await inLab(await open("practice"), PRACTICE)).toBe(PRACTICE_SAYS);
  });

  it("a recording, with the keys at its start and end", async () => {
    const host = await openRecordingFile(stored("files/lab.qrec"));
    const { facts } = host.recording;
    expect(facts.note).toBe("released 0.1.0 at 2b63522");
    const changedKeysAt = async (at: number): Promise<string[]> =>
      (await keysAt(host, at)).filter((key) => key === "/recorded/key" || key === "/app/item/39");
    // Key capture began when a UI connected, some time after the recording started.
    const [{ from, to }] = facts.keys!.spans as [KeySpan];
    expect(await changedKeysAt(from)).toEqual(["/app/item/39"]);
    expect(await changedKeysAt(to)).toEqual(["/recorded/key"]);
  });

  it("drill progress", () => {
    const { learner, attempts } = readProgress(stored("data/quorum-lab/drills.json"), "somebody");
    expect(learner).toBe("root");
    expect(attempts.map(({ drill, seed, passed, points }) => [drill, seed, passed, points])).toEqual([
      ["first-key", 3, true, 100],
      ["first-key", 4, false, 60],
    ]);
  });
});
