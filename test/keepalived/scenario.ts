/** The configurations and faults that a seed stands for, each as commands for a lab and for real hosts. */
import { type Random, seededRandom } from "../../core/base/platform/random.ts";

export const HOSTS = ["m1", "m2", "m3"];
const FAULTS = 7;

interface Settings {
  readonly priority: number;
  readonly state: string;
  readonly preempts: boolean;
  readonly routerId: number;
  readonly password: string;
  /** undefined: no script is tracked */
  readonly weight: number | undefined;
  readonly rise: number;
  readonly fall: number;
  readonly isUnicast: boolean;
}

export interface Step {
  readonly title: string;
  readonly host: string;
  /** for both sides, before the other commands; SUBNET stands for the first three parts of the addresses */
  readonly both?: string;
  readonly lab?: string;
  /** before or after this step */
  readonly passwordsDiffer?: boolean;
  /** `start` starts keepalived on the real host, and `outside` runs on the bridge */
  readonly real?: { readonly host?: string; readonly outside?: string; readonly start?: true };
}

const pick = <T>(random: Random, all: readonly T[]): T => all[random.below(all.length)]!;

function configure(host: string, settings: Settings): string {
  const { priority, state, preempts, routerId, password, weight, rise, fall, isUnicast } = settings;
  const peers = HOSTS.filter((other) => other !== host).map((other) => `SUBNET.${other.slice(1)}`);
  return `cd /etc/keepalived
printf '#!/bin/sh\\ntest ! -e /etc/keepalived/unhealthy\\n' > check; printf '#!/bin/sh\\necho "$*" >> /etc/keepalived/notified\\n' > notify
chmod 755 check notify
cat > keepalived.conf <<END
global_defs {
  script_user root
  enable_script_security
}
vrrp_script check {
  script /etc/keepalived/check
  timeout 20
  weight ${weight ?? 0}
  rise ${rise}
  fall ${fall}
}
vrrp_instance VI_1 {
  state ${state}
  interface eth0
  virtual_router_id ${routerId}
  priority ${priority}
  ${preempts ? "" : "nopreempt"}
  authentication {
    auth_type PASS
    auth_pass ${password}
  }
  ${isUnicast ? `unicast_peer {\n${peers.join("\n")}\n}` : ""}
  virtual_ipaddress { SUBNET.100 }
  ${weight === undefined ? "" : "track_script { check }"}
  notify /etc/keepalived/notify
}
END`;
}

/** Either process would react if it saw the other process die. */
const KILL = "pids=$(cat /run/keepalived.pid /run/vrrp.pid); kill -STOP $pids; kill -KILL $pids";
const STOP = "pid=$(cat /run/keepalived.pid); kill $pid; while kill -0 $pid 2> /dev/null; do sleep 0.05; done";
const VRRP_RULE = "-p vrrp -j DROP";

class Hosts {
  readonly settings = new Map<string, Settings>();
  readonly running = new Set<string>();
  readonly off = new Set<string>();
  readonly unhealthy = new Set<string>();
  readonly blocked = new Map<string, string>();
  isolated: string | undefined;

  constructor(private readonly random: Random) {
    // Far apart, also with the weights, so that the backups' timers differ by more than a busy computer's delays.
    const priorities = [200, 130, 60];
    const shared = { preempts: random.below(3) > 0, isUnicast: random.below(3) === 0, routerId: 51, password: "42" };
    const weight = pick(random, [undefined, 0, 0, -35, -105, 35]);
    for (const host of HOSTS) {
      const [priority] = priorities.splice(random.below(priorities.length), 1) as [number];
      const state = random.below(4) === 0 ? "MASTER" : "BACKUP";
      const counts = { rise: 1 + random.below(2), fall: 1 + random.below(2) };
      this.settings.set(host, { ...shared, ...counts, priority, state, weight });
    }
  }

  get passwordsDiffer(): boolean {
    return new Set([...this.settings.values()].map(({ password }) => password)).size > 1;
  }

  start(host: string): Step {
    this.running.add(host);
    const both = configure(host, this.settings.get(host)!);
    return {
      title: "start",
      host,
      both,
      lab: "apt-get install keepalived; systemctl start keepalived",
      real: { start: true },
    };
  }

  /** Each returns undefined if the host is not in the right state. */
  readonly faults: readonly ((host: string) => Step | undefined)[] = [
    (host) => {
      if (!this.running.delete(host)) return this.off.has(host) ? undefined : this.start(host);
      return this.random.below(3) > 0
        ? { title: "stop", host, lab: "systemctl stop keepalived", real: { host: STOP } }
        : { title: "kill", host, lab: "killall -9 keepalived", real: { host: KILL } };
    },
    (host) => {
      if (this.off.has(host) || this.settings.get(host)!.weight === undefined) return undefined;
      if (this.unhealthy.delete(host)) return { title: "script passes", host, both: "rm /etc/keepalived/unhealthy" };
      this.unhealthy.add(host);
      return { title: "script fails", host, both: "touch /etc/keepalived/unhealthy" };
    },
    (host) => {
      if (this.off.delete(host)) {
        this.running.add(host);
        return { title: "power on", host, lab: `fault undo off:${host}`, real: { start: true } };
      }
      if (!this.running.delete(host)) return undefined;
      this.off.add(host);
      this.blocked.delete(host);
      const real = `${KILL}; ip address del SUBNET.100/32 dev eth0; iptables -F`;
      return { title: "power loss", host, lab: `fault power-off ${host}`, real: { host: real } };
    },
    (host) => {
      if (this.isolated !== undefined) {
        const [cut, others] = [this.isolated, HOSTS.filter((other) => other !== this.isolated)];
        this.isolated = undefined;
        const lab = others.map((other) => `fault undo 'cut:${cut}>${other}'; fault undo 'cut:${other}>${cut}'`);
        return {
          title: "reconnect",
          host: cut,
          lab: lab.join("; "),
          real: { outside: `ip link set ${cut} master bridge0` },
        };
      }
      this.isolated = host;
      return {
        title: "isolate",
        host,
        lab: `fault isolate ${host}`,
        real: { outside: `ip link set ${host} nomaster` },
      };
    },
    (host) => {
      if (this.off.has(host)) return undefined;
      const blocked = this.blocked.get(host);
      if (this.blocked.delete(host)) return { title: "unblock", host, both: `iptables -D ${blocked!} ${VRRP_RULE}` };
      const chain = pick(this.random, ["INPUT", "OUTPUT"]);
      this.blocked.set(host, chain);
      return { title: `block ${chain}`, host, both: `iptables -A ${chain} ${VRRP_RULE}` };
    },
    (host) => this.change(host, "router ID", ({ routerId }) => ({ routerId: routerId === 51 ? 52 : 51 })),
    (host) => this.change(host, "password", ({ password }) => ({ password: password === "42" ? "other" : "42" })),
  ];

  private change(host: string, what: string, changed: (settings: Settings) => Partial<Settings>): Step | undefined {
    if (!this.running.has(host)) return undefined;
    const before = this.settings.get(host)!;
    this.settings.set(host, { ...before, ...changed(before) });
    return {
      title: `restart with another ${what}`,
      host,
      both: configure(host, this.settings.get(host)!),
      // The real program takes a second to stop.
      lab: "systemctl stop keepalived; sleep 1; systemctl start keepalived",
      real: { host: STOP, start: true },
    };
  }
}

export function stepsOf(seed: number): Step[] {
  const random = seededRandom(seed);
  const hosts = new Hosts(random);
  const steps = HOSTS.map((host) => hosts.start(host));
  while (steps.length < HOSTS.length + FAULTS) {
    const differed = hosts.passwordsDiffer;
    // Often the same host again, so that faults are also undone.
    const step = pick(random, hosts.faults)(random.below(3) === 0 ? steps.at(-1)!.host : pick(random, HOSTS));
    if (step !== undefined) steps.push({ ...step, passwordsDiffer: differed || hosts.passwordsDiffer });
  }
  return steps;
}
