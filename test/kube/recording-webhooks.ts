/**
 * A mutating and a validating webhook that record their calls, for objects with the label `webhooks`. Its value says what
 * they do: "allow", "deny-mutating", "deny-validating", or "patch". A denial and a patch misuse the object's values.
 */
import { once } from "node:events";
import { createServer, type Server } from "node:https";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import type { ApiRequest, Manifest } from "./requests/api-request.ts";
import type { Servers } from "./servers.ts";

interface Review {
  readonly request: { readonly uid: string; readonly object: Manifest | null; readonly oldObject: Manifest | null };
}

export class RecordingWebhooks {
  private readonly calls = new Set<string>();
  private readonly server: Server;

  constructor(private readonly servers: Pick<Servers, "ca" | "issue">) {
    this.server = createServer(servers.issue("webhooks", [], ["127.0.0.1"], "server"), (request, response) => {
      const phase = request.url!.includes("mutating") ? "mutating" : "validating";
      this.calls.add(phase);
      void json(request).then((review) => {
        const answer = {
          apiVersion: "admission.k8s.io/v1",
          kind: "AdmissionReview",
          response: respond(phase, review as Review),
        };
        response.setHeader("content-type", "application/json").end(JSON.stringify(answer));
      });
    });
  }

  /** @returns the requests that register the webhooks */
  async start(): Promise<ApiRequest[]> {
    await once(this.server.listen(0, "127.0.0.1"), "listening");
    const { port } = this.server.address() as AddressInfo;
    const caBundle = Buffer.from(this.servers.ca).toString("base64");
    return ["mutating", "validating"].map((phase) => ({
      method: "POST",
      path: `/apis/admissionregistration.k8s.io/v1/${phase}webhookconfigurations`,
      body: {
        metadata: { name: "recording" },
        webhooks: [
          {
            name: `${phase}.example.com`,
            clientConfig: { url: `https://127.0.0.1:${port}/${phase}`, caBundle },
            rules: [{ apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*"] }],
            objectSelector: { matchExpressions: [{ key: "webhooks", operator: "Exists" }] },
            sideEffects: "None",
            timeoutSeconds: 30,
            admissionReviewVersions: ["v1"],
          },
        ],
      },
    }));
  }

  /** The phases that were called since the last call of this method. */
  takeCalls(): string[] {
    const calls = [...this.calls];
    this.calls.clear();
    return calls;
  }

  close(): void {
    this.server.closeAllConnections();
    this.server.close();
  }
}

function respond(phase: string, { request: { uid, object, oldObject } }: Review): object {
  const { metadata, data = {}, spec } = (object ?? oldObject)!;
  const order = (metadata as { labels?: Record<string, string> }).labels?.["webhooks"];
  const { containers = [] } = (spec ?? {}) as { containers?: { env?: { value: string }[] }[] };
  const [value = ""] = [
    ...Object.values(data as Record<string, string>).map((encoded) => Buffer.from(encoded, "base64").toString()),
    ...containers.flatMap(({ env = [] }) => env.map((variable) => variable.value)),
  ];
  if (order === `deny-${phase}`) {
    const quoted = object?.kind === "Secret" ? value.toUpperCase() : value;
    const message = `${quoted} is too weak in ${JSON.stringify(object)}`;
    return { uid, allowed: false, status: { code: 403, reason: quoted, message } };
  }
  if (order !== "patch" || phase !== "mutating") return { uid, allowed: true };
  const patch = [
    { op: "add", path: "/metadata/labels/team", value: "shop" },
    { op: "add", path: "/metadata/labels/copy", value },
    { op: "add", path: "/metadata/annotations", value: { injected: "planted-by-the-webhook" } },
  ];
  return { uid, allowed: true, patchType: "JSONPatch", patch: Buffer.from(JSON.stringify(patch)).toString("base64") };
}
