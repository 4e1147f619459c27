/** The messages are those of kube-scheduler and kube-controller-manager 1.36. */
import { expect, it } from "vitest";
import { electionTiming, timingProblem } from "./election-timing.ts";
import { componentFlags } from "./flags.ts";
import { withConfiguration } from "./scheduler-configuration.ts";

function timingOf(args: string, leaderElection?: object): ReturnType<typeof electionTiming> {
  const file = { apiVersion: "kubescheduler.config.k8s.io/v1", kind: "KubeSchedulerConfiguration", leaderElection };
  const flags = componentFlags("kube-scheduler", [...args.split(" "), ...(leaderElection ? ["--config=/s.yaml"] : [])]);
  return electionTiming(withConfiguration(flags, () => JSON.stringify(file), expect.unreachable));
}

it("takes the timing from the flags, then from the configuration file, then from the defaults", () => {
  const file = { leaseDuration: "30s", renewDeadline: "20s", retryPeriod: "0s" };
  const timing = timingOf("--leader-elect-lease-duration=1m", file);
  expect(timing).toEqual({ leaseMs: 60_000, renewMs: 20_000, retryMs: 2000 });
  expect(timingProblem(timing)).toBeUndefined();
});

it.each([
  ["--leader-elect-lease-duration=10s", "leaseDuration must be greater than renewDeadline"],
  ["--leader-elect-retry-period=9s", "renewDeadline must be greater than retryPeriod*JitterFactor"],
  ["--leader-elect-retry-period=0s", "retryPeriod must be greater than zero"],
])("refuses %s", (flag, message) => expect(timingProblem(timingOf(flag))).toBe(message));

it("refuses a flag that is no duration, and a configuration file with a short lease", () => {
  expect(() => timingOf("--leader-elect-renew-deadline=abc")).toThrow(
    'invalid argument "abc" for "--leader-elect-renew-deadline" flag: time: invalid duration "abc"',
  );
  expect(() => timingOf("--v=0", { leaseDuration: "5s" })).toThrow(
    'leaderElection.leaseDuration: Invalid value: "10s": must be greater than `RenewDeadline`',
  );
});
