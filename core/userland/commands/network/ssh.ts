/**
 * ssh between the hosts of a lab: an interactive `ssh m2` until `exit`, or `ssh m2 command`. No password is required.
 */
import type { Commands, ShellCommand } from "../command.ts";
import { logIn, userOption } from "./ssh-login.ts";
import { terminalOf } from "../shared/streams.ts";
import { Arguments } from "../../tools/text/getopt.ts";

const OPTIONS = "p: i: o: l: F: J: c: t T q A a v n x X Y C 4 V";

const ssh: ShellCommand = (io, shell) => {
  const before = new Arguments(io.argv, OPTIONS, 1);
  // options may also appear between the host and the command
  const options =
    before.words[1]?.startsWith("-") === true && before.words[1] !== "--" ? new Arguments(io.argv, OPTIONS, 2) : before;
  const [target, ...words] = options.words;
  if (options.has("V")) {
    io.stderr.write("OpenSSH_9.2p1 Quorum Lab\n");
    return Promise.resolve(0);
  }
  if (target === undefined || options.unknown !== undefined) {
    io.stderr.write("usage: ssh [user@]host [command [argument ...]]\n");
    return Promise.resolve(255);
  }
  const login = logIn(shell, target, {
    user: options.value("l") ?? userOption(options.values("o")),
    port: options.value("p"),
  });
  if (typeof login === "string") {
    io.stderr.write(`${login}\n`);
    return Promise.resolve(255);
  }
  const { host, user } = login;
  const command = words[0] === "--" ? words.slice(1) : words;
  const terminal = {
    ...terminalOf(io),
    ...(options.has("n") && { input: { isTerminal: false, read: () => Promise.resolve(undefined) } }),
  };
  if (command.length > 0) return shell.runOn(host, command.join(" "), terminal, io.signal, user);
  if (io.descriptor?.(0)?.ofLogin !== true) return shell.runOn(host, "bash", terminal, io.signal, user);
  shell.enter(host, user);
  return Promise.resolve(0);
};

export const commands: Commands = { ssh };
