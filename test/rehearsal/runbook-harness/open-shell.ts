/** An interactive bash, with its history expansion, into which a test pastes one block after another. */
import type { ChildProcessWithoutNullStreams } from "node:child_process";

export interface Pasted {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

const END = /end of paste: (\d+)\n/;

/** The words that start the shell. It gets a session of its own, so that it leaves the test's terminal alone. */
export const INTERACTIVE_BASH = [
  // No test depends on how long the runbook's blocks wait.
  ..."env HISTFILE=/dev/null LANG=C.UTF-8 PATIENCE=300".split(" "),
  ..."setsid --wait bash --norc --noediting -i".split(" "),
];

export class OpenShell {
  private output = { stdout: "", stderr: "" };
  private onChange = (): void => undefined;
  private hasExited = false;

  /** @param child runs `INTERACTIVE_BASH` */
  constructor(private readonly child: ChildProcessWithoutNullStreams) {
    for (const name of ["stdout", "stderr"] as const)
      this.child[name].setEncoding("utf8").on("data", (text: string) => {
        this.output[name] += text;
        this.onChange();
      });
    this.child.on("exit", () => {
      this.hasExited = true;
      this.onChange();
    });
    this.child.stdin.on("error", () => undefined);
  }

  paste(text: string): Promise<Pasted> {
    this.output = { stdout: "", stderr: "" };
    this.child.stdin.write(`${text}\nend="end of paste: $?"; echo "$end"; echo "$end" >&2\n`);
    return new Promise((resolve, reject) => {
      this.onChange = () => {
        const { stdout, stderr } = this.output;
        const end = END.exec(stdout);
        if (end !== null && END.test(stderr))
          resolve({ status: Number(end[1]), stdout: stdout.replace(END, ""), stderr: stderr.replace(END, "") });
        else if (this.hasExited) reject(new Error(`The shell did not survive:\n${text}\n${stdout}${stderr}`));
      };
      this.onChange();
    });
  }

  close(): void {
    this.child.stdin.end();
  }
}
