/**
 * Which faults cannot be injected on a host now, and why. This depends on the OS, the etcd binary and the member's
 * state.
 */
import { hostFaultKinds, hostFaults } from "../contract/faults/host/index.ts";
import type { ImpossibleFaults } from "../contract/faults/state.ts";
import { type LinkFaultKind, linkFaultKinds } from "../contract/faults/link/index.ts";

export interface FaultConditions {
  readonly platform: NodeJS.Platform;
  /** etcd is running on the host. */
  readonly runs: boolean;
  /** It is an external etcd binary, which does not accept the lab's control messages. */
  readonly deaf: boolean;
  /** The host runs real etcd that the user chose. */
  readonly isReal?: boolean;
  /** The link faults that a relay applies to real etcd. */
  readonly relayed?: readonly LinkFaultKind[] | undefined;
  /** Why its certificate cannot be replaced with an expired one; "" if it can. */
  readonly noCertificate: string;
}

/** Faults that the member itself has to apply. */
const ASKED = hostFaultKinds.filter((kind) => ["disk", "skew"].includes(hostFaults[kind].does));

const needsBuiltIn = (kinds: readonly string[], reason: string): ImpossibleFaults =>
  Object.fromEntries(kinds.map((kind) => [kind, `this needs the built-in etcd: ${reason}`]));

const withRealEtcd = (relayed: readonly LinkFaultKind[] = []): ImpossibleFaults => ({
  ...needsBuiltIn(ASKED, "the lab cannot change the disk or the clock of real etcd"),
  ...needsBuiltIn(
    linkFaultKinds.filter((kind) => kind !== "vrrp" && !relayed.includes(kind)),
    "the lab cannot intercept the messages of real etcd",
  ),
  ...needsBuiltIn(["step-mode", "slow-motion"], "the lab cannot hold the messages and timers of real etcd"),
});

export function impossibleFaults(conditions: FaultConditions): ImpossibleFaults {
  const { platform, runs, deaf, isReal, relayed, noCertificate } = conditions;
  return {
    ...(platform === "win32" ? { paused: "Windows has no signal that stops a process" } : {}),
    ...(deaf
      ? Object.fromEntries(ASKED.map((kind) => [kind, "this fault needs the lab's own etcd, not an external binary"]))
      : {}),
    ...(isReal === true ? withRealEtcd(relayed) : {}),
    ...(runs ? { "torn-write": "stop or kill it first: a torn write needs a crash" } : {}),
    ...(noCertificate === "" ? {} : { "certificate-expired": noCertificate }),
  };
}
