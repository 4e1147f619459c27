/** Raw terminal mode for a full-screen program such as an editor: input is passed to it unchanged. */
import type { FullScreenTerminal } from "../terminal.ts";

export class FullScreen implements FullScreenTerminal {
  private readonly waiting: string[] = [];
  private wake: (() => void) | undefined;
  private readonly listeners = new Set<() => void>();

  constructor(
    private readonly size: () => { readonly columns: number; readonly rows: number },
    readonly write: (ansi: string) => void,
  ) {}

  get columns(): number {
    return this.size().columns;
  }
  get rows(): number {
    return this.size().rows;
  }

  type(data: string): void {
    this.waiting.push(data);
    this.wake?.();
  }
  resized(): void {
    for (const listener of this.listeners) listener();
  }

  async read(signal: AbortSignal): Promise<string | undefined> {
    while (this.waiting.length === 0 && !signal.aborted) {
      await new Promise<void>((resolve) => {
        this.wake = resolve;
        signal.addEventListener("abort", () => resolve(), { once: true });
      });
    }
    return signal.aborted ? undefined : this.waiting.splice(0).join("");
  }

  onResize(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }
}
