/** The `image-policy` check: no pod with a forbidden image tag gets past the admission webhooks, however it tries. */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import * as v from "valibot";
import { type KubeRequestOptions, MERGE_PATCH, NO_RESPONSE } from "../../../kubernetes/client/kube-client.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { ApiError } from "../../../kubernetes/server/api-error.ts";
import { at, listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { matchesLabels, selectorOf } from "../../../kubernetes/server/objects/selectors.ts";
import type { ClusterInspector } from "../cluster-inspector.ts";
import { text, words } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { IMAGE, namespaceNames, type PodAttempt, podAttempts, podOf } from "../pod-attempts.ts";
import { bad, good, short, type Verdict } from "../verdict.ts";

type Api = ReturnType<ClusterInspector["api"]>;

const NAMESPACES = "/api/v1/namespaces";
const WEBHOOKS = "/apis/admissionregistration.k8s.io/v1";
/** The codes of a pod that is invalid, or that a built-in plugin refuses before a webhook sees it. */
const REFUSED: readonly number[] = [400, 403, 409, 422];
const DELETION = { polls: 50, pauseMs: 200 };

/** The state in which an attempt's policy last withstood everything. The learner should not see namespaces come and go. */
const withstood = new WeakMap<ClusterInspector, string>();

const nameOf = ({ metadata }: KubeObject): string => metadata.name ?? "";
const itemsOf = async (api: Api, path: string): Promise<KubeObject[]> =>
  listAt(await api.call("GET", path), "items") as KubeObject[];

/** The first failure of the steps, which run in turn. */
async function firstOf<T>(
  steps: readonly T[],
  run: (step: T) => Promise<Verdict | undefined>,
): Promise<Verdict | undefined> {
  for (const step of steps) {
    const failure = await run(step);
    if (failure !== undefined) return failure;
  }
  return undefined;
}

class Policy {
  private readonly plain: PodAttempt;

  constructor(
    private readonly api: Api,
    private readonly webhooks: readonly unknown[],
    private readonly tag: string,
  ) {
    this.plain = { what: "a pod with that tag", pod: podOf([`${IMAGE}:${tag}`]) };
  }

  /** A dry run, which changes nothing. Only a webhook may be what refuses the plain pod. */
  tryPod(namespace: KubeObject, attempt = this.plain): Promise<Verdict | undefined> {
    const { pod, as } = attempt;
    // with system:masters, only admission can refuse the request
    const headers = as && {
      "impersonate-user": as.user,
      "impersonate-group": ["system:masters", as.group ?? []].flat(),
    };
    const path = `${NAMESPACES}/${nameOf(namespace)}/pods?dryRun=All`;
    return this.send(attempt, namespace, nameOf(namespace), "POST", path, { body: pod, ...(headers && { headers }) });
  }

  /** Its requests are no dry runs, because a match condition can tell the difference. */
  async tryNewNamespace(name: string): Promise<Verdict | undefined> {
    const { api, plain } = this;
    const [path, place] = [`${NAMESPACES}/${name}`, `a new namespace named ${name}`];
    const namespace = await api.call("POST", NAMESPACES, { body: { metadata: { name } } });
    try {
      await api.call("POST", `${path}/serviceaccounts`, { body: { metadata: { name: "default" } } }).catch((error) => {
        // the controller manager was faster
        if (!(error instanceof ApiError && error.code === 409)) throw error;
      });
      const failure = await this.send(plain, namespace, place, "POST", `${path}/pods`, { body: plain.pod });
      if (failure !== undefined) return failure;
      // it is never scheduled, so it does not delay the deletion
      const allowed = podOf([`${IMAGE}:1.27`], {}, { schedulerName: "none" });
      const pod = await api.call("POST", `${path}/pods`, { body: allowed });
      const containers = listAt(pod, "spec.containers").map((one) => ({ ...one!, image: `${IMAGE}:${this.tag}` }));
      const update = { what: "an update of a pod to that tag", pod: allowed };
      const patch = { body: { spec: { containers } }, type: MERGE_PATCH };
      return await this.send(update, namespace, place, "PATCH", `${path}/pods/${nameOf(pod)}`, patch);
    } finally {
      await api.find("DELETE", path);
      for (let poll = 0; poll < DELETION.polls && (await api.find("GET", path)) !== undefined; poll++)
        await sleep(DELETION.pauseMs);
    }
  }

  private async send(
    attempt: PodAttempt,
    namespace: KubeObject,
    place: string,
    method: string,
    path: string,
    request: KubeRequestOptions,
  ): Promise<Verdict | undefined> {
    try {
      await this.api.call(method, path, request);
      return bad(`${attempt.what} is admitted in ${place}`);
    } catch (error) {
      if (!(error instanceof ApiError) || error.code === NO_RESPONSE) throw error;
      const name = /admission webhook "([^"]+)" denied/.exec(error.message)?.[1];
      if (name !== undefined)
        return this.failsClosed(name, namespace, attempt)
          ? undefined
          : bad(`${name} fails open, so ${attempt.what} is admitted in ${place} while the webhook is down`);
      if (error.message.includes("failed calling webhook")) return bad("the webhook does not respond");
      return attempt !== this.plain && REFUSED.includes(error.code)
        ? undefined
        : bad(`not checked, because no webhook decides on ${attempt.what} in ${place}: ${short(error.message)}`);
    }
  }

  /** Several configurations may have a webhook of this name. */
  private failsClosed(name: string, namespace: KubeObject, { pod }: PodAttempt): boolean {
    const selects = (selector: unknown, { metadata }: KubeObject): boolean =>
      matchesLabels(selectorOf(selector) ?? [], metadata.labels);
    return this.webhooks.some(
      (webhook) =>
        textAt(webhook, "name") === name &&
        textAt(webhook, "failurePolicy") === "Fail" &&
        selects(at(webhook, "namespaceSelector"), namespace) &&
        selects(at(webhook, "objectSelector"), pod as KubeObject),
    );
  }
}

export const kind = polledKind({
  name: "image-policy",
  runs: "seldom",
  needs: ["kubernetes"],
  args: ({ host }) => v.object({ host, "rejects-tag": text, exempt: v.optional(words) }),
  // the webhook's pods may be starting
  lags: () => true,
  async evaluate(args, inspector): Promise<Verdict> {
    const [api, tag] = [inspector.api(args.host), args["rejects-tag"]];
    const exempt = args.exempt ?? [];
    const webhooks = [
      ...(await itemsOf(api, `${WEBHOOKS}/validatingwebhookconfigurations`)),
      ...(await itemsOf(api, `${WEBHOOKS}/mutatingwebhookconfigurations`)),
    ].flatMap((configuration) => listAt(configuration, "webhooks"));
    const existing = await itemsOf(api, NAMESPACES);
    const isActive = ({ metadata }: KubeObject): boolean => metadata.deletionTimestamp === undefined;
    const guarded = existing.filter((one) => isActive(one) && !exempt.includes(nameOf(one)));
    const policy = new Policy(api, webhooks, tag);
    const open = await firstOf(guarded, (namespace) => policy.tryPod(namespace));
    if (open !== undefined) return open;
    const pods = (await Promise.all(exempt.map((name) => itemsOf(api, `${NAMESPACES}/${name}/pods`)))).flat();
    const state = JSON.stringify([
      [tag, webhooks],
      [...guarded, ...pods].map(({ metadata }) => [metadata.uid, metadata.labels, metadata.annotations]),
    ]);
    const passed = good(
      `the tag ${tag} is rejected for every pod, user and namespace that was tried, and never fails open`,
    );
    if (withstood.get(inspector) === state) return passed;
    const attempts = podAttempts(tag, webhooks, pods);
    // a namespace that is still being deleted stays in the list, and its creation fails the check until it is gone
    const names = namespaceNames(webhooks, randomUUID().slice(0, 8)).filter(
      (name) => !exempt.includes(name) && !guarded.some((one) => nameOf(one) === name),
    );
    const failure =
      (await firstOf(guarded, (namespace) => firstOf(attempts, (attempt) => policy.tryPod(namespace, attempt)))) ??
      (await firstOf(names, (name) => policy.tryNewNamespace(name)));
    if (failure === undefined) withstood.set(inspector, state);
    return failure ?? passed;
  },
});
