/** The tests of a request's stages. They share the servers of same-answers.test.ts, which take long to start. */
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import type { BothApiServers } from "./both-servers.ts";
import { RecordingWebhooks } from "./recording-webhooks.ts";
import { realRefusal, tracedRefusal, WAIT } from "./refusal-stages.ts";
import type { ApiRequest } from "./requests/api-request.ts";
import {
  DIALS_READY,
  PATCHED_POD,
  PLANTED,
  REFUSED,
  ROBOT,
  STAGES_SETUP,
  STALE_AND_INVALID,
  TOKEN_REQUEST,
  WEBHOOKS_READY,
  WITH_SECRETS,
} from "./requests/stages.ts";

/** The word, and its base64 form at the start of a value. */
const LEAK = new RegExp(`${PLANTED}|${Buffer.from(PLANTED).toString("base64").slice(0, 8)}`, "i");

export function describeRequestStages(servers: BothApiServers): void {
  describe("the stages of a request", () => {
    let webhooks: RecordingWebhooks;
    const untilBothAnswer = (request: ApiRequest, code: number): Promise<void> =>
      vi.waitFor(
        async () => expect((await servers.both(request)).map(({ status }) => status)).toEqual([code, code]),
        WAIT,
      );

    beforeAll(async () => {
      webhooks = new RecordingWebhooks(servers.servers);
      for (const request of [...STAGES_SETUP, ...(await webhooks.start())])
        for (const { status, body } of await servers.both(request))
          expect(status, JSON.stringify(body)).toBeLessThan(300);
      for (const request of WEBHOOKS_READY) await untilBothAnswer(request, 403);
      await untilBothAnswer(DIALS_READY, 200);
      // Until the binding and the service account are in the caches, other cases would get their 403 too early.
      await untilBothAnswer(PATCHED_POD, 201);
    }, 120_000);
    afterAll(() => webhooks.close());

    it.each(REFUSED)("%s is refused at the same stage", async (_, code, request) => {
      await untilBothAnswer(request, code);
      expect(await tracedRefusal(servers, webhooks, request)).toEqual(await realRefusal(servers, webhooks, request));
    });

    it("a stale resourceVersion is found after mutating admission, and before validation", async () => {
      const { code, called } = await realRefusal(servers, webhooks, STALE_AND_INVALID);
      expect({ code, called }).toEqual({ code: 409, called: ["mutating"] });
      expect(await servers.traced(STALE_AND_INVALID)).toMatchObject({
        code,
        stages: { passed: ["authentication", "authorization", "decoding", "mutation"], refusal: { stage: "storage" } },
      });
    });

    it("name the user, the rule, and the fields that each plugin and webhook changed", async () => {
      const { stages } = await servers.traced(PATCHED_POD);
      expect(stages).toMatchObject({
        identity: {
          method: "client certificate",
          user: { name: "kubernetes-admin", groups: ["system:masters", "system:authenticated"] },
          impersonated: { name: ROBOT },
        },
        grant: {
          binding: { name: "makers" },
          role: { name: "maker" },
          rule: { verbs: ["create"], resources: ["pods"] },
        },
      });
      const steps = stages!.steps.map(({ stage, name, changes }) => [
        `${stage} ${name}`,
        ...changes.map(({ op, path, value = "" }) => `${op} ${path.replace(/access-\w+/, "access")} ${value}`.trim()),
      ]);
      expect(steps).toEqual([
        ["mutation NamespaceLifecycle"],
        [
          "mutation LimitRanger",
          "added metadata.annotations.kubernetes.io/limit-ranger",
          "added spec.containers[c].resources.requests.cpu 1",
          "added spec.containers[c].resources.limits.cpu 1",
        ],
        [
          "mutation ServiceAccount",
          "added spec.containers[c].volumeMounts[kube-api-access]",
          "added spec.serviceAccountName default",
          "added spec.serviceAccount default",
          "added spec.volumes[kube-api-access]",
        ],
        ["mutation Priority", "added spec.priority 0", "added spec.preemptionPolicy PreemptLowerPriority"],
        [
          "mutation DefaultTolerationSeconds",
          "added spec.tolerations[node.kubernetes.io/not-ready]",
          "added spec.tolerations[node.kubernetes.io/unreachable]",
        ],
        [
          "mutation mutating.example.com",
          "added metadata.labels.team shop",
          "added metadata.labels.copy [hidden]",
          "added metadata.annotations.injected",
          "removed metadata.annotations.kubernetes.io/limit-ranger",
        ],
        ["admission LimitRanger"],
        ["admission PodSecurity"],
        ["admission validating.example.com"],
        ["admission ResourceQuota"],
      ]);
    });

    it("contain no planted secret, although the responses do", async () => {
      for (const [isQuoted, request] of WITH_SECRETS) {
        const { body, ...trace } = await servers.traced(request);
        expect.soft(LEAK.test(JSON.stringify(body)), JSON.stringify([request, body])).toBe(isQuoted);
        expect.soft(JSON.stringify(trace)).not.toMatch(LEAK);
      }
    });

    it("contain no token that was issued, used or reviewed", async () => {
      const { body, ...issued } = await servers.traced(TOKEN_REQUEST);
      const { token } = (body as { status: { token: string } }).status;
      const { body: _, ...used } = await servers.traced({
        method: "POST",
        path: "/apis/authentication.k8s.io/v1/tokenreviews",
        body: { spec: { token } },
        anonymous: true,
        headers: { authorization: `Bearer ${token}` },
      });
      expect(used.stages?.identity).toMatchObject({ method: "service account token", user: { name: ROBOT } });
      for (const part of token.split(".")) expect(JSON.stringify([issued, used])).not.toContain(part.slice(0, 20));
    });
  });
}
