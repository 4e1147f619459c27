/** etcdctl as a command: the same program as in dist/bin, with the host's names, paths and etcd version. */
import { minorOf, VERSION_VARIABLE } from "../../../base/platform/etcd-versions.ts";
import { etcdctlArguments } from "../../corrections/etcdctl-arguments.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { versionedProgram } from "./versioned-program.ts";

const runEtcdctl = versionedProgram("etcdctl");

/**
 * `snapshot restore` and `snapshot status` are supported for older guides, but users must not expect them in
 * production.
 */
const etcdctl: ShellCommand = (io, shell) => {
  const [group, verb] = etcdctlArguments({ words: ["etcdctl", ...io.argv], env: io.env })!.positional;
  const minor = minorOf(io.env[VERSION_VARIABLE] ?? shell.host.versionOf("etcdctl"));
  if (
    group === "snapshot" &&
    (verb === "restore" || verb === "status") &&
    minor !== "3.5" &&
    shell.host.runRealTool === undefined &&
    io.env.ETCDCTL_API !== "2"
  )
    shell.remark(
      `the real etcdctl ${minor} no longer has "snapshot ${verb}"; outside the lab, use "etcdutl snapshot ${verb}"`,
    );
  return runEtcdctl(io, shell);
};

export const commands: Commands = { etcdctl };
