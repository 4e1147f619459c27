/** The URLs that `quorum-lab start` lists. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { nodeClock } from "../base/platform/node/clock.ts";
import { type LabShape, LAB_TEMPLATES } from "../contract/labs/state.ts";
import { createLab, type Lab } from "./lab.ts";
import { fakeMembers } from "./testing/fake-members.ts";

async function open(template: string, changes: Partial<LabShape>): Promise<Lab> {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-urls-"));
  const shape = { ...LAB_TEMPLATES.find(({ id }) => id === template)!.shape, ...changes };
  const programs = { spawnMember: fakeMembers().spawn, etcdProgram: "/nowhere/etcd", programs: {} };
  const lab = await createLab({
    directory,
    name: "lab",
    members: 1,
    shape,
    version: "0",
    clock: nodeClock,
    ...programs,
  });
  onTestFinished(async () => {
    await lab.close("discard");
    rmSync(directory, { recursive: true, force: true });
  });
  return lab;
}

it("a worker has no etcd URL", async () => {
  const { hosts } = await open("kubeadm-workers", { voters: 1, workers: 1 });
  expect(hosts.map((host) => host.configuredUrl)).toEqual([hosts[0]!.outsideUrl, undefined]);
  expect(hosts[0]!.configuredUrl).toMatch(/^https:/);
});

it("a spare host has no etcd URL, and a member has the port of its configuration", async () => {
  const { hosts } = await open("single", { spare: 1 });
  const file = hosts[0]!.files.real("/etc/etcd/etcd.conf.yml");
  const config = readFileSync(file, "utf8");
  writeFileSync(file, config.replace(/^listen-client-urls:.*/m, "listen-client-urls: http://0.0.0.0:3379"));
  expect(hosts.map((host) => host.configuredUrl)).toEqual([
    expect.stringMatching(/^http:\/\/127\..*:3379$/),
    undefined,
  ]);
});
