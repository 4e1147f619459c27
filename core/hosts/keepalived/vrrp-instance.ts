/** One virtual router: the state machine of VRRP version 2 (RFC 3768), with keepalived's FAULT state and log lines. */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import type { Advertisement, NetworkInterface, VrrpRouter } from "../network/network-interface.ts";
import { OWNER_PRIORITY } from "./instance-settings.ts";
import type { RunnableInstance } from "./load-configuration.ts";

export interface InstanceContext {
  readonly clock: Clock;
  readonly network: Pick<NetworkInterface, "address" | "add" | "remove">;
  /** Sends gratuitous ARP. */
  readonly announce: (address: string) => void;
  /** @param peers empty for multicast @returns false if the host's firewall refuses it */
  readonly send: (advertisement: Advertisement, peers: readonly string[]) => boolean;
  readonly isOwnAddress: (address: string) => boolean;
  /** undefined until the script's first result */
  readonly passes: (script: string) => boolean | undefined;
  readonly log: (text: string) => void;
  readonly onState: (settings: RunnableInstance, state: VrrpRouter["state"] | "STOP", priority: number) => void;
}

const rank = (address: string): number => address.split(".").reduce((sum, part) => sum * 256 + Number(part), 0);

export class VrrpInstance implements VrrpRouter {
  state: VrrpRouter["state"] = "INIT";
  priority: number;
  /** for the master: until its next advertisement; for a backup: until it considers the master down */
  private timer: Timer | undefined;
  /** monotonic ms; undefined unless the master has a lower priority */
  private preemptsAt: number | undefined;

  constructor(
    private settings: RunnableInstance,
    private readonly context: InstanceContext,
  ) {
    this.priority = settings.priority;
  }

  get addresses(): string[] {
    return this.settings.addresses.map(({ address }) => address);
  }

  start(): void {
    // A killed keepalived leaves its addresses behind.
    this.release();
    if (this.hasForeignSource) {
      this.context.log(`(${this.settings.name}): entering FAULT state (src address not configured)`);
      this.enter("FAULT");
    } else if (this.settings.tracks.some(({ weight }) => weight === 0)) this.reconsider();
    else if (this.settings.startsAsMaster && this.priority === OWNER_PRIORITY) this.becomeMaster();
    else this.becomeBackup(" (init)");
  }

  reload(settings: RunnableInstance): void {
    const gone = this.settings.addresses.filter(
      (old) => !settings.addresses.some((own) => own.address === old.address),
    );
    this.settings = settings;
    for (const { address, prefix, label } of this.state === "MASTER" ? gone : []) {
      this.log(`ip address ${address}/${prefix} dev ${label}, no longer exist`);
      this.context.network.remove(address);
    }
    if (this.state === "MASTER") this.claim();
    this.reconsider();
  }

  /** Applies the results of the tracked scripts. */
  reconsider(): void {
    const { priority: base, tracks } = this.settings;
    const results = tracks.map(({ script, weight, isReversed }) => {
      const passes = this.context.passes(script);
      return { weight, isUp: passes === undefined ? undefined : passes !== isReversed };
    });
    const added = results.reduce((sum, { weight, isUp }) => sum + (isUp === weight > 0 ? weight : 0), 0);
    const priority = base === OWNER_PRIORITY ? base : Math.max(1, Math.min(OWNER_PRIORITY - 1, base + added));
    if (priority !== this.priority && tracks.length > 0)
      this.log(`Changing effective priority from ${this.priority} to ${priority}`);
    this.priority = priority;
    const required = results.filter(({ weight }) => weight === 0);
    if (this.hasForeignSource || required.some(({ isUp }) => isUp === false)) this.fail();
    else if (/^(INIT|FAULT)$/.test(this.state) && required.every(({ isUp }) => isUp)) this.becomeBackup();
  }

  receive(advertisement: Advertisement): void {
    const { routerId, peers } = this.settings;
    if (advertisement.routerId !== routerId || advertisement.isUnicast !== peers.length > 0) return;
    if (this.state !== "MASTER" && this.state !== "BACKUP") return;
    const mismatch = this.mismatchOf(advertisement);
    if (mismatch === undefined)
      return this.state === "MASTER" ? this.receiveAsMaster(advertisement) : this.receiveAsBackup(advertisement);
    this.log(mismatch);
    // As in keepalived 2.2.7, a rejected advertisement postpones the master's own. Its backups can then time out.
    if (this.state === "MASTER") this.after(this.settings.intervalS * 1000, () => this.advertise());
  }

  lost(address: string): void {
    if (this.state !== "MASTER" || !this.addresses.includes(address)) return;
    this.becomeBackup();
    this.after(this.settings.intervalS * 1000, () => this.becomeMaster());
  }

  /** A master tells the backups, so that one of them takes over without waiting. */
  stop(): void {
    if (this.state === "MASTER") this.send(0);
    this.abandon();
    this.release();
    this.context.onState(this.settings, "STOP", this.priority);
  }

  /** As after SIGKILL: the addresses stay on the host. */
  abandon(): void {
    this.timer?.cancel();
    this.state = "INIT";
  }

  private get hasForeignSource(): boolean {
    return this.settings.source !== undefined && !this.context.isOwnAddress(this.settings.source);
  }

  private mismatchOf({ password, intervalS, addresses }: Advertisement): string | undefined {
    const own = this.settings;
    const [theirs, ours] = [password, own.password].map((each) => Number(each !== undefined));
    const missing = this.addresses.find((address) => !addresses.includes(address));
    if (theirs !== ours) return `received a ${theirs!} auth, expecting ${ours!}!`;
    if (password !== own.password) return "received an invalid passwd!";
    if (intervalS !== own.intervalS)
      return `advertisement interval mismatch mine=${own.intervalS} sec rcv'd=${intervalS} sec`;
    if (addresses.length !== own.addresses.length)
      return `received an unexpected ip number count ${addresses.length}, expected ${own.addresses.length}!`;
    return missing && `ip address associated with VRID ${own.routerId!} not present in MASTER advert: ${missing}`;
  }

  private receiveAsMaster({ source, priority }: Advertisement): void {
    if (priority === 0) return this.advertise();
    if (priority < this.priority || (priority === this.priority && rank(source) < rank(this.context.network.address))) {
      this.log(
        `Received advert from ${source} with lower priority ${priority}, ours ${this.priority}, forcing new election`,
      );
      this.advertise();
      return this.addresses.forEach(this.context.announce);
    }
    this.log(
      priority === this.priority
        ? `Master received advert from ${source} with same priority ${priority} but higher IP address than ours`
        : `Master received advert from ${source} with higher priority ${priority}, ours ${this.priority}`,
    );
    this.becomeBackup();
  }

  private receiveAsBackup({ source, priority }: Advertisement): void {
    const { preempts, preemptDelayS } = this.settings;
    const now = this.context.clock.monotonic();
    if (priority === 0) return this.awaitMaster(0);
    this.preemptsAt =
      preempts && priority < this.priority ? (this.preemptsAt ?? now + preemptDelayS * 1000) : undefined;
    if (this.preemptsAt === undefined || now < this.preemptsAt) this.awaitMaster();
    else this.log(`received lower priority (${priority}) advert from ${source} - discarding`);
  }

  /** A higher priority waits less, so the best backup is first. */
  private awaitMaster(missedAdvertisements = 3): void {
    const seconds = missedAdvertisements * this.settings.intervalS + (256 - this.priority) / 256;
    this.after(seconds * 1000, () => this.becomeMaster());
  }

  private becomeMaster(): void {
    this.enter("MASTER");
    this.claim();
    this.advertise();
  }

  private becomeBackup(remark = ""): void {
    this.preemptsAt = undefined;
    this.enter("BACKUP", remark);
    this.release();
    this.awaitMaster();
  }

  private fail(): void {
    if (this.state === "FAULT") return;
    if (this.state === "MASTER") this.send(0);
    this.timer?.cancel();
    this.enter("FAULT");
    this.release();
  }

  private enter(state: VrrpRouter["state"], remark = ""): void {
    // keepalived does not announce a script that fails from the start.
    const isSilent = this.state === "INIT" && state === "FAULT" && !this.hasForeignSource;
    this.state = state;
    if (!isSilent) this.log(`Entering ${state} STATE${remark}`);
    this.context.onState(this.settings, state, this.priority);
  }

  private claim(): void {
    for (const own of this.settings.addresses) if (!this.context.network.add(own)) this.context.announce(own.address);
  }

  private release(): void {
    for (const address of this.addresses) this.context.network.remove(address);
  }

  private advertise(): void {
    this.send(this.priority);
    this.after(this.settings.intervalS * 1000, () => this.advertise());
  }

  private send(priority: number): void {
    const { name, routerId, intervalS, password, peers } = this.settings;
    const [source, { addresses }] = [this.context.network.address, this];
    const isUnicast = peers.length > 0;
    if (!this.context.send({ source, isUnicast, routerId: routerId!, priority, intervalS, password, addresses }, peers))
      this.context.log(`(${name}): send advert error 1 (Operation not permitted)`);
  }

  private after(delayMs: number, fire: () => void): void {
    this.timer?.cancel();
    this.timer = this.context.clock.after(delayMs, fire);
  }

  private log(text: string): void {
    this.context.log(`(${this.settings.name}) ${text}`);
  }
}
