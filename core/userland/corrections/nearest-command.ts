/** Suggests an alternative for an unknown command: an equivalent tool, or the correct spelling. */
import { builtins } from "../shell/builtins/index.ts";
import { distance } from "./host-rules.ts";

/** Programs that users know from other systems, and their equivalents here. */
const SAME_WORK: Readonly<Record<string, string>> = {
  netcat: "nc",
  ncat: "nc",
  telnet: "curl, or nc -vz HOST PORT",
  nmap: "nc -vz HOST PORT",
  ifconfig: "ip addr",
  route: "ip route",
  arp: "ip addr",
  traceroute: "ping",
  tracepath: "ping",
  mtr: "ping",
  podman: "crictl",
  nerdctl: "crictl",
  initctl: "systemctl",
  chkconfig: "systemctl enable",
  "update-rc.d": "systemctl enable",
  rsyslogd: "journalctl",
  iostat: "fio, or the fsync durations in etcd's /metrics",
  ioping: "fio",
  iotop: "top",
  vmstat: "top",
  mpstat: "top",
  pidstat: "top",
  pstree: "ps",
  lscpu: "nproc",
  blkid: "lsblk",
  last: "journalctl --list-boots",
  tcpdump: "ss -tnp, or the Raft messages in the UI",
  benchmark: "etcdctl check perf",
  "etcd-defrag": "etcdctl defrag --cluster",
  htop: "top",
  btop: "top",
  atop: "top",
  pico: "nano",
  emacs: "nano",
  nvim: "vi",
  sftp: "scp",
  ftp: "scp",
  pigz: "gzip",
  ntpdate: "chronyc makestep",
  ntpq: "chronyc sources",
  at: "systemd-run --on-active=SPAN",
  "firewall-cmd": "iptables",
};

/** Short names need a closer match, because almost every one resembles another. */
function isMeant(name: string, known: string, mistakes: number): boolean {
  return name.length < 3 ? known === `${name[1]}${name[0]}` : mistakes <= (name.length > 4 ? 2 : 1);
}

/** @param programs the names of all available commands @returns undefined if none is similar */
export function nearestTo(name: string, programs: readonly string[]): string | undefined {
  const same = SAME_WORK[name];
  if (same !== undefined) return `${name} is not available in the lab; the closest alternative is ${same}`;
  const [best] = [...programs, ...builtins.keys()]
    .map((known) => ({ known, mistakes: distance(name, known) }))
    .filter(({ known, mistakes }) => isMeant(name, known, mistakes))
    .sort((a, b) => a.mistakes - b.mistakes);
  return best === undefined ? undefined : `did you mean ${best.known}?`;
}
