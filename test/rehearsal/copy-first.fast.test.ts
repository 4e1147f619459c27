/** Where we have not run a procedure, it says so, and it copies the data and checks the copy before it changes a member. */
import { marked } from "marked";
import { afterAll, describe, expect, it } from "vitest";
import type { Cause, FixStep } from "../../core/contract/diagnosis/report.ts";
import { type Platform, PLATFORM_NAMES, PLATFORMS } from "../../core/contract/diagnosis/platforms.ts";
import { VENDORS } from "../../core/contract/diagnosis/distributions.ts";
import { diagnose } from "../../core/recovery/diagnosis/index.ts";
import { everyCause } from "../../core/recovery/diagnosis/testing/causes.ts";
import {
  proceduresFor,
  renewalFix,
  restoreSteps,
  salvageSteps,
  type Situation,
  step,
  stepLines,
} from "../../core/recovery/procedures/index.ts";
import type { Procedures } from "../../core/recovery/procedures/procedures.ts";
import { COVERED } from "../../core/recovery/runbook/markdown/vendors/vendor.ts";
import { logOf, put } from "../../core/recovery/salvage/testing/directories.ts";
import { Workspace } from "../../core/recovery/salvage/testing/workspace.ts";
import { tooEarly } from "./copy-first.ts";
import { runbookInput } from "./runbook-harness/inputs.ts";
import { sectionText } from "./vendor-host.ts";

const RUN: readonly (Platform | undefined)[] = [undefined, "kubeadm", "systemd"];
type ReadOnly = "hasShell" | "page" | "howToStop" | "dataDirectory" | "access" | "log" | "diskLatency";

/** The type makes a new procedure of the catalog part of this test. */
function everyProcedure(situation: Situation): Record<Exclude<keyof Procedures, ReadOnly> | "rejoin", FixStep[]> {
  const procedures = proceduresFor(situation);
  return {
    start: [procedures.start(situation)],
    remove: procedures.remove(situation),
    replace: procedures.replace(situation, true),
    rejoin: procedures.replace(situation, false),
    lostQuorum: procedures.lostQuorum(situation),
    prepareRestore: salvageSteps(situation),
    restore: restoreSteps(situation),
    freeSpace: procedures.freeSpace(situation),
    renewCertificates: procedures.renewCertificates(situation),
    changeAddress: procedures.changeAddress(situation),
  };
}

const member = (at: number): Situation => ({
  name: `cp-${at}`,
  id: `a${at}`,
  peerUrls: [`https://192.0.2.${at}:2380`],
});
const KNOWN: Situation = { ...member(1), others: [member(2), member(3)], kubernetes: true };
const SITUATIONS: readonly Situation[] = [
  {},
  KNOWN,
  { ...member(1), others: [] },
  { ...KNOWN, hasAlarm: true, connect: (endpoints) => `etcdctl --endpoints=${endpoints}` },
];

/** A user follows the common steps of a fix, and those of one case. */
function earlyIn(causes: readonly Cause[]): string[] {
  const early = causes.flatMap(({ id, fix }) =>
    fix.flatMap(({ when: chosen }) => {
      const word = tooEarly(fix.filter(({ when }) => when === undefined || when === chosen));
      return word === undefined ? [] : `${id}: ${word}`;
    }),
  );
  return [...new Set(early)];
}

const workspace = new Workspace();
afterAll(() => workspace.close());

async function restoredMember(keys: number, at: number): Promise<{ path: string }> {
  const log = logOf([put("later", "a")], 3);
  const entries = logOf(Array.from({ length: keys }, (_, key) => put(`old${key}`, "a"))).slice(1);
  const files = { commits: [log], segments: [log], member: at + 1, restored: true };
  return { path: await workspace.directory({ ...files, restoredFrom: { entries, bump: 0 } }) };
}

describe.each(PLATFORMS.filter((one) => !RUN.includes(one)))("on %s", (platform) => {
  const all = SITUATIONS.flatMap((situation) => Object.entries(everyProcedure({ ...situation, platform })));
  const notRun = `We have not run this procedure on ${PLATFORM_NAMES[platform]}.`;

  it("no procedure changes a member before it has checked a copy", () => {
    expect(all.flatMap(([name, steps]) => (tooEarly(steps) ? `${name}: ${tooEarly(steps)}` : []))).toEqual([]);
  });

  it("no case of a fix of diagnose changes a member before it has checked a copy", () => {
    expect(earlyIn(everyCause(platform))).toEqual([]);
  });

  it.each([[[1, 2]], [[1, 1, 2]]])("nor does the fix for data directories with %j keys", async (counts) => {
    const inputs = await Promise.all(counts.map(restoredMember));
    const { causes } = await diagnose(inputs, { platform });
    expect(causes).not.toEqual([]);
    expect(earlyIn(causes)).toEqual([]);
  });

  it("every procedure says once that we have not run it", () => {
    for (const [name, steps] of all)
      expect(
        steps.filter(({ text }) => text.includes(notRun)),
        name,
      ).toHaveLength(1);
    expect(renewalFix(platform)).toContain(notRun);
  });
});

it.each(RUN)("on %s, no procedure says that we have not run it", (platform) => {
  expect(JSON.stringify(everyProcedure({ platform }))).not.toContain("We have not run this procedure on");
});

describe("the runbook", () => {
  /** The heading and the warning name the incident, and are no steps. */
  const stepsOf = (markdown: string): FixStep[] =>
    marked
      .lexer(markdown.replace(/^## .*/, "").replace(/\*\*Every write since.*? accepts\./, ""))
      .map((token) => (token.type === "code" ? step("", token.text as string) : step(token.raw)));

  it.each(VENDORS)("for %s says that we have not run it, and checks a copy first", (distribution) => {
    for (const scenario of COVERED) {
      const text = sectionText(runbookInput({ distribution, vendor: { release: "4.19.1" } }), scenario);
      expect(text).toContain(`We have not run this procedure on ${PLATFORM_NAMES[distribution]}.`);
      expect(tooEarly(stepsOf(text)), scenario).toBeUndefined();
    }
  });

  it.each(COVERED)("for an unsupported layout checks a copy first in %s", (scenario) => {
    const input = runbookInput({ distribution: "systemd", unsupportedLayout: "a StatefulSet" });
    expect(tooEarly(stepsOf(sectionText(input, scenario)))).toBeUndefined();
  });
});

describe("the rule fails", () => {
  const [copy] = proceduresFor({ platform: "talos" }).lostQuorum({}) as [FixStep];

  it.each([
    "rm -rf /var/lib/etcd",
    "mv db db.old",
    "k3s server --cluster-reset",
    "talosctl reset --reboot",
    "kubectl delete pvc data-etcd-0",
    "kubectl rollout undo sts/etcd",
    "systemctl restart k3s",
    "systemctl stop k3s",
    "rke2-killall.sh",
    "helm upgrade etcd bitnami/etcd",
    "docker compose up -d",
    "etcdctl member remove a1",
  ])("%s before the copy, but not after it", (command) => {
    expect(tooEarly([step("Look at the member.", command), copy])).toBeDefined();
    expect(tooEarly([step(copy.text, `${command} &&\n${copy.command}`)])).toBeDefined();
    expect(tooEarly([copy, step("", command)])).toBeUndefined();
  });

  it.each([
    ["no copy", []],
    ["a copy without a check", [step(copy.text, copy.command.replace(/ && quorum-lab.*/, ""))]],
    ["a check without a copy", [step("Copy the data, and check it.", "quorum-lab backup check backup.db")]],
    ["a check of another file", [step("", copy.command.replace('salvage "$copies"/*', "salvage other"))]],
  ])("a step in words that follows %s", (_, before) => {
    expect(tooEarly([...before, step("Update the Secret, and restart one pod at a time.")])).toBe("restart");
  });
});

it.each([
  [undefined, 28],
  ["k3s", 28],
  ["rke2", 28],
  ["talos", 25],
  ["bitnami", 29],
] as const)("on %s, the procedures for a running or a surviving member have at most %i lines", (platform, limit) => {
  const { prepareRestore: _salvage, restore: _restore, ...others } = everyProcedure({ platform });
  for (const [name, steps] of Object.entries(others))
    expect(steps.flatMap((one) => stepLines(one, "  1. ")).length, name).toBeLessThanOrEqual(limit);
});
