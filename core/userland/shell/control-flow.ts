/** What leaves a command before its end: thrown by built-ins, caught where it leads to. */

class Jump extends Error {}

/** `break` and `continue`. */
export class LoopJump extends Jump {
  constructor(
    readonly kind: "break" | "continue",
    /** loops that are still to be left */
    public levels: number,
  ) {
    super();
  }
}

export class ReturnJump extends Jump {
  constructor(readonly status: number) {
    super();
  }
}

/** The shell, or the subshell, ends. */
export class ExitJump extends Jump {
  constructor(readonly status: number) {
    super();
  }
}

/** The rest of the line is not carried out: bash goes on with the next one. */
export class LineJump extends Jump {
  constructor(readonly status: number) {
    super();
  }
}

/** A signal for which there is no trap. */
export class SignalJump extends Jump {
  constructor(readonly signal: string) {
    super();
  }
}

/** An error of the language: the command is not carried out, and a script ends over some of them. */
export class ShellError extends Error {
  constructor(
    message: string,
    readonly status = 1,
    /** what is not carried out any more; a shell at which somebody sits never ends over an error */
    readonly leaves: "command" | "line" | "shell" = "command",
  ) {
    super(message);
  }
}

/** Of errors that end a line, the one over which `set -e` ends no shell. */
export class SumError extends ShellError {
  constructor(message: string) {
    super(message, 1, "line");
  }
}
