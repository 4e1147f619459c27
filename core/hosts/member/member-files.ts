/** Generates a new host's files for its member: etcd's configuration, its unit, and the login shell's exports. */
import type { Address } from "../../base/platform/address-book.ts";
import { type HostAddress } from "../addresses.ts";
import { type FlagStyle, LAB_USERS, LEARNERS_MAX } from "../../contract/labs/state.ts";
import { PKI } from "./lab-pki.ts";
import { type EtcdMinor, isSince37 } from "../../base/platform/etcd-versions.ts";

export const CONFIG_FILE = "/etc/etcd/etcd.conf.yml";
export const PROFILE_FILE = "/etc/profile.d/etcdctl.sh";

export interface MemberPlan {
  readonly own: HostAddress;
  /** the hosts listed in initial-cluster */
  readonly cluster: readonly HostAddress[];
  /** "existing" if it joins a running cluster */
  readonly state: "new" | "existing";
  readonly tls: boolean;
  readonly flags: FlagStyle;
  /** the version installed on its host */
  readonly etcd: EtcdMinor;
  /** the version of real etcd on its host, which replaces `etcd` */
  readonly real?: string | undefined;
  /** the Kubernetes release that its host begins with, such as "v1.36.7" */
  readonly kubernetes: string;
  /** the number of learners in the lab */
  readonly learners: number;
  /** the address of the API servers' load balancer; absent if the lab has none */
  readonly endpoint?: Address;
}

export function clientUrlOf(host: HostAddress, tls = false): string {
  return `http${tls ? "s" : ""}://${host.address}:${host.clientPort}`;
}

export function peerUrlOf(host: HostAddress, tls = false): string {
  return `http${tls ? "s" : ""}://${host.address}:${host.peerPort}`;
}

/** Settings under etcd's names, in the conventional order. */
function settingsOf({ own, cluster, state, tls }: MemberPlan): [string, string][] {
  return [
    ["name", own.host],
    ["data-dir", "/var/lib/etcd"],
    ["listen-client-urls", clientUrlOf(own, tls)],
    ["advertise-client-urls", clientUrlOf(own, tls)],
    ["listen-peer-urls", peerUrlOf(own, tls)],
    ["initial-advertise-peer-urls", peerUrlOf(own, tls)],
    ["initial-cluster", cluster.map((host) => `${host.host}=${peerUrlOf(host, tls)}`).join(",")],
    ["initial-cluster-token", "etcd-cluster-1"],
    ["initial-cluster-state", state],
  ];
}

const TLS_FILES = `client-transport-security:
  cert-file: ${PKI.serverCert}
  key-file: ${PKI.serverKey}
  trusted-ca-file: ${PKI.ca}
  client-cert-auth: true
peer-transport-security:
  cert-file: ${PKI.peerCert}
  key-file: ${PKI.peerKey}
  trusted-ca-file: ${PKI.ca}
  client-cert-auth: true
`;

const TLS_FLAGS: readonly [string, string][] = [
  ["cert-file", PKI.serverCert],
  ["key-file", PKI.serverKey],
  ["trusted-ca-file", PKI.ca],
  ["client-cert-auth", ""],
  ["peer-cert-file", PKI.peerCert],
  ["peer-key-file", PKI.peerKey],
  ["peer-trusted-ca-file", PKI.ca],
  ["peer-client-cert-auth", ""],
];

/** The config file; undefined if the flags are in the unit. */
export function etcdConfig(plan: MemberPlan): string | undefined {
  if (plan.flags === "3.4") return undefined;
  const lines = settingsOf(plan).map(([name, value]) => `${name}: ${value}\n`);
  // etcd allows only one learner by default.
  const learners = plan.learners > 1 ? `max-learners: ${LEARNERS_MAX}\n` : "";
  const v2 = plan.real === undefined ? "enable-v2: true\n" : "";
  return `# etcd on ${plan.own.host}. After a change: systemctl restart etcd\n${lines.join("")}${learners}${v2}${plan.tls ? TLS_FILES : ""}`;
}

/** Flags as in 3.4, where 3.6's --feature-gates=InitialCorruptCheck=true was an experimental flag. */
const OLD_FLAGS: readonly [string, string][] = [
  ["enable-v2=true", ""],
  ["logger", "zap"],
  ["experimental-initial-corrupt-check=true", ""],
];

/** Real etcd rejects flags that it has removed: --enable-v2 in 3.6, and the experimental ones in 3.7. */
const oldFlagsOf = ({ real }: MemberPlan): readonly [string, string][] =>
  real === undefined ? OLD_FLAGS : OLD_FLAGS.slice(1, isSince37(real) ? 2 : 3);

export function etcdUnit(plan: MemberPlan): string {
  const flags = [...settingsOf(plan), ...(plan.tls ? TLS_FLAGS : []), ...oldFlagsOf(plan)].map(([name, value]) =>
    `--${name} ${value}`.trimEnd(),
  );
  const command =
    plan.flags === "3.4"
      ? ["/usr/local/bin/etcd", ...flags].join(" \\\n  ")
      : `/usr/local/bin/etcd --config-file ${CONFIG_FILE}`;
  return `[Unit]
Description=etcd key-value store
Documentation=https://etcd.io/docs
After=network-online.target

[Service]
Type=notify
ExecStart=${command}
# Restart=always is usual in production. Here a killed member stays down until you start it, so you can inspect it.
Restart=no
LimitNOFILE=65536

[Install]
WantedBy=multi-user.target
`;
}

/**
 * The login shell's exports, so that a plain `etcdctl get` works; undefined if none are needed. Endpoints are not
 * exported: 127.0.0.1:2379 is etcdctl's default, and an exported value would conflict with the flag.
 */
export function profile(tls: boolean, auth: boolean): string | undefined {
  if (!tls && !auth) return undefined;
  const lines = [
    "# Read by every login shell. etcdctl rejects a flag that is also set here: run `unset ETCDCTL_CACERT` before using --cacert.",
    ...(tls
      ? [
          `export ETCDCTL_CACERT=${PKI.ca}`,
          `export ETCDCTL_CERT=${PKI.clientCert}`,
          `export ETCDCTL_KEY=${PKI.clientKey}`,
        ]
      : []),
    ...(auth ? [`export ETCDCTL_USER=root:${LAB_USERS.root}`] : []),
  ];
  return `${lines.join("\n")}\n`;
}
