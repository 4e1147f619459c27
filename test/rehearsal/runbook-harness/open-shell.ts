/** An interactive bash, with its history expansion, into which a test pastes one block after another. */
import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";

export interface Pasted {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

const END = /end of paste: (\d+)\n/;

export class OpenShell {
  private readonly child: ChildProcessWithoutNullStreams;
  private output = { stdout: "", stderr: "" };
  private onChange = (): void => undefined;
  private hasExited = false;

  /** @param prefix the command that runs bash */
  constructor([program, ...args]: readonly string[], env: Readonly<Record<string, string>>) {
    this.child = spawn(program!, [...args, "setsid", "--wait", "bash", "--norc", "--noediting", "-i"], {
      // No test depends on how long the runbook's blocks wait.
      env: { ...env, HISTFILE: "/dev/null", LANG: "C.UTF-8", PATIENCE: "300" },
    });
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
