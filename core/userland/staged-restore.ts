/**
 * `snapshot restore` restores one member, but guides that show it for m1 mean the whole cluster. The lab repeats the
 * restore on the other hosts. When etcd next starts, it moves the restored directories into place on all hosts and
 * keeps the old ones.
 */
import type { ProgramIo } from "../programs/program.ts";
import type { ShellControl } from "./commands/command.ts";
import type { RestoreCommand } from "./corrections/correction.ts";
import { isRunning, controlStaticPod, whenReady } from "./static-pods.ts";
import { type ShellHost, UnitError } from "./world.ts";
import { isPathConflict } from "../base/platform/node/path-conflicts.ts";
import { existsSync, renameSync } from "../base/platform/permissions/fs.ts";

/** Repeats on the other hosts the restore that has just run on this one. */
export async function stageRestore(shell: ShellControl, cwd: string, restore: RestoreCommand): Promise<void> {
  const directories: Record<string, string> = { [shell.host.name]: shownPath(shell.host, `${restore.name}.etcd`, cwd) };
  for (const name of shell.world.hostNames()) {
    const host = shell.world.host(name);
    if (host === undefined || host === shell.host) continue;
    const problem = await restoreOn(host, shell, cwd, restore);
    if (problem !== undefined) {
      shell.remark(`the same restore failed on ${name}: ${problem}`);
      return;
    }
    directories[name] = shownPath(host, `${name}.etcd`, cwd);
  }
  const others = Object.keys(directories).filter((name) => name !== shell.host.name);
  if (others.length > 0)
    shell.remark(
      `ran the same restore on ${others.join(" and ")}: each member of a cluster must be restored on its own host`,
    );
  shell.remark(
    `when etcd next starts, the lab moves ${restore.name}.etcd to ${shell.host.dataDirectory()}, the service's data directory, and keeps the old directory next to it`,
  );
  shell.world.memory.stagedRestore = { by: shell.host.name, file: restore.file, directories };
}

function shownPath(host: ShellHost, name: string, cwd: string): string {
  return host.files.shown(host.files.real(name, cwd));
}

async function restoreOn(
  host: ShellHost,
  shell: ShellControl,
  cwd: string,
  restore: RestoreCommand,
): Promise<string | undefined> {
  const name = restore.words[0]!.split("/").at(-1)!;
  const program = shell.world.programs[name];
  if (program === undefined) return `${name}: command not found`;
  const output: string[] = [];
  const quiet = { isTerminal: false, write: (data: Buffer | string) => void output.push(data.toString()) };
  const io: ProgramIo = {
    argv: argvFor(restore, host.name),
    env: {},
    cwd,
    stdin: (async function* () {})(),
    stdinIsTerminal: false,
    stdout: quiet,
    stderr: quiet,
    // the snapshot is on the host where it was first restored
    path: (path) => (path === restore.file ? shell.host.files.real(path, cwd) : host.files.real(path, cwd)),
    addressBook: host.addressBook,
    signal: new AbortController().signal,
  };
  const code = await program(io);
  return code === 0 ? undefined : (output.join("").trim().split("\n").at(-1) ?? `exit code ${code}`);
}

/** The same command line with another member's name and peer URL. */
function argvFor(restore: RestoreCommand, member: string): string[] {
  const argv = restore.words.slice(1);
  const set = (flag: string, value: string): void => {
    const at = argv.indexOf(`--${flag}`);
    if (at >= 0) argv[at + 1] = value;
    else {
      const joined = argv.findIndex((word) => word.startsWith(`--${flag}=`));
      if (joined >= 0) argv[joined] = `--${flag}=${value}`;
      else argv.push(`--${flag}=${value}`);
    }
  };
  set("name", member);
  set("initial-advertise-peer-urls", restore.members[member]!);
  return argv;
}

/** Whether this command starts etcd on this host. */
export function startsEtcd(words: readonly string[]): boolean {
  const program = words[0]?.split("/").at(-1);
  const isEtcd = (word: string | undefined): boolean => word === "etcd" || word === "etcd.service";
  if (program === "service") return isEtcd(words[1]) && (words[2] === "start" || words[2] === "restart");
  return program === "systemctl" && (words[1] === "start" || words[1] === "restart") && words.slice(2).some(isEtcd);
}

/** Starts a restored cluster: swaps the data directories while no member runs, then starts all members together. */
export class StagedStart {
  private constructor(
    private readonly others: Promise<boolean>,
    private readonly startApiservers: () => Promise<boolean>,
  ) {
    // `finish` rethrows it; until then it would be an unhandled rejection and crash the lab
    others.catch(() => undefined);
  }

  /** Undefined when nothing is staged, or a member cannot be stopped: then the restore waits for the next start. */
  static async begin(shell: ShellControl): Promise<StagedStart | undefined> {
    const staged = shell.world.memory.stagedRestore;
    if (staged === undefined) return undefined;
    shell.world.memory.stagedRestore = undefined;
    const hosts = Object.keys(staged.directories).map((name) => shell.world.host(name)!);
    if (hosts.some((host) => !existsSync(host.files.real(staged.directories[host.name]!)))) return undefined;
    const apiservers = await stopOtherApiservers(shell, hosts);
    const startApiservers = (): Promise<boolean> =>
      onEach(shell, apiservers, "kube-apiserver", "started", (host) => controlApiserver(host, "start"));
    if (!(await onEach(shell, hosts, "etcd", "stopped", stop))) {
      await startApiservers();
      shell.remark("no data directory was replaced with the restored one: the lab retries when etcd next starts");
      shell.world.memory.stagedRestore = staged;
      return undefined;
    }
    for (const host of hosts) shell.remark(takePlace(host, staged.directories[host.name]!));
    // if etcd is a static pod, the user's systemctl command does not start it
    const others = hosts.filter((host) => host !== shell.host || host.memberIsPod === true);
    return new StagedStart(onEach(shell, others, "etcd", "started", start), startApiservers);
  }

  async finish(): Promise<void> {
    await this.others;
    await this.startApiservers();
  }
}

/**
 * A user who stopped this host's API server for the restore means to stop all of them. One that kept running would
 * serve lists from its stale watch cache afterwards.
 * @returns the hosts on which the API server must be restarted
 */
async function stopOtherApiservers(shell: ShellControl, hosts: readonly ShellHost[]): Promise<readonly ShellHost[]> {
  const running = runsApiserver(shell.host) ? [] : hosts.filter(runsApiserver);
  if (running.length === 0) return [];
  const names = running.map((host) => host.name).join(" and ");
  shell.remark(
    `also stopping kube-apiserver on ${names} until etcd is restored: a running API server would keep its stale watch cache`,
  );
  await onEach(shell, running, "kube-apiserver", "stopped", (host) => controlApiserver(host, "stop"));
  return running;
}

function runsApiserver(host: ShellHost): boolean {
  if (host.memberIsPod === true) return isRunning(host, "kube-apiserver");
  return host.services.list().some(({ name, activity }) => name === "kube-apiserver.service" && activity === "active");
}

async function controlApiserver(host: ShellHost, verb: "start" | "stop"): Promise<void> {
  if (host.memberIsPod !== true) return host.services[verb]("kube-apiserver");
  const problem = await controlStaticPod(host, "kube-apiserver", verb);
  if (problem !== undefined) throw new UnitError(1, problem);
}

/** @returns whether it succeeded on every host; each failure is reported in a remark */
async function onEach(
  shell: ShellControl,
  hosts: readonly ShellHost[],
  service: string,
  what: string,
  act: (host: ShellHost) => Promise<void>,
): Promise<boolean> {
  const tryOn = async (host: ShellHost): Promise<boolean> => {
    try {
      await act(host);
      return true;
    } catch (error) {
      if (!(error instanceof UnitError || isPathConflict(error))) throw error;
      shell.remark(
        `${service} on ${host.name} could not be ${what}: ${error.message.replaceAll(host.files.root, "").split("\n")[0]!}`,
      );
      return false;
    }
  };
  return (await Promise.all(hosts.map(tryOn))).every(Boolean);
}

function stop(host: ShellHost): Promise<void> {
  return host.stopMember?.() ?? host.services.stop("etcd");
}

async function start(host: ShellHost): Promise<void> {
  await (host.startMember?.() ?? host.services.start("etcd"));
  // systemd waits until etcd is serving; the kubelet only reports readiness
  if (host.memberIsPod === true) await whenReady(host, "etcd");
}

function takePlace(host: ShellHost, directory: string): string {
  const data = host.dataDirectory();
  const real = host.files.real(data);
  let old = `${data}.before-restore`;
  for (let count = 2; existsSync(host.files.real(old)); count++) old = `${data}.before-restore-${count}`;
  const had = existsSync(real);
  if (had) renameSync(real, host.files.real(old));
  renameSync(host.files.real(directory), real);
  return `${host.name}: moved ${directory} to ${data}${had ? `; the old data is in ${old}` : ""}`;
}
