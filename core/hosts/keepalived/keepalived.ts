/** The keepalived process: loads its configuration, runs its scripts and VRRP instances, and obeys signals. */
import { posix } from "node:path";
import type { Clock } from "../../base/platform/clock.ts";
import { asUser, ROOT } from "../../base/platform/permissions/user.ts";
import { Suspension } from "../../base/platform/suspension.ts";
import { noticeText } from "../../kubernetes/settings/notices.ts";
import type { HostFileSystem } from "../../userland/host-file-system.ts";
import type { NetworkInterface, VrrpRouter } from "../network/network-interface.ts";
import type { RunningService, ServiceExit } from "../units/service-runner.ts";
import { type Command, loadConfiguration, type LoadedConfiguration } from "./load-configuration.ts";
import { KEEPALIVED_CONFIG, optionsOf, USAGE, VERSION } from "./options.ts";
import { TrackedScript } from "./tracked-script.ts";
import { type InstanceContext, VrrpInstance } from "./vrrp-instance.ts";

/** How long a stopping keepalived waits for its notify scripts. */
const STOP_MS = 1000;
const EXIT = { usage: 1, configuration: 2, testFailed: 5, noFile: 6, testInsecure: 6 } as const;

export interface KeepalivedOptions extends Pick<InstanceContext, "send" | "isOwnAddress"> {
  readonly args: readonly string[];
  readonly cwd: string;
  readonly pid: number;
  readonly clock: Clock;
  readonly network: NetworkInterface;
  /** the host's, or a container's */
  readonly fileSystem: HostFileSystem;
  readonly isAlreadyRunning: boolean;
  readonly isIsolated: () => boolean;
  readonly start: (command: Command) => RunningService;
  /** @param tag the real program has a parent process, and a child for VRRP */
  readonly log: (text: string, tag: "Keepalived" | "Keepalived_vrrp") => void;
  /** for output that is not a log line */
  readonly print: (text: string) => void;
}

export class Keepalived implements RunningService {
  readonly pid: number;
  readonly ready: Promise<void>;
  readonly ended: Promise<ServiceExit>;
  private sayReady!: () => void;
  private finish!: (end: ServiceExit) => void;
  private readonly suspension = new Suspension();
  private readonly clock: Clock;
  private readonly file: string;
  private readonly instances = new Map<string, { readonly instance: VrrpInstance; readonly router: VrrpRouter }>();
  private scripts = new Map<string, TrackedScript>();
  private readonly notifying = new Set<RunningService>();
  /** Loads run one after another. */
  private loading: Promise<void>;
  private isEnding = false;

  constructor(private readonly options: KeepalivedOptions) {
    this.pid = options.pid;
    this.clock = this.suspension.clock(options.clock);
    this.ready = new Promise((resolve) => (this.sayReady = resolve));
    this.ended = new Promise((resolve) => (this.finish = resolve));
    this.file = posix.resolve(options.cwd, optionsOf(options.args).value("use-file") ?? KEEPALIVED_CONFIG);
    // The caller learns the PID before the first line is logged.
    this.loading = Promise.resolve().then(() => asUser(ROOT, () => this.begin()));
  }

  get paused(): boolean {
    return this.suspension.isPaused;
  }

  status(): string {
    return "";
  }

  stop(graceMs: number): void {
    this.signal(graceMs === 0 ? "SIGKILL" : "SIGTERM");
    // as systemd does, so that a paused process can exit
    this.suspension.set(false);
  }

  signal(signal: NodeJS.Signals): boolean {
    if (signal === "SIGKILL") this.exit({ code: null, signal, failure: "" });
    else if (signal === "SIGSTOP" || signal === "SIGTSTP") this.suspension.set(true);
    else if (signal === "SIGCONT") this.suspension.set(false);
    else if (signal === "SIGTERM" || signal === "SIGINT") this.suspension.run(() => void this.shutDown());
    else if (signal === "SIGHUP")
      this.suspension.run(() => (this.loading = this.loading.then(() => asUser(ROOT, () => this.reload()))));
    else return false;
    return true;
  }

  private async begin(): Promise<void> {
    const { args, print, log, isAlreadyRunning } = this.options;
    const given = optionsOf(args);
    const wrong = given.unknown ?? given.incomplete;
    if (wrong !== undefined || given.has("version") || given.has("help")) {
      const problem = given.unknown === undefined ? "Missing parameter for option" : "Unknown option";
      print(wrong === undefined ? (given.has("help") ? USAGE : VERSION) : `${problem} ${wrong}`);
      return this.exitWith(wrong === undefined ? 0 : EXIT.usage);
    }
    if (given.has("config-test")) return this.exitWith(await this.test());
    log(`Starting ${VERSION}`, "Keepalived");
    if (isAlreadyRunning) {
      log("daemon is already running", "Keepalived");
      return this.exitWith(0);
    }
    if (!(await this.load())) return;
    log("Startup complete", "Keepalived");
    this.sayReady();
  }

  /** @returns the exit code */
  private async test(): Promise<number> {
    const { print, fileSystem } = this.options;
    const loaded = await loadConfiguration(this.file, fileSystem);
    if (typeof loaded === "string") {
      print(loaded);
      // as the real program does
      return 0;
    }
    const errors = loaded.messages.filter(({ isError }) => isError);
    for (const line of [...errors.map(({ text }) => text), ...this.noticesOf(loaded)]) print(line);
    if (loaded.refusal === "syntax") return EXIT.configuration;
    return loaded.violatesSecurity ? EXIT.testInsecure : errors.length > 0 ? EXIT.testFailed : 0;
  }

  private async reload(): Promise<void> {
    const { log } = this.options;
    if (this.isEnding) return;
    log("Reloading ...", "Keepalived");
    if (await this.load()) log("Reload complete", "Keepalived");
  }

  /** @returns false if keepalived has exited */
  private async load(): Promise<boolean> {
    const { log, fileSystem, pid } = this.options;
    const loaded = await loadConfiguration(this.file, fileSystem);
    if (this.isEnding) return false;
    log(typeof loaded === "string" ? loaded : `Configuration file ${this.file}`, "Keepalived");
    if (typeof loaded !== "string") {
      for (const line of [...loaded.messages.map(({ text }) => text), ...this.noticesOf(loaded)]) this.logVrrp(line);
      if (loaded.refusal === undefined) {
        if (loaded.instances.length === 0) log("Warning - keepalived has no configuration to run", "Keepalived");
        this.apply(loaded);
        return true;
      }
      this.logVrrp("Stopped");
      log(`pid ${pid} exited with permanent error CONFIG. Terminating`, "Keepalived");
    }
    for (const { instance } of this.instances.values()) instance.stop();
    log(`Stopped ${VERSION}`, "Keepalived");
    this.exitWith(typeof loaded === "string" ? EXIT.noFile : EXIT.configuration);
    return false;
  }

  private noticesOf({ ignored, instances }: LoadedConfiguration): string[] {
    const addresses = instances.flatMap((instance) => instance.addresses.map(({ address }) => address));
    return [
      ...ignored.map((keyword) => noticeText("keepalived", keyword, "it is not implemented")),
      ...addresses.flatMap((address) => {
        const problem = this.options.network.problemWith(address);
        return problem === undefined ? [] : noticeText("keepalived", "this virtual_ipaddress", problem);
      }),
    ];
  }

  /** On a reload, the scripts and instances that keep their names keep their states. */
  private apply({ scripts, instances }: LoadedConfiguration): void {
    const { network, start } = this.options;
    const earlier = this.scripts;
    for (const script of earlier.values()) script.stop();
    const onChange = (): void =>
      this.suspension.run(() => this.instances.forEach(({ instance }) => instance.reconsider()));
    this.scripts = new Map(
      scripts.map((settings) => {
        const context = { clock: this.clock, start: () => start(settings.run), log: this.logVrrp, onChange };
        return [settings.script, new TrackedScript(settings, context, earlier.get(settings.script)?.passes)];
      }),
    );
    for (const [name, { instance, router }] of this.instances) {
      if (instances.some((settings) => settings.name === name)) continue;
      instance.stop();
      this.instances.delete(name);
      network.routers.delete(router);
    }
    for (const settings of instances) {
      const known = this.instances.get(settings.name)?.instance;
      if (known === undefined) this.add(settings.name, new VrrpInstance(settings, this.instanceContext()));
      else known.reload(settings);
    }
    for (const script of this.scripts.values()) script.start();
    network.onChange();
  }

  private add(name: string, instance: VrrpInstance): void {
    // A paused process would read its socket later, but only the next advertisement matters then.
    const hears = (): boolean => !this.paused && !this.options.isIsolated();
    const router: VrrpRouter = {
      get state() {
        return instance.state;
      },
      get priority() {
        return instance.priority;
      },
      get addresses() {
        return instance.addresses;
      },
      receive: (advertisement) => void (hears() && instance.receive(advertisement)),
      lost: (address) => this.suspension.run(() => instance.lost(address)),
    };
    this.instances.set(name, { instance, router });
    this.options.network.routers.add(router);
    instance.start();
  }

  private instanceContext(): InstanceContext {
    const { network, send, isOwnAddress, isIsolated } = this.options;
    return {
      clock: this.clock,
      network,
      announce: (address) => network.subnet.announce(network, address),
      send: (...packet) => isIsolated() || send(...packet),
      isOwnAddress,
      passes: (script) => this.scripts.get(script)?.passes,
      log: this.logVrrp,
      onState: ({ name, notify }, state, priority) => {
        const [own, general] = [notify[`notify_${state.toLowerCase() as "master"}`], notify.notify];
        if (own !== undefined) this.notify(own);
        if (general !== undefined)
          this.notify({ ...general, words: [...general.words, "INSTANCE", name, state, String(priority)] });
        network.onChange();
      },
    };
  }

  private notify(command: Command): void {
    const running = this.options.start(command);
    this.notifying.add(running);
    void running.ended.then(() => this.notifying.delete(running));
  }

  private readonly logVrrp = (text: string): void => this.options.log(text, "Keepalived_vrrp");

  private async shutDown(): Promise<void> {
    const { log, clock } = this.options;
    if (this.isEnding) return;
    this.isEnding = true;
    log("Stopping", "Keepalived");
    for (const script of this.scripts.values()) script.stop();
    for (const { instance } of this.instances.values()) instance.stop();
    await new Promise<void>((resolve) => {
      const timer = clock.after(STOP_MS, resolve);
      void Promise.all([...this.notifying].map(({ ended }) => ended)).then(() => resolve(timer.cancel()));
    });
    this.logVrrp("Stopped");
    log(`Stopped ${VERSION}`, "Keepalived");
    this.exitWith(0);
  }

  private exitWith(code: number): void {
    this.exit({ code, signal: null, failure: "" });
  }

  private exit(end: ServiceExit): void {
    this.isEnding = true;
    for (const script of this.scripts.values()) script.stop();
    for (const running of this.notifying) running.stop(0);
    for (const { instance, router } of this.instances.values()) {
      instance.abandon();
      this.options.network.routers.delete(router);
    }
    this.instances.clear();
    this.finish(end);
  }
}
