/** The backend of one window: forwards to the lab that it currently shows, and can switch to another. */
import { type ChangesFrame, type WindowBackend } from "../../contract/backend.ts";
import { type CommandName, isServedBy, type ServedBy } from "../../contract/commands.ts";
import type { LabState } from "../../contract/state.ts";
import type { Lab } from "../lab.ts";

/** Commands that do not belong to a single lab. */
export type ManagerCommand = Exclude<CommandName, ServedBy<"lab" | "recording" | "window">>;

export interface LabWindowOptions {
  readonly command: (name: ManagerCommand, args: unknown) => Promise<unknown>;
  readonly closed: () => void;
}

export class LabWindow implements WindowBackend {
  /** Subscribes the window to a lab. It is undefined while the window has no subscription. */
  private follow: ((lab: Lab) => () => void) | undefined;
  private replaced: () => void = () => undefined;
  private stop: () => void = () => undefined;

  constructor(
    private lab: Lab,
    private id: string,
    private readonly options: LabWindowOptions,
  ) {}

  /** the ID of the lab that it shows */
  get shows(): string {
    return this.id;
  }

  snapshot(): { seq: number; state: LabState } {
    return this.lab.snapshot();
  }

  subscribe(listener: (frame: ChangesFrame) => void, isHidden = false): () => void {
    this.follow = (lab) => lab.subscribe(listener, isHidden);
    this.stop = this.follow(this.lab);
    return () => {
      this.follow = undefined;
      this.stop();
    };
  }

  onReplaced(listener: () => void): void {
    this.replaced = listener;
  }

  execute(name: CommandName, args: unknown): Promise<unknown> {
    return isServedBy(name, "lab", "recording", "window")
      ? this.lab.execute(name, args)
      : this.options.command(name, args);
  }

  show(lab: Lab, id: string): void {
    if (lab === this.lab) return;
    this.stop();
    this.lab = lab;
    this.id = id;
    // Taking the snapshot flushes the lab's pending changes, which the window must not apply to the previous lab.
    this.replaced();
    if (this.follow !== undefined) this.stop = this.follow(lab);
  }

  close(): void {
    this.stop();
    this.options.closed();
  }
}
