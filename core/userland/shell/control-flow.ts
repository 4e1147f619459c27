/** Exceptions that leave a command early, such as those of `break` and `exit`. Each is caught at its target. */

class Jump extends Error {}

/** `break` and `continue`. */
export class LoopControl extends Jump {
  constructor(
    readonly kind: "break" | "continue",
    /** the number of loops still to leave */
    public levels: number,
  ) {
    super();
  }
}

export class FunctionReturn extends Jump {
  constructor(readonly status: number) {
    super();
  }
}

/** Exits the shell or subshell. */
export class ShellExit extends Jump {
  constructor(readonly status: number) {
    super();
  }
}

/** Skips the rest of the line; bash continues with the next one. */
export class LineAbort extends Jump {
  constructor(readonly status: number) {
    super();
  }
}

/** A signal for which there is no trap. */
export class FatalSignal extends Jump {
  constructor(readonly signal: string) {
    super();
  }
}

/** A shell language error: the command does not run, and some of these errors make a script exit. */
export class ShellError extends Error {
  constructor(
    message: string,
    readonly status = 1,
    /** what is aborted; an interactive shell never exits because of an error */
    readonly leaves: "command" | "line" | "shell" = "command",
  ) {
    super(message);
  }
}

/** An arithmetic error. Unlike other errors that abort a line, it does not make the shell exit under `set -e`. */
export class ArithmeticError extends ShellError {
  constructor(message: string) {
    super(message, 1, "line");
  }
}
