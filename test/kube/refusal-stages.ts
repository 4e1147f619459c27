/**
 * Finds out at which stage the upstream kube-apiserver refuses a request, from what it leaves behind: the annotations in
 * its audit log, its admission and etcd metrics, and the calls to two recording webhooks.
 */
import { expect } from "vitest";
import type { Stage } from "../../core/base/probe/request-stages.ts";
import type { Audited, BothApiServers } from "./both-servers.ts";
import type { RecordingWebhooks } from "./recording-webhooks.ts";
import type { ApiRequest } from "./requests/api-request.ts";

export const WAIT = { timeout: 30_000 };

export interface ObservedRefusal {
  readonly code: number;
  readonly stage: Stage | undefined;
  /** the plugin or webhook */
  readonly by: string | undefined;
  /** the phases whose recording webhook was called */
  readonly called: readonly string[];
  readonly audited: Audited;
}

const REJECTION = /^apiserver_admission_(controller|webhook)_admission_duration_seconds_count\{.*rejected="true"/;
const ETCD_CALL = /^etcd_requests_total\{.*operation="(get|create|update|delete)",resource="configmaps"/;

async function counters(servers: BothApiServers): Promise<string[]> {
  const { body } = await servers.ask("own", { method: "GET", path: "/metrics", accept: "text/plain" });
  return String(body)
    .split("\n")
    .filter((sample) => REJECTION.test(sample) || ETCD_CALL.test(sample));
}

/** The server's own controllers also call etcd now and then. A call counts only if it accompanies every attempt. */
const ATTEMPTS = 3;

export async function realRefusal(
  servers: BothApiServers,
  webhooks: RecordingWebhooks,
  request: ApiRequest,
): Promise<ObservedRefusal> {
  for (let attempt = 1; ; attempt++) {
    const refusal = await observeRefusal(servers, webhooks, request);
    if (refusal.stage !== "storage" || refusal.called.length > 0 || attempt === ATTEMPTS) return refusal;
  }
}

async function observeRefusal(
  servers: BothApiServers,
  webhooks: RecordingWebhooks,
  request: ApiRequest,
): Promise<ObservedRefusal> {
  const before = new Set(await counters(servers));
  webhooks.takeCalls();
  const { status: code, auditId } = await servers.ask("own", request);
  const called = webhooks.takeCalls();
  const increased = (await counters(servers)).filter((sample) => !before.has(sample));
  await expect.poll(() => servers.audited("own", auditId), WAIT).toBeDefined();
  const audited = servers.audited("own", auditId)!;
  const rejections = increased.filter((sample) => REJECTION.test(sample));
  const rejection = rejections.find((sample) => sample.includes("_webhook_")) ?? rejections[0];

  const stage = (): Stage => {
    if (audited.decision === undefined) return "authentication";
    if (audited.decision === "forbid") return "authorization";
    if (rejection !== undefined) return rejection.includes('type="admit"') ? "mutation" : "admission";
    if (called.includes("validating")) return "storage";
    if (called.includes("mutating")) return "validation";
    return increased.length > 0 ? "storage" : "decoding";
  };
  return { code, stage: stage(), by: /name="([^"]+)"/.exec(rejection ?? "")?.[1], called, audited };
}

export async function tracedRefusal(
  servers: BothApiServers,
  webhooks: RecordingWebhooks,
  request: ApiRequest,
): Promise<ObservedRefusal> {
  webhooks.takeCalls();
  const { code, stages, auditId } = await servers.traced(request);
  const called = webhooks.takeCalls();
  const { stage, by } = stages?.refusal ?? {};
  await expect.poll(() => servers.audited("ours", auditId), WAIT).toBeDefined();
  return { code, stage, by: by?.name, called, audited: servers.audited("ours", auditId)! };
}
