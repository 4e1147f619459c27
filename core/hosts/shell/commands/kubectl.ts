/**
 * kubectl on a host. `exec` into an etcd pod is the shell's, which knows hosts, so that it works with the API server down too;
 * everything else is the program of core/programs/kubectl.
 */
import { quote } from "../language/quote.ts";
import type { ShellHost, ShellWorld } from "../world.ts";
import { ContainerError } from "../containers.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import type { Commands, ShellCommand, ShellControl } from "./command.ts";
import { containerOf, execInContainer } from "./container-exec.ts";
import { terminalOf } from "./streams.ts";
import { Arguments } from "../../../programs/text/getopt.ts";

const OPTIONS = "namespace,n: container,c: kubeconfig: context: pod-running-timeout: stdin,i tty,t quiet,q";

const kubectl: ShellCommand = (io, shell) => {
  const rest = io.argv;
  const options = new Arguments(rest, OPTIONS, 3);
  const [verb, pod, ...words] = options.words;
  const run = shell.world.programs["kubectl"];
  if (verb !== "exec") {
    if (run !== undefined) return run(io);
    io.stderr.write("The connection to the server 127.0.0.1:6443 was refused - did you specify the right host or port?\n");
    return Promise.resolve(1);
  }
  const command = words[0] === "--" ? words.slice(1) : words;
  const wrong = options.unknown ?? options.incomplete;
  if (wrong !== undefined) {
    io.stderr.write(
      `error: ${options.unknown === undefined ? `flag needs an argument: ${wrong}` : `unknown flag: ${wrong}`}\nSee 'kubectl exec --help' for usage.\n`,
    );
    return Promise.resolve(1);
  }
  if (pod === undefined || command.length === 0) {
    io.stderr.write(
      `error: ${pod === undefined ? "pod, type/name or --filename must be specified" : "you must specify at least one command for the container"}\n`,
    );
    return Promise.resolve(1);
  }
  const host = podHost(pod, shell.world);
  if (host === undefined && run !== undefined) return run(io);
  if (host === undefined || (options.value("namespace") ?? "default") !== "kube-system") {
    io.stderr.write(`Error from server (NotFound): pods "${pod}" not found\n`);
    return Promise.resolve(1);
  }
  if (!rest.includes("--")) {
    io.stderr.write("kubectl exec [POD] [COMMAND] is DEPRECATED and will be removed in a future version. Use kubectl exec [POD] -- [COMMAND] instead.\n");
  }
  if (host.containers !== undefined) return execInPod(io, shell, host, pod.replace(/^pods?\//, ""), options.value("container"), command);
  return shell.runOn(host, command.map(quote).join(" "), terminalOf(io), io.signal);
};

/** Inside the container of a static pod, with what that container sees. */
async function execInPod(
  io: ProgramIo,
  shell: ShellControl,
  host: ShellHost,
  pod: string,
  container: string | undefined,
  command: readonly string[],
): Promise<number> {
  const found = containerOf(host, pod, "kube-system", container);
  if (found === undefined) {
    const known = host.containers?.containers().some((one) => one.podName === pod && one.state === "running") === true;
    io.stderr.write(
      known
        ? `Error from server (BadRequest): container ${container ?? ""} is not valid for pod ${pod}\n`
        : `error: Internal error occurred: unable to upgrade connection: container not found (${JSON.stringify(container ?? pod.replace(/^(etcd|kube-apiserver)-.*/, "$1"))})\n`,
    );
    return 1;
  }
  try {
    const code = await execInContainer(shell, host, found.id, command, terminalOf(io), io.signal);
    if (code !== 0) io.stderr.write(`command terminated with exit code ${code}\n`);
    return code;
  } catch (error) {
    if (!(error instanceof ContainerError)) throw error;
    io.stderr.write(
      `error: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec: ${error.message}\n`,
    );
    return 1;
  }
}

/** The host whose etcd runs as this pod: etcd-m1 is on m1, and a node may have any name. */
function podHost(pod: string, world: ShellWorld): ShellHost | undefined {
  const name = pod.replace(/^pods?\//, "");
  const node = /^(?:etcd|kube-apiserver)-(.+)$/.exec(name)?.[1];
  if (node === undefined) return undefined;
  const hosts = world.hostNames().map((one) => world.host(one)!);
  const host = hosts.find(({ containers }) => containers?.pods().some((one) => one.name === name) === true) ?? world.host(node);
  return name.startsWith("etcd-") || host?.containers !== undefined ? host : undefined;
}

export const commands: Commands = { kubectl, k: kubectl };
