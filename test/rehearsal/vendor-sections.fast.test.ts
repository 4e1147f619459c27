/** What the runbook says for distributions that manage etcd themselves, and for layouts that it has no commands for. */
import { spawnSync } from "node:child_process";
import { marked } from "marked";
import { describe, expect, it } from "vitest";
import type { ClusterProfile, ScenarioResult } from "../../core/contract/rehearsal/state.ts";
import { type Vendor, VENDORS } from "../../core/contract/diagnosis/distributions.ts";
import type { RunbookInput } from "../../core/recovery/runbook/markdown/index.ts";
import { managedRunbook } from "../../core/recovery/runbook/markdown/vendors/index.ts";
import { COVERED } from "../../core/recovery/runbook/markdown/vendors/vendor.ts";
import { members, ODD_NAME, runbookInput } from "./runbook-harness/inputs.ts";
import { blocksIn, sectionText, stepOf } from "./vendor-host.ts";

const results = (passed: boolean): ScenarioResult[] =>
  COVERED.map((scenario) => ({
    scenario,
    mode: "auto",
    passed,
    points: 100,
    seconds: 130,
    finishedAt: "2026-03-01T12:00:00.000Z",
    steps: [],
    checks: [],
  }));

function wholeText(input: RunbookInput): string {
  const { triage, needs } = managedRunbook(input)!;
  return [...triage, ...needs, ...COVERED.map((scenario) => sectionText(input, scenario))].join("\n\n");
}

it.each(["kubeadm", "systemd"] as const)("leaves %s to the generic procedures", (distribution) => {
  expect(managedRunbook(runbookInput({ distribution }))).toBeUndefined();
});

describe.each(VENDORS)("%s", (distribution: Vendor) => {
  it("is not rehearsed even if the lab passed, and links to a source in every section", () => {
    const input = { ...runbookInput({ distribution }), results: results(true) };
    const runbook = managedRunbook(input)!;
    for (const scenario of COVERED) {
      expect(runbook.section(scenario)!.status).toBe("**Not rehearsed**; a generic recovery of the data worked");
      expect(sectionText(input, scenario)).toMatch(/^## .*\n\n\*\*Not rehearsed\.\*\* .*A generic recovery .* passed/);
      expect(sectionText(input, scenario)).toContain("](https://");
    }
    expect(wholeText(input)).not.toMatch(/etcdutl|snapshot restore|systemctl \S+ etcd|Time in the lab/);
    expect(sectionText(input, "total-loss")).toContain("### 2. ");
    expect(blocksIn(marked.lexer(runbook.triage.join("\n\n")))).toHaveLength(1);
    expect([runbook.section("deleted-namespace"), runbook.section("expired-certificates")]).toEqual([
      undefined,
      undefined,
    ]);
  });

  it.runIf(process.platform === "linux")(
    "keeps text from a backup out of the markup and the commands (needs bash)",
    () => {
      const textWith = (text: string): string => {
        const vendor = {
          dataDir: `/${text}`,
          release: `4.19.${text}`,
          peerAddress: text,
          controlPlaneNodes: [{ name: text, address: text }],
        };
        const profile = {
          distribution,
          vendor,
          identity: { uid: text, memberIds: [] },
          members: members((at) => ({ host: `h${at}${text}` })),
        };
        return wholeText(runbookInput(profile, { name: text }));
      };
      const text = textWith(ODD_NAME);
      const tags = (markdown: string): unknown => marked.parse(markdown, { async: false }).match(/<[^>]*>/g);
      expect(tags(text)).toEqual(tags(textWith("a")));
      const script = blocksIn(marked.lexer(text))
        .map(({ commands }) => commands)
        .join("\n");
      expect(spawnSync("bash", ["-n"], { input: script, encoding: "utf8" })).toMatchObject({ status: 0, stderr: "" });
      expect(script.replace(/\\.|'[^']*'/gs, "")).not.toContain("touch");
    },
  );
});

describe("the facts about a vendor", () => {
  const textOf = (profile: Partial<ClusterProfile>): string => wholeText(runbookInput(profile));

  it("send Rancher's users to Rancher", () => {
    expect(textOf({ distribution: "rke2", vendor: { hasRancher: true } })).toMatch(
      /restore it in Rancher.*config\.yaml\.d/,
    );
    expect(textOf({ distribution: "rke2" })).not.toContain("Rancher");
  });

  it("make RKE2 end etcd's container, and start the servers without etcd again", () => {
    const input = runbookInput({
      distribution: "rke2",
      vendor: { dataDir: "/data", controlPlaneNodes: [{ name: "api1", address: "" }] },
    });
    expect(stepOf(input, "total-loss", "Stop").actions[0]!.commands).toContain("RKE2_DATA_DIR=/data rke2-killall.sh");
    expect(stepOf(input, "total-loss", "Start the servers").actions.map(({ label }) => label)).toEqual(["On `api1`:"]);
  });

  it("give an OpenShift release no script that it lacks", () => {
    const old = textOf({ distribution: "openshift", vendor: { release: "4.17.20" } });
    expect(old).toContain("This cluster runs OpenShift 4.17.20.");
    expect(old).not.toContain(".sh");
    const current = textOf({ distribution: "openshift", vendor: { release: "4.18.1" } });
    expect(current).toMatch(/down on at least 2 of the 3 hosts[^]*quorum-restore\.sh[^]*forceRedeploymentReason/);
    expect(textOf({ distribution: "openshift", members: members().slice(0, 1) })).not.toContain(".sh");
  });

  it("make k0s restore on the controller that made the archive", () => {
    const all = members((at) => ({ peerUrls: [`https://192.0.2.${at + 1}:2380`] }));
    const input = runbookInput({ distribution: "k0s", members: all, vendor: { peerAddress: "192.0.2.2" } });
    expect(stepOf(input, "total-loss", "Restore").actions[0]!.label).toBe("On `cp2`:");
  });

  it("never make kOps log in to a peer name", () => {
    expect(textOf({ distribution: "kops" })).not.toContain("cp1");
  });
});

describe("an unsupported layout", () => {
  const input = runbookInput({ distribution: "systemd", unsupportedLayout: "a StatefulSet" });

  it("is named, and gets guidance instead of commands", () => {
    const done = { ...input, results: results(true) };
    for (const scenario of COVERED) {
      expect(managedRunbook(done)!.section(scenario)!.status).toMatch(/^\*\*No commands\*\*/);
      expect(sectionText(done, scenario)).toMatch(
        /no commands for this cluster.*a StatefulSet[^]*\]\(https:\/\/etcd\.io/,
      );
    }
    expect(wholeText(done)).not.toMatch(/```|systemctl|Passed/);
  });

  it.each([
    [[], "The data was not restored in the lab."],
    [results(true), "passed in the lab"],
    [results(false), "failed in the lab"],
  ])("says at the top whether the data restored (%#)", (outcomes, expected) => {
    expect(managedRunbook({ ...input, results: outcomes })!.triage[0]).toContain(expected);
  });
});
