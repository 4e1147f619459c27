/** Connects to the etcd clusters, and creates the API on top of them. */
import { randomUUID } from "node:crypto";
import { Api } from "../../kubernetes/server/api.ts";
import { hasChange } from "../../base/platform/kubernetes-changes/index.ts";
import { StorageReadiness } from "../../kubernetes/server/http/storage-readiness.ts";
import type { ServedType } from "../../kubernetes/server/served-type.ts";
import { noEncryption } from "../../kubernetes/server/storage/encryption-config.ts";
import type { KeyValueStore } from "../../kubernetes/server/storage/key-value-store.ts";
import type { Trace } from "../../kubernetes/server/tracing/trace.ts";
import { secondaryStoreTrace } from "../../kubernetes/server/tracing/trace-store.ts";
import { releaseIn } from "../../base/platform/kubernetes-versions.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import type { ProgramIo } from "../program.ts";
import { EncryptionReload, loadedConfigMetric } from "./encryption-reload.ts";
import { type EtcdLink, linkEtcd } from "./etcd-link.ts";
import { serversOf } from "./etcd-overrides.ts";
import { kinds } from "./kinds.ts";
import type { Log } from "./log.ts";
import type { EtcdObserver } from "./observed-channel.ts";
import { type Settings } from "./settings.ts";
import { webhookCaller } from "./admission.ts";

export interface Storage {
  readonly api: Api;
  /** the store of --etcd-servers */
  readonly store: KeyValueStore;
  /** that cluster, and those of --etcd-servers-overrides */
  readonly etcds: readonly EtcdLink[];
  /** undefined without --encryption-provider-config-automatic-reload */
  readonly reload: EncryptionReload | undefined;
  /** undefined in a release that does not wait for its watch caches */
  readonly readiness: StorageReadiness | undefined;
  /** the text of the encryption configuration's metrics */
  readonly encryptionMetrics: () => string;
}

export function createApi(settings: Settings, io: ProgramIo, trace: Trace, log: Log, observer?: EtcdObserver): Storage {
  const main = linkEtcd(settings.etcd.servers, settings.etcd, io.addressBook, trace, log, observer);
  const others = new Map(
    [...settings.etcd.overrides.values()].map((servers) => [
      servers,
      linkEtcd(servers, settings.etcd, io.addressBook, secondaryStoreTrace(trace), log, observer),
    ]),
  );
  const etcds = [main, ...others.values()];
  const { store } = main;
  const { encryption, verbosity } = settings;
  const identity = `${settings.advertise}:${settings.bind.port}`;
  const reload =
    encryption !== undefined && settings.reloadsEncryption
      ? new EncryptionReload(encryption, { clock: nodeClock, log, verbosity, identity })
      : undefined;
  const etcdOf = (type: ServedType): EtcdLink => others.get(serversOf(settings.etcd.overrides, type) ?? []) ?? main;
  const api = new Api({
    storeFor: (type) => etcdOf(type).store,
    compacted: (type) => etcdOf(type).compacted(),
    root: settings.etcd.root,
    kinds,
    release: releaseIn(io.env),
    transformerFor: (reload ?? encryption)?.transformerFor ?? noEncryption,
    eventTtl: settings.eventTtlS,
    watchCache: settings.watchCache,
    ips: settings.ips,
    nodePorts: settings.nodePorts,
    clock: nodeClock,
    draw: Math.random,
    newUid: randomUUID,
    log: (text, severity) => log(text, severity ?? "W"),
    trace,
    plugins: settings.plugins,
    post: webhookCaller(io.addressBook),
    stored: io.addressBook.stored,
    rehearsal: settings.rehearsal,
  });
  const readiness = hasChange(api.release, "storageReadiness")
    ? new StorageReadiness(api, nodeClock, settings.storageInitializationMs, log)
    : undefined;
  const encryptionMetrics = (): string =>
    reload?.metrics() ?? (encryption === undefined ? "" : loadedConfigMetric(encryption, identity));
  return { api, store, etcds, reload, readiness, encryptionMetrics };
}
