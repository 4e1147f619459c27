import type { IncomingMessage, ServerResponse } from "node:http";
import { expect, it } from "vitest";
import { ManualClock } from "../../base/platform/testing/manual-clock.ts";
import { TrafficProbe } from "./traffic-probe.ts";

it.each([
  ["GET", { "user-agent": "kubectl/v1.36.8", "kubectl-command": "kubectl get" }, ["get"]],
  ["GET", { "user-agent": "curl/8.5.0" }, ["get"]],
  ["DELETE", { "user-agent": "kubectl/v1.36.8" }, ["delete"]],
  ["GET", { "user-agent": "kubectl/v1.36.8" }, []],
])("reports every request but the reads of a hidden check: %s %o", async (method, headers, wanted) => {
  const verbs: string[] = [];
  const probe = new TrafficProbe(new ManualClock(), (fact) => void (fact.kind === "traffic" && verbs.push(fact.verb)));
  probe.turn(true);
  const request = { method, headers, url: "/api/v1/namespaces/default/pods/web", socket: {} };
  await probe.serve(request as IncomingMessage, { statusCode: 200 } as ServerResponse, () => Promise.resolve());
  expect(verbs).toEqual(wanted);
});
