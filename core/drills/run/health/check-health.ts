/** The definition of a healthy cluster, which all drills share. */
import { bad, good, type Verdict } from "../../checks/verdict.ts";
import { HEALTH_PARTS, type HealthPart, type HealthSpec } from "../../format/health-spec.ts";
import { memberIds, members, units } from "./etcd-probes.ts";
import { apiServers, controlPlane, deployment, oldWatch } from "./kubernetes-probes.ts";
import { loadBalancer } from "./load-balancer-probe.ts";
import type { Probe, ProbedLab } from "./probe.ts";

const PROBES: Readonly<Record<HealthPart, Probe>> = {
  members,
  "member-ids": memberIds,
  units,
  "control-plane": controlPlane,
  "old-watch": oldWatch,
  "api-servers": apiServers,
  deployment,
  "load-balancer": loadBalancer,
};

/** Stops at the first failure, because the later probes would only wait for its consequences. */
export async function checkHealth(lab: ProbedLab, { skipped }: HealthSpec): Promise<Verdict> {
  const findings: string[] = [];
  for (const part of HEALTH_PARTS.filter((one) => skipped[one] === undefined)) {
    const verdict = await PROBES[part](lab).catch((error: Error) => bad(error.message));
    if (verdict?.passed === false) return verdict;
    if (verdict !== undefined) findings.push(verdict.reason);
  }
  const omissions = Object.entries(skipped).map(([part, reason]) => `${part} is not checked (${reason})`);
  return good([...findings, ...omissions].join("; "));
}
