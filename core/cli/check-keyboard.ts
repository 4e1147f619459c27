/** Checks that this process can read its terminal, as exams, drills and prompts must. */
import type { SelfTestOutcome } from "../contract/self-test/report.ts";
import { failed, notChecked, passed } from "../self-test/outcome.ts";
import { isInForeground } from "./unread-input.ts";

/** A terminal answers this request for the cursor's position as if the answer were typed, so no key is needed. */
const REQUEST = "\x1b[6n";
const ANSWER = /\[\d+;\d+R/;
const ANSWER_MS = 3000;
const CTRL_C = "\x03";
const OTHER_CONSOLE =
  "Use another terminal, or the npm package of Quorum Lab. The terminals in the UI are not affected.";

export async function checkKeyboard(): Promise<SelfTestOutcome> {
  const screen = [process.stderr, process.stdout].find(({ isTTY }) => isTTY);
  if (screen === undefined) return notChecked("There is no terminal.");
  if (!process.stdin.isTTY) return notChecked("Standard input is not a terminal.");
  // A background job that touches its terminal is stopped.
  if (process.platform !== "win32" && !isInForeground()) return notChecked("The command runs in the background.");
  try {
    return (await readAnswer(screen)) === ""
      ? notChecked("The terminal did not answer a request for the cursor's position.")
      : passed("Input from the terminal was read.");
  } catch (error) {
    return failed(`The terminal cannot be read (${(error as NodeJS.ErrnoException).code}).`, OTHER_CONSOLE);
  }
}

/** @returns all input up to the answer or the timeout */
async function readAnswer(screen: NodeJS.WriteStream): Promise<string> {
  const { stdin } = process;
  let input = "";
  let timer: NodeJS.Timeout | undefined;
  try {
    await new Promise<void>((resolve, reject) => {
      timer = setTimeout(resolve, ANSWER_MS);
      stdin.on("error", reject).setRawMode(true).setEncoding("utf8");
      stdin.on("data", (keys: string) => {
        input += keys;
        // In raw mode, Ctrl-C is a key and not a signal.
        if (keys.includes(CTRL_C)) process.emit("SIGINT", "SIGINT");
        if (ANSWER.test(input)) resolve();
      });
      screen.write(REQUEST);
    });
  } finally {
    clearTimeout(timer);
    stdin.removeAllListeners("data").pause().setRawMode(false);
  }
  return input;
}
