/** Runs the self-test for the UI. All windows share one run, which continues when its dialog is closed. */
import { dispatch, type Handlers } from "../contract/handlers.ts";
import type { SelfTestReport } from "../contract/self-test/report.ts";
import type { CommandsOf, ServedBy } from "../contract/commands.ts";
import { SelfTest, type SelfTestOptions } from "./self-test.ts";

export class SelfTestService {
  private last:
    | { readonly test: SelfTest; readonly stop: AbortController; readonly done: Promise<unknown> }
    | undefined;

  private readonly handlers: Handlers<CommandsOf<"self-test">> = {
    "selfTest.start": () => this.start(),
    "selfTest.read": () => this.last?.test.report ?? null,
    "selfTest.cancel": () => this.last?.stop.abort("SIGTERM"),
  };

  constructor(private readonly options: SelfTestOptions) {}

  execute(name: ServedBy<"self-test">, args: unknown): Promise<unknown> {
    return dispatch(this.handlers, name, args);
  }

  async close(): Promise<void> {
    this.last?.stop.abort("SIGTERM");
    await this.last?.done;
  }

  private start(): SelfTestReport {
    if (this.last?.test.report.result !== "running") {
      const stop = new AbortController();
      const test = new SelfTest(this.options, stop.signal);
      this.last = { test, stop, done: test.run() };
    }
    return this.last.test.report;
  }
}
