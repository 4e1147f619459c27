/**
 * The library of labs: what a lab is made of, the templates, and what a window may ask of the library. Pure, so that the
 * command line, the host and the window judge a shape alike.
 */

/** The etcd that a lab's hosts have installed. Labs from before there was a choice have 3.6. */
export type LabEtcd = "3.7" | "3.6";

/** Which way of telling etcd its flags a lab's hosts use. */
export type FlagStyle = "3.6" | "3.4";

/** How a lab's hosts run their control plane: units of systemd, or static pods of a kubelet as kubeadm sets them up. */
export type Flavour = "systemd" | "kubeadm";

/** What a new lab consists of. Its hosts are m1, m2, ... in this order: voters, learners, spare ones. */
export interface LabShape {
  /** members of the first cluster that vote */
  readonly voters: number;
  /** members that join as learners as soon as there is a leader */
  readonly learners: number;
  /** hosts on which etcd is still to be set up: no unit, no configuration */
  readonly spare: number;
  /** clients and peers speak TLS and show certificates of the lab's own authority */
  readonly tls: boolean;
  /** auth is on: user root, and a user with a sample role */
  readonly auth: boolean;
  readonly etcd: LabEtcd;
  /** 3.6: a configuration file; 3.4: flags on the unit's command line, under the names that 3.4 had */
  readonly flags: FlagStyle;
  readonly flavour: Flavour;
  /** kube-apiserver runs on every host with a member. Otherwise it is installed there, and not enabled: three of them take 200 MB */
  readonly kubernetes: boolean;
  /** of kubeadm's hosts, all of them spare: its packages are installed and nothing is set up, not a certificate */
  readonly empty?: true;
}

/** A shape with what follows from its other parts: kubeadm's hosts have an API server, and etcd with kubeadm's certificates. */
export function settledShape(shape: LabShape): LabShape {
  const { empty, ...rest } = shape;
  if (shape.flavour !== "kubeadm") return rest;
  return { ...rest, kubernetes: true, tls: true, ...(empty === true && shape.voters === 0 && { empty }) };
}

const HOSTS_MAX = 9;
export const LEARNERS_MAX = 2;

/** Why no lab can have this shape; "" when one can. */
export function shapeProblem(shape: LabShape): string {
  const counts = [shape.voters, shape.learners, shape.spare];
  if (counts.some((one) => !Number.isInteger(one) || one < 0)) return "hosts are counted in whole numbers";
  const hosts = shape.voters + shape.learners + shape.spare;
  if (hosts < 1 || hosts > HOSTS_MAX) return `a lab has 1 to ${HOSTS_MAX} hosts`;
  if (!["3.7", "3.6"].includes(shape.etcd)) return "a lab has etcd 3.7 or 3.6";
  if (shape.learners > LEARNERS_MAX) return `a lab has at most ${LEARNERS_MAX} learners`;
  if (shape.learners > 0 && shape.voters === 0) return "a learner needs members that vote";
  if (shape.learners > 1 && shape.flags === "3.4")
    return "with the flags of 3.4 a cluster has at most one learner (--max-learners came later)";
  if (shape.flavour === "kubeadm" && shape.flags === "3.4") return "kubeadm's manifest has the flags of 3.6";
  if (shape.auth && (shape.kubernetes || shape.flavour === "kubeadm"))
    return "kube-apiserver has no password for etcd: with auth there is no Kubernetes";
  if (shape.auth && shape.voters === 0) return "without members there is nobody to ask who somebody is";
  return "";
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
    | "empty-hosts";
  readonly shape: LabShape;
}

/** kubeadm does not install 3.7 yet. */
export const usualEtcd = (flavour: Flavour): LabEtcd => (flavour === "kubeadm" ? "3.6" : "3.7");

/** Three members in plaintext: what other shapes differ from. */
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
};

/** The first is what one gets who says nothing. */
export const LAB_TEMPLATES: readonly LabTemplate[] = [
  { id: "three", shape: PLAIN_SHAPE },
  { id: "single", shape: { ...PLAIN_SHAPE, voters: 1 } },
  { id: "five", shape: { ...PLAIN_SHAPE, voters: 5 } },
  { id: "learner", shape: { ...PLAIN_SHAPE, learners: 1 } },
  { id: "tls", shape: { ...PLAIN_SHAPE, tls: true } },
  { id: "auth", shape: { ...PLAIN_SHAPE, auth: true } },
  { id: "flags-3.4", shape: { ...PLAIN_SHAPE, flags: "3.4" } },
  { id: "from-nothing", shape: { ...PLAIN_SHAPE, voters: 0, spare: 3 } },
  { id: "kubernetes", shape: { ...PLAIN_SHAPE, tls: true, kubernetes: true } },
  { id: "kubeadm", shape: settledShape({ ...PLAIN_SHAPE, flavour: "kubeadm", etcd: usualEtcd("kubeadm") }) },
  {
    id: "empty-hosts",
    shape: settledShape({
      ...PLAIN_SHAPE,
      voters: 0,
      spare: 5,
      flavour: "kubeadm",
      etcd: usualEtcd("kubeadm"),
      empty: true,
    }),
  },
];

/** Users of a lab with auth. Known to all: these are labs on loopback, and what is practised is the use of them. */
export const LAB_USERS = { root: "quorum", app: "quorum" } as const;
/** what the user app may read and write */
export const APP_PREFIX = "/app/";

const LAB_NAME_CHARS_MAX = 60;

/** Why a lab cannot be called this; "" when it can. */
export function nameProblem(name: string): string {
  if (name.trim() === "") return "a lab needs a name";
  if (name !== name.trim()) return "a name neither begins nor ends with a blank";
  if (name.length > LAB_NAME_CHARS_MAX) return `a name has at most ${LAB_NAME_CHARS_MAX} characters`;
  return /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}/\\]/u.test(name) ? "a name has no slashes and no invisible characters" : "";
}

export interface LabSummary {
  /** stable as long as the lab exists; what commands name it by */
  readonly id: string;
  readonly name: string;
  readonly folder: string;
  /** absent of a lab that cannot be read */
  readonly shape: LabShape | null;
  /** why it cannot be read; "" otherwise */
  readonly problem: string;
  /** what its folder takes on the disk */
  readonly bytes: number;
  readonly createdAt: number;
  /** wall ms when it was last opened or closed; 0: never */
  readonly usedAt: number;
  /** elsewhere: another process has it open */
  readonly state: "stopped" | "running" | "elsewhere";
  /** the window that asks shows it */
  readonly shown: boolean;
  /** how many windows show it */
  readonly windows: number;
  /** it does not lie in the library's folder, which is all that is ever deleted from */
  readonly outside: boolean;
}

/** How the id of a tour's lab begins. */
export const TOUR_LAB = "tour~";

/** The lab of a drill or a tour, which ends with that and is in no library. */
export function isPassingLab(id: string): boolean {
  return /^(?:drill|tour)~/.test(id);
}

/** What becomes of the lab that a window leaves. */
export type LeftLab = "runs" | "stops";

/** Bytes of a saved lab's files; both are 0 until its manifest has been read. */
export interface ImportProgress {
  readonly done: number;
  readonly total: number;
}

export interface LabsCommands {
  "labs.list": { args: Record<string, never>; reply: { labs: readonly LabSummary[]; folder: string; saved: string } };
  "labs.create": { args: { name: string; shape: LabShape }; reply: { id: string } };
  /**
   * A copy of its folder as it is with all members ended. One that runs is refused ("lab-running") unless it may be stopped for the copy; then it
   * starts again.
   */
  "labs.clone": { args: { id: string; name: string; stopFirst: boolean }; reply: { id: string } };
  "labs.rename": { args: { id: string; name: string }; reply: null };
  /** `confirm` is the lab's name, typed by whoever means it. */
  "labs.delete": { args: { id: string; confirm: string }; reply: null };
  /** One file in the folder of saved labs. Of one that runs as with clone. */
  "labs.save": { args: { id: string; stopFirst: boolean }; reply: { path: string; bytes: number } };
  /** A lab from such a file, under a name of its own choice or, with "", the one that it was saved under. */
  "labs.import": { args: { path: string; name: string }; reply: { id: string; name: string } };
  /** Of this window's `labs.import`; null if none is running. */
  "labs.importProgress": { args: Record<string, never>; reply: ImportProgress | null };
  /** Makes this window's `labs.import` fail, and removes what it has unpacked. */
  "labs.cancelImport": { args: Record<string, never>; reply: null };
  /** This window shows that lab from now on; it is started where it does not run. A snapshot of it comes before the answer. */
  "labs.open": { args: { id: string; left: LeftLab }; reply: null };
  /** Starts a lab for a tour, in place of the last one. It is deleted when the last window goes from it to another, or with `labs.endTour`. */
  "labs.beginTour": { args: { shape: LabShape }; reply: { id: string } };
  "labs.endTour": { args: Record<string, never>; reply: null };
  "labs.stop": { args: { id: string }; reply: null };
}
