/** Finds the host and the user that ssh, scp and rsync log in as. No password or key is required. */
import { currentUser, ROOT, type User } from "../../../base/platform/permissions/user.ts";
import { Accounts } from "../../accounts.ts";
import { configLines } from "../../config-lines.ts";
import { reach } from "../../resolve-host.ts";
import { quote } from "../../shell/quote.ts";
import { matches } from "../../../base/text/patterns.ts";
import type { ShellHost } from "../../world.ts";
import type { ShellControl } from "../command.ts";

export interface Login {
  readonly host: ShellHost;
  readonly user: User;
}

/** What the command's options say about the login. */
export interface LoginOptions {
  readonly user?: string | undefined;
  readonly port?: string | undefined;
}

/** @param options the values of `-o` */
export function userOption(options: readonly string[]): string | undefined {
  return options.map((option) => /^user[\s=]+(\S+)/i.exec(option)?.[1]).find((name) => name !== undefined);
}

/** The first value of a keyword under a matching `Host` in ~/.ssh/config. */
function configured(shell: ShellControl, name: string, keyword: string): string | undefined {
  let fits = true;
  for (const line of configLines(shell.host.files, `${currentUser().home}/.ssh/config`)) {
    const [word = "", ...values] = line.split(/[\s=]+/);
    if (/^(host|match)$/i.test(word))
      fits = /^host$/i.test(word) && values.some((pattern) => matches(name, pattern, false));
    else if (fits && word.toLowerCase() === keyword) return values[0] ?? "";
  }
  return undefined;
}

/** @param target `[USER@]HOST` @returns the error message if the login fails */
export function logIn(shell: ShellControl, target: string, options: LoginOptions): Login | string {
  const at = target.lastIndexOf("@");
  const name = target.slice(at + 1);
  const reached = reach(shell, configured(shell, name, "hostname")?.replaceAll("%h", name) ?? name);
  if (reached === undefined) return `ssh: Could not resolve hostname ${name}: Name or service not known`;
  const { host } = reached;
  if (host === undefined) return `ssh: connect to host ${name} port ${options.port ?? "22"}: No route to host`;
  const wanted = options.user ?? (at > 0 ? target.slice(0, at) : configured(shell, name, "user")) ?? ROOT.name;
  if (wanted === ROOT.name) return { host, user: ROOT };
  const accounts = new Accounts(host.files);
  const user = accounts.user(wanted)?.name === wanted ? accounts.login(wanted) : undefined;
  if (user !== undefined)
    return /\/(nologin|false)$/.test(user.shell)
      ? `lab: cannot log in to ${host.name} as ${wanted}: the user's shell is ${user.shell}`
      : { host, user };
  // Guides and teachers' scripts name the users of their own hosts, such as ubuntu.
  shell.remark(
    `logged in as root: ${host.name} has no user ${wanted}; create it there with useradd -m ${quote(wanted)}`,
  );
  return { host, user: ROOT };
}
