/** Runs etcdctl or etcdutl as the version that is installed on the host. */
import { VERSION_VARIABLE } from "../../../base/platform/etcd-versions.ts";
import type { ShellCommand } from "../command.ts";
import { program } from "../shared/program.ts";

export function versionedProgram(name: string): ShellCommand {
  const run = program(name);
  return (io, shell) => run({ ...io, env: { [VERSION_VARIABLE]: shell.host.versionOf(name), ...io.env } }, shell);
}
