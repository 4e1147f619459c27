/** Opens the lab of a rehearsal for tests, and restores a snapshot into it. */
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { expect, vi } from "vitest";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import type { ClusterProfile, MemberProfile } from "../../core/contract/rehearsal/state.ts";
import { createLab, type Lab, type LabOptions, spawnNodeMember } from "../../core/lab/index.ts";
import { DIST } from "../../core/lab/testing/test-library.ts";
import { withInstalledPrograms } from "../../core/userland/programs.ts";
import { runScript } from "../../core/userland/script-runner.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import { outputOf } from "../captured-output.ts";

export const SLOW = { timeout: 180_000, interval: 100 };

export const member = (name: string, changes: Partial<MemberProfile> = {}): MemberProfile => ({
  name,
  host: name,
  peerUrls: ["https://192.0.2.1:2380"],
  clientUrl: "https://192.0.2.1:2379",
  dataDir: "/var/lib/etcd",
  walDir: "",
  tls: {
    ca: "/etc/kubernetes/pki/etcd/ca.crt",
    cert: "/etc/kubernetes/pki/etcd/server.crt",
    key: "/etc/kubernetes/pki/etcd/server.key",
  },
  ...changes,
});

/** A kubeadm cluster with one member, unless `changes` say otherwise. */
export const cluster = (changes: Partial<ClusterProfile> = {}): ClusterProfile => ({
  distribution: "kubeadm",
  etcdVersion: "3.6.4",
  members: [member("cp-1")],
  service: { form: "manifest", path: "/etc/kubernetes/manifests/etcd.yaml" },
  flags: {},
  controlPlane: {
    form: "static-pods",
    hosts: changes.members?.map(({ host }) => host) ?? ["cp-1"],
    prefix: "/registry",
  },
  learners: [],
  unsupportedLayout: "",
  identity: { uid: "", memberIds: [] },
  dependents: [],
  conflicts: [],
  sources: [],
  assumptions: [],
  ...changes,
});

export const openLab = (directory: string, options: Partial<LabOptions> = {}): Promise<Lab> =>
  createLab({
    directory,
    name: "rehearsal",
    members: 1,
    version: "0",
    clock: nodeClock,
    spawnMember: spawnNodeMember,
    etcdProgram: join(DIST, "bin", "etcd"),
    programs: withInstalledPrograms(),
    ...options,
  });

/** @returns its output, with standard error; fails the test unless it exits with 0 */
export async function run(lab: Lab, host: string, script: string): Promise<string> {
  const terminal = new CapturingTerminal();
  const options = { world: lab.world, host: lab.machine(host), terminal };
  const code = await runScript(script, options, new AbortController().signal);
  const output = outputOf(terminal);
  expect(code, `${script}\n${output}`).toBe(0);
  return output;
}

export const quoted = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;

export const etcdctl = ({ clientUrl, tls }: MemberProfile): string =>
  `etcdctl --endpoints ${clientUrl} --cacert ${quoted(tls!.ca)} --cert ${quoted(tls!.cert)} --key ${quoted(tls!.key)}`;

/** Call before the lab starts. */
export async function restore(lab: Lab, { members, service }: ClusterProfile, snapshot: string): Promise<void> {
  const initial = members.map(({ name, peerUrls }) => `${name}=${peerUrls[0]!}`).join(",");
  const user = service.form === "manifest" ? "" : service.user;
  for (const { host, name, peerUrls, dataDir, walDir } of members) {
    copyFileSync(snapshot, lab.machine(host).files.real("/root/backup.db"));
    const directories = [dataDir, walDir].filter(Boolean).map(quoted).join(" ");
    const flags = { name, "data-dir": dataDir, "wal-dir": walDir, "initial-cluster": initial };
    const words = Object.entries(flags).map(([flag, value]) => quoted(`--${flag}=${value}`));
    await run(
      lab,
      host,
      `rm -rf ${directories} && etcdutl snapshot restore /root/backup.db ${words.join(" ")} ` +
        `--initial-advertise-peer-urls ${peerUrls[0]!} && chown -R ${user || "root"} ${directories}`,
    );
  }
}

export async function startAndWait(lab: Lab, apiservers: boolean): Promise<void> {
  lab.start();
  for (const host of lab.hosts) {
    await vi.waitUntil(async () => host.view().process === "failed" || (await host.isHealthy(1000)), SLOW);
    expect(host.view().failure).toBe("");
    if (apiservers) await vi.waitUntil(() => host.isApiserverReady(1000), SLOW);
  }
}
