/** etcd, etcdctl, etcdutl and kube-apiserver as commands of a host: the same programs as in dist/bin, with the host's names and paths. */
import { VERSION_VARIABLE } from "../../../ground/platform/etcd-versions.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { program } from "./program.ts";

function ofItsVersion(name: string): ShellCommand {
  const run = program(name);
  return (io, shell) => run({ ...io, env: { [VERSION_VARIABLE]: shell.host.versionOf(name), ...io.env } }, shell);
}

export const commands: Commands = {
  etcd: (io, shell) => shell.host.runEtcd(io),
  "kube-apiserver": (io, shell) => shell.host.runApiserver(io),
  etcdctl: ofItsVersion("etcdctl"),
  etcdutl: ofItsVersion("etcdutl"),
};
