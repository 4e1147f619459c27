/**
 * Line-buffered terminal input for a running program. Typing is echoed, Backspace and Ctrl-U edit the line, and Enter
 * submits it. Ctrl-D at the start of a line closes the input.
 */
import { PASTE_CHARS_MAX } from "../../contract/terminals/input.ts";
import type { ShellInput } from "../terminal.ts";
import type { Key } from "./keys.ts";
import { cellWidth, graphemes } from "./width.ts";

/** Holds the largest paste: a UTF-16 code unit takes at most three bytes. */
const WAITING_BYTES_MAX = 3 * PASTE_CHARS_MAX;
const OVERFLOW = "lab: too much unread input; further lines are dropped\r\n";

export class TypedInput implements ShellInput {
  readonly isTerminal = true;
  private line = "";
  /** unread lines, oldest first; undefined is Ctrl-D */
  private ready: (Buffer | undefined)[] = [];
  /** how many of them have been read: `shift` on a long array copies it */
  private taken = 0;
  private overflowed = false;
  private waiting: ((chunk: Buffer | undefined) => void) | undefined;
  private size = 0;
  private visible = true;

  constructor(private readonly show: (text: string) => void) {}

  /** Echo is turned off while a password is typed. */
  setEcho(on: boolean): void {
    this.visible = on;
  }

  read(signal: AbortSignal): Promise<Buffer | undefined> {
    if (this.taken < this.ready.length) return Promise.resolve(this.take());
    return new Promise((resolve, reject) => {
      const onAbort = (): void => {
        this.waiting = undefined;
        reject(signal.reason instanceof Error ? signal.reason : new Error(String(signal.reason)));
      };
      if (signal.aborted) return onAbort();
      signal.addEventListener("abort", onAbort, { once: true });
      this.waiting = (chunk) => {
        signal.removeEventListener("abort", onAbort);
        this.waiting = undefined;
        resolve(chunk);
      };
    });
  }

  press(key: Key): void {
    if (key.type !== "key") {
      const text = key.type === "paste" ? key.text.replace(/\r\n?/g, "\n") : key.text;
      for (const [index, part] of text.split("\n").entries()) {
        if (index > 0) this.enter();
        this.line += part;
        this.echo(part);
      }
      return;
    }
    switch (key.name) {
      case "enter":
        this.enter();
        return;
      case "backspace": {
        const parts = graphemes(this.line);
        const last = parts.pop();
        if (last === undefined) return;
        this.line = parts.join("");
        this.echo("\b \b".repeat(cellWidth(last)));
        return;
      }
      case "kill-to-start":
        for (const part of graphemes(this.line).reverse()) this.echo("\b \b".repeat(cellWidth(part)));
        this.line = "";
        return;
      case "tab":
        this.line += "\t";
        this.echo("\t");
        return;
      case "end-of-input":
        this.give(this.line === "" ? undefined : Buffer.from(this.line));
        this.line = "";
        return;
      default:
    }
  }

  /** The next line that no program has read, for the prompt; the last one may be unfinished. "" when there is none. */
  takeLine(): string {
    while (this.taken < this.ready.length) {
      const chunk = this.take();
      if (chunk !== undefined) return chunk.toString();
    }
    const { line } = this;
    this.line = "";
    return line;
  }

  clear(): void {
    this.visible = true;
    this.line = "";
    this.forgetLines();
  }

  private take(): Buffer | undefined {
    const chunk = this.ready[this.taken++];
    if (this.taken === this.ready.length) this.forgetLines();
    return chunk;
  }

  private forgetLines(): void {
    this.ready = [];
    this.taken = 0;
    this.size = 0;
    this.overflowed = false;
  }

  private echo(text: string): void {
    if (this.visible) this.show(text);
  }

  private enter(): void {
    // with echo off, the program prints the newline itself
    this.echo("\r\n");
    this.give(Buffer.from(`${this.line}\n`));
    this.line = "";
  }

  private give(chunk: Buffer | undefined): void {
    if (this.waiting !== undefined) {
      this.waiting(chunk);
      return;
    }
    if (chunk !== undefined && this.size > WAITING_BYTES_MAX) {
      if (!this.overflowed) this.show(OVERFLOW);
      this.overflowed = true;
      return;
    }
    this.size += chunk?.length ?? 0;
    this.ready.push(chunk);
  }
}
