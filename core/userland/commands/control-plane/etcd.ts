/** HEADER etcd */
import type { Commands } from "../command.ts";

export const commands: Commands = { etcd: (io, shell) => shell.host.runEtcd(io) };
