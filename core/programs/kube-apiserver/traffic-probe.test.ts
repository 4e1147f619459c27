import type { IncomingMessage, ServerResponse } from "node:http";
import { expect, it } from "vitest";
import { ManualClock } from "../../base/platform/testing/manual-clock.ts";
import type { ApiserverRecord } from "../../base/probe/apiserver-channel.ts";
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

it.each([
  ["admission", ""],
  ["storage", "a1"],
])("dates a request by its arrival, and ends its path where it was refused: %s", async (stage, member) => {
  const [clock, facts] = [new ManualClock(), [] as ApiserverRecord[]];
  const probe = new TrafficProbe(clock, (fact) => void (fact.kind === "traffic" && facts.push(fact)));
  probe.turn(true);
  const [at, url] = [clock.now(), "/api/v1/namespaces/default/pods"];
  const request = { method: "POST", headers: {}, url, socket: {} };
  await probe.serve(request as IncomingMessage, { statusCode: 403 } as ServerResponse, () => {
    probe.answered("a1", 0);
    clock.advanceSync(50);
    probe.hear({ kind: "request", uri: url, name: "web", stages: { refusal: { stage } } } as ApiserverRecord);
    return Promise.resolve();
  });
  expect(facts).toMatchObject([{ at, member, refused: true }]);
});
