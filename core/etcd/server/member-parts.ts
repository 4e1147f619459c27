/** The components of a member. `start-member.ts` creates them and passes them to the code that uses them. */
import type { ApplyResult } from "../apply/applier.ts";
import type { Passwords } from "../auth/passwords.ts";
import type { Transport } from "../peer/transport.ts";
import type { AddressBook } from "../../base/platform/address-book.ts";
import type { Clock } from "../../base/platform/clock.ts";
import type { Meters } from "../../base/platform/meters.ts";
import type { ApplyLoop } from "./consensus/apply-loop.ts";
import type { AuthGate } from "./requests/auth-gate.ts";
import type { Leadership } from "./consensus/leadership.ts";
import type { Log } from "./log.ts";
import type { MemberOptions } from "./options.ts";
import type { PeerCalls } from "./peers/peer-calls.ts";
import type { Proposals } from "./consensus/proposals.ts";
import type { RaftLoop } from "./consensus/raft-loop.ts";
import type { ReadIndex } from "./consensus/read-index.ts";
import type { RequestIds } from "./consensus/request-ids.ts";
import type { RuntimeStatus } from "./runtime-status.ts";
import type { MemberState } from "./storage/member-state.ts";
import type { Telemetry } from "./instrumentation/telemetry.ts";

export interface MemberParts {
  readonly options: MemberOptions;
  readonly memberId: bigint;
  readonly clusterId: bigint;
  readonly addressBook: AddressBook;
  readonly clock: Clock;
  readonly log: Log;
  readonly telemetry: Telemetry;
  readonly meters: Meters;
  readonly ids: RequestIds;
  readonly status: RuntimeStatus;
  readonly state: MemberState;
  readonly loop: RaftLoop;
  readonly applying: ApplyLoop;
  readonly proposals: Proposals<ApplyResult>;
  readonly reads: ReadIndex;
  readonly leadership: Leadership;
  readonly gate: AuthGate;
  readonly passwords: Passwords;
  readonly transport: Transport;
  readonly calls: PeerCalls;
}
