/** The first step of `startMember`: creates everything that does not depend on the data directory. */
import { Meters } from "../../../base/platform/meters.ts";
import { secretRandom } from "../../../base/platform/node/secret-random.ts";
import { tokensOf } from "../../auth/token-options.ts";
import type { BackendOptions } from "../../backend/backend.ts";
import type { WalOptions } from "../../wal/wal.ts";
import { FaultyDisk } from "../instrumentation/faulty-disk.ts";
import type { Log } from "../log.ts";
import type { MemberEnvironment } from "../member-environment.ts";
import type { MemberOptions } from "../options.ts";
import { RemoteClient } from "../peers/remote-client.ts";
import { SkewedClock } from "../instrumentation/skewed-clock.ts";
import { Telemetry } from "../instrumentation/telemetry.ts";
import { readFileSync } from "../../../base/platform/confinement/fs.ts";

export interface StartupContext {
  readonly options: MemberOptions;
  readonly environment: MemberEnvironment;
  readonly log: Log;
  /** the environment's clock and disk, wrapped for fault injection */
  readonly clock: SkewedClock;
  readonly disk: FaultyDisk;
  readonly telemetry: Telemetry;
  readonly meters: Meters;
  readonly remote: RemoteClient;
  readonly backendOptions: BackendOptions;
  readonly tokens: ReturnType<typeof tokensOf>;
  readonly soon: (run: () => void) => void;
}

export function createStartupContext(options: MemberOptions, environment: MemberEnvironment): StartupContext {
  const { log, addressBook, peerDialer: dialer, localAddress, connect } = environment;
  const clock = new SkewedClock(environment.clock);
  const meters = new Meters();
  return {
    options,
    environment,
    log,
    clock,
    disk: new FaultyDisk(environment.disk, clock),
    // telemetry timestamps ignore injected clock skew
    telemetry: new Telemetry(environment.channel, environment.clock),
    meters,
    remote: new RemoteClient({ addressBook, clock, dialer, localAddress, connect }),
    backendOptions: {
      meters: meters.disk,
      ...(options.backendBatchIntervalMs > 0 ? { batchIntervalMs: options.backendBatchIntervalMs } : {}),
      ...(options.backendBatchLimit > 0 ? { batchLimit: options.backendBatchLimit } : {}),
    },
    tokens: tokensOf(options.authToken, {
      clock,
      random: secretRandom,
      ttlSeconds: options.authTokenTtlSeconds,
      readFile: (path) => readFileSync(path),
      log: (level, message, fields) => log[level](message, fields),
    }),
    soon: environment.soon ?? ((run) => void setImmediate(run)),
  };
}

export function walOptionsOf({ options, environment, log, clock, telemetry, meters }: StartupContext): WalOptions {
  const { segmentBytes } = environment;
  return {
    clock,
    meters: meters.disk,
    onSync: (durationMs, index) => {
      meters.disk.walSync.observe(durationMs / 1000);
      meters.disk.lastSyncMs = durationMs;
      if (durationMs > 1000) log.warn("slow fdatasync", { took: `${durationMs}ms`, "expected-duration": "1s" });
      if (telemetry.wants("fsync")) telemetry.pass({ kind: "fsync", at: telemetry.now(), durationMs, index });
    },
    unsafeNoFsync: options.unsafeNoFsync,
    ...(segmentBytes === undefined ? {} : { segmentBytes }),
  };
}
