// @vitest-environment happy-dom
/** What the Diagnosis tab says about a cause, and about the chains of hosts. */
import { expect, test } from "vitest";
import { CHAIN, type ChainLink, type ChainReport, type LinkState } from "../../../../core/contract/diagnosis/chain.ts";
import type { Cause, DiagnosisReport } from "../../../../core/contract/diagnosis/report.ts";
import { dateTime } from "../../../derive/format.ts";
import { etcdLab } from "../../../testing/lab-states.ts";
import { textOf } from "../../../testing/reading.ts";
import { StoredLab } from "../../../testing/stored-lab.ts";
import { Ui } from "../../../testing/ui.ts";
import BackupsView from "../BackupsView.svelte";

const CAUSE: Cause = {
  ...{ id: "a", summary: "The port is in use.", members: [], evidence: [], avoid: [], fix: [], drill: "" },
  ...{ dataAtRisk: "unknown", risk: "A failing disk can damage the files." },
};

const show = (change: Partial<Cause>, notes: string[] = []): Promise<Ui> =>
  showReport({ causes: [{ ...CAUSE, ...change }], notes });

async function showReport(change: Partial<DiagnosisReport>): Promise<Ui> {
  const report: DiagnosisReport = {
    verdict: "",
    causes: [],
    symptoms: [],
    logs: [],
    directories: [],
    notes: [],
    ...change,
  };
  const job = { id: "1", state: "done", progress: null, error: "" } as const;
  const backend = new StoredLab(etcdLab().state, {
    "backups.list": () => ({
      backups: [],
      diagnosis: { inputs: ["log"], platform: null, diagnosis: job, salvage: null },
    }),
    "backups.diagnosis.reports": () => ({ diagnosis: report, salvage: null }),
  });
  const ui = await Ui.mount(BackupsView, backend);
  await ui.click("Diagnosis");
  return ui;
}

test("a problem that damages no data raises no alarm", async () => {
  const ui = await show({ harmless: true, risk: "This problem does not damage stored data." });
  expect(ui.text("diagnosis-verdict")).toContain("This problem does not damage stored data.");
  expect(ui.text("diagnosis-verdict")).not.toContain("at risk");
});

test("a problem that may have damaged data raises the alarm", async () => {
  expect((await show({})).text("diagnosis-verdict")).toContain("Data may be at risk. A failing disk");
});

test("steps and notes name the Platform list, and a command keeps its option", async () => {
  const fix = [{ text: "For RKE2, add --platform rke2.", command: "quorum-lab diagnose --platform k3s" }];
  const ui = await show({ fix }, ["For another platform, add --platform."]);
  expect(ui.text()).toMatch(/choose RKE2 in the Platform list.*diagnose --platform k3s.*use the Platform list/);
});

const OBSERVED = Date.UTC(2026, 2, 1, 14, 32, 7);
const WORKER = ["host", "runtime", "kubelet", "certificates"] as const;
const SYMPTOMS = [{ id: "s", summary: "Connections are refused.", count: 1, evidence: [] }];
const BROKEN_ETCD: Cause = {
  ...CAUSE,
  link: "etcd",
  host: "m2",
  place: "/etc/kubernetes/manifests/etcd.yaml:17",
  evidence: [{ file: "etcd.log", line: 4, text: "address already in use", ageSeconds: 200 }],
  fix: [{ text: "Stop the other process.", command: "" }],
};

function chain(
  host: string,
  states: Partial<Record<ChainLink, LinkState>> = {},
  links: readonly ChainLink[] = CHAIN,
): ChainReport {
  const reports = links.map((link) => {
    const state = states[link] ?? "working";
    return { link, state, detail: state === "waiting" ? "for etcd" : "" };
  });
  return { host, observedAt: OBSERVED, links: reports, warnings: [] };
}

const rows = (): string[][] => [...document.querySelectorAll("tbody tr")].map((row) => [...row.children].map(textOf));

test("a chain has each link in order, with its state in words and its detail", async () => {
  const states = { etcd: "broken", "api-server": "waiting", endpoint: "not-checked" } as const;
  const ui = await showReport({ chains: [chain("m2", states)], causes: [BROKEN_ETCD] });
  expect(ui.names("thead th").join("|")).toMatch(
    /^Host name\|Host\|Container runtime\|.*\|etcd\|API server\|.*virtual IP$/,
  );
  expect(rows()).toEqual([
    [
      `m2 ${dateTime(OBSERVED)}`,
      ...Array<string>(5).fill("working"),
      "first broken link",
      "waiting for etcd",
      "working",
      "not checked",
    ],
  ]);
  const icons = [...document.querySelectorAll("td path")].map((path) => path.getAttribute("d"));
  expect(new Set(icons).size).toBe(4);
});

test("only the first cause's link on its host is marked, also if that host was collected twice", async () => {
  const chains = [chain("m1", { etcd: "broken" }), chain("m2"), chain("m2", { host: "broken", etcd: "broken" })];
  const ui = await showReport({ chains, causes: [BROKEN_ETCD, { ...BROKEN_ETCD, host: "m1" }] });
  expect(ui.names("[data-link=etcd]")).toEqual(["broken", "working", "first broken link"]);
  expect(ui.names("td.first")).toHaveLength(1);
  expect(ui.names("summary")).toEqual(["Also found on m1: The port is in use."]);
});

test("a worker's links are in their columns, and its line ends at its last link", async () => {
  const ui = await showReport({ chains: [chain("m1"), chain("w1", { certificates: "broken" }, WORKER)] });
  expect(rows()[1]!.slice(3, 7)).toEqual(["working", "not on this host", "broken", "not on this host"]);
  const joined = (side: string): number => ui.names(`tbody tr:last-child .joins-${side}`).length;
  expect([joined("left"), joined("right")]).toEqual([4, 4]);
});

test("a link that no host has gets no column", async () => {
  const ui = await showReport({ chains: [chain("w1", {}, WORKER)] });
  expect(ui.names("thead th")).toHaveLength(1 + WORKER.length);
});

test("with chains, the verdict leads, and the cause has its link, host, place and the age of its evidence", async () => {
  const chains = [chain("m2", { etcd: "broken" })];
  const ui = await showReport({ verdict: "etcd is broken on m2.", chains, causes: [BROKEN_ETCD] });
  expect(ui.names("h2")).toEqual(["etcd is broken on m2."]);
  expect(ui.text("diagnosis-verdict")).toContain("The port is in use.");
  expect(ui.element("diagnosis-place").textContent).toMatch(/etcd on m2\s+\/etc\/kubernetes\/manifests\/etcd.yaml:17/);
  expect(ui.text()).toContain("etcd.log · line 4 · logged or changed 3 minutes before");
  expect(ui.names("h3")).toEqual(["Fix", "Evidence"]);
});

test("a summary that the verdict contains is not repeated", async () => {
  const chains = [chain("m2", { etcd: "broken" })];
  const ui = await showReport({ verdict: `m2: ${CAUSE.summary}`, chains, causes: [BROKEN_ETCD] });
  expect(ui.text("diagnosis-verdict").split(CAUSE.summary)).toHaveLength(2);
});

test("without chains, the cause leads, and its evidence precedes the fix", async () => {
  const ui = await show({ evidence: [{ file: "etcd.log", text: "in use" }], fix: BROKEN_ETCD.fix });
  expect(ui.names("h2, h3, table")).toEqual([CAUSE.summary, "Evidence", "Fix"]);
  expect(ui.text()).not.toContain("logged or changed");
});

test.each<[string, string, Partial<DiagnosisReport>]>([
  ["every link works", "good", { chains: [chain("m1"), chain("w1", {}, WORKER)] }],
  ["a link was not checked", "muted", { chains: [chain("m1"), chain("m2", { endpoint: "not-checked" })] }],
  ["a link is waiting", "muted", { chains: [chain("m1", { "api-server": "waiting" })] }],
  ["a chain has no links", "muted", { chains: [chain("m1", {}, [])] }],
  ["there is no chain", "muted", { chains: [] }],
  ["every link works, but another input has a cause", "warn", { chains: [chain("m1")], causes: [CAUSE] }],
])("if %s, the verdict's tone is %s", async (_, tone, report) => {
  expect((await showReport(report)).element("diagnosis-verdict").dataset["tone"]).toBe(tone);
});

test("warnings are shown under the name of their host", async () => {
  const ui = await showReport({ chains: [chain("m1"), { ...chain("m2"), warnings: ["The disk is 88% full."] }] });
  expect(ui.names("h3")).toEqual(["Warnings for m2"]);
  expect(ui.text()).toContain("Warnings for m2 The disk is 88% full.");
});

test.each([
  ["folded with chains", { chains: [chain("m1")] }, false],
  ["open without chains", {}, true],
])("without a cause, symptoms are %s", async (_, report, open) => {
  await showReport({ ...report, symptoms: SYMPTOMS });
  expect(document.querySelector("details")!.open).toBe(open);
});

test("the invitation and the start page begin with the command that collects", async () => {
  const diagnosis = { inputs: [], platform: null, diagnosis: null, salvage: null };
  const backend = new StoredLab(etcdLab().state, {
    "backups.list": () => ({ backups: [], diagnosis }),
    "backups.diagnosis.reports": () => ({ diagnosis: null, salvage: null }),
  });
  const ui = await Ui.mount(BackupsView, backend);
  expect(ui.text()).toContain("The control plane is down? Run sudo quorum-lab diagnose --collect host.txt on the host");
  await ui.click("Diagnose...");
  expect(ui.names("h2")).toEqual(["The control plane is down"]);
  expect(ui.names(".zone button")).toEqual([
    "Copy: sudo quorum-lab diagnose --collect host.txt",
    "Add files...",
    "Add a directory...",
    "Paste a log...",
  ]);
});
