/**
 * Runs a command inside a container, for `crictl exec` and `kubectl exec`. The command sees the container's files and
 * the programs of its image.
 */
import { type ContainerControl, ContainerError, type ContainerRow } from "../../containers.ts";
import { quote } from "../../shell/quote.ts";
import type { ShellTerminal } from "../../terminal.ts";
import type { ShellHost } from "../../world.ts";
import type { ShellControl } from "../command.ts";

const SHELLS = new Set(["sh", "/bin/sh"]);

/** Finds a running pod's container by name. The name is optional if the pod has only one container. */
export function containerOf(
  host: ShellHost,
  pod: string,
  namespace: string,
  name: string | undefined,
): ContainerRow | undefined {
  return host.containers
    ?.containers()
    .find(
      (one) =>
        one.state === "running" &&
        one.podName === pod &&
        one.podNamespace === namespace &&
        (name === undefined || one.name === name),
    );
}

/**
 * @returns the command's exit code
 * @throws ContainerError if the container is not running or has no such program
 */
export async function execInContainer(
  shell: Pick<ShellControl, "runOn" | "enter" | "remark">,
  host: Pick<ShellHost, "containers">,
  id: string,
  command: readonly string[],
  terminal: ShellTerminal,
  signal: AbortSignal,
): Promise<number> {
  const { containers } = host;
  if (containers === undefined) throw new ContainerError("this host has no containers");
  const inside = containers.inside(id);
  const [program = "", ...rest] = command;
  if (SHELLS.has(program)) {
    const remark = missingShellRemark(containers, id, program);
    if (remark !== undefined) shell.remark(remark);
    return inShell(shell, inside, rest, terminal, signal);
  }
  const name = program.split("/").at(-1)!;
  if (!containers.programs(id).includes(name)) {
    throw new ContainerError(
      `OCI runtime exec failed: exec failed: unable to start container process: ${notFound(program)}: unknown`,
    );
  }
  return shell.runOn(inside, [name, ...rest].map(quote).join(" "), terminal, signal);
}

/** runc's error for a program that the image lacks. */
const notFound = (program: string): string =>
  `exec: ${JSON.stringify(program)}: ${program.includes("/") ? `stat ${program}: no such file or directory` : "executable file not found in $PATH"}`;

/** The lab runs a shell in every container. @returns undefined if the real image has a shell too */
export function missingShellRemark(containers: ContainerControl, id: string, shell: string): string | undefined {
  const programs = containers.inside(id).imagePrograms;
  if (programs === undefined) return undefined;
  const failure = `the real ${programs[0]!} image has no shell, so a real cluster answers '${notFound(shell)}'`;
  if (!programs.includes("etcdctl")) return `${failure}. Use the host's shell instead`;
  const { podName, podNamespace } = containers.containers().find((one) => one.id === id)!;
  const forms = [`kubectl -n ${quote(podNamespace)} exec ${quote(podName)} --`, `crictl exec ${id.slice(0, 13)}`];
  return `${failure}. Run etcdctl or etcdutl directly, and leave pipes to the host's shell: ${forms.map((form) => `${form} etcdctl version`).join(", or ")}`;
}

/** Unless the container has `imagePrograms`, its sh also has a host's tools. */
async function inShell(
  shell: Pick<ShellControl, "runOn" | "enter">,
  inside: ShellHost,
  rest: readonly string[],
  terminal: ShellTerminal,
  signal: AbortSignal,
): Promise<number> {
  const at = rest.findIndex((word) => /^-[a-z]*c$/.test(word));
  if (at >= 0) return shell.runOn(inside, rest[at + 1] ?? "", terminal, signal);
  if (terminal.isTerminal) {
    shell.enter(inside);
    return 0;
  }
  const parts: Buffer[] = [];
  for (let part = await terminal.input.read(signal); part !== undefined; part = await terminal.input.read(signal))
    parts.push(part);
  return shell.runOn(inside, Buffer.concat(parts).toString("utf8"), terminal, signal);
}
