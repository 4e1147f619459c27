/**
 * The kube-apiserver processes of one host. There is normally one; a second one, started manually, fails to bind its
 * port. The upstream scheduler and controller manager binaries are tracked here too.
 */
import type { Clock } from "../../base/platform/clock.ts";
import type { ApiserverMessage, ApiserverOrder } from "../../base/probe/apiserver-channel.ts";
import type { ProcessRow } from "../../userland/world.ts";
import { ApiserverService, type ApiserverStart } from "./apiserver-service.ts";

interface Row {
  readonly service: ApiserverService;
  readonly pid: number;
  readonly startedAt: number;
  readonly command: string;
}

export class HostApiservers {
  private readonly rows = new Map<number, Row>();
  /** the last order of each type, for an API server that starts later */
  private readonly orders = new Map<ApiserverOrder["type"], ApiserverOrder>();

  constructor(
    private readonly clock: Clock,
    private readonly onChange: () => void,
  ) {}

  /** @param command as typed on the host */
  start(command: readonly string[], options: Omit<ApiserverStart, "args" | "clock">): ApiserverService {
    const onWord = (word: ApiserverMessage): void => {
      if (word.type === "hello") for (const order of this.orders.values()) service.send(order);
      options.onWord(word);
    };
    const service: ApiserverService = new ApiserverService({
      ...options,
      onWord,
      args: command.slice(1),
      clock: this.clock,
    });
    const { pid } = service;
    if (pid !== undefined) {
      this.rows.set(pid, { service, pid, startedAt: this.clock.now(), command: command.join(" ") });
      void service.ended.then(() => {
        this.rows.delete(pid);
        this.onChange();
      });
    }
    return service;
  }

  get runs(): boolean {
    return this.servers.length > 0;
  }

  /** Whether an API server that takes orders is running. */
  get hears(): boolean {
    return this.servers.some(({ service }) => service.hears);
  }

  /** The CAs with which the running API server verifies etcd, in PEM; undefined if none has reported them. */
  get etcdCas(): readonly string[] | undefined {
    return this.servers.find(({ service }) => service.hears)?.service.etcdCas;
  }

  send(order: ApiserverOrder): void {
    if (order.type !== "deliver") this.orders.set(order.type, order);
    for (const { service } of this.servers) service.send(order);
  }

  kill(): void {
    for (const { service } of this.servers) service.signal("SIGKILL");
  }

  private get servers(): Row[] {
    return [...this.rows.values()].filter(({ command }) => /^\S*kube-apiserver/.test(command));
  }

  processes(): readonly ProcessRow[] {
    return [...this.rows.values()].map(({ service, pid, startedAt, command }) => ({
      pid,
      ports: service.ports,
      user: "root",
      state: service.paused ? "Tsl" : "Ssl",
      startedAt,
      command,
    }));
  }

  /** @returns undefined if there is no such process */
  signal(pid: number, signal: NodeJS.Signals): boolean | undefined {
    return this.rows.get(pid)?.service.signal(signal);
  }

  /** Stops all processes. @param graceMs the grace period for each; 0 kills immediately */
  async close(graceMs: number): Promise<void> {
    const running = [...this.rows.values()];
    for (const { service } of running) service.stop(graceMs);
    await Promise.all(running.map(({ service }) => service.ended));
  }
}
