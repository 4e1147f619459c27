/** The keyboard of a command that opens shells in a lab. */
import { once } from "node:events";
import { createInterface } from "node:readline";
import { PassThrough } from "node:stream";
import { discardInputAtExit } from "./unread-input.ts";

const CTRL_C = "\x03";

/**
 * Reads the terminal from now until the process exits. Keys that arrive while no shell is attached are dropped: they
 * were typed neither for a task that the user has not seen yet, nor for the user's own shell.
 */
export class Keyboard {
  /** Called for Ctrl-C while no shell is attached. In raw mode, that is a key and not a signal. */
  onInterrupt = (): void => void process.emit("SIGINT", "SIGINT");
  private receiver: ((keys: string) => void) | undefined;
  private hasExplained = false;

  constructor() {
    const { stdin } = process;
    discardInputAtExit();
    stdin.setRawMode(true).setEncoding("utf8").unref();
    stdin.on("data", (keys: string) => (this.receiver === undefined ? this.drop(keys) : this.receiver(keys)));
    // A terminal that was closed fails its reads, and then closes the stream.
    stdin.on("error", () => undefined);
    // Not every process gets the signal when its terminal is closed.
    stdin.once("close", () => process.emit("SIGHUP", "SIGHUP"));
  }

  /** Sends the keys to a shell. @returns a function that detaches it */
  attach(receiver: (keys: string) => void): () => void {
    this.receiver = receiver;
    this.hasExplained = false;
    process.stdin.ref();
    return () => {
      this.receiver = undefined;
      process.stdin.unref();
    };
  }

  /**
   * Asks a question. Only a line with "y" or "yes" confirms, because people press Ctrl-C twice from habit.
   * @param signal withdraws the question
   */
  async confirm(question: string, signal: AbortSignal): Promise<boolean> {
    const input = new PassThrough();
    const reader = createInterface({ input, output: process.stdout, terminal: true, prompt: "Type y or n: ", signal });
    const detach = this.attach((keys) => input.write(keys));
    let answer: string | undefined;
    reader.on("SIGINT", () => undefined);
    reader.once("line", (line) => {
      answer = line;
      reader.close();
    });
    process.stdout.write(`\n${question}\n`);
    reader.prompt();
    await once(reader, "close");
    detach();
    if (answer === undefined) process.stdout.write("\n");
    return /^y(es)?$/i.test(answer?.trim() ?? "");
  }

  private drop(keys: string): void {
    if (keys.includes(CTRL_C)) this.onInterrupt();
    else if (!this.hasExplained) {
      this.hasExplained = true;
      process.stderr.write("Input is ignored while no shell is open. Ctrl-C exits.\n");
    }
  }
}
