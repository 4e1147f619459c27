/**
 * Hosts made of Linux namespaces. Each has its own /etc, /var, processes and network interface, on a bridge in an outer namespace
 * that has no other interface. All their processes exit with the outer one, which exits when this process does.
 */
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { build } from "esbuild";
import { WORKSTATION } from "./markdown-steps.ts";
import { INTERACTIVE_BASH, OpenShell, type Pasted } from "./open-shell.ts";

/** Otherwise a user namespace makes this user root, and there is no other user. */
export const isRoot = process.getuid?.() === 0;
const UNSHARE = [
  ...(isRoot ? [] : ["--map-root-user"]),
  "--net",
  "--mount",
  "--pid",
  "--fork",
  "--kill-child",
  "--mount-proc",
];
const SYSTEM_PATH = "/usr/sbin:/usr/bin:/sbin:/bin";
export const HOME = "/var/root";
/** Fewer garbage collections, as in tools/test.mjs. */
const GO = { GOMAXPROCS: "2", GOGC: "300" };

const PROBE =
  "type nsenter setpriv setsid pgrep openssl curl && ip link add br0 type bridge && ip link add type veth && ip address add fd00::1/64 dev br0";
export const hasNamespaces =
  process.platform === "linux" &&
  spawnSync("unshare", [...UNSHARE, "bash", "-c", PROBE], { env: { PATH: SYSTEM_PATH } }).status === 0;
export const needsNamespaces = "needs Linux namespaces with IPv6, util-linux and ip";

export interface TestHost {
  readonly name: string;
  /** with prefix lengths */
  readonly addresses: readonly string[];
  /** directories that are mount points */
  readonly mounts: readonly string[];
}

/**
 * A host is known only once its mounts are in place, so no command can reach this computer's /etc or /var. The
 * workstation shares the outer processes, because it could not enter the other hosts from a namespace of its own.
 */
const SCRIPTS = {
  "boot-host": `set -e
name=$1; shift
mount --bind "$ROOT/hosts/$name/etc" /etc
mount --bind "$ROOT/hosts/$name/var" /var
for directory; do mkdir -p "$directory"; mount --bind "$directory" "$directory"; done
hostname "\${name//:/-}"
touch "$ROOT/hosts/$name/booted"
while true; do sleep infinity & wait; done`,
  "on-host": `pid=$(cat "$ROOT/hosts/$1/pid") || exit 255
shift
exec nsenter --target "$pid" --mount --net --uts --pid="/proc/$pid/ns/pid_for_children" --wd=/ "$@"`,
  ssh: `[[ $# = 3 && $1 = -n && $2 = root@* ]] || exit 2
on-host "\${2#root@}" bash -c "$3" < /dev/null`,
  scp: `[[ $# = 2 && $2 =~ ^root@(\\[(.*)\\]|([^:]*)):(/.*)$ ]] || exit 2
on-host "\${BASH_REMATCH[2]}\${BASH_REMATCH[3]}" tee "\${BASH_REMATCH[4]}" < "$1" > /dev/null`,
  // Node starts too slowly for the many questions of a preflight. As in systemd, a unit that does not exist is inactive.
  systemctl: `unit=\${!#}; state=inactive
[ -s "/var/run/$unit.pid" ] && [ -d "/proc/$(< "/var/run/$unit.pid")" ] && state=active
case $1 in
  cat) [ -e "/etc/systemd/system/$unit.service" ] && echo "# /etc/systemd/system/$unit.service" && cat "/etc/systemd/system/$unit.service" ;;
  show) echo "ActiveState=$state" ;;
  is-active) [ $state = active ] ;;
  is-enabled) [ -e "/var/run/enabled/$unit" ] ;;
  enable) mkdir -p /var/run/enabled && touch "/var/run/enabled/$unit" ;;
  disable) rm -f "/var/run/enabled/$unit" ;;
  reset-failed) ;;
  *) exec node "$ROOT/stand-ins.cjs" systemctl "$@" ;;
esac`,
  // For etcd's container only. Its ID is the process ID, and it does not get the caller's variables.
  crictl: `case $1 in
  ps) pgrep -x etcd ;;
  exec) [ -n "$2" ] && [ -d "/proc/$2" ] && shift 2 && exec env -i "PATH=$PATH" "$@" ;;
  *) exit 2 ;;
esac`,
  kubelet: `exec node "$ROOT/stand-ins.cjs" kubelet`,
};

export class TestHosts {
  private readonly root = mkdtempSync(join(tmpdir(), "test-hosts-"));
  private readonly env = { PATH: `${this.root}/bin:${this.root}/etcd:${SYSTEM_PATH}`, HOME, ...GO };
  private readonly shells = new Map<string, OpenShell>();
  private outer: ChildProcess | undefined;

  constructor(private readonly hosts: readonly TestHost[]) {
    chmodSync(this.root, 0o755);
    for (const directory of ["bin", "etcd"]) mkdirSync(join(this.root, directory));
    for (const { name } of hosts) {
      for (const directory of [HOME, "/var/run", "/var/log", "/etc/systemd/system"])
        mkdirSync(this.path(name, directory), { recursive: true });
      this.write(name, "/etc/passwd", `root:x:0:0::${HOME}:/bin/bash\netcd:x:900:900::/:/bin/false\n`);
      this.write(name, "/etc/group", "root:x:0:\netcd:x:900:\n");
      this.write(name, "/etc/hosts", "127.0.0.1 localhost\n");
      // Debian's awk is a link into this directory.
      if (existsSync("/etc/alternatives/awk"))
        cpSync("/etc/alternatives/awk", this.path(name, "/etc/alternatives/awk"), { verbatimSymlinks: true });
    }
  }

  /** Where this process finds a file under a host's /etc or /var. */
  path(host: string, path: string): string {
    return join(this.root, "hosts", host, path);
  }

  write(host: string, path: string, content: string | Buffer): void {
    mkdirSync(dirname(this.path(host, path)), { recursive: true });
    writeFileSync(this.path(host, path), content);
  }

  read(host: string, path: string): string {
    return readFileSync(this.path(host, path), "utf8");
  }

  /** @param etcd the directory of a release @param programs paths, by their name on the hosts */
  async start(etcd: string, programs: Readonly<Record<string, string>>): Promise<void> {
    const { root } = this;
    const entryPoints = [join(import.meta.dirname, "stand-ins.ts")];
    await build({ entryPoints, bundle: true, platform: "node", outfile: join(root, "stand-ins.cjs") });
    for (const [name, script] of Object.entries(SCRIPTS))
      writeFileSync(join(root, "bin", name), `#!/bin/bash\nROOT='${root}'\n${script}\n`, { mode: 0o755 });
    for (const [name, path] of Object.entries({ ...programs, node: process.execPath }))
      symlinkSync(path, join(root, "bin", name));
    const boot = this.hosts.flatMap(({ name, addresses, mounts }, index) => [
      `unshare --net --mount --uts ${name === WORKSTATION ? "" : "--pid --fork --mount-proc"} boot-host ${name} ${mounts.join(" ")} &`,
      `until [ -e '${this.path(name, "booted")}' ]; do kill -0 $!; sleep 0.02; done`,
      `echo $! > '${this.path(name, "pid")}'`,
      `ip link add host${index} master bridge0 up type veth peer name eth0 netns $!`,
      ...addresses.map(
        (address) => `on-host ${name} ip address add ${address} dev eth0 ${address.includes(":") ? "nodad" : ""}`,
      ),
      `on-host ${name} ip link set lo up`,
      `on-host ${name} ip link set eth0 up`,
      // kubeadm needs one.
      `on-host ${name} ip route add default dev eth0`,
    ]);
    // The mount lets the service user run etcd, which may be in a private home directory.
    const script = [
      "set -e",
      `mount --bind '${etcd}' '${root}/etcd'`,
      "ip link add bridge0 up type bridge",
      ...boot,
      "echo",
      "cat",
      "exit",
    ];
    const outer = spawn("unshare", [...UNSHARE, "bash", "-c", script.join("\n")], {
      env: this.env,
      stdio: ["pipe", "pipe", "inherit"],
    });
    this.outer = outer;
    await new Promise((resolve, reject) => {
      outer.stdout.once("data", resolve);
      outer.once("exit", (code) => reject(new Error(`The test hosts exited with ${code}`)));
    });
  }

  /** Types the text into the host's interactive bash, which stays open. */
  async paste(host: string, text: string): Promise<Pasted> {
    if (!this.shells.has(host)) {
      this.shells.set(host, this.newShell(host));
      await this.shells.get(host)!.paste("PS1= PS2=; cd");
    }
    return this.shells.get(host)!.paste(text);
  }

  /** The next paste on that host is into a new shell. */
  logOut(host: string): void {
    this.shells.get(host)?.close();
    this.shells.delete(host);
  }

  private newShell(host: string): OpenShell {
    const pid = this.outer!.pid!;
    const enter = [
      ...(isRoot ? [] : ["--user", "--preserve-credentials"]),
      `--target=${pid}`,
      "--net",
      "--mount",
      `--pid=/proc/${pid}/ns/pid_for_children`,
    ];
    return new OpenShell(spawn("nsenter", [...enter, "on-host", host, ...INTERACTIVE_BASH], { env: this.env }));
  }

  /** @returns the standard output @throws unless the status is 0 */
  async run(host: string, text: string): Promise<string> {
    const { status, stdout, stderr } = await this.paste(host, text);
    if (status !== 0)
      throw new Error(`Status ${status} on ${host}:\n${text.slice(-1500)}\n${stdout}${stderr}\n${this.logs(host)}`);
    return stdout;
  }

  private logs(host: string): string {
    const directory = this.path(host, "/var/log");
    return readdirSync(directory)
      .map((name) => `${name}: ...${readFileSync(join(directory, name), "utf8").slice(-1500)}`)
      .join("\n");
  }

  async close(): Promise<void> {
    for (const shell of this.shells.values()) shell.close();
    if (this.outer?.exitCode === null) {
      this.outer.stdin!.end();
      await once(this.outer, "exit");
    }
    rmSync(this.root, { recursive: true, force: true });
  }
}
