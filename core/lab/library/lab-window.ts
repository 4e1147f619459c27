/** The backend of one window: forwards to the lab that it currently shows, and can switch to another. */
import { type ChangesFrame, type WindowBackend } from "../../contract/backend.ts";
import { type BackupCommands, isBackupCommand } from "../../contract/backups/commands.ts";
import type { LabsCommands } from "../../contract/labs/state.ts";
import type { CommandName } from "../../contract/protocol.ts";
import { isSelfTestCommand, type SelfTestCommands } from "../../contract/self-test/report.ts";
import type { LabState } from "../../contract/state.ts";
import { isTrainingCommand, type TrainingCommands } from "../../contract/training.ts";
import type { Lab } from "../lab.ts";

/** Commands that do not belong to a single lab. */
export type ManagerCommand =
  | keyof LabsCommands
  | keyof BackupCommands
  | keyof TrainingCommands
  | keyof SelfTestCommands;

export interface LabWindowOptions {
  readonly command: (name: ManagerCommand, args: unknown) => Promise<unknown>;
  readonly closed: () => void;
}

export class LabWindow implements WindowBackend {
  private listener: ((frame: ChangesFrame) => void) | undefined;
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

  subscribe(listener: (frame: ChangesFrame) => void): () => void {
    this.listener = listener;
    this.stop = this.lab.subscribe(listener);
    return () => {
      this.listener = undefined;
      this.stop();
    };
  }

  onReplaced(listener: () => void): void {
    this.replaced = listener;
  }

  execute(name: CommandName, args: unknown): Promise<unknown> {
    return isManagerCommand(name) ? this.options.command(name, args) : this.lab.execute(name, args);
  }

  show(lab: Lab, id: string): void {
    if (lab === this.lab) return;
    this.stop();
    this.lab = lab;
    this.id = id;
    if (this.listener !== undefined) this.stop = lab.subscribe(this.listener);
    this.replaced();
  }

  close(): void {
    this.stop();
    this.options.closed();
  }
}

function isManagerCommand(name: CommandName): name is ManagerCommand {
  return name.startsWith("labs.") || isTrainingCommand(name) || isBackupCommand(name) || isSelfTestCommand(name);
}
