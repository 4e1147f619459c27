import { expect, test } from "vitest";
import type { LabState } from "../../core/contract/state.ts";
import type { ServiceView } from "../../core/contract/members/state.ts";
import { RecordedLab } from "../testing/recorded-lab.ts";
import { awaitedIn, workingIn } from "./kept-lab.ts";

test("a kept lab is shown when all that worked before works again", () => {
  const { state } = new RecordedLab({ members: 3, live: false, now: () => 1_000_000 });
  const lab = (running: number, active: ServiceView["active"]): LabState => ({
    ...state,
    members: state.members
      .toSorted((a, b) => Number(b.raft?.role === "leader") - Number(a.raft?.role === "leader"))
      .map((member, at) => (at < running ? member : { ...member, process: "stopped" })),
    services: [{ host: "m1", name: "kube-apiserver", active, detail: "" }],
  });
  const restart = [lab(0, "activating"), lab(2, "activating"), lab(2, "active")];
  const awaited = (before: LabState): string[] => restart.map((now) => awaitedIn(now, workingIn(before)));
  expect(awaited(lab(2, "active"))).toEqual(["members", "services", "nothing"]);
  expect(awaited(lab(2, "failed"))).toEqual(["members", "nothing", "nothing"]);
  expect(awaited(lab(1, "active"))).toEqual(["nothing", "nothing", "nothing"]);
});
