/** Strings of the picture of the control plane. They load with the picture. */
import { plural } from "../../core/base/text/numbers.ts";
import { COMPONENT_LABELS } from "../../core/contract/control-plane/components.ts";
import type { LeaseView, TrafficMark } from "../../core/contract/control-plane/state.ts";
import type { Endpoint } from "../../core/contract/control-plane/endpoint.ts";

const names = { ...COMPONENT_LABELS, keepalived: "keepalived", etcd: "etcd", client: "clients" } as const;
const outcomes = { refused: "refused", failed: "no answer" } as const;
const NAME_MAX = 20;

const program = ({ host, name }: Endpoint): string => (name === "client" ? names.client : `${names[name]} on ${host}`);
/** Generated names differ at the end. */
const shortened = (name: string): string => (name.length > NAME_MAX ? `${name.slice(0, 10)}…${name.slice(-7)}` : name);

function connection({ to, watches, kind }: { to: Endpoint; watches: number; kind: string }): string {
  if (kind === "embedded") return `Runs inside the process of the ${program(to)}.`;
  const other = to.name === "etcd" ? program(to) : `the ${program(to)}`;
  if (kind === "cut") return `Cannot reach ${other}.`;
  if (kind === "failing") return `Can reach ${other}, but its requests fail.`;
  return `Connected to ${other}${watches > 0 ? `, with ${plural(watches, "watch", "watches")}` : ""}.`;
}

export const pictureText = {
  names,
  program,
  /** The visible words stay together, for people who operate the UI by voice. */
  box: ({ host, name }: Endpoint, states: readonly string[]) =>
    (name === "client" ? "" : `${host}: `) + [names[name], ...states].filter((words) => words !== "").join(", "),
  programs: "Components of the control plane. The arrow keys move between them.",
  connections: (links: readonly Parameters<typeof connection>[0][]) => links.map(connection).join("\n"),
  states: {
    clients: "kubectl",
    running: "running",
    leader: "leader",
    standby: "standby",
    starting: "starting",
    stopped: "stopped",
    failed: "failed",
    paused: "paused",
    isolated: "isolated",
    staleCaches: "stale caches",
    noEtcd: "waiting for etcd",
    noLease: "no Lease",
    unused: "not started",
  },
  virtualIp: (address: string, host: string, owners: readonly string[]) =>
    `${host} has the virtual IP ${address}.${owners.length > 1 ? " Another host has the same address." : ""}`,
  contested: (address: string) => `⚠ ${address}`,
  off: "off",
  restarted: "restarted",
  restartedInFull: "restarted by the kubelet",
  waiting: (n: number) => `${plural(n, "request")} waiting`,
  peers: (peers: readonly { readonly host: string; readonly kind: string }[]) =>
    peers
      .filter(({ kind }) => kind === "cut")
      .map(({ host }) => `The link to etcd on ${host} is cut.`)
      .join("\n"),
  lease: "Lease",
  leases: "Leases",
  heldBy: "held by",
  lastHeldBy: "last held by",
  released: "released",
  expired: "expired",
  seconds: (n: number) => `${n} s`,
  leaseHint: ({ namespace, name, holder, durationMs }: LeaseView) =>
    `Lease ${namespace}/${name}${holder === "" ? "" : `, held by ${holder}`}. It expires ${durationMs / 1000} s after its last renewal.`,
  outcomes,
  mark: ({ verb, resource, name, outcome }: TrafficMark) =>
    `${verb} ${resource} ${shortened(name)}`.trim() + (outcome === "done" ? "" : `: ${outcomes[outcome]}`),
  markInFull: ({ verb, resource, name, path, outcome }: TrafficMark) =>
    `Request ${`${verb} ${resource} ${name}`.trim()}, from ${path.map(program).join(" to ")}${outcome === "done" ? "" : `: ${outcomes[outcome]}`}`,
  latest: "Latest requests",
  held: (n: number) => `${n} held`,
  woke: "woke",
  legend: {
    request: "request",
    event: "watch event",
    renewal: "Lease renewal",
    cut: "cut",
    failing: "requests fail",
    leader: "leader",
    embedded: "same process",
    click: "Click a component for its actions",
    notRecorded: "This recording has no connections, Leases or requests.",
  },
} as const;
