/**
 * Hosts made of Linux namespaces. Each has its own /etc, /var and network interface, on a bridge in an outer namespace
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
import { runUntilExit } from "../../peers/harness/run.ts";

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

const PROBE =
  "type nsenter setpriv setsid && ip link add br0 type bridge && ip link add type veth && ip address add fd00::1/64 dev br0";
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

export interface Pasted {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** A host is known only once its mounts are in place, so no command can reach this computer's /etc or /var. */
const SCRIPTS = {
  "boot-host": `set -e
name=$1; shift
mount --bind "$ROOT/hosts/$name/etc" /etc
mount --bind "$ROOT/hosts/$name/var" /var
for directory; do mkdir -p "$directory"; mount --bind "$directory" "$directory"; done
echo $$ > "$ROOT/hosts/$name/pid"
exec sleep infinity`,
  "on-host": `pid=$(cat "$ROOT/hosts/$1/pid") || exit 255
shift
exec nsenter --target "$pid" --mount --net --wd=/ "$@"`,
  scp: `[[ $# = 2 && $2 =~ ^root@(\\[(.*)\\]|([^:]*)):(/.*)$ ]] || exit 2
on-host "\${BASH_REMATCH[2]}\${BASH_REMATCH[3]}" tee "\${BASH_REMATCH[4]}" < "$1" > /dev/null`,
  systemctl: `exec node "$ROOT/stand-ins.cjs" systemctl "$@"`,
  crictl: `exec node "$ROOT/stand-ins.cjs" crictl "$@"`,
  kubelet: `exec node "$ROOT/stand-ins.cjs" kubelet`,
};

export class TestHosts {
  private readonly root = mkdtempSync(join(tmpdir(), "test-hosts-"));
  private readonly env = { PATH: `${this.root}/bin:${this.root}/etcd:${SYSTEM_PATH}`, HOME, GOMAXPROCS: "2" };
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
      `unshare --net --mount boot-host ${name} ${mounts.join(" ")} &`,
      `until [ -s '${this.path(name, "pid")}' ]; do kill -0 $!; sleep 0.02; done`,
      `ip link add host${index} master bridge0 up type veth peer name eth0 netns $!`,
      ...addresses.map(
        (address) => `on-host ${name} ip address add ${address} dev eth0 ${address.includes(":") ? "nodad" : ""}`,
      ),
      `on-host ${name} ip link set lo up`,
      `on-host ${name} ip link set eth0 up`,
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

  /** Types the text into an interactive bash, with its history expansion, and asks that shell for the status. */
  async paste(host: string, text: string): Promise<Pasted> {
    const pid = this.outer!.pid!;
    const enter = [
      ...(isRoot ? [] : ["--user", "--preserve-credentials"]),
      `--target=${pid}`,
      "--net",
      "--mount",
      `--pid=/proc/${pid}/ns/pid_for_children`,
    ];
    const shell = ["on-host", host, "setsid", "--wait", "bash", "--norc", "--noediting", "-i"];
    const input = `cd\n${text}\necho "status $?"\n`;
    const env = { ...this.env, PS1: "", PS2: "", LANG: "C.UTF-8" };
    const { stdout, stderr } = await runUntilExit("nsenter", [...enter, ...shell], { env, input });
    const end = /status (\d+)\n$/.exec(stdout);
    if (end === null) throw new Error(`The shell on ${host} did not survive:\n${text}\n${stdout}${stderr}`);
    return { status: Number(end[1]), stdout: stdout.slice(0, end.index), stderr };
  }

  /** @returns the standard output @throws unless the status is 0 */
  async run(host: string, text: string): Promise<string> {
    const { status, stdout, stderr } = await this.paste(host, text);
    if (status !== 0) throw new Error(`Status ${status} on ${host}:\n${text}\n${stdout}${stderr}\n${this.logs(host)}`);
    return stdout;
  }

  private logs(host: string): string {
    const directory = this.path(host, "/var/log");
    return readdirSync(directory)
      .map((name) => `${name}: ...${readFileSync(join(directory, name), "utf8").slice(-1500)}`)
      .join("\n");
  }

  async close(): Promise<void> {
    if (this.outer?.exitCode === null) {
      this.outer.stdin!.end();
      await once(this.outer, "exit");
    }
    rmSync(this.root, { recursive: true, force: true });
  }
}
