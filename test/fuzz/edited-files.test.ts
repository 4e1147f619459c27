/**
 * Makes random editing mistakes in a host's files. The host's programs must report them with their own errors, no
 * background task may throw (vitest would report it), and the lab must reopen.
 */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { afterAll, expect, it } from "vitest";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { type Random, seededRandom } from "../../core/base/platform/random.ts";
import { labPrograms } from "../../core/userland/programs.ts";
import { runScript } from "../../core/userland/script-runner.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import type { LabShape } from "../../core/contract/labs/state.ts";
import { createLab, type Lab } from "../../core/lab/lab.ts";
import { fakeMembers } from "../../core/lab/testing/fake-members.ts";
import { CASES, SEED } from "./mutate.ts";
import { findLeakedLine, refuseConnections } from "./on-a-host.ts";

const ROUNDS = Math.ceil(CASES / 400);
const VALUES = [
  "",
  "null",
  "[]",
  "{}",
  "[null]",
  "[[]]",
  "{a: 1}",
  "0",
  "-1",
  "1.5",
  "1e99",
  "99999999999",
  "true",
  '""',
  "x y",
  "é",
  "/",
  "*a",
  "%",
  "constructor",
];

/** Mutations of a single line. */
const SLIPS: readonly ((line: string, value: string) => string[])[] = [
  () => [],
  (line) => [line, line],
  (line) => [`  ${line}`],
  (line) => [line.replace("  ", "")],
  (line) => [line.replace("- ", "  ")],
  (line) => [line.replace(/^( *) {2}/, "$1- ")],
  (line) => [line.slice(0, line.length / 2)],
  (line, value) => [line.replace(/(: |:$|=|- ).*/, (_, sign: string) => (sign === ":" ? ": " : sign) + value)],
  (line, value) => [line.replace(/(?<==|: )[^=]*$/, () => value)],
  (line, value) => [line.replace(/\d+/, () => value)],
];

function slipped(text: string, random: Random): string {
  const lines = text.split("\n");
  const at = random.below(lines.length);
  const value = VALUES[random.below(VALUES.length)]!;
  const depth = (line: string): number => line.search(/[^ -]|$/);
  // the value replaces everything that is nested under a YAML key
  if (lines[at]!.endsWith(":")) {
    const below = lines.slice(at + 1).findIndex((line) => depth(line) <= depth(lines[at]!));
    lines.splice(at, below + 1, `${lines[at]!} ${value}`);
  } else lines.splice(at, 1, ...SLIPS[random.below(SLIPS.length)]!(lines[at]!, value));
  return lines.join("\n");
}

const BY_HAND: Readonly<Record<string, string>> = {
  "etc/cron.d/backup": "PATH=/usr/bin\n*/5 1-3 * * 0,6 root true\n@reboot root true",
  "etc/systemd/system/backup.timer":
    "[Timer]\nOnCalendar=*-*-* 00/6:00:00\nOnBootSec=1ms\nRandomizedDelaySec=0\nPersistent=true\n[Install]\nWantedBy=timers.target",
  "etc/systemd/system/backup.service":
    "[Service]\nType=oneshot\nUser=root\nWorkingDirectory=/root\nEnvironment=A=1\nTimeoutStartSec=5\nUMask=0077\nExecStart=/usr/bin/true",
};

const LOOK = `systemctl daemon-reload
for unit in etcd kubelet kube-apiserver backup.timer; do timeout 0.2 systemctl restart --no-block $unit; done
sleep 0.1; systemctl status etcd kubelet kube-apiserver backup backup.timer; systemctl list-timers; crictl ps -a; crictl pods; ps aux; ss -tlnp; ls -l /; id
for one in $(crictl ps -aq); do crictl inspect $one; crictl logs $one; done
kubectl config view; kubeadm certs check-expiration; journalctl`;

refuseConnections();
const base = mkdtempSync(join(tmpdir(), "quorum-edited-"));
afterAll(() => rmSync(base, { recursive: true, force: true }));

async function inLab(
  directory: string,
  flavour: LabShape["flavour"],
  act: (lab: Lab) => Promise<string>,
): Promise<string> {
  const lab = await createLab({
    directory,
    name: "lab",
    members: 1,
    otherBlocks: new Set(Array.from({ length: 50 }, (_, at) => at + 1)),
    shape: {
      voters: 1,
      learners: 0,
      spare: 0,
      tls: true,
      auth: false,
      etcd: "3.7",
      flags: "3.6",
      flavour,
      kubernetes: true,
      kubernetesVersion: "1.36",
    },
    version: "0",
    clock: nodeClock,
    spawnMember: fakeMembers(true).spawn,
    etcdProgram: "/nowhere/etcd",
    programs: labPrograms,
  });
  try {
    lab.start();
    return await act(lab);
  } finally {
    await lab.close();
  }
}

async function lookAround(lab: Lab): Promise<string> {
  lab.subscribe(() => undefined)();
  await lab.snapshots.list();
  await lab.execute("kubernetes.certificates", { host: "m1" });
  const terminal = new CapturingTerminal();
  await runScript(LOOK, { world: lab.world, host: lab.machine("m1"), terminal }, AbortSignal.timeout(20_000));
  return terminal.stderr.toString() + terminal.stdout.toString();
}

it.each(["systemd", "kubeadm"] as const)(
  "a %s host with editing mistakes in its files",
  { timeout: 60_000 + ROUNDS * 5000 },
  async (flavour) => {
    const [whole, directory] = [join(base, flavour), join(base, "copy")];
    const rootOf = (lab: string): string => join(lab, "hosts", "m1");
    await inLab(whole, flavour, lookAround);
    for (const [path, text] of Object.entries(BY_HAND)) {
      mkdirSync(dirname(join(rootOf(whole), path)), { recursive: true });
      writeFileSync(join(rootOf(whole), path), `${text}\n`);
    }
    const files = readdirSync(rootOf(whole), { recursive: true, withFileTypes: true })
      .filter((one) => one.isFile())
      .map((one) => relative(rootOf(whole), join(one.parentPath, one.name)))
      .filter((path) => !/^(var.log|proc)/.test(path));
    const problems: string[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      const random = seededRandom(SEED * 1_000_003 + round);
      cpSync(whole, directory, { recursive: true, verbatimSymlinks: true });
      const edits: string[] = [];
      // manifests offer the most room for mistakes, and a rejected one does not hide the others
      for (const path of files.filter((one) => random.below(one.includes("manifests") ? 1 : 8) === 0)) {
        const before = readFileSync(join(rootOf(directory), path), "latin1");
        const after = slipped(before, random);
        writeFileSync(join(rootOf(directory), path), after, "latin1");
        edits.push(
          `${path}: ${after
            .split("\n")
            .find((line, at) => line !== before.split("\n")[at])
            ?.slice(0, 80)}`,
        );
      }
      const wrong = await inLab(directory, flavour, lookAround).then(
        (output) => findLeakedLine(output, base),
        (error: unknown) => (error as Error).stack,
      );
      if (wrong !== undefined) problems.push(`round ${round} of seed ${SEED}: ${wrong}\n${edits.join("\n")}`);
      rmSync(directory, { recursive: true });
    }
    expect(problems).toEqual([]);
  },
);
