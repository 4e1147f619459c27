/** The keyboard of a command that opens shells in a lab. */
import { discardInputAtExit } from "./unread-input.ts";

const CTRL_C = "\x03";

/**
 * Reads the terminal from now until the process exits. Keys that arrive while no shell is attached are dropped: they
 * were typed neither for a task that the user has not seen yet, nor for the user's own shell.
 */
export class Keyboard {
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

  private drop(keys: string): void {
    // In raw mode, Ctrl-C is a key and not a signal.
    if (keys.includes(CTRL_C)) process.emit("SIGINT", "SIGINT");
    else if (!this.hasExplained) {
      this.hasExplained = true;
      process.stderr.write("Input is ignored while no shell is open. Ctrl-C exits.\n");
    }
  }
}
