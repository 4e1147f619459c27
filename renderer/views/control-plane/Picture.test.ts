// @vitest-environment happy-dom
/** The picture of the control plane, from a real recording and from made-up states. */
import { expect, test } from "vitest";
import type { TrafficMark } from "../../../core/contract/control-plane/state.ts";
import { at, controlPlaneState } from "../../testing/control-plane-state.ts";
import { etcdLab, etcdLabWithout, NOW, TWO_SITES } from "../../testing/lab-states.ts";
import { situations } from "../../testing/situations.ts";
import { StoredLab } from "../../testing/stored-lab.ts";
import { Ui } from "../../testing/ui.ts";

const HOSTS = "cskae cskae cskae";

const programs = (ui: Ui, name: string): string[] => ui.names(`[data-testid^=component-][data-testid$=-${name}]`);

async function recordingAt(seconds: number): Promise<Ui> {
  const ui = await Ui.open("cluster", etcdLab());
  await ui.showRecording(TWO_SITES, seconds * 1000);
  return ui;
}

async function sent(outcome: TrafficMark["outcome"]): Promise<Ui> {
  const lab = new StoredLab(controlPlaneState(HOSTS, NOW));
  const ui = await Ui.open("cluster", lab);
  const request = { kind: "request", verb: "create", resource: "deployments", name: "web" } as const;
  const path = ["m0-", "m1a", "m1e"].map(at);
  lab.send({ type: "traffic", marks: [{ ...request, path, outcome, id: 1, at: NOW, revision: 7, heartbeat: false }] });
  await ui.advance(600);
  return ui;
}

test("a healthy control plane has one active scheduler, and each program names its connection", async () => {
  const ui = await recordingAt(6);
  expect(programs(ui, "kube-scheduler")).toEqual([
    "m1: scheduler, standby",
    "m2: scheduler, leader",
    "m3: scheduler, standby",
  ]);
  expect(programs(ui, "etcd")).toEqual(["m1: etcd, leader", "m2: etcd, follower", "m3: etcd, follower"]);
  expect(ui.element("component-m2-kube-scheduler").title).toBe("Connected to the API server on m2, with 5 watches.");
  expect(ui.text("lease-kube-scheduler")).toBe("kube-scheduler held by m2 14 s");
  expect(ui.text("control-plane")).not.toMatch(/Cannot reach|requests fail\./);
});

test("in a partition, only the API server of the isolated zone waits for etcd", async () => {
  const ui = await recordingAt(28);
  expect(ui.text("sentence")).toContain("2 of 3 members serving.");
  expect(ui.text("control-plane")).toContain("dc2 isolated");
  expect(programs(ui, "kube-apiserver")).toEqual([
    "m1: API server, running",
    "m2: API server, running",
    "m3: API server, waiting for etcd",
  ]);
  expect(programs(ui, "etcd").at(-1)).toBe("m3: etcd, pre-candidate, no leader");
  expect(ui.element("component-m3-kubelet").title).toBe("Can reach the API server on m3, but its requests fail.");
  expect(ui.element("component-m3-etcd").title).toBe("The link to etcd on m1 is cut.\nThe link to etcd on m2 is cut.");
  expect(document.querySelectorAll("[data-link][data-kind=cut]")).toHaveLength(0);
});

test("step mode shows which controller woke for a delivered event", async () => {
  const ui = await recordingAt(16);
  expect(ui.text("sentence")).toContain("Step mode: watch events wait until you deliver them.");
  expect(ui.text("woke")).toBe("woke");
  expect(ui.text("watch-queue")).toContain("MODIFIED Deployment web reached the controller manager on m2.");
});

test("a member that is down affects only its own API server", async () => {
  const ui = await Ui.open("cluster", new StoredLab(controlPlaneState(HOSTS, NOW, await etcdLabWithout(["m2"]))));
  expect(programs(ui, "etcd")).toEqual(["m1: etcd, leader", "m2: etcd, killed", "m3: etcd, follower"]);
  expect(programs(ui, "kube-apiserver")).toEqual([
    "m1: API server, running",
    "m2: API server, waiting for etcd",
    "m3: API server, running",
  ]);
});

test("without quorum, every API server waits for etcd, and the Leases run out", async () => {
  const ui = await Ui.open("cluster", new StoredLab(controlPlaneState(HOSTS, NOW, await etcdLabWithout(["m2", "m3"]))));
  expect(ui.text("sentence")).toMatch(/^Quorum lost: 1 of 3 etcd members running\./);
  expect(programs(ui, "kube-apiserver")).toEqual(
    ["m1", "m2", "m3"].map((host) => `${host}: API server, waiting for etcd`),
  );
  expect(ui.text("lease-kube-scheduler")).toBe("kube-scheduler held by m3 15 s");
  await ui.advance(17_000);
  expect(ui.text("lease-kube-scheduler")).toBe("kube-scheduler last held by m3 expired");
});

test("a request in flight has a caption, and stays in the list for screen readers", async () => {
  const ui = await sent("done");
  expect(ui.text("moving")).toBe("create deployments web");
  await ui.advance(5000);
  expect(ui.text("control-plane")).toContain("Click a component");
  expect(ui.text("latest-traffic")).toBe(
    "Request create deployments web, from clients to API server on m1 to etcd on m1",
  );
});

test("a request that gets no answer says so", async () => {
  const ui = await sent("failed");
  expect(ui.text("moving")).toBe("create deployments web: no answer");
});

const SITUATIONS = await situations(NOW);
const pods = (): string[] =>
  [...document.querySelectorAll<HTMLElement>("[data-testid=pod]")]
    .map(({ dataset }) => `${dataset["host"]} ${dataset["state"]}`.trim())
    .sort();
const open = (situation: string): Promise<Ui> => Ui.open("cluster", new StoredLab(SITUATIONS[situation]!));

test("a new story is played step by step, and the pods follow it from the tray to their nodes", async () => {
  const lab = new StoredLab(SITUATIONS["an empty cluster"]!);
  const ui = await Ui.open("cluster", lab);
  lab.send({ type: "control-plane", changed: SITUATIONS["a Deployment and its story"]!.controlPlane! });
  await ui.advance(100);
  expect(ui.text("story")).toContain("1 kubectl creates Deployment web. 3 of 3 etcd members store it.");
  expect(ui.text("story")).toContain("4 The scheduler places 3 pods on m4 and m5. 5 The kubelet on m4 starts 2 pods.");
  expect([pods(), ui.text("stored")]).toEqual([[], expect.stringContaining("No Deployment")]);
  await ui.advance(3 * 1500 - 200);
  expect([pods(), ui.text("pod-tray")]).toEqual([Array(3).fill("waiting"), "Pending pods waiting for the scheduler"]);
  await ui.click("Pause");
  await ui.advance(20_000);
  expect(ui.text("stored")).toContain("Deployment web 0 of 3");
  await ui.click(/The scheduler places/);
  await ui.advance(1500);
  expect(pods()).toEqual(["m4 starting", "m4 starting", "m5 starting"]);
  await ui.click("Live");
  expect([pods(), ui.text("stored")]).toEqual([
    ["m4 running", "m4 running", "m5 running"],
    expect.stringContaining("web 3 of 3"),
  ]);
  await ui.click("Speed 1×");
  await ui.click("Replay");
  await ui.advance(2900);
  expect(ui.text("story-mark")).toBe("1");
});

test("a refusal stays, with its code and stage, and a restart is marked", async () => {
  const ui = await open("a refusal, and restarts");
  await ui.advance(30_000);
  expect(ui.text("story")).toContain("kubectl asks to create Deployment api. Refused: 403, authorization.");
  expect(ui.element("story-mark").dataset["outcome"]).toBe("refused");
  expect(ui.text("control-plane")).toContain("restarted by the kubelet");
});

test("without quorum, a request waits in the API server, and the pods keep running", async () => {
  const ui = await open("a lost quorum with a waiting request");
  expect(ui.text("story")).toContain("Waiting in the API server on m1.");
  expect(pods()).toEqual(["m4 running", "m4 running", "m5 running"]);
});

test("without a running member, the picture does not present what it last read as current", async () => {
  const { members } = (await etcdLabWithout(["m1", "m2", "m3"])).state;
  const ui = await Ui.open("cluster", new StoredLab({ ...SITUATIONS["a Deployment and its story"]!, members }));
  expect(ui.text("stored")).toMatch(/^Last seen in etcd ?etcd is down/);
  expect(ui.text("control-plane")).not.toMatch(/\d system|CPU \d/);
});

test("the picture marks where etcd and the hosts differ", async () => {
  const ui = await open("a restore");
  expect(pods()).toEqual(["m4 missing", "m4 running", "m5 running", "m5 unstored"]);
  expect(ui.text("stored")).toMatch(/not stored.*“Running”, but gone/);
});

test("a pod without a node has the scheduler's reason", async () => {
  expect((await open("pods without a node")).text("pod-tray")).toBe("Pending pods not enough CPU");
});

test("two hundred pods are drawn as groups, whose counts add up", async () => {
  await open("two hundred pods");
  const labels = [...document.querySelectorAll("[data-testid=pod] [aria-hidden]")].map(
    ({ textContent }) => textContent,
  );
  const counts = labels.map((label) => Number(/×(\d+)|(\d+) (?:more|pods)/.exec(label)?.slice(1).join("") ?? 1));
  expect([counts.reduce((a, b) => a + b), counts.length < 20]).toEqual([200, true]);
});

test("the dialog of faults offers no action on the etcd of a worker, and names etcd on a control plane", async () => {
  const ui = await open("an empty cluster");
  window.dispatchEvent(new KeyboardEvent("keydown", { key: "b" }));
  await ui.advance();
  expect(ui.text()).toContain("Kill etcd on m1");
  await ui.click("m5");
  expect(ui.text()).toContain("Power off m5");
  expect(ui.text()).not.toMatch(/Start m5|etcd on m5|Restart m5/);
});

const chipsOn = (host: string): string[] =>
  [...document.querySelectorAll(`[data-testid=pod][data-host="${host}"] [aria-hidden]`)].map(
    ({ textContent }) => textContent,
  );

test("the pods that the state does not list are in every count", async () => {
  const ui = await open("more pods than the state lists");
  expect([chipsOn("m4"), chipsOn("")]).toEqual([["● web ×218"], ["○ web ×282"]]);
  expect(ui.text("stored")).toMatch(/218 pods Running 282 pods Pending$/);
  expect(ui.text("stored")).not.toContain("Too many");
});

test("a recording that has no count of the further pods says so", async () => {
  const state = SITUATIONS["more pods than the state lists"]!;
  const { unlisted: _, ...stored } = state.controlPlane!.stored!;
  const ui = await Ui.open("cluster", new StoredLab({ ...state, controlPlane: { ...state.controlPlane!, stored } }));
  expect(ui.text("stored")).toContain("Too many pods to count");
});

test("a completed pod does not hide the running pods", async () => {
  await open("a completed pod among running pods");
  const chips = chipsOn("m4");
  expect(chips.map((chip) => chip[0]).join("")).toMatch(/^●+✓$/);
  expect(chips.at(-2)).toBe(`● ${9 - chips.length} pods`);
});

test("workloads with the same name are told apart by their namespaces", async () => {
  const ui = await open("one name in two namespaces");
  expect(chipsOn("m4")).toEqual([expect.stringMatching(/^● sho.* ×6$/), expect.stringMatching(/^● ban.* ×6$/)]);
  expect(ui.text("stored")).toMatch(/Deployment bank\/web .*Deployment shop\/web /);
});

test("a host that is off shows no system pods and no requests, and its terminal's tab says so", async () => {
  const ui = await Ui.openMainWindow(new StoredLab(SITUATIONS["a worker that is off"]!));
  expect([ui.text("pods-m4"), ui.text("pods-m5")]).toEqual([expect.stringMatching(/2 system.*CPU/), ""]);
  expect(ui.names("[data-testid^=terminal-tab-]").slice(3)).toEqual(["m4, kubelet running", "m5, powered off"]);
});

test("the queue of step mode is in the side pane, and takes no room from the picture", async () => {
  const ui = await Ui.openMainWindow(new StoredLab(SITUATIONS["step mode"]!));
  expect(ui.element("watch-queue").closest("aside")).not.toBeNull();
  expect(ui.text("control-plane")).toContain("Click a component");
});

test("the story marks a step that has another cause, and a kubectl that cannot connect", async () => {
  const state = SITUATIONS["a Deployment and its story"]!;
  const story = state.controlPlane!.story!;
  const { replication: _, ...first } = { ...story.steps[0]!, namespace: "shop", beginsChain: true } as const;
  const failure = { ...first, path: [at("m1-"), at("m4l")], kind: "", outcome: "failed", beginsChain: true } as const;
  const controlPlane = { ...state.controlPlane!, story: { ...story, steps: [first, failure] } };
  const ui = await Ui.open("cluster", new StoredLab({ ...state, controlPlane }));
  expect(ui.text("story")).toContain(
    "kubectl creates Deployment web in namespace shop. Separately: 2 kubectl cannot connect. The load balancer on m4 did not answer.",
  );
});

test("a chain that appears again in the next story is not played again", async () => {
  const { controlPlane } = SITUATIONS["a Deployment and its story"]!;
  const steps = controlPlane!.story!.steps.map((step, n) => ({ ...step, revision: 100 + n }));
  const lab = new StoredLab(SITUATIONS["an empty cluster"]!);
  const ui = await Ui.open("cluster", lab);
  lab.send({ type: "control-plane", changed: { ...controlPlane, story: { id: 1, command: "", steps } } });
  await ui.advance(20_000);
  const next = { ...steps[0]!, kind: "ConfigMap", revision: 200, beginsChain: true } as const;
  lab.send({ type: "control-plane", changed: { story: { id: 2, command: "", steps: [...steps, next] } } });
  await ui.advance(600);
  expect([ui.text("story-mark"), pods()]).toEqual(["7", ["m4 running", "m4 running", "m5 running"]]);
});
