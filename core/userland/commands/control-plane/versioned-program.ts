/** Runs etcdctl or etcdutl as the version that is installed on the host. */
import { VERSION_VARIABLE } from "../../../base/platform/etcd-versions.ts";
import type { ShellCommand } from "../command.ts";
import { program } from "../shared/program.ts";

export function versionedProgram(name: "etcdctl" | "etcdutl"): ShellCommand {
  const run = program(name);
  return (given, shell) => {
    const io = { ...given, env: { [VERSION_VARIABLE]: shell.host.versionOf(name), ...given.env } };
    if (shell.host.runRealTool === undefined) return run(io, shell);
    return shell.host.runRealTool(name, io).then((outcome) => {
      if (typeof outcome === "number") return outcome;
      shell.remark(`the built-in ${name} runs this command instead of the real one, because ${outcome}`);
      return run(io, shell);
    });
  };
}
