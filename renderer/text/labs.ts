/** Strings of the lab library and its dialogs. Part of `text`. */
import { plural } from "../../core/base/text/numbers.ts";
import type { FlagStyle, Flavour, LabShape, LabSummary, LabTemplate } from "../../core/contract/labs/state.ts";

const holdsBackup = (name: string): string =>
  `${name} holds a full copy of the data in a backup, including its Secrets.`;

export const labsText = {
  title: "Labs",
  menu: (name: string) => `Lab ${name}: switch, create or save`,
  all: "All labs...",
  create: "New lab...",
  importOne: "Open a saved lab...",
  switchTo: (name: string) => `Switch to ${name}`,
  list: "Labs in the library",
  loading: "Loading the library...",
  failed: "Could not read the library.",
  again: "Try again",
  where: (directory: string) => `Library: ${directory}`,
  columns: { name: "name", shape: "contents", size: "size", used: "last used", state: "state" },
  shapeOf: ({ voters, learners, workers = 0, virtualIp, spare, empty, zones = [] }: LabShape) =>
    [
      ...(voters > 0 ? [plural(voters, "member")] : []),
      ...(learners > 0 ? [plural(learners, "learner")] : []),
      ...(workers > 0 ? [plural(workers, "worker")] : []),
      ...(spare > 0 ? [plural(spare, empty === true ? "empty host" : "spare host")] : []),
      ...(virtualIp ? ["a virtual IP"] : []),
    ].join(", ") + (zones.length > 0 ? ` in ${plural(new Set(zones.filter((zone) => zone !== "")).size, "zone")}` : ""),
  zones: {
    title: "Zones (optional): hosts with the same zone name can fail together, like a data center",
    of: (host: string) => `Zone of ${host}`,
    none: "no zone",
  },
  tls: "TLS",
  auth: "auth",
  oldEtcd: "etcd 3.6",
  oldFlags: "3.4 flags",
  kubernetes: "Kubernetes",
  kubeadm: "kubeadm",
  backupCopy: {
    badge: "backup data",
    about: holdsBackup,
    recording:
      "This lab holds a full copy of the data in a backup. A recording can show its keys, values and object names, and other users of this computer may be able to read the file.",
  },
  unreadable: "unreadable",
  stateOf: (lab: LabSummary) =>
    lab.shown
      ? "this window"
      : lab.state === "running"
        ? lab.windows > 0
          ? "other window"
          : "running"
        : lab.state === "elsewhere"
          ? "other process"
          : "stopped",
  never: "never",
  ago: (span: string) => `${span} ago`,
  inUse: "now",
  open: "Open",
  openDots: "Open...",
  clone: "Clone...",
  rename: "Rename...",
  save: "Save...",
  cloneOf: (name: string) => `Clone lab ${name}...`,
  renameOf: (name: string) => `Rename lab ${name}...`,
  saveOf: (name: string) => `Save lab ${name} to a file...`,
  stop: "Stop",
  remove: "Delete...",
  back: "Back",
  blocked: {
    choose: "Select a lab in the list",
    shown: "Already open in this window",
    seen: "Open in a window: switch that window to another lab first",
    elsewhere: "Open in another process",
    outside: "Labs outside the library cannot be deleted here",
    unreadable: "Its lab.json cannot be read",
    notRunning: "Not running",
  },
  name: "Name",
  template: "Template",
  templates: {
    three: ["Three members", "The usual size: tolerates one failure"],
    single: ["One member", "No replication, no fault tolerance"],
    five: ["Five members", "Tolerates two failures; quorum is three"],
    learner: ["Three and a learner", "The fourth replicates but does not vote"],
    tls: ["Three with TLS", "mTLS for clients and peers"],
    auth: ["Three with auth", "Users root and app (limited to /app/)"],
    "flags-3.4": ["3.4-style flags", "Flags in the unit file, no config file"],
    "from-nothing": ["Three spare hosts", "No etcd yet: you build the cluster"],
    "empty-hosts": ["Five hosts for kubeadm", "You run kubeadm init and join"],
    "kubeadm-vip": ["Highly available Kubernetes", "kubeadm, two workers, a virtual IP"],
    "kubeadm-workers": ["Kubernetes with two workers", "kubeadm, with one load balancer"],
    kubeadm: ["kubeadm control plane", "Three nodes, without workers"],
    kubernetes: ["API servers as systemd units", "One process also plays the controllers"],
    "three-zones": ["Three zones", "kubeadm: one host in each zone"],
    "two-data-centers": ["Two data centers", "kubeadm: 2 hosts in dc1, 1 in dc2"],
    tiebreaker: ["Data centers and tiebreaker", "kubeadm: 2 + 2 hosts, 1 at a third site"],
  } satisfies Record<LabTemplate["id"], readonly [string, string]>,
  members: "Members",
  learners: "Learners",
  workers: "Workers",
  spare: "Spare hosts",
  withTls: "mTLS for clients and peers, with certificates from the lab's CA in /etc/etcd/pki",
  withAuth: "Auth: users root and app, password quorum",
  withKubernetes: "Kubernetes: kube-apiserver on every member host, and /root/.kube/config",
  flavour: "Control plane",
  flavourOf: { systemd: "systemd units", kubeadm: "kubeadm" } satisfies Record<Flavour, string>,
  etcd: "etcd",
  kubernetesVersion: "Kubernetes version",
  real: {
    use: "Real etcd: run your own etcd, etcdctl and etcdutl",
    directory: "Directory",
    hosts: "On hosts",
    allHosts: "all",
    next: "Release to upgrade to (optional)",
    hint: "Step mode and link, disk and clock faults need the built-in etcd.",
    notAbsolute: "enter the full path of the directory that contains etcd",
    badHosts: "enter hosts such as m1, m2",
    badge: (version: string) => `real etcd ${version}`,
  },
  flags: "Flags",
  flagsOf: { "3.6": "Config file", "3.4": "3.4 style" } satisfies Record<FlagStyle, string>,
  profile: "Shells on the hosts export the variables that etcdctl needs. Run env to see them.",
  createGo: "Create",
  creating: "Creating the lab...",
  cloneTitle: (name: string) => `Clone ${name}`,
  cloneHint:
    "Copies all hosts with their files, data, certificates, history and faults. The clone gets new addresses and keeps the cluster ID and member IDs.",
  cloneGo: "Clone",
  cloning: "Copying the lab's files...",
  copyWarnings: ({ name, shape, state }: LabSummary, copy: "clone" | "file") => [
    ...(shape?.rehearsal === true ? [`${holdsBackup(name)} So will the ${copy}: protect it like the backup.`] : []),
    ...(state === "running"
      ? [
          `${name} is running. Its members are stopped for a consistent copy and then restarted, so clients will see downtime.`,
        ]
      : []),
  ],
  renameTitle: (name: string) => `Rename ${name}`,
  renameHint: "The lab directory and the hosts keep their names.",
  renameGo: "Rename",
  saveTitle: (name: string) => `Save ${name} to a file`,
  saveHint: (directory: string) =>
    `Writes one file to ${directory}, with a manifest and checksums. It has the lab's faults and history. The history hides the secrets that a recording hides, but the hosts' files have the lab's data, private keys and passwords. Share the file only with people you trust.`,
  saveGo: "Save",
  saving: "Writing the file...",
  saved: (path: string) => `Saved as ${path}.`,
  importTitle: "Open a saved lab",
  savedLabs: (directory: string) => (directory === "" ? "Saved labs" : `Saved labs in ${directory}`),
  noSavedLabs: "None yet.",
  choose: "Choose a file...",
  orDrop: "or drop it on this window",
  importPath: "Or a path on the computer that runs Quorum Lab",
  importName: "Name (optional)",
  importHint:
    "The lab is added to your library. When you start it, its hosts run the services and scheduled scripts that were saved with it.",
  importGo: "Open",
  importing: "Extracting and verifying...",
  withShare: (doing: string, share: number) => `${doing.replace(/\.+$/, "")}: ${Math.floor(share * 100)}%`,
  uploadCanceled: "the upload was canceled",
  uploadingShare: (share: number) => `Uploading: ${Math.floor(share * 100)}%`,
  cancel: "Cancel",
  deleteTitle: (name: string) => `Delete ${name}`,
  deleteHint: (directory: string) =>
    `This permanently deletes ${directory} and everything in it: data, snapshots, certificates and history.`,
  deleteConfirm: (name: string) => `Type ${name} to confirm`,
  deleteGo: "Delete permanently",
  deleting: "Deleting the lab...",
  deleted: (name: string) => `Deleted ${name}.`,
  stopped: (name: string) => `Stopped ${name}. Its data is kept.`,
  openTitle: (name: string) => `Switch to ${name}`,
  openHint: (running: boolean) =>
    running
      ? "This lab is already running. This window will switch to it."
      : "This lab will start, and this window will switch to it.",
  leaves: (name: string) => `What to do with ${name}`,
  left: { runs: "Keep running", stops: "Stop it" },
  leftHint: {
    runs: "Its members keep their addresses and keep serving until you quit Quorum Lab. You can switch back at any time.",
    stops:
      "Its members shut down gracefully, as with systemctl stop, and its data is kept. It keeps running if another window shows it.",
  },
  leftOthers: (n: number) => (n === 0 ? "" : `${plural(n, "other lab")} will keep running.`),
  openGo: "Switch",
  opening: "Starting the lab...",
} as const;
