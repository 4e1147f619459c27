/** What a process on a lab's host inherits from the shell that started it, as JSON in one variable. */
export const SHELL_VARIABLE = "QUORUM_LAB_SHELL";

export interface ShellSettings {
  /** both on the host */
  readonly home: string;
  readonly temporaryDirectory: string;
  /** the streams that lead to the lab's terminal; the process itself has only pipes */
  readonly terminals: readonly ("stdin" | "stdout" | "stderr")[];
}
