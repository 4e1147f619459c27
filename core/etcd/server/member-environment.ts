/** The I/O that a member depends on. The caller supplies it, so that tests and the simulator can run a whole member. */
import type { AddressBook } from "../../base/platform/address-book.ts";
import type { Clock } from "../../base/platform/clock.ts";
import type { Disk } from "../../base/platform/disk.ts";
import type { Random } from "../../base/platform/random.ts";
import type { LabChannel } from "../../base/probe/channel.ts";
import type { Connect } from "../../base/tls/plain-agent.ts";
import type { TlsDialer } from "../../base/tls/tls-dial.ts";
import type { Passwords } from "../auth/passwords.ts";
import type { Discover } from "./startup/initial-membership.ts";
import type { Log } from "./log.ts";
import type { MemberOptions } from "./options.ts";

export interface MemberEnvironment {
  readonly disk: Disk;
  readonly clock: Clock;
  /** for election timeouts and link faults */
  readonly random: Random;
  readonly addressBook: AddressBook;
  readonly log: Log;
  readonly channel: LabChannel | undefined;
  /** for peers at https URLs; absent: the system's CAs and no client certificate */
  readonly peerDialer?: TlsDialer;
  /** source address for peer connections; absent: chosen by the system */
  readonly localAddress?: string;
  /** runs a function in the next turn of the event loop; default: setImmediate */
  readonly soon?: (run: () => void) => void;
  /** default: bcrypt in a worker thread */
  readonly passwords?: Passwords;
  /** the discovery service of a new cluster; undefined: `initialCluster` lists the members */
  readonly discover?: Discover | undefined;
  /**
   * Supplies the initial cluster when an interrupted bootstrap is repeated. `initialCluster` may be empty then, because
   * the start looked like a restart. Absent: `initialCluster` is used as it is.
   */
  readonly nameMembers?: () => Promise<MemberOptions["initialCluster"]>;
  /** opens plaintext connections to peers; default: the system's sockets */
  readonly connect?: Connect;
  /** cancels the wait for a data directory that another process has locked */
  readonly stop?: AbortSignal;
  /** size of a WAL segment; default: etcd's 64 MiB */
  readonly segmentBytes?: number;
}
