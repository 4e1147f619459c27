/** What stands for a container in which nothing runs: it ends when it is asked to. */
import type { RunningService, ServiceEnd } from "../units/service-runner.ts";

export class PretendedProcess implements RunningService {
  readonly ready = Promise.resolve();
  readonly ended: Promise<ServiceEnd>;
  private finish!: (end: ServiceEnd) => void;

  constructor(readonly pid: number | undefined = undefined) {
    this.ended = new Promise((resolve) => (this.finish = resolve));
  }

  status(): string {
    return "pretended";
  }

  stop(): void {
    this.finish({ code: 0, signal: null, failure: "" });
  }

  signal(signal: NodeJS.Signals): boolean {
    if (signal !== "SIGSTOP" && signal !== "SIGCONT") this.finish({ code: null, signal, failure: "" });
    return true;
  }
}
