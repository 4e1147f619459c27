/**
 * Determines the initial members before a member's first start (server/embed/config.go, PeerURLsMapAndToken): from the
 * flags or from DNS SRV records. With a discovery service, the list holds only this member until it has registered.
 */
import { join } from "node:path";
import { Client, connectAll } from "../../etcd/client/index.ts";
import type { AddressBook } from "../../base/platform/address-book.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { type Discover, BootstrapError } from "../../etcd/server/startup/initial-membership.ts";
import type { MemberOptions } from "../../etcd/server/options.ts";
import { TlsDialer } from "../../base/tls/tls-dial.ts";
import type { ZapLog } from "./log.ts";
import type { Settings } from "./settings.ts";
import { type SrvResolver, SrvError, clusterFromSrv } from "./srv-discovery.ts";
import { V3Discovery } from "./v3-discovery.ts";
import { ValueError, parseInitialCluster } from "./values.ts";
import { readdirSync } from "../../base/platform/permissions/fs.ts";

/** Whether a WAL exists, which then defines the membership. */
function isInitialized({ dataDir, walDir }: MemberOptions): boolean {
  try {
    return readdirSync(walDir ?? join(dataDir, "member", "wal")).some((name) => name.endsWith(".wal"));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // a permission error is reported when the member opens its files
    if (code === "ENOENT" || code === "EACCES") return code === "EACCES";
    throw error;
  }
}

type Names = ReadonlyMap<string, readonly string[]>;

/** @returns empty for a member that is already initialized @throws BootstrapError */
export async function initialMembersIfNew(settings: Settings, resolver: SrvResolver, log: ZapLog): Promise<Names> {
  return isInitialized(settings.member) ? new Map() : resolveInitialMembers(settings, resolver, log);
}

/** Like initialMembersIfNew, but ignores the data directory. @throws BootstrapError */
export async function resolveInitialMembers(
  { member, initialCluster, discovery }: Settings,
  resolver: SrvResolver,
  log: ZapLog,
): Promise<Names> {
  if (discovery?.kind === "v2")
    throw new BootstrapError(
      "--discovery is not supported by this program: use v3 discovery, with --discovery-endpoints and --discovery-token",
    );
  if (discovery?.kind === "v3") return new Map([[member.name, member.advertisePeerUrls]]);
  try {
    if (discovery === undefined) return parseInitialCluster(initialCluster);
    const question = {
      domain: discovery.domain,
      serviceName: discovery.serviceName,
      name: member.name,
      advertisePeerUrls: member.advertisePeerUrls,
    };
    const named = parseInitialCluster((await clusterFromSrv(question, resolver, log)).join(","));
    if (!named.has(member.name))
      throw new SrvError(`cannot find local etcd member ${JSON.stringify(member.name)} in SRV records`);
    return named;
  } catch (error) {
    if (!(error instanceof SrvError) && !(error instanceof ValueError)) throw error;
    throw new BootstrapError(`error setting up initial cluster: ${error.message}`, { cause: error });
  }
}

/** Queries the configured discovery service; undefined if there is none. */
export function discoverWith(
  { discovery }: Settings,
  addressBook: AddressBook,
  log: ZapLog,
  stop: AbortSignal,
): Discover | undefined {
  if (discovery?.kind !== "v3") return undefined;
  return async (id, self) => {
    log.info("Bootstrapping cluster using v3 discovery.");
    const { plan, tls, dialTimeoutMs, keepaliveTimeMs, keepaliveTimeoutMs } = discovery;
    const client = new Client(
      connectAll(plan.endpoints, {
        addressBook,
        dialTimeoutMs,
        keepaliveTimeMs,
        keepaliveTimeoutMs,
        ...(tls === undefined ? {} : { tls: new TlsDialer(tls, ["h2"]) }),
      }),
    );
    try {
      return await new V3Discovery(plan, client, nodeClock, log, stop).join(id, self);
    } finally {
      client.close();
    }
  };
}
