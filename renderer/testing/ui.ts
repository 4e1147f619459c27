/** Mounts a view or the whole UI in happy-dom, connected to a fake backend. Time stands still until a test advances it. */
/// <reference lib="dom" />
/// <reference lib="dom.iterable" />
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { type Component, mount, unmount } from "svelte";
import { expect, onTestFinished, vi } from "vitest";
import type { LabBackend } from "../../core/contract/backend.ts";
import type { BackendConnection, BackendFrame } from "../../core/contract/protocol.ts";
import { WindowSession } from "../../core/lab/ui-server/window-session.ts";
import { App, contextOf } from "../state/app.svelte.ts";
import type { View } from "../views/index.ts";
import { NOW } from "./lab-states.ts";
import { nameOf, textOf } from "./reading.ts";

/** happy-dom has no layout, so every element has the size of a view in a window of 1280 by 800. */
const SIZE = { clientWidth: 904, clientHeight: 468 };
const FRAME_MS = 16;
const CONTROLS = "button, summary, [role=option], [role=row], [role=treeitem]";

export class Ui {
  /** The errors that a boundary has caught. The test fails unless it removes them. */
  readonly errors: unknown[] = [];

  /** Mounts one view, or another component without props, with new stores. It is removed when the test ends. */
  static async mount(component: Component, backend: LabBackend): Promise<Ui> {
    const restore = prepareWindow();
    const { connection, connect, session } = connectionTo(backend);
    const app = new App(connection);
    const ui = new Ui(app);
    vi.stubGlobal("reportError", (error: unknown) => ui.errors.push(error));
    const mounted = mount(component, { target: document.body, context: contextOf(app) });
    onTestFinished(async () => {
      await unmount(mounted);
      app.stopEffects();
      session.close();
      restore();
      expect(ui.errors).toEqual([]);
    });
    connect();
    await ui.advance();
    return ui;
  }

  /** Opens a window that shows this view with the status bar, and has the inspector, menus, dialogs and notices. */
  static async open(view: View, backend: LabBackend): Promise<Ui> {
    history.replaceState(null, "", `/?view=${view}`);
    return Ui.openMainWindow(backend);
  }

  /** Opens a window that also has the rail, the time strip and the side panes. */
  static async openMainWindow(backend: LabBackend): Promise<Ui> {
    // A test of one view need not compile the frame.
    return Ui.mount((await import("../App.svelte")).default, backend);
  }

  private constructor(readonly app: App) {}

  /** Lets time pass, and then waits until the UI has loaded and drawn all that it can. */
  async advance(ms = FRAME_MS): Promise<void> {
    await vi.advanceTimersByTimeAsync(ms);
    for (let before; before !== document.body.innerHTML;) {
      before = document.body.innerHTML;
      await vi.dynamicImportSettled();
      await vi.advanceTimersByTimeAsync(0);
    }
  }

  /** Opens a recording file, or moves in the one that is open. @param ms since the recording's start */
  async showRecording(path: string, ms: number): Promise<void> {
    const { rewind } = this.app;
    if (rewind.facts?.file !== basename(path)) await rewind.open(new File([readFileSync(path)], basename(path)));
    if (rewind.facts === null) throw new Error(`${path} was not opened. The window shows: ${this.text()}`);
    await rewind.seek(rewind.from + ms);
    await this.advance();
  }

  /** The text of the element with this `data-testid`, or of the whole window. */
  text(testId?: string): string {
    return textOf(testId === undefined ? document.body : this.element(testId));
  }

  /** The accessible names of all elements that match a CSS selector. */
  names(selector: string): string[] {
    return [...document.querySelectorAll(selector)].map(nameOf);
  }

  /** @throws Error if no element has this `data-testid` */
  element(testId: string): HTMLElement {
    const found = document.querySelector<HTMLElement>(`[data-testid="${testId}"]`);
    if (found === null) throw new Error(`there is no "${testId}". The window shows: ${this.text()}`);
    return found;
  }

  /** Clicks the first control with this accessible name. @throws Error if there is none */
  async click(name: string | RegExp): Promise<void> {
    const matches = (one: string): boolean => (typeof name === "string" ? one === name : name.test(one));
    const control = [...document.querySelectorAll<HTMLElement>(CONTROLS)].find((one) => matches(nameOf(one)));
    if (control === undefined) throw new Error(`no control is named ${name}: ${this.names(CONTROLS).join(" | ")}`);
    control.click();
    await this.advance();
  }
}

/** @returns a function that undoes it, because test files share a process */
function prepareWindow(): () => void {
  vi.useFakeTimers({ now: NOW });
  // With reduced motion, messages and requests are drawn without the Web Animations API, which happy-dom lacks.
  // The terminal needs a real browser.
  localStorage.setItem("quorum-lab.window", JSON.stringify({ moving: false, dockOpen: false, welcome: false }));
  const sizes = (["clientWidth", "clientHeight"] as const).map((name) =>
    vi.spyOn(HTMLElement.prototype, name, "get").mockReturnValue(SIZE[name]),
  );
  return () => {
    for (const size of sizes) size.mockRestore();
    vi.unstubAllGlobals();
    vi.useRealTimers();
    history.replaceState(null, "", "/");
    localStorage.clear();
    sessionStorage.clear();
  };
}

/** The product's own session is in between, so a command with invalid arguments is refused. */
function connectionTo(backend: LabBackend): { connection: BackendConnection; connect(): void; session: WindowSession } {
  const frameListeners: ((frame: BackendFrame) => void)[] = [];
  const connectionListeners: Parameters<BackendConnection["onConnection"]>[0][] = [];
  const copy = <T>(frame: T): T => JSON.parse(JSON.stringify(frame)) as T;
  const session = new WindowSession(backend, (frame) => {
    const sent = copy(frame);
    // As over a socket, a frame never arrives inside the call that caused it.
    queueMicrotask(() => frameListeners.forEach((listener) => listener(sent)));
  });
  return {
    session,
    connection: {
      send: (frame) => void session.receive(copy(frame)),
      onFrame: (listener) => void frameListeners.push(listener),
      onConnection: (listener) => void connectionListeners.push(listener),
      resync: () => session.resync(),
    },
    connect() {
      for (const listener of connectionListeners) listener(true, "");
      session.start();
    },
  };
}
