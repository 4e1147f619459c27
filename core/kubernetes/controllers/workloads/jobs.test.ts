import { describe, expect, it } from "vitest";
import type { KubeObject } from "../../schema/index.ts";
import { dueTimes } from "./cronjobs.ts";
import { parseIndexes, planJob, printIndexes } from "./jobs.ts";

const START = Date.parse("2026-01-02T03:00:00Z");
const job = (spec: object, status: object = {}): KubeObject => ({
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: { name: "j", uid: "j" },
  spec: { parallelism: 1, completions: 1, backoffLimit: 6, template: { spec: { containers: [] } }, ...spec },
  status,
});
const pod = (
  uid: string,
  phase: string,
  is: { end?: number; index?: number; going?: boolean; free?: boolean } = {},
): KubeObject => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: {
    name: uid,
    uid,
    ...(is.free === true ? {} : { finalizers: ["batch.kubernetes.io/job-tracking"] }),
    ...(is.index === undefined
      ? {}
      : { annotations: { "batch.kubernetes.io/job-completion-index": String(is.index) } }),
    ...(is.going === true ? { deletionTimestamp: "2026-01-02T03:00:00Z" } : {}),
  },
  status: {
    phase,
    containerStatuses:
      is.end === undefined
        ? []
        : [{ name: "c", state: { terminated: { finishedAt: new Date(is.end).toISOString() } } }],
  },
});
const conditions = (status: object): string[] =>
  ((status as { conditions?: { type: string }[] }).conditions ?? []).map(({ type }) => type);

describe("jobs", () => {
  it("create pods up to parallelism, and no more than the remaining completions", () => {
    expect(planJob(job({ parallelism: 2, completions: 3 }), [], START).create).toHaveLength(2);
    expect(planJob(job({ parallelism: 2, completions: 3 }, { succeeded: 2 }), [], START).create).toHaveLength(1);
    expect(
      planJob(job({ parallelism: 2, completions: 3 }), [pod("a", "Running"), pod("b", "Pending")], START).create,
    ).toHaveLength(0);
  });

  it("apply the first matching rule of podFailurePolicy", () => {
    const rules = [
      { action: "Ignore", onPodConditions: [{ type: "DisruptionTarget", status: "True" }] },
      { action: "Count", onExitCodes: { containerName: "other", operator: "In", values: [2] } },
      { action: "FailJob", onExitCodes: { operator: "NotIn", values: [1] } },
    ];
    const after = (exitCode: number, more: object[] = []): unknown[] => {
      const status = {
        phase: "Failed",
        conditions: more,
        containerStatuses: [{ name: "c", state: { terminated: { exitCode } } }],
      };
      const plan = planJob(job({ podFailurePolicy: { rules } }), [{ ...pod("a", "Failed"), status }], START);
      return [conditions(plan.status), plan.status["uncountedTerminatedPods"], plan.release.length];
    };
    expect(after(1)).toEqual([[], { failed: ["a"] }, 0]);
    expect(after(2)).toEqual([["FailureTarget"], { failed: ["a"] }, 0]);
    expect(after(2, [{ type: "DisruptionTarget", status: "True" }])).toEqual([[], {}, 1]);
  });

  it("count a pod only after its termination is recorded in the status", () => {
    const ended = pod("a", "Succeeded");
    const first = planJob(job({}), [ended], START);
    expect(first.release).toEqual([]);
    expect(first.status).toMatchObject({ uncountedTerminatedPods: { succeeded: ["a"] } });
    const second = planJob(job({}, first.status), [ended], START);
    expect(second.release).toEqual([ended]);
    const third = planJob(job({}, second.status), [pod("a", "Succeeded", { free: true })], START);
    expect(third.status).toMatchObject({ succeeded: 1, uncountedTerminatedPods: {} });
    expect(conditions(third.status)).toEqual(["SuccessCriteriaMet", "Complete"]);
    expect(third.create).toEqual([]);
  });

  it("back off after each failure, and fail at backoffLimit", () => {
    const failed = [
      pod("a", "Failed", { end: START, free: true }),
      pod("b", "Failed", { end: START + 10_000, free: true }),
    ];
    const status = { failed: 2, startTime: new Date(START).toISOString() };
    expect(planJob(job({}, status), failed, START + 15_000)).toMatchObject({ create: [], inMs: 15_000 });
    expect(planJob(job({}, status), failed, START + 30_000).create).toHaveLength(1);
    expect(conditions(planJob(job({ backoffLimit: 1 }, status), failed, START + 30_000).status)).toEqual([
      "FailureTarget",
      "Failed",
    ]);
  });

  it("delete their pods at activeDeadlineSeconds", () => {
    const running = pod("a", "Running");
    const plan = planJob(
      job({ activeDeadlineSeconds: 60 }, { startTime: new Date(START).toISOString() }),
      [running],
      START + 60_000,
    );
    expect(plan.remove).toEqual([running]);
    expect(conditions(plan.status)).toEqual(["FailureTarget"]);
  });

  it("run one successful pod for each index", () => {
    const plan = planJob(
      job({ completionMode: "Indexed", completions: 4, parallelism: 3 }, { completedIndexes: "0" }),
      [pod("b", "Running", { index: 2 })],
      START,
    );
    expect(plan.create).toEqual([1, 3]);
    expect(printIndexes(parseIndexes("0-2,4,6,7"))).toBe("0-2,4,6,7");
  });

  it("run no pods while suspended", () => {
    const plan = planJob(job({ suspend: true }), [], START);
    expect(plan.create).toEqual([]);
    expect(conditions(plan.status)).toEqual(["Suspended"]);
  });
});

describe("cron jobs", () => {
  const cron = (spec: object, last?: string): KubeObject => ({
    apiVersion: "batch/v1",
    kind: "CronJob",
    metadata: { name: "c", creationTimestamp: "2026-01-01T00:00:30Z" },
    spec,
    status: last === undefined ? {} : { lastScheduleTime: last },
  });
  const reported = (spec: object, now: string, last?: string): (string | undefined)[] => {
    const { due, next } = dueTimes(cron(spec, last), Date.parse(now));
    return [due, next].map((time) => (time === undefined ? undefined : new Date(time).toISOString().slice(0, 16)));
  };

  it("are due at their scheduled times", () => {
    expect(reported({ schedule: "*/15 * * * *" }, "2026-01-01T00:10:00Z")).toEqual([undefined, "2026-01-01T00:15"]);
    expect(reported({ schedule: "*/15 * * * *" }, "2026-01-01T00:15:00Z")).toEqual([
      "2026-01-01T00:15",
      "2026-01-01T00:30",
    ]);
    expect(reported({ schedule: "*/15 * * * *" }, "2026-01-01T00:16:00Z", "2026-01-01T00:15:00Z")).toEqual([
      undefined,
      "2026-01-01T00:30",
    ]);
  });

  it("create one Job for all missed times, within the starting deadline", () => {
    expect(reported({ schedule: "@hourly" }, "2026-01-09T05:10:00Z")[0]).toBe("2026-01-09T05:00");
    expect(reported({ schedule: "0 0 1 * *" }, "2026-06-09T05:10:00Z")[0]).toBe("2026-06-01T00:00");
    expect(reported({ schedule: "@hourly", startingDeadlineSeconds: 60 }, "2026-01-09T05:10:00Z")[0]).toBeUndefined();
  });

  it("follow their time zone", () => {
    expect(reported({ schedule: "0 3 * * *", timeZone: "Europe/Zurich" }, "2026-01-01T01:00:00Z")[1]).toBe(
      "2026-01-01T02:00",
    );
    expect(reported({ schedule: "0 3 * * *", timeZone: "Europe/Zurich" }, "2026-07-01T00:30:00Z")[1]).toBe(
      "2026-07-01T01:00",
    );
  });
});
