// @vitest-environment happy-dom
/** The headline and the Heal button in a lab with Kubernetes. */
import { describe, expect, test } from "vitest";
import type { LabState } from "../../core/contract/state.ts";
import type { ActiveFault } from "../../core/contract/faults/state.ts";
import type { ServiceView } from "../../core/contract/members/state.ts";
import { statusMessageOf } from "../derive/headline.ts";
import { controlPlaneState } from "../testing/control-plane-state.ts";
import { etcdLab, etcdLabWithout, NOW } from "../testing/lab-states.ts";
import { StoredLab } from "../testing/stored-lab.ts";
import { Ui } from "../testing/ui.ts";

const HOSTS = "cskae cskae cskae";
const healthy = controlPlaneState(HOSTS, NOW);

/** @param changes by host and name, such as "m1 kubelet" */
function labWith(changes: Readonly<Record<string, Partial<ServiceView>>>, ...faults: ActiveFault[]): LabState {
  const services = healthy.services.map((one) => ({ ...one, ...changes[`${one.host} ${one.name}`] }));
  return { ...healthy, services, faults };
}

function fault(kind: ActiveFault["kind"], more: Partial<ActiveFault> = {}): ActiveFault {
  return { id: `${kind}:${more.host}>${more.to}`, kind, host: "", to: "", amount: 0, since: NOW, text: kind, ...more };
}

const cuts = (a: string, b: string): ActiveFault[] => [
  fault("cut", { host: a, to: b }),
  fault("cut", { host: b, to: a }),
];
const paused = fault("component-paused", { host: "m1", part: "kube-scheduler", text: "the scheduler on m1 is paused" });
const stopped = { active: "inactive", stoppedAt: NOW } as const;

describe("the headline", () => {
  function headline(state: LabState, now = NOW): string {
    const { first, rest, tone } = statusMessageOf(state, true, "", 0, now);
    return `${tone}: [${first}] ${rest}`;
  }

  test("puts a stopped API server before a paused scheduler", () => {
    expect(headline(labWith({ "m1 kube-apiserver": stopped }, paused))).toBe(
      "warn: [The API server is down on m1.] The scheduler on m1 is paused. etcd: 3 of 3 members serving.",
    );
  });

  test("says nothing about kubectl and pods that were not observed", async () => {
    expect(headline(controlPlaneState(HOSTS, NOW, await etcdLabWithout(["m2", "m3"])))).toBe(
      "bad: [Quorum lost: 1 of 3 etcd members running.] ",
    );
  });

  test("names the API server of a member that is down", async () => {
    expect(headline(controlPlaneState(HOSTS, NOW, await etcdLabWithout(["m2"])))).toBe(
      "warn: [The API server on m2 cannot use etcd.] etcd: 2 of 3 members serving.",
    );
  });

  test("names the hosts that a partition cuts off, and a host that is off instead of its components", () => {
    expect(headline(labWith({}, ...cuts("m3", "m1"), ...cuts("m3", "m2")))).toContain(
      "[Network partition: m3 is cut off from etcd's leader.] etcd:",
    );
    const off = labWith({ "m2 kube-apiserver": { active: "inactive" } }, fault("powered-off", { host: "m2" }));
    expect(headline(off)).toContain("[Host m2 is down.] etcd:");
  });

  test("names a node whose Lease has expired, but not a node whose clock is behind", () => {
    const leases = healthy.controlPlane!.leases.map((one) =>
      one.name === "m2" ? { ...one, renewedAt: NOW - 39_000 } : one,
    );
    const state = { ...healthy, controlPlane: { ...healthy.controlPlane!, leases } };
    expect(headline(state)).toMatch(/^good/);
    expect(headline(state, NOW + 1000)).toContain("warn: [The Lease of node m2 has expired.]");
    const faults = [fault("clock-skew", { host: "m2", amount: -39_000 })];
    expect(headline({ ...state, faults }, NOW + 1000)).toMatch(/^good/);
    expect(headline(labWith({}, fault("clock-skew", { host: "m2", amount: 3_600_000 })))).toMatch(/^good/);
  });

  test("ignores an API server that was never started", () => {
    const services = (["active", "inactive"] as const).map((active, at) => ({
      host: `m${at + 1}`,
      name: "kube-apiserver",
      active,
      detail: "",
    }));
    expect(headline({ ...etcdLab().state, services })).toMatch(/^good/);
  });
});

describe("the Heal button", () => {
  const broken = labWith(
    {
      "m1 kube-apiserver": { ...stopped, pod: true },
      "m1 kubelet": stopped,
      // in a terminal
      "m2 kube-scheduler": { active: "inactive" },
    },
    paused,
  );

  test("counts the components that were stopped in a window, and lets the lab start them", async () => {
    const calls: string[] = [];
    const replies = {
      "fault.heal": () => (calls.push("heal"), null),
      "part.turn": ({ host, part, on }: { host: string; part: string; on: boolean }) => (
        calls.push(`${host} ${part} ${on}`),
        null
      ),
    };
    const ui = await Ui.open("cluster", new StoredLab(broken, replies));
    await ui.click(/^Heal 3 faults/);
    expect(calls).toEqual(["heal"]);
  });

  test.each([{ concealed: true }, { id: "drill~restore" }] as const)(
    "counts no component in a drill: %o",
    async (lab) => {
      const ui = await Ui.open("cluster", new StoredLab({ ...broken, lab: { ...broken.lab, ...lab } }));
      expect(ui.app.lab.faultCount).toBe(1);
    },
  );

  test("ends step mode without calling it a fault, unless something is broken too", async () => {
    const lab = new StoredLab(labWith({}, fault("controller-steps")));
    const ui = await Ui.open("cluster", lab);
    expect([ui.text("heal"), ui.element("heal").classList.contains("heal")]).toEqual(["End step mode H", false]);
    lab.send({ type: "faults", faults: [fault("controller-steps"), paused] });
    await ui.advance(500);
    expect([ui.text("heal"), ui.element("heal").classList.contains("heal")]).toEqual(["Heal 2 faults H", true]);
  });
});
