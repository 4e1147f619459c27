/** What the Compose file and the Kubernetes manifests have in common: images, paths, commands and variables. */
import { stringify } from "yaml";
import type { ExportPlan } from "./plan.ts";

/** An export's files by their relative paths, and what the user runs next. */
export interface ExportFiles {
  readonly files: Readonly<Record<string, string>>;
  /** files that hold a private key */
  readonly secrets: Readonly<Record<string, string>>;
  readonly start: readonly string[];
}

/** Where a member runs. */
export interface Placement {
  readonly name: string;
  /** the Compose service or the pod */
  readonly container: string;
  readonly hostname: string;
}

/** The etcd image has no shell. The programs of this one are statically linked, so they also run in the etcd image. */
export const TOOLS_IMAGE = "busybox:1.37.0-musl";
const TOOLS = ["sh", "cat", "date", "mkdir", "mv", "rm", "sha256sum", "sleep", "sync"];
export const COPY_TOOLS = ["/bin/cp", "-f", ...TOOLS.map((name) => `/bin/${name}`), "/tools/"];
export const MEMBER_SCRIPT = ["/tools/sh", "/scripts/member.sh"];
export const PEER_NAME = "etcd-member";

export const etcdImage = ({ release }: ExportPlan): string => `gcr.io/etcd-development/etcd:v${release}`;

export const urlOf = ({ tls }: ExportPlan, hostname: string, port: number): string =>
  `${tls ? "https" : "http"}://${hostname}:${port}`;

/** The flags that all members share. The script adds those that name the member. */
export function etcdFlags(plan: ExportPlan): string[] {
  const tls = (prefix: string): string[] => [
    `--${prefix}cert-file=/tls/member.crt`,
    `--${prefix}key-file=/tls/member.key`,
    `--${prefix}trusted-ca-file=/tls/ca.crt`,
    `--${prefix}client-cert-auth=true`,
  ];
  return [
    `--listen-client-urls=${urlOf(plan, "0.0.0.0", 2379)}`,
    `--listen-peer-urls=${urlOf(plan, "0.0.0.0", 2380)}`,
    ...(plan.tls ? [...tls(""), ...tls("peer-"), `--peer-cert-allowed-cn=${PEER_NAME}`] : []),
    ...plan.flags,
  ];
}

/** Lets `etcdctl` run in a container without flags. ETCDCTL_ENDPOINTS would make it reject --endpoints. */
export function environmentOf({ tls }: ExportPlan): Record<string, string> {
  return {
    PATH: "/usr/local/bin:/tools",
    ...(tls && { ETCDCTL_CACERT: "/tls/ca.crt", ETCDCTL_CERT: "/tls/root.crt", ETCDCTL_KEY: "/tls/root.key" }),
  };
}

/** Kubernetes reads YAML 1.1, in which names such as `no` and `on` must be quoted. */
export const yamlOf = (...documents: readonly object[]): string =>
  documents.map((one) => stringify(one, { version: "1.1", lineWidth: 0, aliasDuplicateObjects: false })).join("---\n");
