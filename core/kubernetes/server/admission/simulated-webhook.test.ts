/** Tests which simulated pod responds for a webhook's Service, and what it responds. */
import { describe, expect, it } from "vitest";
import type { KubeObject } from "../../schema/index.ts";
import { simulatedResponse } from "./simulated-webhook.ts";

const SERVICE: KubeObject = {
  apiVersion: "v1",
  kind: "Service",
  metadata: { name: "policy", namespace: "policy" },
  spec: { selector: { app: "policy" }, ports: [{ port: 443 }] },
};
const annotations = { "quorum-lab/admit": "object.metadata.name != 'bad'", "quorum-lab/denial": "a bad name" };

const pod = (metadata: KubeObject["metadata"] = {}, ready = "True"): KubeObject => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { labels: { app: "policy" }, annotations, ...metadata },
  status: { conditions: [{ type: "Ready", status: ready }] },
});
const respond = (server: KubeObject, name = "good", port = 443): Promise<unknown> =>
  simulatedResponse(SERVICE, port, { object: { metadata: { name } } }, { list: () => Promise.resolve([server]) });

describe("a simulated pod behind a webhook's Service", () => {
  it("admits or denies a request as its annotations say", async () => {
    expect(await respond(pod())).toEqual({ allowed: true });
    expect(await respond(pod(), "bad")).toEqual({ allowed: false, status: { message: "a bad name" } });
  });

  it.each([
    ["is not ready", pod({}, "False"), 443],
    ["is terminating", pod({ deletionTimestamp: "2026-01-01T00:00:00Z" }), 443],
    ["is not selected", pod({ labels: { app: "other" } }), 443],
    ["has no policy", pod({ annotations: {} }), 443],
    ["is called on a port that the Service lacks", pod(), 8443],
  ])("does not respond if it %s", async (_, server, port) => {
    expect(await respond(server, "good", port)).toBeUndefined();
  });

  it("fails the call if its expression is invalid", async () => {
    await expect(respond(pod({ annotations: { "quorum-lab/admit": "object.(" } }))).rejects.toThrow(
      "the lab cannot evaluate the pod's annotation quorum-lab/admit",
    );
  });
});
