/**
 * A host's wall clock, which `fault skew-clock` shifts. It is used to issue and validate certificates and tokens.
 * Timers, leases, logs and object timestamps use the true time, so a skew has no lasting effect except on what was
 * issued during it.
 */
import type { Clock } from "../base/platform/clock.ts";
import { CLOCK_SKEW } from "../base/platform/node/process-time.ts";
import type { ClockMessage } from "../base/probe/channel.ts";
import type { MemberProcess, MemberSpawn, SpawnMember } from "./member/member-process.ts";

export class HostClock {
  private skew = 0;
  private readonly processes = new Set<Pick<MemberProcess<ClockMessage>, "send">>();

  constructor(private readonly clock: Clock) {}

  /** ms since 1970 */
  readonly now = (): number => this.clock.now() + this.skew;

  /** Positive if ahead of the true time, negative if behind. */
  get skewMs(): number {
    return this.skew;
  }

  setSkew(skewMs: number): void {
    if (skewMs === this.skew) return;
    this.skew = skewMs;
    for (const process of this.processes) process.send({ type: "clock", skewMs });
  }

  /** Like `spawn`, but the processes follow this clock. */
  spawner(spawn: SpawnMember): SpawnMember {
    return <Order, Word>(options: MemberSpawn): MemberProcess<Order, Word> => {
      const process = spawn<Order | ClockMessage, Word>({
        ...options,
        env: { ...options.env, [CLOCK_SKEW]: String(this.skew) },
      });
      this.processes.add(process);
      process.onExit(() => this.processes.delete(process));
      return process;
    };
  }
}
