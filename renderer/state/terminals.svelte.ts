/** This window's terminals, one per host and created when first shown, and the active one. */
import { untrack } from "svelte";
import { on } from "svelte/events";
import type { Args } from "../../core/contract/commands.ts";
import type { LinkResolver } from "../terminal/link-resolver.ts";
import type { TerminalLink } from "../terminal/links-in-line.ts";
import type { TerminalSession } from "../terminal/terminal-session.ts";
import { text } from "../text/index.ts";
import type { DrillsStore } from "./drills.svelte.ts";
import type { LabStore } from "./lab.svelte.ts";
import type { Navigation } from "./navigation.svelte.ts";
import type { Preferences } from "./preferences.svelte.ts";
import type { Screen } from "./screen.svelte.ts";

type TypingMode = Args<"terminal.type">["mode"];

/** Shortcuts that the UI handles even while a terminal has the focus. */
function isWindowKey(event: KeyboardEvent, inDrill: boolean): boolean {
  return (
    (event.ctrlKey && (event.code === "Backquote" || event.key === "`")) ||
    event.key === "F1" ||
    (event.key === "F2" && inDrill) ||
    event.key === "F6" ||
    (event.ctrlKey && event.shiftKey && (event.code === "KeyF" || event.code === "KeyO"))
  );
}

/** How much larger the font is in presenter mode, in px. */
const LARGER = 6;

export class Terminals {
  active = $state("");
  searching = $state(false);
  /** A lesson is setting up its lab, and may be typing in the terminals itself. */
  locked = false;
  /** The terminal's code is loaded, so `session` may be called. */
  ready = $state(false);
  /** The number of consecutive failures to load that code. */
  failures = $state(0);
  /** The user opened the dock while a job was shown. */
  #besideJob = $state(false);
  readonly #lab: LabStore;
  readonly #preferences: Preferences;
  readonly #screen: Screen;
  readonly #drills: DrillsStore;
  readonly #navigation: Navigation;
  readonly #links: LinkResolver;
  readonly #sessions = new Map<string, TerminalSession>();
  #Session: typeof TerminalSession | undefined;
  #loading: Promise<void> | undefined;

  constructor(
    lab: LabStore,
    preferences: Preferences,
    screen: Screen,
    drills: DrillsStore,
    navigation: Navigation,
    links: LinkResolver,
  ) {
    this.#navigation = navigation;
    this.#drills = drills;
    this.#lab = lab;
    this.#preferences = preferences;
    this.#screen = screen;
    this.#links = links;
    lab.onSnapshot(() => this.reconnect());
    lab.on("terminal.output", (change) => {
      for (const session of this.#sessions.values()) session.output(change.id, change.data);
    });
    lab.on("terminal.closed", (change) => {
      for (const session of this.#sessions.values()) session.closed(change.id, change.code);
    });
  }

  startEffects(): void {
    $effect(() => {
      if (!this.#lab.online) for (const session of this.#sessions.values()) session.lost();
    });
    $effect(() => {
      const { host } = this.#drills;
      if (host === undefined) return;
      untrack(() => {
        if (this.active === "") this.active = host;
        if (this.#drills.showsTerminal) this.focusSoon();
      });
    });
    $effect(() => {
      void [this.#preferences.get("theme"), this.#preferences.get("contrast"), this.fontSize];
      untrack(() => this.#restyle());
    });
    for (const query of ["(prefers-color-scheme: dark)", "(prefers-contrast: more)"])
      $effect(() => on(matchMedia(query), "change", () => this.#restyle()));
  }

  /** Whether the dock is open. A job has it only on request. */
  get open(): boolean {
    if (this.#drills.showsTerminal) return true;
    return this.#navigation.showsJob ? this.#besideJob : this.#preferences.get("dockOpen");
  }

  #setOpen(open: boolean): void {
    if (this.#drills.showsTerminal) return;
    if (this.#navigation.showsJob) this.#besideJob = open;
    else this.#preferences.set("dockOpen", open);
  }

  /** The host of the active terminal: the selected one, or the first. */
  get front(): string {
    const hosts = this.#lab.members.map((member) => member.host);
    return hosts.includes(this.active) ? this.active : (hosts[0] ?? "");
  }

  /** The terminal is half of the UI's code. It is loaded after the cluster is displayed, or on demand. */
  load(): Promise<void> {
    this.#loading ??= this.#lab
      .reachable()
      .then(() => import("../terminal/terminal-session.ts"))
      .then(
        (module) => {
          this.#Session = module.TerminalSession;
          this.ready = true;
          this.failures = 0;
        },
        () => {
          // The backend is probably unreachable. The next call retries.
          this.#loading = undefined;
          this.failures += 1;
        },
      );
    return this.#loading;
  }

  /** Only when `ready`. */
  session(host: string): TerminalSession {
    if (this.#Session === undefined) throw new Error("the terminal's code has not been loaded");
    let session = this.#sessions.get(host);
    if (session === undefined) {
      session = new this.#Session(
        this.#lab,
        host,
        this.fontSize,
        {
          claims: (event) => isWindowKey(event, this.#drills.isWorking),
          // A service that is started by hand during the final checks would seem to have survived the reboot.
          locked: () => this.locked || (this.#drills.shown && this.#drills.drill?.phase === "ending"),
        },
        this.#links,
      );
      this.#sessions.set(host, session);
    }
    return session;
  }

  show(host: string): void {
    this.active = host;
    this.#setOpen(true);
    this.focusSoon();
  }

  /**
   * Types a command for a button. If another command is running, it asks whether to stop that command. A proposed
   * command gets the focus, so that the user can review it. Never rejects.
   * @param interrupt the button says itself that it stops the running command
   * @returns undefined if nothing was typed. The user has then declined, or has been told why.
   */
  async type(host: string, line: string, mode: TypingMode, interrupt = false): Promise<{ code?: number } | undefined> {
    const t = text.terminal;
    this.active = host;
    this.#setOpen(true);
    try {
      await this.load();
      const id = await this.session(host).shellId();
      const result = await this.#lab.call("terminal.type", { id, line, mode, interrupt });
      if (result.outcome === "typed") {
        if (mode === "propose") this.focusSoon();
        return result;
      }
      if (result.outcome === "running" && !interrupt) {
        const question = { title: t.busy.title(host), text: t.busy.text, command: result.line, action: t.busy.action };
        return (await this.#screen.confirm(question)) ? await this.type(host, line, mode, true) : undefined;
      }
      const why =
        result.outcome === "other-host" ? t.onOtherHost(host, result.host) : t.inUse[result.outcome](host, result.line);
      this.#screen.notice(t.notTyped(why));
    } catch (error) {
      this.#screen.notice(text.notices.failed(t.typing, error instanceof Error ? error.message : String(error)));
    }
    return undefined;
  }

  toggle(): void {
    this.#setOpen(!this.open);
    if (this.open) this.focusSoon();
  }

  openSearch(): void {
    this.#setOpen(true);
    this.searching = true;
  }

  closeSearch(): void {
    this.searching = false;
    this.#sessions.get(this.front)?.endFind();
  }

  focusSoon(): void {
    void this.load().then(() => requestAnimationFrame(() => this.#sessions.get(this.front)?.focus()));
  }

  /** Reattaches every terminal to its shell. */
  reconnect(): void {
    for (const session of this.#sessions.values()) void session.connect();
  }

  /** The distinct links that are visible in the active terminal, newest last. */
  get named(): readonly TerminalLink[] {
    return this.#sessions.get(this.front)?.named() ?? [];
  }

  follow(thing: TerminalLink): void {
    this.#links.follow(thing);
  }

  /** In the window's pixels, because a terminal is not zoomed with the page. */
  get fontSize(): number {
    const size = this.#preferences.get("terminalSize") + (this.#screen.presenting ? LARGER : 0);
    return Math.round(size * this.#preferences.zoom);
  }

  /** xterm stores resolved colors, so it must be restyled when the theme changes. */
  #restyle(): void {
    for (const session of this.#sessions.values()) session.restyle(this.fontSize);
  }
}
