/** Whatever root has done to a host's files, the lab still opens, starts, and provides a shell to repair them. */
import { cpSync, lstatSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, relative, sep } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { leaveToNightly } from "../../test/nightly.ts";
import { nodeClock } from "../base/platform/node/clock.ts";
import { blockOf } from "../hosts/addresses.ts";
import { runScript } from "../userland/script-runner.ts";
import { CapturingTerminal } from "../userland/terminal.ts";
import type { LabShape } from "../contract/labs/state.ts";
import { createLab, type Lab } from "./lab.ts";
import { readLabFile, writeLabFile } from "./library/lab-file.ts";
import { fakeMembers } from "./testing/fake-members.ts";

const shape: LabShape = {
  voters: 1,
  learners: 0,
  spare: 0,
  tls: true,
  auth: false,
  etcd: "3.7",
  flags: "3.6",
  flavour: "systemd",
  kubernetes: true,
  kubernetesVersion: "1.36",
};
/** SPOIL=each takes minutes: it damages one path at a time, instead of all paths of one depth at once. */
const EACH = process.env["SPOIL"] === "each";
/** Paths that the lab reads although not every host has them. */
const ALSO = ["root/.kube", "var/lib/kubelet/pki", "var/spool/cron/crontabs", "run/systemd/transient"];

const WAYS: Readonly<Record<string, (path: string) => void>> = {
  "a file": (path) => writeFileSync(path, "a slip\n"),
  "a directory": (path) => mkdirSync(path),
  "a link to itself": (path) => symlinkSync(basename(path), path),
};

const base = mkdtempSync(join(tmpdir(), "quorum-spoilt-"));
afterAll(() => rmSync(base, { recursive: true, force: true }));

/** @param otherBlocks a copy moves away from these addresses, and its files are rewritten */
const open = (directory: string, flavour: LabShape["flavour"], otherBlocks: readonly number[] = []): Promise<Lab> =>
  createLab({
    directory,
    name: "lab",
    members: 1,
    otherBlocks: new Set(otherBlocks),
    shape: { ...shape, flavour },
    version: "0",
    clock: nodeClock,
    spawnMember: fakeMembers(true).spawn,
    etcdProgram: "/nowhere/etcd",
    programs: {},
  });

async function answerOf(lab: Lab): Promise<string> {
  try {
    lab.start();
    lab.subscribe(() => undefined)();
    await lab.snapshots.list();
    await lab.execute("kubernetes.certificates", { host: "m1" });
    const terminal = new CapturingTerminal();
    await runScript(
      "sleep 0.03; echo in",
      { world: lab.world, host: lab.machine("m1"), terminal },
      new AbortController().signal,
    );
    return terminal.stdout.toString();
  } finally {
    await lab.close("discard");
  }
}

describe.each(["systemd", "kubeadm"] as const)("a %s lab opens and runs a command", (flavour) => {
  const whole = join(base, flavour);
  const rootOf = (directory: string): string => join(directory, "hosts", "m1");
  let made: Promise<string[][]> | undefined;

  async function groupsOfPaths(): Promise<string[][]> {
    const lab = await open(whole, flavour);
    lab.start();
    await expect.poll(() => lab.machine("m1").member.runs).toBe(true);
    await lab.close();
    for (const directory of ALSO) mkdirSync(join(rootOf(whole), directory), { recursive: true });
    const paths = readdirSync(rootOf(whole), { recursive: true, withFileTypes: true }).map((one) =>
      relative(rootOf(whole), join(one.parentPath, one.name)),
    );
    expect(paths.length).toBeGreaterThan(50);
    return EACH
      ? paths.map((path) => [path])
      : [1, 2, 3, 4, 5].map((depth) => paths.filter((path) => path.split(sep).length === depth));
  }

  const cases = Object.keys(WAYS).flatMap((way) => [false, true].map((moves) => ({ way, moves })));

  if (!EACH) leaveToNightly("damaged-labs", "with one damaged path at a time");

  it.each(cases)(
    "with $way in place of any path, and leaves it there; at new addresses: $moves",
    { timeout: 900_000 },
    async ({ way, moves }) => {
      const problems: string[] = [];
      for (const paths of await (made ??= groupsOfPaths())) {
        const directory = mkdtempSync(join(base, "copy-"));
        cpSync(whole, directory, { recursive: true, verbatimSymlinks: true });
        for (const path of paths.map((one) => join(rootOf(directory), one))) {
          rmSync(path, { recursive: true });
          WAYS[way]!(path);
        }
        const file = readLabFile(directory)!;
        // also simulates a lab from an earlier release, whose missing parts are added
        const { parts: _, ...earlier } = file;
        if (moves) writeLabFile(directory, { ...earlier, copied: true });
        const slip = paths.includes(join("root", ".kube")) ? join(rootOf(directory), "root", ".kube") : undefined;
        const before = slip && lstatSync(slip).mode;
        const answer = await open(directory, flavour, [blockOf(file.addresses) ?? 0])
          .then(answerOf)
          .catch((error: unknown) => (error as Error).stack);
        if (answer !== "in\n") problems.push(`${paths[0]}: ${answer}`);
        else if (moves) expect(readLabFile(directory)!.addresses).not.toEqual(file.addresses);
        expect(slip && lstatSync(slip).mode).toBe(before);
        rmSync(directory, { recursive: true });
      }
      expect(problems).toEqual([]);
    },
  );
});

it("snapshots can be searched for while a running member's unit is partly edited", async () => {
  const lab = await open(join(base, "edited"), "systemd");
  try {
    lab.start();
    await expect.poll(() => lab.machine("m1").member.runs).toBe(true);
    writeFileSync(lab.machine("m1").files.real("/etc/systemd/system/etcd.service"), "[Service\n");
    expect(await lab.snapshots.list()).toMatchObject({ snapshots: [] });
  } finally {
    await lab.close("discard");
  }
});
