/** What the runbook says, and that text from a backup stays text in it. */
import { spawnSync } from "node:child_process";
import { marked } from "marked";
import { describe, expect, it } from "vitest";
import type { Finding } from "../../core/contract/backups/report.ts";
import { SCENARIO_TITLES, type ScenarioResult } from "../../core/contract/rehearsal/state.ts";
import { type Distribution, DISTRIBUTIONS } from "../../core/contract/diagnosis/distributions.ts";
import { type RunbookInput, runbookText } from "../../core/recovery/runbook/markdown/index.ts";
import { members, ODD_NAME, runbookInput } from "./runbook-harness/inputs.ts";
import { type Block, printedCode, printedSteps } from "./runbook-harness/markdown-steps.ts";

const blocksOf = (runbook: string): Block[] =>
  Object.values(SCENARIO_TITLES)
    .flatMap((title) => printedSteps(runbook, title))
    .flatMap(({ actions, verify, backOut }) => [...actions, ...verify, ...backOut])
    .concat(
      ["Triage", "Get etcd's tools", "Preflight"]
        .flatMap((title) => printedCode(runbook, title))
        .map((commands) => ({ host: "", commands })),
    );

const finding = (change: Partial<Finding>): Finding => ({
  rule: "rule",
  status: "warning",
  message: "",
  evidence: [],
  threshold: "",
  fix: "",
  ...change,
});

const withFindings = (input: RunbookInput, ...findings: Finding[]): RunbookInput => ({
  ...input,
  check: { ...input.check, findings },
});

const passed: ScenarioResult = {
  scenario: "total-loss",
  mode: "auto",
  passed: true,
  points: 100,
  seconds: 130,
  finishedAt: "2026-03-01T12:00:00.000Z",
  steps: [{ id: "restore", title: "Restore every member", seconds: 12.4, problem: "" }],
  checks: [],
};

/** Has `text` wherever a backup or a configuration file can put it. */
function inputWith(distribution: Distribution, text: string): RunbookInput {
  const path = `/var/${text.replaceAll("/", "")}`;
  const input = runbookInput(
    {
      distribution,
      members: members((index) => ({
        name: `${text}${index}`,
        host: `h${index}${text}`,
        dataDir: `${path}/server/db/etcd`,
        walDir: `${path}/wal`,
        tls: { ca: path, cert: path, key: path },
      })),
      service:
        distribution === "kubeadm" ? { form: "manifest", path } : { form: "flags", path, unit: text, user: text },
      controlPlane: { form: "units", hosts: [`h${text}`], prefix: path },
      flags: { [text]: text },
      vendor: { controlPlaneNodes: [{ name: `h0${text}`, address: "" }] },
      sources: [text],
      conflicts: [text],
      identity: { uid: text, memberIds: [] },
      assumptions: [`# ${text}`, `1. ${text}`],
    },
    { name: `${text}\n\n# a`, containers: ["zip"], entry: `/backup/${text.replaceAll("/", "")}\n\`\`\`\n` },
    { alarms: ["NOSPACE", text], encrypted: true, authEnabled: true },
  );
  const check = {
    ...input.check,
    restores: false,
    verdict: text,
    keep: [text],
    findings: [finding({ message: text, fix: text })],
  };
  const results = [{ ...passed, passed: false, checks: [{ id: "a", name: text, passed: false, reason: "" }] }];
  return { ...input, check, results, namespace: text, profileOptions: ["--set", text], labDifferences: [`- ${text}`] };
}

describe.each(DISTRIBUTIONS)("a runbook for %s", (distribution) => {
  const hostile = `\`${ODD_NAME} \\| ~~a~~ https://a.example www.a.example a@a.example &amp; ![a](b) ;touch y; \\`;
  const runbook = runbookText(inputWith(distribution, hostile));

  it("has the same markup whatever the names are", () => {
    const tags = (text: string): unknown => marked.parse(text, { async: false }).match(/<[^>]*>/g);
    expect(tags(runbook)).toEqual(tags(runbookText(inputWith(distribution, "a"))));
    expect(blocksOf(runbook).map(({ host }) => host)).toContain(
      distribution === "talos" ? "workstation" : `h0${hostile}`,
    );
  });

  it.runIf(process.platform === "linux")("has valid commands, with names only inside quotes (needs bash)", () => {
    const commands = [...new Set(blocksOf(runbook).map((block) => block.commands))];
    const { status, stderr } = spawnSync("bash", ["-n"], { input: commands.join("\n"), encoding: "utf8" });
    expect([status, stderr]).toEqual([0, ""]);
    expect(commands.map(withoutQuoted).join("\n")).not.toMatch(/touch\\? [xy]/);
  });
});

/** Removes single-quoted text and escaped characters, also inside "$(...)". */
function withoutQuoted(script: string): string {
  return script.replace(/\\.|\$'(?:\\.|[^'\\])*'|'[^']*'/gs, "");
}

describe("a rehearsal's result", () => {
  const totalLoss = (...results: ScenarioResult[]): string =>
    /## Total loss\n[^]*?\n## /.exec(runbookText({ ...runbookInput(), results }))![0];

  it("labels times as times in the lab", () => {
    expect(totalLoss(passed)).toMatch(/Rehearsed, and passed.*Time in the lab: 2 min 10 s\./);
    expect(totalLoss(passed)).toMatch(/Restore the backup next to the old data\n\n.*Time in the lab: 12 s\./);
  });

  it("says when these commands were not what ran", () => {
    expect(totalLoss()).toContain("**Not rehearsed.**");
    expect(totalLoss()).not.toContain("Time in the lab");
    expect(totalLoss({ ...passed, mode: "manual", steps: [] })).toContain(
      "The commands below are not the ones that were run.",
    );
  });

  it.each([true, false])("keeps an unattended pass beside a try by hand (passed: %s), each with its date", (byHand) => {
    const manual = { ...passed, mode: "manual", passed: byHand, finishedAt: "2026-03-02T08:00:00.000Z" } as const;
    const results = [passed, manual];
    const text = runbookText({ ...runbookInput(), results, writtenAt: Date.parse("2026-03-09") });
    expect(text).toContain(
      `Passed, 2 min 10 s in the lab (2026-03-01). A try by hand ${byHand ? "passed" : "failed"} (2026-03-02) |`,
    );
    expect(text).not.toContain("were not run");
    expect(totalLoss(...results)).toContain("Rehearsed, and passed");
  });

  it("does not hide an unattended failure behind a pass by hand", () => {
    expect(totalLoss({ ...passed, passed: false }, { ...passed, mode: "manual" })).toContain("The rehearsal failed");
  });

  it("names the step and the checks that failed, without their output", () => {
    const text = totalLoss({
      ...passed,
      passed: false,
      steps: [{ id: "restore", title: "Restore every member", seconds: 1, problem: "hunter2" }],
      checks: [{ id: "objects", name: "The objects are back", passed: false, reason: "hunter2" }],
    });
    expect(text).toMatch(/The rehearsal failed.*"Restore every member".*The objects are back/);
    expect(text).toMatch(/Start every member\n\n.*Not run in the lab/);
    expect(text).not.toContain("hunter2");
  });
});

describe.runIf(process.platform === "linux")("the triage (needs bash)", () => {
  const input = runbookInput({ identity: { uid: "the-uid", memberIds: [] } });
  const status = (revision: number, leader: number, errors = ""): string =>
    `printf '"%s" : %s\\n' MemberID 1 Revision ${revision} DBSize 5242880 Leader ${leader} Errors '[${errors}]'`;
  const triage = (etcdctl: string): string =>
    spawnSync("bash", ["-c", `${etcdctl}\n${printedCode(runbookText(input), "Triage")[0]!}`], { encoding: "utf8" })
      .stdout;
  const expired = `echo '{"error":"x509: certificate has expired or is not yet valid: ${"x".repeat(200)}"}'; false`;

  it.each([
    ["a healthy leader", status(3000, 1), "the-uid", "3000 5 leader none"],
    [
      "an alarm",
      status(3000, 2, "memberID:1 alarm:NOSPACE memberID:2 alarm:NOSPACE"),
      "the-uid",
      "3000 5 follower alarm:NOSPACE",
    ],
    ["a lost quorum", status(3000, 0, "etcdserver: no leader"), "the-uid", "3000 5 - no leader"],
    ["an empty cluster", status(1, 1), "", "1 5 leader DATA LOST: older than the backup"],
    [
      "a new cluster that has overtaken the backup",
      status(3000, 1),
      "new",
      "3000 5 leader DATA LOST: not the cluster of the backup",
    ],
    ["an expired certificate", expired, "", "- - - no answer: certificate has expired"],
    [
      "a timeout",
      "echo 'Failed to get the status (context deadline exceeded)'; false",
      "",
      "- - - no answer: deadline exceeded",
    ],
    ["another error", "echo warning; echo Error: timeout; false", "", "- - - no answer: Error: timeout"],
  ])("shows %s beside the backup, within 120 columns", (_, answer, value, row) => {
    const lines = triage(`etcdctl() { if [ "$1" = get ]; then echo "${value}"; else ${answer}; fi; }`)
      .trimEnd()
      .split("\n");
    expect(lines.slice(1).map((line) => line.replace(/ +/g, " ").trim())).toEqual([
      "the backup 2977 3",
      ...input.profile.members.map(({ clientUrl }) => `${clientUrl} ${row}`),
    ]);
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(120);
  });

  it("reports an expired certificate although no member answers", () => {
    expect(triage("etcdctl() { false; }; openssl() { echo Certificate will expire; }")).toMatch(
      /no answer.*\nOn this host, a certificate has expired: \/etc\/pki\/host.crt\n$/,
    );
  });

  it("says that etcdctl is missing", () => {
    expect(triage("PATH=/none")).toBe("etcdctl is not installed. Get etcd's tools first.\n");
  });
});

describe("the runbook", () => {
  it("has the check's errors and warnings, without their evidence", () => {
    const text = runbookText(
      withFindings(
        runbookInput(),
        finding({ status: "error", message: "It is old.", fix: "Take another.", evidence: ["hunter2"] }),
        finding({ status: "passed", message: "It is small." }),
      ),
    );
    expect(text).toContain("- **Error:** It is old. Take another.");
    expect(text).toContain("the cluster's PKI");
    expect(text).not.toMatch(/hunter2|It is small/);
  });

  it("opens with one block, and a table that links to every procedure", () => {
    const kubeadm = {
      version: "v1.36.8",
      endpoint: "api:6443",
      certificatesDir: "/etc/kubernetes/pki",
      hasExternalCa: false,
    };
    const text = runbookText(runbookInput({ kubeadm }));
    const firstScreen = text.slice(0, text.indexOf("## Get etcd's tools"));
    expect(firstScreen.replace(/```[^]*```/, "").split("\n").length).toBeLessThan(
      20 + Object.keys(SCENARIO_TITLES).length,
    );
    expect(printedCode(text, "Triage")).toEqual([expect.stringContaining("etcdctl endpoint status")]);
    const headings = text
      .match(/(?<=^###? ).*/gm)!
      .map((title) => title.toLowerCase().replaceAll(" ", "-").replace(/['.]/g, ""));
    expect(headings).toEqual(expect.arrayContaining(text.match(/(?<=\]\(#)[^)]*/g)!));
    for (const title of Object.values(SCENARIO_TITLES)) expect(firstScreen).toContain(`[${title}](#`);
  });

  it("describes an empty cluster before any row that could take it for a survivor", () => {
    const rows = runbookText(runbookInput()).match(/^\| .*\]\(#.*/gm)!;
    expect(rows[1]).toMatch(/DATA LOST.*first host starts an empty cluster.*\[Total loss\]/);
    expect(rows[0]).toContain("[Expired certificates]");
  });

  it("says at its top if nothing was rehearsed", () => {
    expect(runbookText(runbookInput())).toMatch(/^# .*\n\n\*\*This runbook was not rehearsed/);
    expect(runbookText({ ...runbookInput(), results: [passed] })).not.toContain("This runbook was not rehearsed");
  });

  it("writes each step once, however many members there are", () => {
    const lengths = (count: number): number[] => {
      const all = Array.from({ length: count }, (_, index) => ({
        ...members()[0]!,
        name: `n${index}`,
        host: `h${index}`,
      }));
      const controlPlane = { form: "static-pods", hosts: all.map(({ host }) => host), prefix: "/registry" } as const;
      const text = runbookText(runbookInput({ members: all, controlPlane }));
      return text
        .slice(text.indexOf("## Expired"), text.indexOf("## Have ready"))
        .split("\n## ")
        .map((one) => one.match(/```sh/g)!.length);
    };
    expect(lengths(5)).toEqual(lengths(3));
  });

  it("says what to pause in the procedures that stop every member", () => {
    const text = runbookText(runbookInput({ dependents: [{ kind: "patroni", name: "pg", namespace: "/service" }] }));
    expect(text).toMatch(/## Pause first\n\n.*Patroni/);
    const sections = text.split("\n## ").filter((one) => one.includes("(#pause-first)"));
    expect(sections.map((one) => one.split("\n")[0])).toEqual(["Lost quorum", "Total loss"]);
  });

  it("stops an external control plane on its own hosts", () => {
    const input = runbookInput({ controlPlane: { form: "static-pods", hosts: ["api1"], prefix: "/registry" } });
    const step = printedSteps(runbookText(input), "Total loss").find(
      ({ title }) => title === "Stop the control plane",
    )!;
    expect(step.actions.map(({ host }) => host)).toEqual(["api1"]);
  });

  it("restores 3.4 with etcdctl, and names the release that can bump the revision", () => {
    const text = runbookText(runbookInput({ etcdVersion: "3.4.23" }));
    expect(text).toContain("etcdctl snapshot restore");
    expect(text).toContain("3.4.27 or later");
    expect(text).not.toContain("etcdutl");
  });

  it("leaves out the scenarios that cannot occur, and says why", () => {
    const text = runbookText(runbookInput({ members: members().slice(0, 1), controlPlane: null }));
    expect(text.match(/^## .*/gm)).toEqual(
      ["Triage", "Get etcd's tools", "NOSPACE", "Total loss", "Have ready", "The cluster", "Preflight"].map(
        (title) => `## ${title}`,
      ),
    );
    expect(text).toContain("Not covered: the cluster has one member");
    expect(text.slice(0, text.indexOf("## Preflight"))).not.toContain("kubectl");
  });
});
