/** swapon, swapoff, sysctl and modprobe. A host has no kernel of its own: what is set is written down, for kubeadm and the kubelet to find. */
import { dirname } from "node:path";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "../../../ground/platform/rights/fs.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { SWAPS, SYSCTLS } from "../kernel-files.ts";
import type { Commands, ShellCommand } from "./command.ts";

const HEAD = "Filename\tType\tSize\tUsed\tPriority\n";
/** As a host has them on which nobody has set anything. */
const USUAL: Readonly<Record<string, string>> = {
  "net.bridge.bridge-nf-call-ip6tables": "1",
  "net.bridge.bridge-nf-call-iptables": "1",
  "net.ipv4.ip_forward": "1",
  "net.ipv4.ip_nonlocal_bind": "0",
  "vm.swappiness": "60",
};

const linesOf = (io: ProgramIo, path: string): string[] =>
  existsSync(io.path(path))
    ? readFileSync(io.path(path), "utf8")
        .split("\n")
        .filter((line) => /^\s*[^#;\s]/.test(line))
    : [];

function put(io: ProgramIo, path: string, text: string): void {
  mkdirSync(dirname(io.path(path)), { recursive: true });
  writeFileSync(io.path(path), text);
}

const swap =
  (on: boolean): ShellCommand =>
  async (io) => {
    const used = linesOf(io, SWAPS)
      .slice(1)
      .map((line) => line.split("\t")[0]!);
    const listed = linesOf(io, "/etc/fstab")
      .map((line) => line.trim().split(/\s+/))
      .flatMap(([name, , type]) => (type === "swap" ? [name!] : []));
    const all = io.argv.includes("-a") || io.argv.includes("--all");
    const named = all ? (on ? listed : used) : io.argv.filter((word) => !word.startsWith("-"));
    if (on && !all && named.length === 0)
      io.stdout.write(used.length === 0 ? "" : `NAME      TYPE SIZE USED PRIO\n${used.map((name) => `${name} file   2G   0B   -2\n`).join("")}`);
    else {
      const now = on ? new Set([...used, ...named]) : used.filter((name) => !named.includes(name));
      put(io, SWAPS, HEAD + [...now].map((name) => `${name}\tfile\t2097148\t0\t-2\n`).join(""));
    }
    return 0;
  };

const sysctl: ShellCommand = async (io) => {
  const has = (...flags: string[]): boolean => flags.some((one) => io.argv.includes(one));
  const words = io.argv.filter((word) => !word.startsWith("-"));
  const folder = "/etc/sysctl.d";
  const system = (): string[] =>
    (existsSync(io.path(folder)) ? readdirSync(io.path(folder)) : [])
      .filter((name) => name.endsWith(".conf"))
      .sort()
      .map((name) => `${folder}/${name}`);
  const files = has("--system") ? [...system(), "/etc/sysctl.conf"] : has("-p", "--load") ? [words[0] ?? "/etc/sysctl.conf"] : undefined;
  let code = 0;
  for (const line of files?.flatMap((file) => linesOf(io, file)) ?? (has("-a", "--all") ? Object.keys(USUAL) : words)) {
    const [name = "", value] = line.split("=").map((one) => one.trim());
    const path = `${SYSCTLS}/${name.replaceAll(".", "/")}`;
    if (value !== undefined) put(io, path, `${value}\n`);
    const now = linesOf(io, path)[0] ?? USUAL[name];
    if (now === undefined) io.stderr.write(`sysctl: cannot stat ${path}: No such file or directory\n`);
    else if (!has("-q")) io.stdout.write(has("-n") ? `${now}\n` : `${name} = ${now}\n`);
    code ||= Number(now === undefined);
  }
  return code;
};

/** What Kubernetes needs is built in. */
const modprobe: ShellCommand = async (io) => {
  const unknown = io.argv.find((word) => !/^(-.*|overlay|br_netfilter|nf_conntrack|ip_vs\w*)$/.test(word));
  if (unknown !== undefined) io.stderr.write(`modprobe: FATAL: Module ${unknown} not found in directory /lib/modules\n`);
  return Number(unknown !== undefined);
};

export const commands: Commands = { swapon: swap(true), swapoff: swap(false), sysctl, modprobe };
