/** The background tasks of an API server. */
import { randomUUID } from "node:crypto";
import { nodeClock as clock } from "../../base/platform/node/clock.ts";
import type { ComponentChannels } from "../../base/probe/component-channel.ts";
import { Controllers } from "../../kubernetes/controllers/index.ts";
import type { Api } from "../../kubernetes/server/api.ts";
import { EtcdHealth } from "../../kubernetes/server/http/health.ts";
import type { KeyValueStore } from "../../kubernetes/server/storage/key-value-store.ts";
import { MasterLeases } from "../../kubernetes/server/storage/master-leases.ts";
import { kinds } from "./kinds.ts";
import type { Log } from "./log.ts";
import type { Settings } from "./settings.ts";

interface TaskOptions {
  readonly api: Api;
  readonly store: KeyValueStore;
  readonly settings: Settings;
  readonly port: number;
  /** of the host, and so of its simulated node */
  readonly zone: string | undefined;
  /** the host runs the scheduler, controller manager and kubelet separately */
  readonly separateComponents: boolean;
  /** called when the server may report that it is ready */
  readonly onBootstrapped: () => void;
  readonly log: Log;
  readonly channels: ComponentChannels;
}

interface Tasks {
  close(): Promise<unknown>;
}

const RETRY_MS = 200;

/** Creates the cluster's initial objects, keeps the master lease and, if enabled, runs the controllers. */
export function startTasks(options: TaskOptions): Tasks {
  const { api, store, settings, port, log } = options;
  void api.start();
  const masters = new MasterLeases({
    api,
    store,
    kinds,
    root: settings.etcd.root,
    clock,
    address: settings.advertise,
    port,
    log: (text) => log(text, "W"),
  });
  let bootstrapped = false;
  const controllers = new Controllers({
    api,
    clock,
    draw: Math.random,
    identity: `${settings.node}_${randomUUID()}`,
    node: settings.node,
    zone: options.zone,
    address: settings.advertise,
    port,
    serviceAddress: settings.ips.first,
    authentication: settings.authentication,
    rootCa: settings.rootCa,
    accountKey: settings.accounts?.signing,
    work: settings.controllers,
    channels: options.channels,
    // without controllers, in this process or beside it, a restored cluster is left as it is
    updatesRoles: settings.controllers || options.separateComponents,
    onBootstrapped() {
      bootstrapped = true;
      options.onBootstrapped();
      masters.start();
    },
    log,
  });
  controllers.start();
  return { close: () => Promise.all([bootstrapped ? masters.close() : undefined, controllers.close()]) };
}

/**
 * Only follows the CustomResourceDefinitions. Readiness waits for the first attempt to read them from a working etcd,
 * so that a ready server serves the custom resources, and undecryptable definitions do not block it.
 */
export function startReadOnlyTasks({ api, store, settings, onBootstrapped }: TaskOptions): Tasks {
  const { root, readyMs } = settings.etcd;
  let closed = false;
  const attempt = async (): Promise<void> => {
    const failure = await new EtcdHealth(store, `${root}/health`, clock, readyMs).failure();
    if (closed) return;
    if (failure !== "") return void clock.after(RETRY_MS, () => void (closed || attempt()));
    await api.start();
    onBootstrapped();
  };
  void attempt();
  return { close: () => Promise.resolve((closed = true)) };
}
