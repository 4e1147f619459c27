/** The API on an in-memory store, with deterministic IDs and randomness. */
import type { Clock } from "../../../base/platform/clock.ts";
import { Api, type ApiOptions } from "../api.ts";
import { ClusterIps } from "../registry/cluster-ips.ts";
import { noEncryption } from "../storage/encryption-config.ts";
import type { Kinds } from "../kinds.ts";
import type { WriteContext } from "../registry/writes.ts";
import { MemoryStore } from "./memory-store.ts";
import { plainKinds } from "./plain-kinds.ts";

export const TESTER: WriteContext = {
  manager: "test",
  dryRun: false,
  fieldValidation: "Strict",
  warn: () => undefined,
};

export function memoryApi(clock: Clock, kinds: Kinds = plainKinds, options: Partial<ApiOptions> = {}): Api {
  let uid = 0;
  const store = new MemoryStore();
  return new Api({
    storeFor: () => store,
    root: "/registry",
    kinds,
    transformerFor: noEncryption,
    eventTtl: 3600,
    watchCache: false,
    ips: new ClusterIps("10.96.0.0/24"),
    clock,
    draw: () => 0.5,
    newUid: () => `uid-${++uid}`,
    log: () => undefined,
    ...options,
  });
}
