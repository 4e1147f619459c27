import { describe, expect, it } from "vitest";
import { Audit, auditPolicy, type AuditedRequest } from "./audit.ts";
import { requestInfo } from "./request-info.ts";

function reported(
  rules: readonly object[],
  method: string,
  uri: string,
  stage: "RequestReceived" | "ResponseComplete" = "ResponseComplete",
  rest: object = {},
): Record<string, unknown> | undefined {
  const lines: string[] = [];
  const audit = new Audit(
    auditPolicy({ kind: "Policy", apiVersion: "audit.k8s.io/v1", rules, ...rest }),
    (line) => void lines.push(line),
  );
  const url = new URL(uri, "https://x");
  const request: AuditedRequest = {
    id: "id-1",
    uri,
    info: requestInfo(method, url.pathname, url.searchParams),
    user: { name: "jane", groups: ["devs"] },
    impersonated: undefined,
    address: "127.0.0.1",
    agent: "kubectl",
    received: 0,
  };
  audit.report(stage, request, stage === "RequestReceived" ? undefined : { code: 200 }, "allow", 1500);
  return lines[0] === undefined ? undefined : (JSON.parse(lines[0]) as Record<string, unknown>);
}

describe("the audit log", () => {
  it("logs a request as Kubernetes does", () => {
    expect(reported([{ level: "RequestResponse" }], "GET", "/apis/apps/v1/namespaces/shop/deployments/web")).toEqual({
      kind: "Event",
      apiVersion: "audit.k8s.io/v1",
      level: "Metadata",
      auditID: "id-1",
      stage: "ResponseComplete",
      requestURI: "/apis/apps/v1/namespaces/shop/deployments/web",
      verb: "get",
      user: { username: "jane", groups: ["devs"] },
      sourceIPs: ["127.0.0.1"],
      userAgent: "kubectl",
      objectRef: { resource: "deployments", namespace: "shop", name: "web", apiGroup: "apps", apiVersion: "v1" },
      responseStatus: { metadata: {}, code: 200 },
      requestReceivedTimestamp: "1970-01-01T00:00:00.000000Z",
      stageTimestamp: "1970-01-01T00:00:01.500000Z",
      annotations: { "authorization.k8s.io/decision": "allow", "authorization.k8s.io/reason": "" },
    });
  });

  it("applies the first matching rule and omitStages", () => {
    const secrets = { level: "Metadata", resources: [{ group: "", resources: ["secrets"] }] };
    expect(reported([secrets], "GET", "/api/v1/namespaces/shop/secrets/x")).toBeDefined();
    expect(reported([secrets], "GET", "/api/v1/namespaces/shop/pods/x")).toBeUndefined();
    expect(reported([{ level: "None", users: ["jane"] }, { level: "Metadata" }], "GET", "/version")).toBeUndefined();
    expect(
      reported([{ level: "None", nonResourceURLs: ["/healthz*"] }, { level: "Metadata" }], "GET", "/healthz/ping"),
    ).toBeUndefined();
    expect(
      reported([{ level: "Metadata" }], "GET", "/version", "RequestReceived", { omitStages: ["RequestReceived"] }),
    ).toBeUndefined();
  });

  it("rejects an invalid policy", () => {
    expect(() => auditPolicy({ kind: "Policy", apiVersion: "audit.k8s.io/v1", rules: [] })).toThrow(
      "loaded illegal policy with 0 rules",
    );
    expect(() => auditPolicy({ kind: "Policy", apiVersion: "audit.k8s.io/v1", rules: [{ level: "All" }] })).toThrow(
      'rules[0].level: Unsupported value: "All"',
    );
  });
});
