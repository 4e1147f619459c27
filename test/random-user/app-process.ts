/** The built app as a process, with a home directory of its own that outlives restarts. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { start } from "../shell/quorum-lab.ts";
import { addressOf } from "../window/program-address.ts";

export class AppProcess {
  readonly home = mkdtempSync(join(tmpdir(), "quorum-random-user-"));
  private running: ReturnType<typeof start> | undefined;
  private address: URL | undefined;
  private earlierErrors = "";

  /** The UI's address, with its token. */
  get url(): URL {
    return this.address!;
  }

  /** What all runs so far have written to standard error. The app logs its uncaught exceptions there. */
  get errors(): string {
    return this.earlierErrors + (this.running?.text.err ?? "");
  }

  /** @param lab the directory of the lab to show; absent for the default lab */
  async start(lab?: string): Promise<void> {
    const env = { ...process.env, HOME: this.home, XDG_DATA_HOME: join(this.home, "data") };
    const running = start(["--no-open", ...(lab === undefined ? ["--members", "1"] : ["--lab", lab])], { env });
    this.running = running;
    this.address = new URL(
      await addressOf(running.child).catch((error: Error) => {
        throw new Error(`${error.message}${running.text.err}`);
      }),
    );
  }

  async stop(signal: "SIGINT" | "SIGKILL"): Promise<void> {
    await this.running?.stop(signal);
    this.earlierErrors = this.errors;
    this.running = undefined;
  }

  async remove(): Promise<void> {
    await this.stop("SIGINT");
    rmSync(this.home, { recursive: true, force: true, maxRetries: 5 });
  }
}
