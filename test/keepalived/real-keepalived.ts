/** Debian's keepalived on three hosts, which are network namespaces on a bridge of their own. */
import { spawn, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { createInterface } from "node:readline";

const ISOLATED = ["--net", "--mount", "--pid", "--fork", "--mount-proc", "--kill-child"];
const UNSHARE = process.getuid?.() === 0 ? ISOLATED : ["--map-root-user", ...ISOLATED];
const END = "end of output";

export const REAL_SUBNET = "10.0.1";
export const hasRealKeepalived =
  ["/usr/sbin/keepalived", "/usr/sbin/iptables"].every((path) => existsSync(path)) &&
  spawnSync("unshare", [...UNSHARE, "true"]).status === 0;

/** `on HOST COMMAND` runs a command with that host's network, its /etc/keepalived and its PID files. */
const SETUP = `
PATH=$PATH:/usr/sbin
mount -t tmpfs -o mode=755 tmpfs /run; mkdir /run/netns
ip link add bridge0 up type bridge mcast_snooping 0
for n in 1 2 3; do
  mkdir -p /run/m$n/{etc,run}; touch /run/m$n/log
  ip netns add m$n
  ip link add m$n up master bridge0 type veth peer name eth0 netns m$n
  ip -n m$n address add ${REAL_SUBNET}.$n/24 dev eth0
  ip -n m$n link set eth0 up
done
on() {
  ip netns exec $1 bash -c "mount --bind /run/$1/etc /etc/keepalived; mount --bind /run/$1/run /run; $2"
}
for n in 1 2 3; do until ip -n m$n link show eth0 | grep -q 'state UP'; do sleep 0.1; done; done
`;

export class RealKeepalived {
  private readonly shell = spawn("unshare", [...UNSHARE, "bash"], { stdio: ["pipe", "pipe", "inherit"] });
  private readonly lines = createInterface({ input: this.shell.stdout })[Symbol.asyncIterator]();

  static async start(): Promise<RealKeepalived> {
    const real = new RealKeepalived();
    await real.run(SETUP);
    return real;
  }

  /** Runs commands outside the hosts. @returns their output and error output */
  async run(script: string): Promise<string> {
    this.shell.stdin.write(`{\n${script}\n} 2>&1 < /dev/null; echo; echo ${END}\n`);
    const output: string[] = [];
    for (let next = await this.lines.next(); next.value !== END; next = await this.lines.next()) {
      if (next.done === true) throw new Error(`the namespaces have ended:\n${output.join("\n")}`);
      output.push(next.value);
    }
    return output.join("\n");
  }

  on(host: string, script: string, redirection = ""): Promise<string> {
    return this.run(`on ${host} "$(base64 -d <<< ${Buffer.from(script).toString("base64")})" ${redirection}`);
  }

  /** All processes end with the first process of their PID namespace. */
  close(): void {
    this.shell.kill("SIGKILL");
  }
}
