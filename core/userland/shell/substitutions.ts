/** Command and process substitution and coprocesses: `$(...)`, `<(...)`, `>(...)` and `coproc`. */
import type { CommandNode, Coproc, ProcessSubstitutionPart, Redirection, Script, Statement } from "unbash";
import type { Process, Processes } from "./processes.ts";
import type { ScratchFiles } from "./scratch-files.ts";
import type { Shell } from "./shell.ts";
import { Capture, OpenFile, pipe } from "./streams.ts";
import type { Source } from "./syntax.ts";

/** A subshell that runs to completion. */
interface Child {
  readonly shell: Shell;
  toEnd(body: () => Promise<unknown>): Promise<number>;
  statements(statements: readonly Statement[]): Promise<void>;
  command(node: CommandNode): Promise<void>;
  runText(source: Source): Promise<number>;
  redirected(redirections: readonly Redirection[], body: () => Promise<unknown>): Promise<void>;
  call(argv: readonly string[]): Promise<number>;
}

/** The evaluator operations that create subshells. */
interface Family {
  readonly shell: Shell;
  readonly processes: Processes;
  fork(process: Process): Child;
  /** runs `body` in a subshell, and waits for it */
  beside(prepare: (shell: Shell) => void, body: (child: Child) => Promise<unknown>): Promise<number>;
}

/** Higher exit codes indicate a signal. */
const SIGNALLED = 128;

export class Substitutions {
  /** exit code of the last `$( )` of a command */
  status: number | undefined;

  constructor(
    private readonly family: Family,
    private readonly scratch: ScratchFiles,
  ) {}

  /** The coprocess's output and input descriptors are stored in an array with its name. */
  coprocess(node: Coproc): void {
    const { shell } = this.family;
    const [toIt, fromIt] = [pipe(), pipe()];
    const process = this.family.processes.make();
    const child = this.family.fork(process);
    child.shell.descriptors.set(0, toIt.reader);
    child.shell.descriptors.set(1, fromIt.writer);
    const { body } = node;
    const done = child.toEnd(() =>
      body.type === "CompoundList" ? child.statements(body.commands) : child.command(body),
    );
    const numbers = [fromIt.reader, toIt.writer].map((file): [undefined, string] => {
      const number = shell.descriptors.free;
      shell.descriptors.set(number, file);
      return [undefined, String(number)];
    });
    const name = node.name?.text ?? "COPROC";
    shell.variables.declare(name, {}, { kind: "list" });
    shell.variables.setElements(name, numbers, false);
    shell.variables.set(`${name}_PID`, String(process.pid));
    const line = shell.source.text.slice(node.pos, node.end);
    shell.jobs.add(line, process, done);
    this.family.processes.add(process, line, done);
    shell.lastPid = process.pid;
    shell.status = 0;
  }

  async capture(script: Script | undefined, text: string): Promise<string> {
    this.family.processes.mustHaveRoom();
    const kept = new Capture();
    const commands = script?.commands ?? [];
    const only = commands.length === 1 && commands[0]!.command.type === "Command" ? commands[0]!.command : undefined;
    // `$(<file)` reads the file
    const reads = only?.name === undefined && only?.prefix.length === 1 && only.redirects[0]?.operator === "<";
    this.status = await this.family.beside(
      (shell) => {
        shell.descriptors.set(1, new OpenFile(undefined, kept));
        shell.traced++;
        if (!shell.shopts.has("inherit_errexit")) shell.options.delete("errexit");
        if (script?.source !== undefined)
          shell.source = { text: script.source, line: shell.line, file: shell.source.file };
      },
      async (child) => {
        const [error] = (script as { errors?: readonly { pos: number }[] } | undefined)?.errors ?? [];
        if (error !== undefined)
          await child.runText({
            text: text.startsWith("`") ? text.slice(1, -1) : text.slice(2, -1),
            line: child.shell.line,
          });
        else if (reads) await child.redirected(only!.redirects, () => child.call(["cat"]));
        else await child.statements(commands);
      },
    );
    // `$?` later in the same command is the substitution's exit code
    this.family.shell.status = this.status;
    if (this.family.shell.process.signal.aborted && this.status > SIGNALLED) return "";
    return kept.bytes.toString("utf8").replaceAll("\0", "").replace(/\n+$/, "");
  }

  /** `< <(commands)` and `> >(commands)`, which run concurrently with this shell. */
  connect({ operator, script }: ProcessSubstitutionPart): OpenFile {
    const { reader, writer } = pipe();
    const process = this.family.processes.make();
    const child = this.family.fork(process);
    if (operator === "<") child.shell.descriptors.set(1, writer);
    else child.shell.descriptors.set(0, reader);
    const done = child.toEnd(() => child.statements(script?.commands ?? []));
    this.family.processes.add(process, "", done);
    this.family.shell.lastPid = process.pid;
    this.family.shell.substituted = { pid: process.pid, done };
    return operator === "<" ? reader : writer;
  }

  /**
   * `diff <(a) <(b)`: programs here open real paths, so input is first written to a file, and output is read from a
   * file after they exit.
   */
  async place({ operator, script }: ProcessSubstitutionPart): Promise<string> {
    const commands = script?.commands ?? [];
    if (operator === "<") {
      return this.scratch.filled((file) =>
        this.family.beside(
          ({ descriptors }) => descriptors.set(1, file),
          (child) => child.statements(commands),
        ),
      );
    }
    return this.scratch.toRead((file) =>
      this.family.beside(
        ({ descriptors }) => descriptors.set(0, file),
        (child) => child.statements(commands),
      ),
    );
  }
}
