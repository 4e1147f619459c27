/** kube-apiserver as a command: the host starts it. */
import type { Commands } from "../command.ts";

export const commands: Commands = { "kube-apiserver": (io, shell) => shell.host.runApiserver(io) };
