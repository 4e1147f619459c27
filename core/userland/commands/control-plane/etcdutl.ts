/** etcdutl as a command: the same program as in dist/bin, with the host's names, paths and etcd version. */
import type { Commands } from "../command.ts";
import { versionedProgram } from "./versioned-program.ts";

export const commands: Commands = { etcdutl: versionedProgram("etcdutl") };
