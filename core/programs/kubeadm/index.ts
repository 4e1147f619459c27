/**
 * kubeadm, as a program of a lab's hosts. It does what Kubernetes' own does, by the same means: it writes files, calls systemctl, and
 * asks the API server and etcd. `files` is what it writes on a host, `cluster` what it writes into a cluster, `commands` what is typed.
 */
import { kubernetesMinor } from "../../ground/platform/kubernetes-versions.ts";
import { type Command, commandName, findCommand } from "../cobra/command.ts";
import { FlagError, FlagSet } from "../cobra/flags.ts";
import { cobraUsage } from "../cobra/usage.ts";
import type { Program } from "../program.ts";
import { certs, kubeconfig } from "./commands/certs.ts";
import { config } from "./commands/config.ts";
import { init } from "./commands/init.ts";
import { join } from "./commands/join.ts";
import { flag, plain } from "./commands/phases.ts";
import { reset } from "./commands/reset.ts";
import { token } from "./commands/token.ts";
import { upgrade } from "./commands/upgrade.ts";
import { failureText, isFailure, KubeadmError } from "./machine.ts";

const version = plain("version", "Print the version of kubeadm", [flag.string("output", "short or json", { shorthand: "o" })], (machine, flags) => {
  const [gitVersion, minor] = [machine.version, String(kubernetesMinor(machine.version))];
  const json = JSON.stringify({ clientVersion: { major: "1", minor, gitVersion, platform: "linux/amd64" } }, null, 2);
  const long = `kubeadm version: &version.Info{Major:"1", Minor:"${minor}", GitVersion:"${gitVersion}", GitCommit:"", GitTreeState:"clean", BuildDate:"", GoVersion:"", Compiler:"", Platform:"linux/amd64"}`;
  machine.say({ short: gitVersion, json }[flags.string("output")] ?? long);
});

const root: Command = {
  use: "kubeadm",
  short: "kubeadm: easily bootstrap a secure Kubernetes cluster",
  inherited: [{ name: "v", shorthand: "v", kind: "int", default: "0", usage: "how much is told" }],
  commands: [certs, config, init, join, kubeconfig, reset, token, upgrade, version],
};

export const kubeadm: Program = async (io) => {
  const asksHelp = io.argv[0] === "help";
  const { path, rest } = findCommand(root, io.argv.slice(Number(asksHelp)));
  const command = path.at(-1)!;
  const flags = new FlagSet([...root.inherited!, ...(command.flags ?? [])]);
  try {
    if (flags.parse(rest).help || asksHelp || (command === root && rest.length === 0)) {
      io.stdout.write(`${command.long ?? command.short}\n\n${cobraUsage(path)}`);
      return 0;
    }
    const [word] = flags.args;
    if (word !== undefined && !path.some(({ use }) => use.includes("[")))
      throw new KubeadmError(`unknown command ${JSON.stringify(word)} for "${path.map(commandName).join(" ")}"`);
    if (command.run === undefined) throw new KubeadmError(`missing subcommand; "${commandName(command)}" is not meant to be run on its own`);
    return await command.run(flags, io);
  } catch (error) {
    if (io.signal.aborted) return 130;
    if (!isFailure(error) && !(error instanceof FlagError)) throw error;
    io.stderr.write(`${failureText(error)}\nTo see the stack trace of this error execute with --v=5 or higher\n`);
    return 1;
  }
};
