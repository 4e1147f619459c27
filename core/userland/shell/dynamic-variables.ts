/** Variables whose values the shell computes each time they are read. */
import { evaluateArithmetic } from "./parameters.ts";
import type { Shell } from "./shell.ts";
import { currentUser } from "../../base/platform/permissions/user.ts";

export function defineDynamicVariables(shell: Shell): void {
  const { variables } = shell;
  const text = (name: string, value: () => string | number): void =>
    variables.compute(name, () => ({ text: String(value()) }));
  const list = (name: string, value: () => readonly (string | number)[]): void =>
    variables.compute(name, () => ({ list: value().map(String) }));
  variables.calculate = (expression) => String(evaluateArithmetic(shell, expression));
  text("RANDOM", () => Math.floor(Math.random() * 32_768));
  text("SRANDOM", () => Math.floor(Math.random() * 2 ** 32));
  variables.compute(
    "SECONDS",
    () => ({ text: String(Math.floor((Date.now() - shell.startedAt) / 1000)) }),
    (seconds) => void (shell.startedAt = Date.now() - Number(seconds) * 1000),
  );
  text("EPOCHSECONDS", () => Math.floor(Date.now() / 1000));
  text("EPOCHREALTIME", () => (Date.now() / 1000).toFixed(6));
  text("BASH_COMMAND", () => shell.command);
  text("LINENO", () => shell.line);
  text("BASHPID", () => shell.process.pid);
  text("BASH_SUBSHELL", () => shell.depth);
  text("BASH_VERSION", () => "5.2.15(1)-release");
  text("BASH", () => "/bin/bash");
  text("HOSTTYPE", () => "x86_64");
  text("OSTYPE", () => "linux-gnu");
  text("UID", () => currentUser().uid);
  text("EUID", () => currentUser().uid);
  text("PPID", () => 1);
  text("SHELLOPTS", () => [...shell.options].sort().join(":"));
  text("BASHOPTS", () => [...shell.shopts].sort().join(":"));
  list("PIPESTATUS", () => shell.pipeStatus);
  list("GROUPS", () => currentUser().groups);
  list("DIRSTACK", () => [shell.cwd, ...shell.pushed]);
  list("BASH_VERSINFO", () => [5, 2, 15, 1, "release", "x86_64-pc-linux-gnu"]);
  const callers = (): readonly { readonly name: string; readonly file: string; readonly line: number }[] =>
    shell.calls.toReversed();
  list("FUNCNAME", () => (shell.calls.length === 0 ? [] : [...callers().map(({ name }) => name), "main"]));
  list("BASH_SOURCE", () =>
    shell.name === "bash" ? callers().map(() => "environment") : [...callers().map(({ file }) => file), shell.name],
  );
  list("BASH_LINENO", () => [...callers().map(({ line }) => line), 0]);
}
