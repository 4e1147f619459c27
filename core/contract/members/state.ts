/** The members of a lab, and the services on their hosts. */
import * as v from "valibot";
import { memberStatus, type PeerProgress, type Role } from "../../base/probe/records.ts";
import { finite, listUpTo } from "../../base/schema/fields.ts";
import { absentOrTrue, MANY } from "../../base/schema/recorded.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { type ComponentName, isComponentName } from "../control-plane/components.ts";
import { impossibleFaults } from "../faults/state.ts";
import { zoneName } from "../zones/state.ts";

export type { PeerProgress, Role };

/** The state of a member's process. */
const processState = v.picklist(["starting", "running", "paused", "stopped", "killed", "failed"]);
export type ProcessState = Infer<typeof processState>;

/** A member's last state record. Its durable index is in LogView. */
const raftView = v.object({
  ...memberStatus.entries,
  /** wall ms, by the member's clock */
  observedAt: finite,
});
export type RaftView = Infer<typeof raftView>;

export const memberView = v.object({
  /** the host's name, which is also the member's: m1, m2, ... */
  host: v.string(),
  /** absent if the host is in no zone */
  zone: v.exactOptional(zoneName),
  /** etcd is not set up on this host yet */
  spare: v.exactOptional(v.boolean()),
  /** the host's secondary addresses, such as a virtual IP; absent if it has none */
  addresses: v.exactOptional(listUpTo(v.string(), MANY)),
  /** the version of real etcd that the host runs or ran last; absent for the built-in etcd */
  real: v.exactOptional(v.string()),
  /** member ID in hex; "" until known */
  id: v.string(),
  clusterId: v.string(),
  /** the URL for clients outside the lab, such as http://127.0.1.1:2379 */
  clientUrl: v.string(),
  peerUrl: v.string(),
  process: processState,
  /** wall ms of the last change of `process` */
  processSince: finite,
  pid: v.nullable(finite),
  /** the last line of the member's log if it failed; otherwise "" */
  failure: v.string(),
  /** null until the first record; stale unless the process is running */
  raft: v.nullable(raftView),
  /** faults that cannot be injected here now, each with the reason; absent if there are none */
  impossible: v.exactOptional(impossibleFaults),
  /** number of expired certificates in the host's files at the last poll; absent if none */
  expired: v.exactOptional(finite),
});
export type MemberView = Infer<typeof memberView>;

export const serviceView = v.object({
  host: v.string(),
  name: v.string(),
  active: v.picklist(["active", "inactive", "failed", "activating"]),
  detail: v.string(),
  /** a static pod; absent for a systemd unit */
  pod: absentOrTrue,
  /** an API server that has seen etcd's revision go backward, and has not restarted since */
  staleCaches: absentOrTrue,
  /** wall ms at which it was stopped in a window; absent once it was started again, and after a stop in a terminal */
  stoppedAt: v.exactOptional(finite),
});
export type ServiceView = Infer<typeof serviceView>;

export type ComponentView = ServiceView & { readonly name: ComponentName };
export const isComponent = (service: ServiceView): service is ComponentView => isComponentName(service.name);
