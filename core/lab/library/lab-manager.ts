/**
 * Manages the labs that run in this process, the library, and the windows, each of which shows one lab. When a window
 * leaves a lab, the user chooses whether it keeps running. No lab outlives the process.
 */
import { resolve } from "node:path";
import { CommandError, type MultiLabBackend, type WindowBackend } from "../../contract/backend.ts";
import { TRAINING_SERVICES } from "../../contract/command-entry.ts";
import { isServedBy, type Args, type CommandsOf, type Reply, type ServedBy } from "../../contract/commands.ts";
import { isTemporaryLab, type LabSummary, LESSON_LAB } from "../../contract/labs/state.ts";
import { BackupService } from "../backups/backup-service.ts";
import type { LabLibrary } from "../backups/create-lab.ts";
import type { Lab } from "../lab.ts";
import { dispatch, type Handlers } from "../../contract/handlers.ts";
import { DOCUMENT_EXTENSION } from "./archive.ts";
import { Imports } from "./imports.ts";
import { LabDirectoryError } from "./lab-file.ts";
import { Operations } from "./operations.ts";
import { listSavedLabs } from "./saved-labs.ts";
import type { TrainingBackend, TrainingBackendFactory } from "./training-backend.ts";
import { type ManagerCommand, LabWindow } from "./lab-window.ts";

/** The self-test starts labs, so this module may not import it. */
interface SelfTestBackend {
  execute(name: ServedBy<"self-test">, args: unknown): Promise<unknown>;
  close(): Promise<void>;
}

export interface LabManagerOptions extends LabLibrary {
  /** called on the first drill command; absent if drills are not available */
  readonly drills?: TrainingBackendFactory;
  /** called on the first command of the self-test */
  readonly selfTest?: () => Promise<SelfTestBackend>;
}

/** Maximum running labs. Each can have nine member processes. */
const RUNNING_MAX = 8;

export class LabManager implements MultiLabBackend {
  readonly backups: BackupService;
  readonly imports: Imports;
  /** Unlike an import, these continue when their window is closed. */
  private readonly operations = new Operations();
  private readonly running = new Map<string, Lab>();
  private readonly windows = new Set<LabWindow>();
  /** the library lab that each window showed before a drill or a lesson */
  private readonly before = new Map<LabWindow, string>();
  private drills: Promise<TrainingBackend> | undefined;
  private selfTest: Promise<SelfTestBackend> | undefined;
  /** serializes the operations on each lab, so that it cannot be opened while it is closing */
  private readonly queues = new Map<string, Promise<unknown>>();
  private closed = false;

  private readonly handlers: Handlers<CommandsOf<"library">, [window: LabWindow]> = {
    "labs.list": (_args, window) => this.list(window),
    "labs.create": ({ name, shape, realEtcd }) => ({ id: this.options.catalog.create(name, shape, realEtcd) }),
    "labs.clone": (args, window) => this.clone(window, args),
    "labs.save": (args, window) => this.save(window, args),
    "labs.saved": () => ({ files: listSavedLabs(this.options.catalog.saved) }),
    "labs.import": ({ path, name }, window) => this.imports.run(path, name, window),
    "labs.progress": (_args, window) =>
      this.operations.progressOf(window) ?? this.imports.running.progressOf(window) ?? null,
    "labs.cancel": async (_args, window) => {
      await Promise.all([this.operations.cancel(window), this.imports.running.cancel(window)]);
    },
    "labs.rename": (args) => this.rename(args),
    "labs.delete": (args) => this.delete(args),
    "labs.open": (args, window) => this.open(window, args),
    "labs.stop": ({ id }) => this.stop(id),
  };

  private constructor(
    private readonly options: LabManagerOptions,
    private home: string,
  ) {
    this.imports = new Imports(options.catalog);
    this.backups = new BackupService(options);
  }

  /** @param directory directory of the lab that windows show first @throws LabDirectoryError */
  static async begin(options: LabManagerOptions, directory: string): Promise<LabManager> {
    const id = options.catalog.idOf(directory);
    const manager = new LabManager(options, id);
    const lab = await options.open(directory, id);
    manager.running.set(id, lab);
    await options.catalog.sweep();
    return manager;
  }

  /** The lab that a new window shows. */
  get first(): Lab {
    return this.running.get(this.home)!;
  }

  forWindow(): WindowBackend {
    const window: LabWindow = new LabWindow(this.first, this.home, {
      command: (name, args) => this.execute(window, name, args),
      closed: () => {
        this.windows.delete(window);
        void this.imports.running.cancel(window);
        this.before.delete(window);
      },
    });
    this.windows.add(window);
    return window;
  }

  /** Imports a saved lab into the library and starts it. @returns its ID @throws CommandError */
  async takeSavedLab(path: string): Promise<string> {
    const { id } = await this.imports.run(resolve(path), "");
    await this.inTurn(id, () => this.start(id));
    return id;
  }

  /**
   * Starts the lab in a directory unless it is already running. A directory without a lab gets a new one. @throws
   * CommandError, LabDirectoryError
   */
  async openDirectory(directory: string): Promise<{ readonly id: string; readonly lab: Lab }> {
    const id =
      [...this.running].find(([, lab]) => lab.directory === directory)?.[0] ?? this.options.catalog.idOf(directory);
    const create = async (): Promise<Lab> => {
      this.checkCapacity();
      const lab = await this.options.open(directory, id);
      this.running.set(id, lab);
      lab.start();
      return lab;
    };
    return { id, lab: await this.inTurn(id, async () => this.running.get(id) ?? create()) };
  }

  async close(): Promise<void> {
    this.closed = true;
    await Promise.all([
      this.operations.cancel(),
      this.imports.running.cancel(),
      this.backups.close(),
      this.selfTest?.then((selfTest) => selfTest.close()),
    ]);
    await (await this.drills)?.close();
    await Promise.allSettled(this.queues.values());
    await Promise.all([...this.running.values()].map((lab) => lab.close()));
  }

  private async execute(window: LabWindow, name: ManagerCommand, args: unknown): Promise<unknown> {
    if (isServedBy(name, ...TRAINING_SERVICES)) return (await this.drillsHost()).execute(name, args);
    if (isServedBy(name, "backups", "diagnosis")) return this.backups.execute(name, args);
    if (isServedBy(name, "self-test")) return (await this.selfTestHost()).execute(name, args);
    return dispatch(this.handlers, name, args, window);
  }

  private async list(window: LabWindow): Promise<Reply<"labs.list">> {
    const { catalog } = this.options;
    const entries = await catalog.list((id) => this.running.has(id));
    const labs = entries.map((entry): LabSummary => ({
      ...entry,
      shown: window.shows === entry.id,
      windows: this.shownIn(entry.id).length,
    }));
    return { labs, folder: catalog.directory, saved: catalog.saved };
  }

  private clone(window: LabWindow, { id, name, stopFirst }: Args<"labs.clone">): Promise<Reply<"labs.clone">> {
    const { catalog } = this.options;
    return this.operations.run("cloning the lab", window, (progress) =>
      this.inTurn(id, async () => {
        // A name that is refused must not restart the lab.
        catalog.checkName(name);
        return { id: await this.still(id, stopFirst, () => catalog.clone(id, name, progress)) };
      }),
    );
  }

  private save(window: LabWindow, { id, stopFirst }: Args<"labs.save">): Promise<Reply<"labs.save">> {
    const { catalog } = this.options;
    return this.operations.run("saving the lab", window, (progress) =>
      this.inTurn(id, () => this.still(id, stopFirst, () => catalog.save(id, undefined, DOCUMENT_EXTENSION, progress))),
    );
  }

  private rename({ id, name }: Args<"labs.rename">): null {
    const lab = this.running.get(id);
    if (lab === undefined) this.options.catalog.rename(id, name);
    else {
      this.options.catalog.checkName(name, id);
      lab.rename(name);
    }
    return null;
  }

  private delete({ id, confirm }: Args<"labs.delete">): Promise<null> {
    return this.inTurn(id, async () => {
      this.checkUnseen(id, "be deleted");
      const name = this.running.get(id)?.name;
      // check before anything is stopped
      if (name !== undefined && name !== confirm)
        throw new CommandError("failed", `the confirmation does not match the lab name ${name}`);
      if (id.startsWith("~")) await this.options.catalog.delete(id, confirm);
      await this.end(id);
      await this.options.catalog.delete(id, confirm);
      return null;
    });
  }

  private async open(window: LabWindow, { id, left }: Args<"labs.open">): Promise<null> {
    const before = window.shows;
    window.show(await this.labToShow(window, id), id);
    if (isTemporaryLab(before)) {
      if (before.startsWith(LESSON_LAB) && this.shownIn(before).length === 0)
        await (await this.drills)?.execute("lessons.leave", { id: before });
    } else if (isTemporaryLab(id)) this.before.set(window, before);
    else if (left === "stops" && before !== id) {
      await this.inTurn(before, async () => {
        // another window still shows it
        if (this.shownIn(before).length > 0) return;
        if (before === this.home) this.home = id;
        await this.end(before);
      });
    }
    return null;
  }

  /** @throws CommandError */
  private async labToShow(window: LabWindow, id: string): Promise<Lab> {
    if (isTemporaryLab(id)) return this.temporaryLab(id);
    return this.operations.run("opening the lab", window, ({ signal }) =>
      this.inTurn(id, async () => {
        const wasRunning = this.running.has(id);
        const lab = await this.start(id);
        if (signal.aborted && !wasRunning) await this.end(id);
        signal.throwIfAborted();
        return lab;
      }),
    );
  }

  /** @throws CommandError */
  private drillsHost(): Promise<TrainingBackend> {
    const { drills, catalog } = this.options;
    if (drills === undefined || this.closed) throw new CommandError("no-drills", "drills are not available here");
    this.drills ??= drills({
      vacate: (id) => this.vacate(id),
      takenBlocks: () => catalog.otherBlocks("drill"),
      library: catalog,
    });
    return this.drills;
  }

  /** @throws CommandError */
  private selfTestHost(): Promise<SelfTestBackend> {
    const { selfTest } = this.options;
    if (selfTest === undefined || this.closed) throw new CommandError("failed", "the self-test is not available here");
    return (this.selfTest ??= selfTest());
  }

  /** @throws CommandError "unknown-lab" */
  private async temporaryLab(id: string): Promise<Lab> {
    const lab = (await this.drills)?.labOf(id);
    if (lab === undefined)
      throw new CommandError("unknown-lab", `this ${id.startsWith(LESSON_LAB) ? "lesson" : "drill"} is over`);
    return lab;
  }

  private vacate(id: string): void {
    for (const window of this.shownIn(id)) this.leadBack(window);
  }

  private leadBack(window: LabWindow): void {
    const before = this.before.get(window) ?? this.home;
    this.before.delete(window);
    const known = this.running.get(before);
    window.show(known ?? this.first, known === undefined ? this.home : before);
  }

  private stop(id: string): Promise<null> {
    return this.inTurn(id, async () => {
      this.checkUnseen(id, "be stopped");
      if (!this.running.has(id)) throw new CommandError("failed", "this lab is not running in this process");
      await this.end(id);
      return null;
    });
  }

  /**
   * Runs an action on a lab's directory while the lab is closed. With `stopFirst`, a running lab is closed for the
   * action, then restarted and shown in its windows again. Call it in the lab's turn.
   */
  private async still<T>(id: string, stopFirst: boolean, action: () => Promise<T>): Promise<T> {
    if (!this.running.has(id)) return action();
    if (!stopFirst)
      throw new CommandError("lab-running", "this lab is running: stop it first, or the copy would be inconsistent");
    await this.running.get(id)!.close();
    try {
      return await action();
    } finally {
      if (!this.closed) {
        const again = await this.begin(id);
        for (const window of this.shownIn(id)) window.show(again, id);
      }
    }
  }

  /** @throws CommandError */
  private async start(id: string): Promise<Lab> {
    const known = this.running.get(id);
    if (known !== undefined) return known;
    this.checkCapacity();
    return this.begin(id);
  }

  /** @throws CommandError when no further lab can start */
  private checkCapacity(): void {
    if (this.closed) throw new CommandError("failed", "the app is shutting down");
    if (this.running.size >= RUNNING_MAX)
      throw new CommandError("failed", `${RUNNING_MAX} labs are already running: stop one first`);
  }

  private async begin(id: string): Promise<Lab> {
    const directory = this.options.catalog.directoryOf(id);
    // report an unreadable lab before anything is created in it
    this.options.catalog.fileOf(id);
    try {
      const lab = await this.options.open(directory, id);
      this.running.set(id, lab);
      lab.start();
      return lab;
    } catch (error) {
      if (error instanceof LabDirectoryError)
        throw new CommandError("lab-running", error.message.split(";")[0]!, { cause: error });
      throw error;
    }
  }

  private async end(id: string): Promise<void> {
    const lab = this.running.get(id);
    if (lab === undefined) return;
    if (id === this.home) this.home = [...this.running.keys()].find((other) => other !== id)!;
    await lab.close();
    this.running.delete(id);
  }

  private checkUnseen(id: string, what: string): void {
    if (this.shownIn(id).length > 0)
      throw new CommandError(
        "lab-shown",
        `a window shows this lab: switch it to another lab before this one can ${what}`,
      );
    if (this.running.has(id) && this.running.size === 1)
      throw new CommandError("lab-shown", `this is the only running lab: open another one before it can ${what}`);
  }

  private shownIn(id: string): LabWindow[] {
    return [...this.windows].filter((window) => window.shows === id);
  }

  private inTurn<T>(id: string, action: () => Promise<T>): Promise<T> {
    const turn = (this.queues.get(id) ?? Promise.resolve()).then(action, action);
    this.queues.set(id, turn);
    const over = (): void => {
      if (this.queues.get(id) === turn) this.queues.delete(id);
    };
    turn.then(over, over);
    return turn;
  }
}
