/** Shared by su, runuser and sudo: starts a command or an interactive shell as another user. */
import { asUser, type User } from "../../../base/platform/permissions/user.ts";
import type { InheritedState } from "../command.ts";
import type { Tool } from "../shared/tool.ts";

export async function startAs(
  { io }: Tool,
  user: User,
  command: readonly string[],
  environment: Readonly<Record<string, string>>,
  bare = false,
): Promise<number> {
  return (await asUser(user, () => io.spawn?.(command, environment, { bare }))) ?? 127;
}

/** On a terminal, starts an interactive shell as that user. @returns whether there is a terminal */
export function enterShellAs({ io, shell }: Tool, user: User, inherited?: InheritedState): boolean {
  if (!shell.interactive || !io.stdinIsTerminal) return false;
  shell.enter(shell.host, user, inherited);
  return true;
}
