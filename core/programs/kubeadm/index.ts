/**
 * kubeadm for lab hosts. Like upstream kubeadm, it writes files, runs systemctl, and calls the API server and etcd.
 * `files` has what it writes on a host, `cluster` what it writes to the cluster, and `commands` the command line.
 */
import { hasChange } from "../../base/platform/kubernetes-changes/index.ts";
import { kubernetesMinor, releaseIn } from "../../base/platform/kubernetes-versions.ts";
import { type Command, commandName, findCommand, firstPositionalIndex } from "../cobra/command.ts";
import { FlagError, FlagSet } from "../cobra/flags.ts";
import { cobraUsage } from "../cobra/usage.ts";
import { yamlText } from "../../kubernetes/schema/yaml-text.ts";
import { flagNotices } from "../../kubernetes/settings/notices.ts";
import { extraArgument } from "../extra-arguments.ts";
import type { Program } from "../program.ts";
import { certs, kubeconfig } from "./commands/certs.ts";
import { config } from "./commands/config.ts";
import { init } from "./commands/init.ts";
import { join } from "./commands/join.ts";
import { flag, plain } from "./commands/phases.ts";
import { reset } from "./commands/reset.ts";
import { token } from "./commands/token.ts";
import { upgrade } from "./commands/upgrade.ts";
import { failureText, isFailure, KubeadmError } from "./host.ts";
import { unsupportedCommand, unsupportedFlag } from "./unsupported.ts";

const version = plain(
  "version",
  "Print the version of kubeadm",
  [flag.string("output", "yaml, json or short", { shorthand: "o" })],
  (machine, flags) => {
    const [gitVersion, minor] = [machine.version, String(kubernetesMinor(machine.version))];
    const info = { clientVersion: { major: "1", minor, gitVersion, platform: "linux/amd64" } };
    const long = `kubeadm version: &version.Info{Major:"1", Minor:"${minor}", EmulationMajor:"", EmulationMinor:"", MinCompatibilityMajor:"", MinCompatibilityMinor:"", GitVersion:"${gitVersion}", GitCommit:"", GitTreeState:"clean", BuildDate:"", GoVersion:"", Compiler:"", Platform:"linux/amd64"}`;
    const text = new Map(
      Object.entries({ "": long, short: gitVersion, json: JSON.stringify(info, null, 2), yaml: yamlText(info) }),
    ).get(flags.string("output"));
    if (text === undefined) throw new KubeadmError(`invalid output format: ${flags.string("output")}`);
    machine.say(text);
  },
);

export const rootOf = (release: string): Command => ({
  use: "kubeadm",
  short: "kubeadm: easily bootstrap a secure Kubernetes cluster",
  inherited: [
    {
      name: "v",
      shorthand: "v",
      kind: "int",
      default: "0",
      usage: "log verbosity; the lab's kubeadm has no verbose log",
    },
  ],
  wholeNames: true,
  commands: [certs, config, init(release), join(release), kubeconfig, reset(release), token, upgrade(release), version],
});

export const kubeadm: Program = async (io) => {
  const release = releaseIn(io.env);
  const root = rootOf(release);
  const asksHelp = io.argv[0] === "help";
  const { path, rest } = findCommand(root, io.argv.slice(Number(asksHelp)));
  const command = path.at(-1)!;
  const flags = new FlagSet([...root.inherited!, ...(command.flags ?? [])]);
  const words = path.slice(1).map(commandName).join(" ");
  try {
    const absent = unsupportedCommand(`${words} ${rest[firstPositionalIndex(rest, root.inherited!)] ?? ""}`.trim());
    if (absent !== undefined) throw absent;
    const { help } = flags.parse(rest);
    const foreign = command.flags?.find(({ name, hidden }) => hidden === true && flags.changed(name));
    if (foreign !== undefined) throw new FlagError(`unknown flag: --${foreign.name}`);
    if (help || asksHelp || (command === root && rest.length === 0)) {
      io.stdout.write(`${command.long ?? command.short}\n\n${cobraUsage(path)}`);
      return 0;
    }
    const [word] = flags.args;
    if (word !== undefined && (command.run === undefined || !path.some(({ use }) => use.includes("["))))
      throw new KubeadmError(`unknown command ${JSON.stringify(word)} for "${path.map(commandName).join(" ")}"`);
    // `use` shows the one argument that a command takes, or ends with "..." if it takes a list.
    const extra = extraArgument(flags.args, command.use.endsWith("...") ? Infinity : 1);
    if (extra !== undefined) throw new KubeadmError(`lab: ${extra}`);
    for (const notice of flagNotices("kubeadm", new Map([["v", String(flags.int("v"))]])))
      io.stderr.write(`${notice}\n`);
    if (command.run === undefined)
      throw new KubeadmError(`missing subcommand; "${commandName(command)}" is not meant to be run on its own`);
    return await command.run(flags, io);
  } catch (error) {
    if (io.signal.aborted) return 130;
    if (!isFailure(error) && !(error instanceof FlagError)) throw error;
    const reported = (error instanceof FlagError ? unsupportedFlag(words, error.message) : undefined) ?? error;
    const text = failureText(reported);
    const prefix = hasChange(release, "kubeadmErrorPrefix") && !text.startsWith("lab: ") ? "error: " : "";
    io.stderr.write(`${prefix}${text}\nTo see the stack trace of this error execute with --v=5 or higher\n`);
    return 1;
  }
};
