/**
 * Runs `quorum-lab` on a host. It is the same program as outside, in a process whose file system is the host's
 * (base/platform/host-process), so its arguments and its output need no translation.
 */
import { dirname, join } from "node:path";
import { Readable } from "node:stream";
import { rootEnvironment } from "../base/platform/confinement/server-process.ts";
import type { ScriptRequest, ScriptResult } from "../base/platform/host-process/host-script.ts";
import { SHELL_VARIABLE, type ShellSettings } from "../base/platform/host-process/shell-settings.ts";
import type { Mount } from "../base/platform/node/follow-links.ts";
import type { Owners } from "../base/platform/permissions/owners.ts";
import { currentUser } from "../base/platform/permissions/user.ts";
import { isZone } from "../base/platform/time-zones.ts";
import type { ProgramIo, ProgramOutput } from "../programs/program.ts";
import type { FileTree } from "./files/host-tree.ts";
import { runInForeground } from "./foreground-process.ts";
import { AS_NODE, cleanEnvironment } from "./member/member-process.ts";

/** @param etcdProgram in dist/bin @returns the exit code */
export function runQuorumLab(io: ProgramIo, files: FileTree, owners: Owners, etcdProgram: string): Promise<number> {
  const { root } = files;
  const zone = io.env["TZ"] ?? "";
  // The shell's variables are not passed on: NODE_OPTIONS or PATH would run a lab's code on this computer.
  const env = {
    ...cleanEnvironment(),
    ...AS_NODE,
    // Its times must agree with the host's `date`. Only a zone's name is safe, because TZ can also name a file.
    TZ: isZone(zone) ? zone : "UTC",
    ...rootEnvironment({ host: root, root, mounts: devicesOf(io), cwd: io.cwd, files: [] }),
    ...owners.environment(currentUser()),
    [SHELL_VARIABLE]: JSON.stringify(settingsOf(io)),
  };
  const args = [join(dirname(etcdProgram), "..", "lib", "quorum-lab-on-host.js"), ...io.argv];
  // It refuses to read a terminal, so what is typed meanwhile stays for the shell.
  const readsInput = io.argv.includes("-") && !io.stdinIsTerminal;
  const answer = (request: unknown): Promise<ScriptResult> => runScript(io, request as ScriptRequest);
  const command = { args, env, readsInput, printsPaths: false, answer };
  return runInForeground(process.execPath, command, io, files);
}

/** The script runs in the host's shell, as the same user, so it can do nothing that the user cannot. */
async function runScript(io: ProgramIo, { script }: ScriptRequest): Promise<ScriptResult> {
  const chunks = { stdout: [] as Buffer[], stderr: [] as Buffer[] };
  const into = (list: Buffer[]): ProgramOutput => ({
    isTerminal: false,
    write: (data) => void list.push(Buffer.from(data)),
  });
  const streams = { stdin: Readable.from([]), stdout: into(chunks.stdout), stderr: into(chunks.stderr) };
  const status = await io.spawn!(["sh", "-c", script], {}, streams).catch(() => 1);
  return { status, stdout: Buffer.concat(chunks.stdout).toString(), stderr: Buffer.concat(chunks.stderr).toString() };
}

/** The shell keeps the content of `/dev/stdin` and `<(...)` in temporary files. */
function devicesOf(io: ProgramIo): Mount[] {
  return io.argv
    .flatMap((word) => /(?:^|=)(\/dev\/(?:stdin|null|fd\/\d+))$/.exec(word)?.[1] ?? [])
    .map((path) => ({ path, real: io.path(path) }));
}

function settingsOf(io: ProgramIo): ShellSettings {
  const isTerminal = { stdin: io.stdinIsTerminal, stdout: io.stdout.isTerminal, stderr: io.stderr.isTerminal };
  return {
    home: io.env["HOME"] || "/",
    temporaryDirectory: io.env["TMPDIR"] || "/tmp",
    terminals: (["stdin", "stdout", "stderr"] as const).filter((stream) => isTerminal[stream]),
  };
}
