/** etcd as a command: the host starts it as a separate process. */
import type { Commands } from "../command.ts";

export const commands: Commands = { etcd: (io, shell) => shell.host.runEtcd(io) };
