/** The user: the app, a window on it, and what the user has seen. Every command of a step goes through `send`. */
import type { Args, CommandName, Reply } from "../../core/contract/commands.ts";
import { isTemporaryLab } from "../../core/contract/labs/state.ts";
import type { LabState } from "../../core/contract/state.ts";
import { AppProcess } from "./app-process.ts";
import { AppWindow, Refusal } from "./app-window.ts";
import type { Seen } from "./arguments.ts";

export class User implements Seen {
  readonly app = new AppProcess();
  readonly replies = new Map<CommandName, unknown>();
  /** what the user did, with the arguments and the refusals */
  readonly log: string[] = [];
  window!: AppWindow;
  /** the directory of the library's lab that the window showed last */
  private labDirectory: string | undefined;

  get state(): LabState {
    return this.window.state;
  }

  /** The ID of the shown lab; undefined for the lab of a drill or a lesson. */
  get libraryLab(): string | undefined {
    const { id } = this.state.lab;
    return id === undefined || isTemporaryLab(id) ? undefined : id;
  }

  async startApp(): Promise<void> {
    await this.app.start(this.labDirectory);
    this.window = await AppWindow.open(this.app.url);
    this.replies.delete("backups.list");
  }

  async restartApp(signal: "SIGINT" | "SIGKILL"): Promise<void> {
    await this.app.stop(signal);
    this.window.close();
    await this.startApp();
  }

  /** A reloaded page asks for the lab that it showed. */
  async reload(): Promise<void> {
    const { id } = this.state.lab;
    this.window.close();
    this.window = await AppWindow.open(this.app.url);
    if (id !== undefined && id !== this.state.lab.id) await this.send("labs.open", { id, left: "runs" });
  }

  /** @returns the reply, or the first of two replies; undefined if the app refuses */
  async send<K extends CommandName>(name: K, args: Args<K>, twice = false): Promise<Reply<K> | undefined> {
    this.log.push(`  ${name} ${JSON.stringify(args).slice(0, 200)}`);
    const once = (): Promise<Reply<K> | undefined> =>
      this.window.call(name, args).catch((error: unknown) => {
        // The arguments have passed the command's own schema, so this refusal is a handler's.
        if (!(error instanceof Refusal)) throw error;
        this.log.push(`    refused: ${error.message}`);
        return undefined;
      });
    const reply = (await Promise.all(twice ? [once(), once()] : [once()])).find((each) => each !== undefined);
    if (reply !== undefined) this.replies.set(name, reply);
    if (this.libraryLab !== undefined) this.labDirectory = this.state.lab.folder;
    return reply;
  }

  async leave(): Promise<void> {
    await this.app.remove();
    // The app may never have started.
    (this.window as AppWindow | undefined)?.close();
  }
}
