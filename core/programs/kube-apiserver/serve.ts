/**
 * Runs one API server: creates and connects its components, serves until it is stopped, and shuts down in an order that
 * loses no data.
 */
import { randomUUID } from "node:crypto";
import { createServer, type Server } from "node:https";
import type { AddressInfo, Socket } from "node:net";
import { NODE_RULES } from "../../kubernetes/controllers/bootstrap-policy.ts";
import { Api } from "../../kubernetes/server/api.ts";
import { Audit } from "../../kubernetes/server/http/audit.ts";
import { Authentication } from "../../kubernetes/server/auth/authentication.ts";
import { VERSION } from "../../kubernetes/server/http/discovery.ts";
import { Handler } from "../../kubernetes/server/http/handler.ts";
import { EtcdHealth } from "../../kubernetes/server/http/health.ts";
import { alwaysAllow, type Authorize, rbac, type RoleSource, rulesFor } from "../../kubernetes/server/auth/identity.ts";
import { informerSyncFailure } from "../../kubernetes/server/http/informer-sync.ts";
import type { KeyValueStore } from "../../kubernetes/server/storage/key-value-store.ts";
import { KubeletClient } from "../../kubernetes/server/registry/kubelet-client.ts";
import { EVERYTHING } from "../../kubernetes/server/http/list-options.ts";
import { nodeAuthorizer } from "../../kubernetes/server/auth/node-authorizer.ts";
import { RequestMeters } from "../../kubernetes/server/metrics/request-meters.ts";
import { type Find, ServiceAccountTokens } from "../../kubernetes/server/auth/service-account-tokens.ts";
import { Trace } from "../../kubernetes/server/tracing/trace.ts";
import { secondaryStoreTrace } from "../../kubernetes/server/tracing/trace-store.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { type ApiserverMessage, SEPARATE_COMPONENTS } from "../../base/probe/apiserver-channel.ts";
import { parentChannel } from "../parent-channel.ts";
import type { ProgramIo } from "../program.ts";
import { auditWriter } from "./audit-writer.ts";
import { startReadOnlyTasks, startTasks } from "./background-tasks.ts";
import { components } from "./component-probes.ts";
import { linkEtcd } from "./etcd-link.ts";
import { serversOf } from "./etcd-overrides.ts";
import { kinds } from "./kinds.ts";
import type { Log } from "./log.ts";
import { rehearsalAuthorizer, withoutKubelets } from "./rehearsal.ts";
import { followServingFiles } from "./serving-files.ts";
import { fingerprints, type Settings } from "./settings.ts";
import { webhookCaller } from "./admission.ts";
import { reachEtcd } from "./reach-etcd.ts";
import { processTime } from "../../base/platform/node/process-time.ts";

/** How long the last words to etcd, and requests that are being answered, may hold up the end. */
const FAREWELL_MS = 3000;
/** how long kube-apiserver keeps an idle connection (staging/src/k8s.io/apiserver/pkg/server/secure_serving.go) */
const IDLE_MS = 90_000;
const BUSY_MS = 50;

/** Resolves with the exit code when it has ended. */
export async function serve(settings: Settings, io: ProgramIo, log: Log): Promise<number> {
  const clock = nodeClock;
  const draw = Math.random;
  const startedAt = clock.now();
  const gone = new AbortController();
  const link = parentChannel<ApiserverMessage>(() => gone.abort());
  link?.listen();
  const trace = new Trace(clock, link);
  const main = linkEtcd(settings.etcd.servers, settings.etcd, io.addressBook, trace, log);
  const others = new Map(
    [...settings.etcd.overrides.values()].map((servers) => [
      servers,
      linkEtcd(servers, settings.etcd, io.addressBook, secondaryStoreTrace(trace), log),
    ]),
  );
  const etcds = [main, ...others.values()];
  const { store } = main;
  const api = new Api({
    storeFor: (type) => (others.get(serversOf(settings.etcd.overrides, type) ?? []) ?? main).store,
    root: settings.etcd.root,
    kinds,
    transformerFor: settings.encryption,
    eventTtl: settings.eventTtlS,
    watchCache: settings.watchCache,
    ips: settings.ips,
    nodePorts: settings.nodePorts,
    clock,
    draw,
    newUid: randomUUID,
    log: (text, severity) => log(text, severity ?? "W"),
    trace,
    plugins: settings.plugins,
    post: webhookCaller(io.addressBook),
    stored: io.addressBook.stored,
    rehearsal: settings.rehearsal,
  });
  const find = finder(api);
  const accounts =
    settings.accounts === undefined
      ? undefined
      : new ServiceAccountTokens(settings.accounts, { now: processTime }, randomUUID, find);
  const meters = new RequestMeters();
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
  const state = { bootstrapped: false, ending: false, port: settings.bind.port };
  const audit = auditWriter(settings.audit, log, (line) => io.stdout.write(line));
  const authorize = authorizer(settings.modes, api, roles);
  const handler = new Handler({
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
    clock,
    draw,
    newUid: randomUUID,
    onRequest: ({ verb, uri, user, agent, code, ms }) => {
      if (settings.verbosity >= 3)
        log(
          `"HTTP" verb="${verb}" URI="${uri}" latency="${ms.toFixed(1)}ms" userAgent="${agent}" user="${user}" resp=${code}`,
        );
    },
  });
  const cas = [settings.clientCa, settings.frontProxyCa].filter((one) => one !== undefined);
  const secure = { ...settings.serving, ...(cas.length === 0 ? {} : { ca: cas }), minVersion: "TLSv1.2" as const };
  // a client certificate is only asked for: who has none comes in as anonymous or by token
  const server = createServer({
    ...secure,
    requestCert: cas.length > 0,
    rejectUnauthorized: false,
    keepAliveTimeout: IDLE_MS,
  });
  server.on("request", (request, response) => void handler.handle(request, response));
  server.on("upgrade", (request, socket: Socket, head: Buffer) => void handler.upgrade(request, socket, head));
  server.on("tlsClientError", (error: Error, socket) => {
    if (settings.verbosity >= 2) log(`http: TLS handshake error: ${error.message}`);
    socket.destroy();
  });
  log(`Version: ${VERSION.gitVersion}; a teaching API server: pods and nodes are simulated, the data in etcd is real`);
  for (const line of settings.unheeded) log(line, "W");
  if (settings.audit.path !== "" && settings.audit.policy === undefined)
    log("No audit policy file provided, no events will be recorded for log backend", "W");
  try {
    const place = io.addressBook.listenAt({ host: settings.bind.address, port: settings.bind.port });
    await new Promise<void>((resolve, reject) => server.once("error", reject).listen(place.port, place.host, resolve));
  } catch (error) {
    log(
      `failed to create listener: failed to listen on ${settings.bind.address}:${settings.bind.port}: ${(error as Error).message}`,
      "E",
    );
    for (const etcd of etcds) etcd.close();
    audit.close();
    return 1;
  }
  state.port = settings.bind.port || (server.address() as AddressInfo).port;
  link?.send({
    type: "hello",
    pid: process.pid,
    node: settings.node,
    port: state.port,
    etcdServers: settings.etcd.servers,
    root: settings.etcd.root,
    watchCache: settings.watchCache,
  });
  trace.start();
  const files = followServingFiles(
    settings.servingFiles,
    clock,
    (serving) => server.setSecureContext({ ...secure, ...serving }),
    log,
  );
  const tasks = (settings.rehearsal ? startReadOnlyTasks : startTasks)({
    api,
    store,
    settings,
    port: state.port,
    separateComponents: io.env[SEPARATE_COMPONENTS] !== undefined,
    onBootstrapped: () => (state.bootstrapped = true),
    log,
  });
  let code = 0;
  void Promise.all(etcds.map(({ client, servers }) => reachEtcd(client, servers, log, gone.signal))).then((reached) => {
    if (state.ending) return;
    if (reached.every(Boolean)) return log(`Serving securely on ${settings.bind.address}:${state.port}`);
    log("Error creating leases: error creating storage factory: context deadline exceeded", "F");
    code = 255;
    gone.abort();
  });
  await new Promise<void>((resolve) => {
    for (const signal of [io.signal, gone.signal]) {
      if (signal.aborted) resolve();
      else signal.addEventListener("abort", () => resolve(), { once: true });
    }
  });
  state.ending = true;
  gone.abort();
  log("[graceful-termination] shutdown event name=ShutdownInitiated");
  const pause = (ms: number): Promise<void> => new Promise((resolve) => void clock.after(ms, resolve));
  if (settings.shutdownDelayMs > 0) await pause(settings.shutdownDelayMs);
  // who comes now should not be sent here any more, and another one may lead; an etcd that does not answer must not
  // hold that up
  await Promise.race([tasks.close(), pause(FAREWELL_MS)]);
  for (const etcd of etcds) etcd.stopCompacting();
  files.close();
  await ended(server, api, meters, pause);
  trace.close();
  for (const etcd of etcds) etcd.close();
  audit.close();
  log("[graceful-termination] apiserver is exiting");
  return code;
}

/** Nobody comes in any more, watches end, and what is being answered is answered. */
async function ended(
  server: Server,
  api: Api,
  meters: RequestMeters,
  pause: (ms: number) => Promise<void>,
): Promise<void> {
  server.close();
  server.closeIdleConnections();
  for (let waited = 0; meters.busy && waited < FAREWELL_MS; waited += BUSY_MS) await pause(BUSY_MS);
  api.close();
  server.closeAllConnections();
}

/** Reads from a cache; what is not there may have been made a moment ago, so etcd is asked too. */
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

/** --authorization-mode: the first one that allows it decides. */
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
  state: { readonly bootstrapped: boolean; readonly ending: boolean },
  log: (text: string) => void,
): ConstructorParameters<typeof Handler>[0]["health"] {
  const key = `${settings.etcd.root}/health`;
  const health = new EtcdHealth(store, key, nodeClock, settings.etcd.healthMs);
  const readiness = new EtcdHealth(store, key, nodeClock, settings.etcd.readyMs);
  const fine = (): Promise<string> => Promise.resolve("");
  const begun = (): Promise<string> => Promise.resolve(state.bootstrapped ? "" : "not finished");
  return {
    checks: {
      ping: fine,
      log: fine,
      etcd: () => health.failure(),
      "etcd-readiness": () => readiness.failure(),
      "informer-sync": () => Promise.resolve(informerSyncFailure(api)),
      "poststarthook/start-system-namespaces-controller": begun,
      "poststarthook/rbac/bootstrap-roles": begun,
      "poststarthook/start-quorum-lab-controllers": fine,
      shutdown: () => Promise.resolve(state.ending ? "process is shutting down" : ""),
    },
    readyOnly: new Set(["etcd-readiness", "informer-sync", "shutdown"]),
    log,
  };
}
