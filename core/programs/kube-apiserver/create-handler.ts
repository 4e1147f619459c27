/** Creates the request handler: authentication, authorization, auditing, metrics and health checks. */
import { randomUUID } from "node:crypto";
import { NODE_RULES } from "../../kubernetes/controllers/bootstrap-policy.ts";
import type { Api } from "../../kubernetes/server/api.ts";
import { Audit } from "../../kubernetes/server/http/audit.ts";
import { Authentication } from "../../kubernetes/server/auth/authentication.ts";
import { Handler } from "../../kubernetes/server/http/handler.ts";
import { EtcdHealth } from "../../kubernetes/server/http/health.ts";
import { alwaysAllow, type Authorize, rbac, type RoleSource, rulesFor } from "../../kubernetes/server/auth/identity.ts";
import { informerSyncFailure } from "../../kubernetes/server/http/informer-sync.ts";
import type { KeyValueStore } from "../../kubernetes/server/storage/key-value-store.ts";
import { KubeletClient } from "../../kubernetes/server/registry/kubelet-client.ts";
import { EVERYTHING } from "../../kubernetes/server/http/list-options.ts";
import { nodeAuthorizer } from "../../kubernetes/server/auth/node-authorizer.ts";
import type { RequestMeters } from "../../kubernetes/server/metrics/request-meters.ts";
import { type Find, ServiceAccountTokens } from "../../kubernetes/server/auth/service-account-tokens.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import type { ProgramIo } from "../program.ts";
import type { auditWriter } from "./audit-writer.ts";
import { components } from "./component-probes.ts";
import { kinds } from "./kinds.ts";
import type { Log } from "./log.ts";
import { rehearsalAuthorizer, withoutKubelets } from "./rehearsal.ts";
import { fingerprints, type Settings } from "./settings.ts";
import { processTime } from "../../base/platform/node/process-time.ts";
import type { Storage } from "./create-api.ts";

const READY_ONLY = ["etcd-readiness", "informer-sync", "shutdown"];

/** Changes while the server runs. */
export interface ServerState {
  bootstrapped: boolean;
  ending: boolean;
  port: number;
}

interface HandlerParts {
  readonly storage: Storage;
  readonly state: Readonly<ServerState>;
  readonly meters: RequestMeters;
  readonly audit: ReturnType<typeof auditWriter>;
  readonly startedAt: number;
}

export function createHandler(settings: Settings, io: ProgramIo, log: Log, parts: HandlerParts): Handler {
  const { storage, state, meters, audit, startedAt } = parts;
  const { api, store, etcds } = storage;
  const find = finder(api);
  const accounts =
    settings.accounts === undefined
      ? undefined
      : new ServiceAccountTokens(settings.accounts, { now: processTime }, randomUUID, find);
  const authentication = new Authentication({
    authorities: fingerprints(settings.clientCa),
    certificates: [settings.clientCa, settings.frontProxyCa].join("\n"),
    frontProxy: settings.frontProxy,
    tokens: settings.tokens,
    accounts,
    bootstrap: settings.bootstrapTokens ? find : undefined,
    anonymous: settings.anonymous,
    now: processTime,
    onRefusal: (reason) => log(`"Unable to authenticate the request" err=${JSON.stringify(reason)}`, "E"),
    onCertificate: (seconds) => meters.certificateSeen(seconds),
  });
  const roles: RoleSource = {
    list: async (plural, namespace) =>
      (
        await api
          .named("rbac.authorization.k8s.io", plural)!
          .reads.list(namespace, { ...EVERYTHING, resourceVersion: "0" })
      ).items,
  };
  const authorize = authorizer(settings.modes, api, roles);
  return new Handler({
    api,
    kinds,
    authentication,
    authorize: settings.rehearsal ? rehearsalAuthorizer(authorize) : authorize,
    rules: settings.modes.includes("AlwaysAllow") ? undefined : (user, namespace) => rulesFor(roles, user, namespace),
    accounts,
    kubelets: new KubeletClient(
      settings.kubelet,
      settings.rehearsal ? withoutKubelets(io.addressBook) : io.addressBook,
    ),
    audit: new Audit(settings.audit.policy, audit.write),
    meters,
    metrics: async () =>
      (storage.reload?.metrics() ?? "") +
      api.meters.text(await Promise.all(etcds.map((etcd) => etcd.databaseSize()))) +
      meters.text(
        new Map(
          api
            .cacheFacts()
            .map(({ group, resource, objects }) => [group === "" ? resource : `${resource}.${group}`, objects]),
        ),
        startedAt,
      ),
    health: healthChecks(settings, api, store, state, (text) => log(text, "W")),
    components: components(
      settings,
      etcds.map((etcd) => etcd.store),
      io.addressBook,
    ),
    address: () => `${settings.advertise}:${state.port}`,
    clock: nodeClock,
    draw: Math.random,
    newUid: randomUUID,
    onRequest: ({ verb, uri, user, agent, code, ms }) => {
      if (settings.verbosity >= 3)
        log(
          `"HTTP" verb="${verb}" URI="${uri}" latency="${ms.toFixed(1)}ms" userAgent="${agent}" user="${user}" resp=${code}`,
        );
    },
  });
}

/** Reads from the watch cache, and then from etcd, because the object may have just been created. */
function finder(api: Api): Find {
  return async (group, plural, namespace, name) => {
    const { reads } = api.named(group, plural)!;
    for (const version of ["0", ""]) {
      try {
        return await reads.get(namespace, name, version);
      } catch (error) {
        if ((error as { readonly code?: unknown }).code !== 404) throw error;
      }
    }
    return undefined;
  };
}

/** --authorization-mode: a request is allowed if any mode allows it. */
function authorizer(modes: readonly string[], api: Api, roles: RoleSource): Authorize {
  const deny: Authorize = () => Promise.resolve(false);
  const pods = async (): Promise<Awaited<ReturnType<RoleSource["list"]>>> =>
    (await api.named("", "pods")!.reads.list("", { ...EVERYTHING, resourceVersion: "0" })).items;
  const all = modes.map((mode) =>
    mode === "AlwaysAllow"
      ? alwaysAllow
      : mode === "Node"
        ? nodeAuthorizer(pods, NODE_RULES)
        : mode === "RBAC"
          ? rbac(roles)
          : deny,
  );
  return async (user, attributes, by) => {
    for (const one of all) if (await one(user, attributes, by)) return true;
    return false;
  };
}

function healthChecks(
  settings: Settings,
  api: Api,
  store: KeyValueStore,
  state: Readonly<ServerState>,
  log: (text: string) => void,
): ConstructorParameters<typeof Handler>[0]["health"] {
  const key = `${settings.etcd.root}/health`;
  const { healthMs, readyMs } = settings.etcd;
  const health = new EtcdHealth(store, key, nodeClock, healthMs);
  // /readyz runs both checks every second, and with the same timeout one read answers both.
  const readiness = readyMs === healthMs ? health : new EtcdHealth(store, key, nodeClock, readyMs);
  const healthy = (): Promise<string> => Promise.resolve("");
  const bootstrapped = (): Promise<string> => Promise.resolve(state.bootstrapped ? "" : "not finished");
  return {
    checks: {
      ping: healthy,
      log: healthy,
      etcd: () => health.failure(),
      "etcd-readiness": () => readiness.failure(),
      ...(settings.reloadsEncryption && { "kms-providers": healthy }),
      "informer-sync": () => Promise.resolve(informerSyncFailure(api)),
      ...(settings.reloadsEncryption && { "poststarthook/start-encryption-provider-config-automatic-reload": healthy }),
      "poststarthook/start-system-namespaces-controller": bootstrapped,
      "poststarthook/rbac/bootstrap-roles": bootstrapped,
      "poststarthook/start-quorum-lab-controllers": healthy,
      shutdown: () => Promise.resolve(state.ending ? "process is shutting down" : ""),
    },
    leftOut: { healthz: READY_ONLY, livez: [...READY_ONLY, "kms-providers"] },
    log,
  };
}
