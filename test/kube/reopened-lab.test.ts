/** A lab of the template `kubeadm-workers` has its components' faults and its history after a save and a clone. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect } from "vitest";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import type { Reply } from "../../core/contract/commands.ts";
import { WORKERS_SHAPE } from "../../core/contract/labs/state.ts";
import { createLab, type Lab, LabCatalog, spawnNodeMember } from "../../core/lab/index.ts";
import { recordedStateAt, replayOf } from "../../core/lab/testing/recorded.ts";
import { DIST } from "../../core/lab/testing/test-library.ts";
import { withInstalledPrograms } from "../../core/userland/programs.ts";
import { runScript } from "../../core/userland/script-runner.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import { scenario } from "../scenario.ts";
import { isBuilt } from "./empty-hosts.ts";

const WAIT = { timeout: 120_000, interval: 300 };
const FAULTS = [
  "component-paused:m2/kube-apiserver",
  "component-paused:m3/kube-controller-manager",
  "component-paused:m5/kubelet",
  "stopped:m1/kube-scheduler",
  "stopped:m1/kubelet",
  "stopped:m2/kube-scheduler",
  "stopped:m3/kube-scheduler",
];

describe.skipIf(!isBuilt)("a reopened lab with Kubernetes (npm run build)", () => {
  let base = "";
  let catalog: LabCatalog;
  let lab: Lab;
  let incidentAt = 0;

  async function open(id: string): Promise<void> {
    lab = await createLab({
      ...{ directory: catalog.directoryOf(id), id, name: "lab", members: 1, version: "0", keepsHistory: true },
      ...{ clock: nodeClock, spawnMember: spawnNodeMember, etcdProgram: join(DIST, "bin", "etcd") },
      programs: withInstalledPrograms(),
    });
    // as a window does
    lab.subscribe(() => undefined);
    lab.start();
  }

  async function typed(line: string): Promise<string> {
    const terminal = new CapturingTerminal();
    await runScript(line, { world: lab.world, host: lab.machine("m1"), terminal }, new AbortController().signal);
    return terminal.stdout.toString() + terminal.stderr.toString();
  }

  const listed = async (): Promise<string[]> => (await typed("fault list | cut -f1")).trim().split("\n").sort();
  const podsOnM5 = (): number => lab.machine("m5").applicationPods.all.length;
  /** The first letter of the state of each faulty component's process, or "-" without a process. */
  const processes = (): string =>
    FAULTS.map((id) => /:(\w+)\/(.+)/.exec(id)!)
      .map(([, host, part]) => lab.machine(host!).processOf(part as "kubelet")?.state[0] ?? "-")
      .join("");

  async function expectIncident(): Promise<void> {
    expect(await listed()).toEqual(FAULTS);
    expect((await recordedStateAt(lab, incidentAt)).faults).toHaveLength(3);
    const query = { prefix: btoa("/registry/deployments/default/"), after: "", limit: 9, revision: 1, at: incidentAt };
    expect(((await lab.execute("recording.keys.list", query)) as Reply<"keys.list">).count).toBe(1);
  }

  async function expectHealed(): Promise<void> {
    await lab.whenRestored();
    expect(await listed()).toEqual(["no active faults"]);
    await expect.poll(processes, WAIT).toMatch(/^[^T-]{7}$/);
  }

  afterAll(async () => {
    await lab?.close("discard");
    rmSync(base, { recursive: true, force: true });
  }, 60_000);

  scenario("keeps its faults and its history", 300_000, (step) => {
    step("gets stopped and paused components", async () => {
      base = mkdtempSync(join(tmpdir(), "quorum-reopened-"));
      catalog = new LabCatalog({ directory: join(base, "labs"), saved: base, version: "0", now: Date.now });
      await open(catalog.create("one", WORKERS_SHAPE));
      expect(await lab.whenFounded(240_000)).toBe(true);
      await typed(`kubectl create deployment web --image=nginx --replicas=0
        kubectl patch deployment web -p '{"spec":{"replicas":2,"template":{"spec":{"nodeName":"m5"}}}}'`);
      await expect.poll(podsOnM5, WAIT).toBe(2);
      for (const host of ["m1", "m2", "m3"]) await lab.machine(host).turnPart("kube-scheduler", false);
      await expect.poll(processes, WAIT).toMatch(/-.--$/);
      await lab.machine("m1").turnPart("kubelet", false);
      await typed("fault pause m2 kube-apiserver; fault pause m3 kube-controller-manager; fault pause m5 kubelet");
      lab.snapshot();
      incidentAt = Date.now();
      await expectIncident();
    });

    step("has them after a save, with the pods of the paused kubelet, and gives a replay", async () => {
      await lab.close();
      await catalog.import((await catalog.save("one")).path, "imported");
      await open("one");
      await expectIncident();
      await expect.poll(processes, WAIT).toBe("TTT----");
      expect(podsOnM5()).toBe(2);
      expect(await listed()).toEqual(FAULTS);
      expect(await replayOf(lab)).toContain("the kubelet on m5 is paused");
      await lab.close();
    });

    step("heals a clone with the Heal button", async () => {
      await open(await catalog.clone("one", "clone"));
      await expectIncident();
      await expect.poll(processes, WAIT).toBe("TTT----");
      await lab.execute("fault.heal", {});
      await expectHealed();
      expect(await replayOf(lab)).toContain("all faults are healed");
      await lab.close("discard");
    });

    step("heals the imported lab with `fault heal`, while it is still starting", async () => {
      await open("imported");
      await expectIncident();
      expect(await typed("fault undo stopped:m2/kube-scheduler")).not.toContain("m2/kube-scheduler");
      expect(await typed("fault heal")).toBe("all faults are healed\n");
      await expectHealed();
    });
  });
});
