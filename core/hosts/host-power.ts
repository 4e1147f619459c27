/** A host's power state: on, shutting down, off, rebooting, or closed with its lab. */
import { pause } from "../base/platform/pause.ts";

/** How long a rebooting host stays off: long enough for a script that polls the host to see it down. */
const REBOOT_OFF_MS = 3000;

interface PowerActions {
  /** Stops every process of the host. */
  readonly shutDown: (graceMs: number) => Promise<void>;
  readonly startUp: () => void;
}

export class HostPower {
  off = false;
  /** Set during a reboot; resolves when the host is back. */
  rebooting: Promise<void> | undefined;
  /** Set until the last process has exited. */
  private shuttingDown: Promise<void> | undefined;
  /** The host was switched on during its shutdown, and not off again since. */
  private bootsAfterShutdown = false;
  private readonly closing = new AbortController();

  constructor(private readonly actions: PowerActions) {}

  get closed(): boolean {
    return this.closing.signal.aborted;
  }

  async switchOff(graceMs: number): Promise<void> {
    this.off = true;
    this.bootsAfterShutdown = false;
    const shuttingDown = (this.shuttingDown = this.actions.shutDown(graceMs));
    await shuttingDown;
    if (this.shuttingDown !== shuttingDown) return;
    this.shuttingDown = undefined;
    if (this.bootsAfterShutdown) this.switchOn();
  }

  /** Waits for a shutdown in progress first. Does nothing if the host is on or closed. */
  switchOn(): void {
    if (this.closed || !this.off) return;
    this.bootsAfterShutdown = this.shuttingDown !== undefined;
    if (this.bootsAfterShutdown) return;
    this.off = false;
    this.actions.startUp();
  }

  reboot(graceMs: number, switchOn: () => void): void {
    const { signal } = this.closing;
    this.rebooting = (async () => {
      await this.switchOff(graceMs);
      await pause(REBOOT_OFF_MS, signal);
      this.rebooting = undefined;
      if (!signal.aborted) switchOn();
    })();
  }

  /** Cancels a pending reboot and prevents any further boot. */
  close(): void {
    this.closing.abort();
  }
}
