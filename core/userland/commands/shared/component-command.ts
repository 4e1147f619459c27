/** Builds the command for a Kubernetes component: --help, --version, and starting it on the host. */
import type { ProgramIo } from "../../../programs/program.ts";
import type { ShellCommand } from "../command.ts";

export function refuseWithRemark(io: ProgramIo, why: string): number {
  io.stderr.write(`lab: ${why}\n`);
  return 1;
}

export function componentCommand(name: string, help: string): ShellCommand {
  return async (io, { host }) => {
    if (io.argv.includes("--help") || io.argv.includes("-h")) io.stdout.write(`${help}\n\nUsage:\n  ${name} [flags]\n`);
    else if (io.argv[0] === "--version") io.stdout.write(`Kubernetes ${host.kubernetesRelease}\n`);
    else return host.runPart?.(name, io) ?? refuseWithRemark(io, `${name} cannot be started in a container`);
    return 0;
  };
}
