/**
 * Which faults cannot be injected on a host now, and why. This depends on the OS, the etcd binary and the member's
 * state.
 */
import { hostFaultKinds, hostFaults } from "../contract/host-faults/index.ts";
import type { ImpossibleFaults } from "../contract/state.ts";

export interface FaultConditions {
  readonly platform: NodeJS.Platform;
  /** etcd is running on the host. */
  readonly runs: boolean;
  /** It is an external etcd binary, which does not accept the lab's control messages. */
  readonly deaf: boolean;
  /** Why its certificate cannot be replaced with an expired one; "" if it can. */
  readonly noCertificate: string;
}

/** Faults that the member itself has to apply. */
const ASKED = hostFaultKinds.filter((kind) => ["disk", "skew"].includes(hostFaults[kind].does));

export function impossibleFaults({ platform, runs, deaf, noCertificate }: FaultConditions): ImpossibleFaults {
  return {
    ...(platform === "win32" ? { paused: "Windows has no signal that stops a process" } : {}),
    ...(deaf
      ? Object.fromEntries(ASKED.map((kind) => [kind, "this fault needs the lab's own etcd, not an external binary"]))
      : {}),
    ...(runs ? { "torn-write": "stop or kill it first: a torn write needs a crash" } : {}),
    ...(noCertificate === "" ? {} : { "certificate-expired": noCertificate }),
  };
}
