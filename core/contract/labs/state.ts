/**
 * The lab library: a lab's shape, the templates and the list of labs. Pure, so that the CLI, the backend and the UI
 * validate a shape in the same way.
 */
import * as v from "valibot";
import { finite, listUpTo } from "../../base/schema/fields.ts";
import { absentOrTrue } from "../../base/schema/recorded.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { hostName, pathText } from "../fields.ts";
import { type HostZones, zonesProblem } from "../zones/state.ts";

/** The etcd version installed on a lab's hosts. Version 1 of lab.json implies 3.6. */
const LAB_ETCDS = ["3.7", "3.6"] as const;
export type LabEtcd = (typeof LAB_ETCDS)[number];

/** The Kubernetes versions that a lab's hosts can begin with, default first. */
export const LAB_KUBERNETES = ["1.36", "1.32"] as const;
export type LabKubernetes = (typeof LAB_KUBERNETES)[number];
/** The version of a stored lab, a drill or a lesson that names none. */
export const UNNAMED_KUBERNETES: LabKubernetes = "1.32";

/** How a lab's hosts configure etcd. */
export type FlagStyle = LabShape["flags"];

/** How the hosts run the control plane: as systemd units, or as static pods set up by kubeadm. */
export type Flavour = LabShape["flavour"];

export const HOSTS_MAX = 9;

/** The configuration of a new lab. Its hosts are m1, m2, ... in this order: voters, learners, workers, spare hosts. */
export const labShape = v.object({
  /** voting members of the initial cluster */
  voters: finite,
  /** members that join as learners as soon as there is a leader */
  learners: finite,
  /**
   * kubeadm only: worker nodes; absent if there are none. The control-plane nodes are then tainted. Without
   * `virtualIp`, the first worker also runs a load balancer for the API servers.
   */
  workers: v.exactOptional(finite),
  /** kubeadm only: every control-plane node runs a load balancer and keepalived, and clients use a virtual IP */
  virtualIp: absentOrTrue,
  /** hosts on which etcd is not set up yet: no unit, no configuration. They have the lab's keys, unless `empty` is set */
  spare: finite,
  /** clients and peers use mTLS, with certificates from the lab's own CA */
  tls: v.boolean(),
  /** auth is enabled, with the user root and a user with a sample role */
  auth: v.boolean(),
  etcd: v.picklist(LAB_ETCDS),
  /** 3.6: a configuration file; 3.4: flags on the unit's command line, with their 3.4 names */
  flags: v.picklist(["3.6", "3.4"]),
  flavour: v.picklist(["systemd", "kubeadm"]),
  /**
   * kube-apiserver runs on every host with a member. Otherwise it is installed but not enabled, because three of them
   * use 200 MB.
   */
  kubernetes: v.boolean(),
  /** the version that the hosts begin with; an upgrade does not change it */
  kubernetesVersion: v.picklist(LAB_KUBERNETES),
  /** absent if no host is in a zone */
  zones: v.exactOptional(listUpTo(v.string(), HOSTS_MAX)),
  /** kubeadm only, with all hosts spare: the packages are installed, but nothing is set up, not even certificates */
  empty: absentOrTrue,
  /**
   * The lab holds a copy of a user's backup. Nothing in it writes to etcd by itself, and it is private. Only the
   * backend sets this.
   */
  rehearsal: absentOrTrue,
});
export type LabShape = Infer<typeof labShape>;

/** Applies the implied settings: kubeadm hosts always have an API server, and etcd with TLS. */
export function normalizeShape(shape: LabShape): LabShape {
  const { empty, virtualIp, zones, workers = 0, ...others } = shape;
  const rest = {
    ...others,
    ...(workers !== 0 && { workers }),
    ...(zones?.some((zone) => zone !== "") === true && { zones }),
  };
  if (shape.flavour !== "kubeadm") return rest;
  const optional = shape.voters === 0 ? empty && { empty } : virtualIp && { virtualIp };
  return { ...rest, kubernetes: true, tls: true, ...optional };
}

export const LEARNERS_MAX = 2;

export const countHosts = ({ voters, learners, workers = 0, spare }: LabShape): number =>
  voters + learners + workers + spare;

/** Why the shape is invalid; "" if it is valid. */
export function shapeProblem(shape: LabShape): string {
  const { workers = 0 } = shape;
  const counts = [shape.voters, shape.learners, workers, shape.spare];
  if (counts.some((one) => !Number.isInteger(one) || one < 0)) return "host counts must be non-negative integers";
  const hosts = countHosts(shape);
  if (hosts < 1 || hosts > HOSTS_MAX) return `a lab must have 1 to ${HOSTS_MAX} hosts`;
  if (!LAB_ETCDS.includes(shape.etcd)) return "the etcd version must be 3.7 or 3.6";
  if (!LAB_KUBERNETES.includes(shape.kubernetesVersion))
    return `the Kubernetes version must be ${LAB_KUBERNETES.join(" or ")}`;
  if (shape.learners > LEARNERS_MAX) return `a lab can have at most ${LEARNERS_MAX} learners`;
  if (shape.learners > 0 && shape.voters === 0) return "a learner requires at least one voting member";
  if (shape.learners > 1 && shape.flags === "3.4")
    return "3.4 flags allow at most one learner (etcd 3.4 has no --max-learners)";
  if (shape.flavour === "kubeadm" && shape.flags === "3.4") return "kubeadm's manifest requires 3.6 flags";
  if (workers > 0 && (shape.flavour !== "kubeadm" || shape.voters === 0))
    return "a worker requires a kubeadm control plane";
  if (shape.auth && (shape.kubernetes || shape.flavour === "kubeadm"))
    return "auth cannot be combined with Kubernetes: kube-apiserver cannot use an etcd password";
  if (shape.auth && shape.voters === 0) return "auth requires at least one voting member";
  return shape.zones === undefined ? "" : zonesProblem(shape.zones, hosts);
}

export interface LabTemplate {
  readonly id:
    | "single"
    | "three"
    | "five"
    | "learner"
    | "tls"
    | "auth"
    | "flags-3.4"
    | "from-nothing"
    | "kubernetes"
    | "kubeadm"
    | "kubeadm-workers"
    | "kubeadm-vip"
    | "empty-hosts"
    | "three-zones"
    | "two-data-centers"
    | "tiebreaker";
  readonly shape: LabShape;
}

/** kubeadm installs etcd 3.7 only from Kubernetes 1.37 on. */
export const defaultEtcd = (flavour: Flavour): LabEtcd => (flavour === "kubeadm" ? "3.6" : "3.7");

/** Three members without TLS: the base of all other shapes. */
export const PLAIN_SHAPE: LabShape = {
  voters: 3,
  learners: 0,
  spare: 0,
  tls: false,
  auth: false,
  etcd: "3.7",
  flags: "3.6",
  flavour: "systemd",
  kubernetes: false,
  kubernetesVersion: LAB_KUBERNETES[0],
};

const KUBEADM_SHAPE = normalizeShape({ ...PLAIN_SHAPE, flavour: "kubeadm", etcd: defaultEtcd("kubeadm") });

/** A control-plane host in each of these zones. */
const kubeadmIn = (...zones: HostZones): LabShape => ({ ...KUBEADM_SHAPE, voters: zones.length, zones });

/** Three control-plane nodes, a load balancer and two workers. */
export const WORKERS_SHAPE: LabShape = { ...KUBEADM_SHAPE, workers: 2 };

/** The same hosts without a single point of failure. */
export const VIP_SHAPE: LabShape = { ...WORKERS_SHAPE, virtualIp: true };

/** The first is the default. */
export const LAB_TEMPLATES: readonly LabTemplate[] = [
  { id: "three", shape: PLAIN_SHAPE },
  { id: "single", shape: { ...PLAIN_SHAPE, voters: 1 } },
  { id: "five", shape: { ...PLAIN_SHAPE, voters: 5 } },
  { id: "learner", shape: { ...PLAIN_SHAPE, learners: 1 } },
  { id: "tls", shape: { ...PLAIN_SHAPE, tls: true } },
  { id: "auth", shape: { ...PLAIN_SHAPE, auth: true } },
  { id: "flags-3.4", shape: { ...PLAIN_SHAPE, flags: "3.4" } },
  { id: "from-nothing", shape: { ...PLAIN_SHAPE, voters: 0, spare: 3 } },
  { id: "kubeadm-vip", shape: VIP_SHAPE },
  { id: "kubeadm-workers", shape: WORKERS_SHAPE },
  { id: "kubeadm", shape: KUBEADM_SHAPE },
  { id: "kubernetes", shape: { ...PLAIN_SHAPE, tls: true, kubernetes: true } },
  { id: "empty-hosts", shape: { ...KUBEADM_SHAPE, voters: 0, spare: 5, empty: true } },
  { id: "three-zones", shape: kubeadmIn("zone-a", "zone-b", "zone-c") },
  { id: "two-data-centers", shape: kubeadmIn("dc1", "dc1", "dc2") },
  { id: "tiebreaker", shape: kubeadmIn("dc1", "dc1", "dc2", "dc2", "site3") },
];

/** Users and passwords of a lab with auth. They are not secret: labs listen on loopback and are for practice. */
export const LAB_USERS = { root: "quorum", app: "quorum" } as const;
/** The prefix that the user app may read and write. */
export const APP_PREFIX = "/app/";

export const LAB_NAME_CHARS_MAX = 60;

/** Why the lab name is invalid; "" if it is valid. */
export function nameProblem(name: string): string {
  if (name.trim() === "") return "a lab needs a name";
  if (name !== name.trim()) return "a name must not begin or end with whitespace";
  if (name.length > LAB_NAME_CHARS_MAX) return `a name can have at most ${LAB_NAME_CHARS_MAX} characters`;
  return /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}/\\]/u.test(name) ? "a name must not contain slashes or invisible characters" : "";
}

/** A file in the directory of the saved labs. */
export interface SavedLab {
  readonly name: string;
  readonly path: string;
  readonly bytes: number;
  /** wall ms */
  readonly savedAt: number;
}

/** A browser may have added a number to the name of a download. */
export const isSavedLabName = (name: string): boolean => /\.qlab$|\.quorum-lab\b.*\.gz$/i.test(name);

/** POST the file here with the UI's token. The response has the `path` for `labs.import`. */
export const SAVED_LAB_UPLOAD_PATH = "/saved-labs";

/** A path on the user's computer, not on a lab's host. */
const computerPath = v.pipe(pathText, v.regex(/^(\/|[A-Za-z]:[\\/])/, "an absolute path"));

/** A directory with the user's own etcd, etcdctl and etcdutl. It is not part of a shape, which a saved lab carries. */
export const realEtcdChoice = v.object({
  directory: computerPath,
  /** the hosts that run it, unless an earlier choice names them; none: those that no choice names */
  hosts: listUpTo(hostName, HOSTS_MAX),
});
export type RealEtcdChoice = Infer<typeof realEtcdChoice>;

export interface RealEtcdRelease extends RealEtcdChoice {
  /** "3.6.17" */
  readonly version: string;
}

export interface LabSummary {
  /** identifies the lab in commands; never changes */
  readonly id: string;
  readonly name: string;
  readonly folder: string;
  /** null if the lab cannot be read */
  readonly shape: LabShape | null;
  /** absent if all hosts run the built-in etcd */
  readonly realEtcd?: readonly RealEtcdRelease[];
  /** why the lab cannot be read; otherwise "" */
  readonly problem: string;
  /** disk usage of its directory */
  readonly bytes: number;
  readonly createdAt: number;
  /** wall ms when it was last opened or closed; 0: never */
  readonly usedAt: number;
  /** elsewhere: another process has it open */
  readonly state: "stopped" | "running" | "elsewhere";
  /** the requesting window shows it */
  readonly shown: boolean;
  /** how many windows show it */
  readonly windows: number;
  /** the lab is outside the library directory, so it cannot be deleted from here */
  readonly outside: boolean;
}

/** Prefix of the ID of a lesson's lab. */
export const LESSON_LAB = "lesson~";

/** Whether this is the lab of a drill or a lesson, which is in no library and is deleted afterwards. */
export function isTemporaryLab(id: string): boolean {
  return /^(?:drill|lesson)~/.test(id);
}

/** What happens to a window's previous lab when it switches to another. */
export const PREVIOUS_LAB_ACTIONS = ["runs", "stops"] as const;
export type PreviousLabAction = (typeof PREVIOUS_LAB_ACTIONS)[number];

/** The bytes that an operation on a lab's files has handled; both are 0 until their total is known. */
export interface LabProgress {
  readonly done: number;
  readonly total: number;
}
