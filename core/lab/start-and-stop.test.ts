/** When a member fails to start or stop, the failure is reported, however late, and its data is left in place. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { nodeClock } from "../base/platform/node/clock.ts";
import { runScript } from "../userland/script-runner.ts";
import { CapturingTerminal } from "../userland/terminal.ts";
import type { LabShape } from "../contract/labs/state.ts";
import { createLab } from "./lab.ts";
import { fakeMembers } from "./testing/fake-members.ts";

const MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";
/** Concurrent tests take the lowest free address block. */
const OTHER_BLOCKS = new Set(Array.from({ length: 35 }, (_, at) => at + 1));
const PATIENT = { timeout: 20_000 };

async function open(flavour: LabShape["flavour"]) {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-starts-"));
  const members = fakeMembers();
  let skipped = 0;
  const lab = await createLab({
    directory,
    name: "lab",
    otherBlocks: OTHER_BLOCKS,
    members: 1,
    shape: {
      voters: 1,
      learners: 0,
      spare: 0,
      tls: true,
      auth: false,
      etcd: "3.7",
      flags: "3.6",
      flavour,
      kubernetes: flavour === "kubeadm",
      kubernetesVersion: "1.36",
    },
    version: "0",
    clock: { ...nodeClock, monotonic: () => nodeClock.monotonic() + skipped },
    spawnMember: members.spawn,
    etcdProgram: "/nowhere/etcd",
    programs: {},
  });
  onTestFinished(async () => {
    await lab.close("discard");
    rmSync(directory, { recursive: true, force: true });
  });
  lab.start();
  const host = lab.machine("m1");
  await expect.poll(() => host.view().process, PATIENT).toBe("running");
  const type = async (line: string): Promise<string> => {
    const terminal = new CapturingTerminal();
    await runScript(line, { world: lab.world, host, terminal }, new AbortController().signal);
    return `${terminal.stdout.toString()}${terminal.stderr.toString()}`;
  };
  const failures = () => lab.snapshot().state.timeline.flatMap(({ text, tone }) => (tone === "bad" ? [text] : []));
  const etcd = members.started.find(({ pid }) => pid === host.member.pid)!;
  return { lab, host, etcd, type, failures, skipMinute: () => (skipped += 60_000) };
}

it("a unit that fails after the command has returned is reported in the timeline", async () => {
  const { lab, type, failures } = await open("systemd");
  await type(`mkdir -p /etc/systemd/system/etcd.service.d; cd /etc/systemd/system/etcd.service.d
    printf '[Service]\\nRestart=no\\nExecStartPre=/bin/sh -c "until test -e /tmp/now; do sleep 0.05; done; false"\\n' > late.conf; systemctl daemon-reload`);
  await lab.execute("member.restart", { host: "m1" });
  await type("touch /tmp/now");
  await expect
    .poll(failures, PATIENT)
    .toContainEqual(expect.stringMatching(/^failed to restart etcd: Job for etcd.service failed/));
});

it("the member's page shows the settings of its next start, also from drop-ins and environment files", async () => {
  const { lab, type } = await open("systemd");
  await type(`mkdir -p /run/systemd/system/etcd.service.d; echo ETCD_SNAPSHOT_COUNT=7 > /etc/default/a.env
    printf '[Service]\\nEnvironmentFile=/etc/default/*.env\\n' > /run/systemd/system/etcd.service.d/a.conf`);
  expect(await lab.execute("member.configuration", { host: "m1" })).toMatchObject({
    given: expect.arrayContaining([{ name: "snapshot-count", value: "7", source: "environment" }]),
  });
});

it("a pod that the kubelet never starts is reported in the timeline", async () => {
  const { lab, type, failures, skipMinute } = await open("kubeadm");
  await lab.execute("member.stop", { host: "m1" });
  await type("sed -i 's/^kind: Pod/kind: Podd/' /etc/kubernetes/etcd.yaml");
  await lab.execute("member.start", { host: "m1" });
  skipMinute();
  await expect
    .poll(failures, PATIENT)
    .toContain("failed to start etcd: after 45 s the kubelet has not started etcd: see journalctl -u kubelet");
});

it("a pod that does not stop for a restart is reported, and its manifest is put back", async () => {
  const { lab, host, etcd, failures, skipMinute } = await open("kubeadm");
  etcd.kill = () => true;
  await lab.execute("member.restart", { host: "m1" });
  expect(existsSync(host.files.real(MANIFEST))).toBe(false);
  skipMinute();
  await expect
    .poll(failures, PATIENT)
    .toContainEqual(expect.stringMatching(/^failed to restart etcd: after 45 s etcd is still running/));
  etcd.end(0, null);
  await expect
    .poll(() => host.view(), PATIENT)
    .toMatchObject({ process: "running", pid: expect.toSatisfy((pid) => pid !== etcd.pid) as unknown });
});

it("a restored data directory is moved into place at the next start if the member cannot be stopped", async () => {
  const { lab, host, type } = await open("kubeadm");
  const mark = (directory: string): string => host.files.real(`${directory}/mark`);
  for (const directory of ["/var/lib/etcd", "/root/m1.etcd"]) {
    mkdirSync(host.files.real(directory), { recursive: true });
    writeFileSync(mark(directory), directory);
  }
  lab.world.memory.stagedRestore = { by: "m1", file: "snapshot.db", directories: { m1: "/root/m1.etcd" } };
  await type("systemctl stop kubelet");
  expect(await type("systemctl start etcd")).toMatch(
    /etcd on m1 could not be stopped: the kubelet is not running.*\n.*no data directory was replaced/,
  );
  expect(readFileSync(mark("/var/lib/etcd"), "utf8")).toBe("/var/lib/etcd");
  await type("systemctl start kubelet");
  void type("systemctl start etcd");
  await expect.poll(() => readFileSync(mark("/var/lib/etcd"), "utf8"), PATIENT).toBe("/root/m1.etcd");
  expect(readFileSync(mark("/var/lib/etcd.before-restore"), "utf8")).toBe("/var/lib/etcd");
});
