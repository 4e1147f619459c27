/** Finds out what a lab can do, with commands in the hosts' terminals. It uses nothing that the lab has observed. */
import type { AppWindow } from "./app-window.ts";
import { typed } from "./terminal.ts";

const PROBES = {
  /** 0 if the member serves a linearizable read */
  read: "curl -sf --max-time $wait $url/readyz/linearizable_read >/dev/null; echo $?",
  /** the member's own view of its role */
  metrics: "curl -s --max-time $wait $url/metrics | grep -E '^etcd_server_(is|has)_leader '",
  status:
    "etcdctl $tls --command-timeout=${wait}s --dial-timeout=${wait}s endpoint status -w fields | grep -E 'ClusterID|RaftTerm|Errors'",
  /** 0 if this host's API server can use etcd */
  apiserver: "[ -d $pki ] && curl -skf --max-time $wait https://127.0.0.1:6443/readyz/etcd >/dev/null; echo $?",
  /** 0 on a node of a kubeadm cluster. The hosts of other labs have a kubeconfig too. */
  node: "[ -d /var/lib/kubelet ]; echo $?",
  /** "none" on a host without root's kubeconfig */
  kubectl:
    "if [ -f ~/.kube/config ]; then kubectl get --raw '/api/v1/namespaces?limit=1' --request-timeout=${wait}s >/dev/null; echo $?; else echo none; fi",
  /** the pods that run on this host */
  pods: "crictl pods | grep ' Ready ' | grep -v ' kube-system ' | wc -l",
  /** the state and the name of each process */
  processes: 'ps -eo stat,args | awk \'{ sub(".*/", "", $2); print substr($1, 1, 1) ":" $2 }\'',
  /** the host's own address, and then its secondary addresses */
  addresses: "hostname -I",
  /** the number of expired certificates */
  expired:
    "for c in $(find /etc/kubernetes/pki /etc/etcd -name '*.crt'); do openssl x509 -checkend 0 -noout -in $c; done | grep -c 'will expire'",
};

export type Probe = keyof typeof PROBES;
type Probed = Readonly<Record<Probe, string>>;
/** By host. A host that is off has no shell, and so no entry. */
export type Findings = ReadonlyMap<string, Probed>;

/** A member with TLS accepts its own peer certificate from a client. kubeadm's metrics port needs no certificate. */
const SETUP = [
  `flag() { ps -eo args | grep -oE -- "--$1=[^ ]+" | head -1 | cut -d= -f2; }`,
  "url=127.0.0.1:2379 tls= pki=/etc/kubernetes/pki/etcd cert=$(flag peer-cert-file) key=$(flag peer-key-file)",
  '[ -n "$cert" ] && url="-k --cert $cert --key $key https://$url"',
  '[ -n "$cert" ] && tls="--endpoints=https://127.0.0.1:2379 --insecure-skip-tls-verify --cert=$cert --key=$key"',
  "[ -d $pki ] && url=127.0.0.1:2381",
].join("; ");

/** The probes run side by side, because several of them wait for a timeout if the lab is broken. */
const scriptOf = (seconds: number, wanted: ReadonlySet<Probe>): string =>
  `( wait=${seconds}; ${SETUP}; ${Object.entries(PROBES)
    .filter(([name]) => wanted.has(name as Probe))
    .map(([name, script]) => `echo "<"${name}"=" $({ ${script}; } 2>/dev/null) ">" &`)
    .join(" ")} wait )`;

/** @param seconds how long a request may take */
export async function probe(window: AppWindow, seconds: number, wanted: ReadonlySet<Probe>): Promise<Findings> {
  const all = await Promise.all(
    window.state.members.map(async ({ host }) => {
      const output = await typed(window, host, scriptOf(seconds, wanted));
      const pairs = [...(output ?? "").matchAll(/<(\w+)= ([^>]*)>/g)].map(([, name, value]) => [name, value!.trim()]);
      return output === undefined ? [] : [[host, Object.fromEntries(pairs) as Probed] as const];
    }),
  );
  return new Map(all.flat());
}
