/**
 * A host's time of day, which `fault skew-clock` moves. Certificates and tokens are issued and validated by it. Timers, leases, logs and the
 * timestamps of objects keep the true time, so that a skew leaves nothing behind but what was issued under it.
 */
import type { Clock } from "../base/platform/clock.ts";
import { CLOCK_SKEW } from "../base/platform/node/process-time.ts";
import type { ClockWord } from "../base/probe/channel.ts";
import type { MemberProcess, MemberSpawn, SpawnMember } from "./member/member-process.ts";

export class HostClock {
  private skew = 0;
  private readonly processes = new Set<Pick<MemberProcess<ClockWord>, "send">>();

  constructor(private readonly clock: Clock) {}

  /** ms since 1970 */
  readonly now = (): number => this.clock.now() + this.skew;

  /** ahead of the true time; negative: behind */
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
      const process = spawn<Order | ClockWord, Word>({
        ...options,
        env: { ...options.env, [CLOCK_SKEW]: String(this.skew) },
      });
      this.processes.add(process);
      process.onExit(() => this.processes.delete(process));
      return process;
    };
  }
}
