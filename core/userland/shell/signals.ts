/** Linux signal numbers, regardless of the system that the lab runs on. */

/** Starting at number 1. */
export const SIGNALS: readonly string[] =
  "HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS".split(
    " ",
  );

/** Returns KILL for 9, kill and SIGKILL, and for 137, the exit code of a killed process. */
export function signalOf(word: string): string | undefined {
  if (word === "0" || word === "EXIT") return "0";
  return /^\d+$/.test(word)
    ? SIGNALS[(Number(word) % 128) - 1]
    : SIGNALS.find((name) => name === word.toUpperCase().replace(/^SIG/, ""));
}

/** The exit code of a process that this signal killed or stopped. */
export function exitCodeOf(signal: unknown): number {
  return 129 + SIGNALS.indexOf(signalOf(String(signal)) ?? "TERM");
}
