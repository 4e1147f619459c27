/**
 * The parts of a host's /proc that users and scripts commonly read. Memory, processors and load are those of your
 * computer.
 */
import { randomUUID } from "node:crypto";
import { availableParallelism, cpus, freemem, loadavg, totalmem } from "node:os";
import { posix } from "node:path";
import { Accounts } from "../accounts.ts";
import type { ProcessRow, ShellHost } from "../world.ts";
import { BANNER } from "./log.ts";
import { asUuid, DISK, idOf, RELEASE } from "./machine.ts";
import { NO_SWAPS, SWAP_BYTES, usedSwaps, DEFAULT_SYSCTLS } from "./settings.ts";
import { descriptorsOf, limitsText, programName, usageOf } from "./usage.ts";

/** Each entry is generated on demand. */
export type ProcEntries = Readonly<Record<string, () => Entry>>;
export type Entry =
  | { readonly directory: ProcEntries }
  | { readonly link: string }
  /** `kept`: writes to the file persist. `secret`: only root may read it */
  | { readonly text: string; readonly kept?: true; readonly secret?: true };

/** The modules that Kubernetes needs are always loaded. */
export const MODULES = { br_netfilter: 32_768, ip_vs: 188_416, nf_conntrack: 188_416, overlay: 163_840 } as const;

const STATES: Readonly<Record<string, string>> = { S: "S (sleeping)", T: "T (stopped)" };
const SELF: ProcessRow = { pid: 0, user: "root", state: "S", startedAt: 0, command: "bash" };

const lines = (...all: readonly string[]): Entry => ({ text: all.map((line) => `${line}\n`).join("") });
const kilobytes = (bytes: number, width: number): string => `${String(Math.floor(bytes / 1024)).padStart(width)} kB`;

export const bootId = (host: ShellHost, at = host.bootedAt): string => idOf("boot", host.name, at);

function status(host: ShellHost, row: ProcessRow): Entry {
  const { virtualBytes, residentBytes, threads } = usageOf(row);
  const { uid = 0, gid = 0 } = new Accounts(host.files).user(row.user) ?? {};
  const fields = {
    Name: programName(row).slice(0, 15),
    State: STATES[row.state[0]!]!,
    Tgid: row.pid,
    Pid: row.pid,
    PPid: row.pid === 1 ? 0 : 1,
    Uid: [uid, uid, uid, uid].join("\t"),
    Gid: [gid, gid, gid, gid].join("\t"),
    VmSize: kilobytes(virtualBytes, 8),
    VmRSS: kilobytes(residentBytes, 8),
    VmSwap: kilobytes(0, 8),
    Threads: threads,
  };
  return lines(...Object.entries(fields).map(([name, value]) => `${name}:\t${value}`));
}

/** Files outside the host's tree, such as Node's own, have no host path. */
function descriptors(host: ShellHost, row: ProcessRow): ProcEntries {
  const named = descriptorsOf(row).map(({ fd, target }) => {
    const shown = host.files.shown(target);
    return [fd, () => ({ link: shown !== target || !target.startsWith("/") ? shown : "/dev/null" })] as const;
  });
  return Object.fromEntries(named);
}

function ofProcess(host: ShellHost, row: ProcessRow): Entry {
  const words = row.command.split(" ");
  const variables = Object.entries(row.environment ?? {}).map(([name, value]) => `${name}=${value}\0`);
  const directory: ProcEntries = {
    cmdline: () => ({ text: `${words.join("\0")}\0` }),
    comm: () => lines(programName(row).slice(0, 15)),
    environ: () => ({ text: variables.join(""), secret: true }),
    exe: () => ({
      link: words[0]!.startsWith("/")
        ? posix.normalize(words[0]!)
        : `/usr/${row.ports === undefined ? "" : "local/"}bin/${programName(row)}`,
    }),
    fd: () => ({ directory: descriptors(host, row) }),
    limits: () => ({ text: limitsText() ?? "" }),
    mounts,
    oom_score_adj: () => ({ text: "0\n", kept: true }),
    status: () => status(host, row),
  };
  return { directory };
}

const mounts = (): Entry => lines(`${DISK.source} ${DISK.target} ${DISK.type} ${DISK.options} 0 0`);

function meminfo(host: ShellHost): Entry {
  const swap = usedSwaps(host.files).length * SWAP_BYTES;
  const amounts = {
    MemTotal: totalmem(),
    MemFree: freemem(),
    MemAvailable: freemem(),
    Buffers: 0,
    Cached: 0,
    SwapTotal: swap,
    SwapFree: swap,
  };
  return lines(...Object.entries(amounts).map(([name, bytes]) => `${`${name}:`.padEnd(16)}${kilobytes(bytes, 8)}`));
}

/** `a.b.c` as the file a/b/c */
function nested(entries: readonly (readonly [name: string, entry: () => Entry])[]): Entry {
  const directory: Record<string, () => Entry> = {};
  for (const [name, entry] of entries) {
    const [first = ""] = name.split(".");
    const below = entries.flatMap(([other, one]) =>
      other.startsWith(`${first}.`) ? [[other.slice(first.length + 1), one] as const] : [],
    );
    directory[first] = first === name ? entry : () => nested(below);
  }
  return { directory };
}

function settings(host: ShellHost): Entry {
  return nested([
    ...Object.entries(DEFAULT_SYSCTLS).map(
      ([name, value]) => [name, (): Entry => ({ text: `${value}\n`, kept: true })] as const,
    ),
    ["kernel.hostname", () => lines(host.hostname)],
    ["kernel.osrelease", () => lines(RELEASE)],
    ["kernel.random.boot_id", () => lines(asUuid(bootId(host)))],
    ["kernel.random.uuid", () => lines(randomUUID())],
  ]);
}

export function procOf(host: ShellHost, rows: readonly ProcessRow[]): Entry {
  const seconds = ((Date.now() - host.bootedAt) / 1000).toFixed(2);
  const directory: ProcEntries = {
    ...Object.fromEntries(rows.map((row) => [row.pid, () => ofProcess(host, row)])),
    cpuinfo: () =>
      lines(
        ...Array.from(
          { length: availableParallelism() },
          (_, at) => `processor\t: ${at}\nmodel name\t: ${cpus()[0]?.model ?? "unknown"}\n`,
        ),
      ),
    loadavg: () =>
      lines(
        [...loadavg().map((one) => one.toFixed(2)), `1/${rows.length}`, Math.max(...rows.map(({ pid }) => pid))].join(
          " ",
        ),
      ),
    meminfo: () => meminfo(host),
    modules: () =>
      lines(...Object.entries(MODULES).map(([name, size]) => `${name} ${size} 0 - Live 0x0000000000000000`)),
    mounts,
    self: () => ofProcess(host, SELF),
    swaps: () => ({ text: NO_SWAPS, kept: true }),
    sys: () => settings(host),
    uptime: () => lines(`${seconds} ${seconds}`),
    version: () => lines(BANNER),
  };
  return { directory };
}
