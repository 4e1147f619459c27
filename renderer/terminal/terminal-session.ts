/**
 * One host's terminal in this window: an xterm that outlives its pane, attached to a shell in the backend. After a
 * reload or a disconnect it reattaches to the same shell, or reports that it opened a new one.
 */
import { FitAddon } from "@xterm/addon-fit";
import { SearchAddon } from "@xterm/addon-search";
import { Unicode11Addon } from "@xterm/addon-unicode11";
import { Terminal } from "@xterm/xterm";
import type { IBufferCell, ILink } from "@xterm/xterm";
import { LESSON_LAB } from "../../core/contract/labs/state.ts";
import { inputParts, PASTE_CHARS_MAX } from "../../core/contract/terminals/input.ts";
import type { LabStore } from "../state/lab.svelte.ts";
import { text } from "../text/index.ts";
import { onInsertedText } from "./inserted-text.ts";
import type { LinkResolver } from "./link-resolver.ts";
import { linksIn } from "./links-in-line.ts";
import type { TerminalLink } from "./links-in-line.ts";
import { monospace, resolveColor, xtermTheme } from "./xterm-theme.ts";

const DIM = "\x1b[90m";
const OFF = "\x1b[0m";
const EARLY_BYTES_MAX = 262_144;

export interface SessionKeys {
  /** Whether the UI handles this key instead of the shell. */
  claims(event: KeyboardEvent): boolean;
  /** Whether the user's input is ignored. */
  locked(): boolean;
}

export class TerminalSession {
  readonly host: string;
  readonly element: HTMLDivElement;
  readonly #xterm: Terminal;
  readonly #fit = new FitAddon();
  readonly #search = new SearchAddon();
  readonly #lab: LabStore;
  readonly #links: LinkResolver;
  #id = "";
  #state: "closed" | "opening" | "open" = "closed";
  #opened = false;
  #connecting = Promise.resolve();
  /** Input that was typed before the shell was attached. */
  #typed = "";
  /** Output that arrived before the reply to open or attach, by terminal ID. */
  #early = new Map<string, string>();

  constructor(lab: LabStore, host: string, fontSize: number, keys: SessionKeys, links: LinkResolver) {
    this.#lab = lab;
    this.#links = links;
    this.host = host;
    this.element = document.createElement("div");
    this.element.className = "xterm-home";
    this.#xterm = new Terminal({
      allowProposedApi: true,
      cursorBlink: false,
      cursorInactiveStyle: "outline",
      fontFamily: monospace(),
      fontSize,
      lineHeight: 1.3,
      scrollback: 5000,
      overviewRuler: { width: 8 },
      theme: xtermTheme(),
      minimumContrastRatio: 1,
      screenReaderMode: true,
    });
    this.#xterm.loadAddon(this.#fit);
    this.#xterm.loadAddon(this.#search);
    this.#xterm.loadAddon(new Unicode11Addon());
    this.#xterm.unicode.activeVersion = "11";
    this.#xterm.registerLinkProvider({ provideLinks: (row, answer) => answer(this.#linksOn(row)) });
    this.#xterm.onData((data) => keys.locked() || this.#input(data));
    this.#xterm.onResize(({ cols, rows }) => {
      if (this.#state === "open") this.#send("terminal.resize", { id: this.#id, columns: cols, rows });
    });
    this.#xterm.attachCustomKeyEventHandler((event) => this.#mayHave(event, keys));
  }

  /** Mounts the terminal in a pane. Returns a function that unmounts it. */
  mount(pane: HTMLElement): () => void {
    pane.append(this.element);
    if (!this.#opened) {
      this.#xterm.open(this.element);
      this.#xterm.textarea?.setAttribute("aria-label", text.terminal.pane(this.host));
      this.#xterm.textarea?.setAttribute("data-testid", `terminal-input-${this.host}`);
      onInsertedText(this.#xterm.textarea!, (data) => this.#xterm.input(data));
      this.#opened = true;
    }
    const observer = new ResizeObserver(() => this.fit());
    observer.observe(pane);
    this.fit();
    if (this.#state === "closed") void this.connect();
    return () => {
      observer.disconnect();
      this.element.remove();
    };
  }

  fit(): void {
    if (this.element.isConnected && this.element.clientHeight > 20) this.#fit.fit();
  }

  focus(): void {
    this.#xterm.focus();
  }

  /** The ID of the shell, which is attached first if need be. @throws Error if that fails */
  async shellId(): Promise<string> {
    if (this.#state !== "open") await this.connect();
    if (this.#state !== "open") throw new Error(text.terminal.noShell(this.host));
    return this.#id;
  }

  restyle(fontSize: number): void {
    this.#xterm.options.theme = xtermTheme();
    this.#xterm.options.fontSize = fontSize;
    this.fit();
  }

  /** Attaches to this host's existing shell, or opens a new one. Called on first display and after every snapshot. */
  connect(): Promise<void> {
    if (this.#state !== "opening") this.#connecting = this.#connect();
    return this.#connecting;
  }

  async #connect(): Promise<void> {
    if (!this.#lab.online) {
      this.#note(text.terminal.offline);
      return;
    }
    const before = this.#id;
    const known = this.#lab.present?.terminals.filter((terminal) => terminal.host === this.host) ?? [];
    // A lesson repeats its earlier steps in the first terminal of a host.
    const inLesson = this.#lab.present?.lab.id?.startsWith(LESSON_LAB) === true;
    const wanted = inLesson ? known[0] : (known.find((terminal) => terminal.id === before) ?? known.at(-1));
    this.#state = "opening";
    this.#early = new Map();
    const size = { columns: Math.max(2, this.#xterm.cols), rows: Math.max(1, this.#xterm.rows) };
    try {
      if (wanted === undefined || !(await this.#attach(wanted.id, size))) {
        if (before !== "") this.#note(text.terminal.fresh);
        const { id } = await this.#lab.call("terminal.open", { host: this.host, ...size });
        this.#begin(id, "");
      }
    } catch (error) {
      this.#state = "closed";
      this.#note(text.terminal.failed(error instanceof Error ? `${error.message}.` : ""));
    }
  }

  async #attach(id: string, size: { columns: number; rows: number }): Promise<boolean> {
    try {
      const { replay } = await this.#lab.call("terminal.attach", { id, ...size });
      this.#early.delete(id);
      this.#xterm.reset();
      this.#begin(id, replay);
      return true;
    } catch {
      // The shell exited in the meantime. The caller opens a new one.
      return false;
    }
  }

  #begin(id: string, replay: string): void {
    this.#id = id;
    this.#state = "open";
    this.#xterm.write(replay + (this.#early.get(id) ?? ""));
    this.#early = new Map();
    const typed = this.#typed;
    this.#typed = "";
    if (typed !== "") this.#input(typed);
  }

  /**
   * Receives the output of every terminal. While connecting it is buffered, because this session's ID is not known yet.
   */
  output(id: string, data: string): void {
    if (this.#state === "open") {
      if (id === this.#id) this.#xterm.write(data);
    } else if (this.#state === "opening") {
      this.#early.set(id, ((this.#early.get(id) ?? "") + data).slice(-EARLY_BYTES_MAX));
    }
  }

  closed(id: string, code: number): void {
    if (id !== this.#id || this.#state !== "open") return;
    this.#state = "closed";
    this.#id = "";
    this.#note(text.terminal.ended(code));
  }

  lost(): void {
    if (this.#state !== "closed") this.#state = "closed";
  }

  find(term: string, backwards: boolean): void {
    const decorations = {
      matchOverviewRuler: resolveColor("--accent"),
      activeMatchColorOverviewRuler: resolveColor("--accent"),
    };
    if (backwards) this.#search.findPrevious(term, { decorations });
    else this.#search.findNext(term, { decorations });
  }

  endFind(): void {
    this.#search.clearDecorations();
    this.focus();
  }

  /** The distinct links in the visible lines, newest last. */
  named(): readonly TerminalLink[] {
    const { viewportY } = this.#xterm.buffer.active;
    const things = new Map<string, TerminalLink>();
    for (let y = viewportY; y < viewportY + this.#xterm.rows; y += 1) {
      const line = this.#lineFrom(y);
      // A wrapped row was already scanned as part of its line.
      if (y > viewportY && this.#xterm.buffer.active.getLine(y)?.isWrapped === true) continue;
      for (const thing of linksIn(line.text, this.#links)) {
        things.delete(`${thing.kind} ${thing.value}`);
        things.set(`${thing.kind} ${thing.value}`, thing);
      }
    }
    return [...things.values()];
  }

  /** @param row 1-based, as in xterm's link provider */
  #linksOn(row: number): ILink[] {
    const { text: line, cells } = this.#lineFrom(row - 1);
    const links: ILink[] = [];
    for (const thing of linksIn(line, this.#links)) {
      const [first, last] = [cells[thing.start], cells[thing.end - 1]];
      if (first === undefined || last === undefined || first.y > row || last.y < row) continue;
      links.push({
        range: { start: { x: first.x, y: first.y }, end: { x: last.x + last.width - 1, y: last.y } },
        text: thing.value,
        activate: () => this.#links.follow(thing),
      });
    }
    return links;
  }

  /** The full unwrapped line that contains a buffer row, and the 1-based cell position of each character. */
  #lineFrom(row: number): {
    readonly text: string;
    readonly cells: readonly { readonly x: number; readonly y: number; readonly width: number }[];
  } {
    const buffer = this.#xterm.buffer.active;
    let y = row;
    while (y > 0 && buffer.getLine(y)?.isWrapped === true) y -= 1;
    let line = "";
    const cells: { x: number; y: number; width: number }[] = [];
    let cell: IBufferCell | undefined;
    do {
      const here = buffer.getLine(y);
      for (let x = 0; here !== undefined && x < here.length; x += 1) {
        cell = here.getCell(x, cell);
        if (cell === undefined || cell.getWidth() === 0) continue;
        const characters = cell.getChars() || " ";
        line += characters;
        for (let unit = 0; unit < characters.length; unit += 1)
          cells.push({ x: x + 1, y: y + 1, width: cell.getWidth() });
      }
      y += 1;
    } while (buffer.getLine(y)?.isWrapped === true);
    return { text: line, cells };
  }

  dispose(): void {
    this.#xterm.dispose();
    this.element.remove();
  }

  #input(data: string): void {
    if (this.#typed.length + data.length > PASTE_CHARS_MAX) this.#note(text.terminal.pasteTooLarge(PASTE_CHARS_MAX));
    else if (this.#state === "open")
      for (const part of inputParts(data)) this.#send("terminal.input", { id: this.#id, data: part });
    else if (this.#state === "opening") this.#typed += data;
    else if (data.includes("\r")) void this.connect();
  }

  #send(
    ...[name, args]:
      | ["terminal.input", { id: string; data: string }]
      | ["terminal.resize", { id: string; columns: number; rows: number }]
  ): void {
    this.#lab.call(name, args).catch(() => {
      // The shell exited or the connection was lost. The corresponding event informs the user.
      return undefined;
    });
  }

  #note(words: string): void {
    this.#xterm.write(`\r\n${DIM}${words}${OFF}\r\n`);
  }

  /** Whether xterm should process the key: false for copy, paste and the UI's shortcuts. */
  #mayHave(event: KeyboardEvent, keys: SessionKeys): boolean {
    if (keys.claims(event)) return false;
    if (event.type !== "keydown") return true;
    const modifier = event.ctrlKey || event.metaKey;
    if (modifier && event.code === "KeyC" && (event.shiftKey || event.metaKey || this.#xterm.hasSelection())) {
      if (this.#xterm.hasSelection()) {
        void navigator.clipboard.writeText(this.#xterm.getSelection());
        if (!event.shiftKey) this.#xterm.clearSelection();
      }
      event.preventDefault();
      return false;
    }
    // The browser's own paste reaches xterm as a paste event.
    if (modifier && event.code === "KeyV" && (event.shiftKey || event.metaKey)) return false;
    return true;
  }
}
