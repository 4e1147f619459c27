/** What the first page and its tours say; loaded with them. */
import type { SnapshotReport } from "../../core/contract/snapshots.ts";
import { count } from "../derive/format.ts";
import { plural } from "./wording.ts";

export const welcomeText = {
  title: "Welcome to Quorum Lab",
  intro: "A real cluster on your machine, to learn etcd on and to break. Where would you like to begin?",
  close: "Close the welcome page",
  comesBack:
    "Each gets a new lab and leaves yours alone. Closed, this page comes back with Welcome, at the lower left.",
  offers: {
    leader: {
      title: "See a cluster lose its leader",
      about: "Kill it, and watch the others vote in slow motion.",
      takes: "1 minute, nothing to type",
    },
    keys: {
      title: "Type your first keys",
      about: "Write, read and delete with etcdctl, and see where it goes.",
      takes: "2 minutes, four lines",
    },
    restore: {
      title: "Practise a restore",
      about: "A namespace is gone. Bring it back from last night's backup.",
      takes: "8 minutes, a drill with hints",
    },
    kubernetes: {
      title: "Start a Kubernetes control plane",
      about: "Follow kubectl down to the keys that it writes.",
      takes: "2 minutes, a lab to keep",
    },
    snapshot: {
      title: "Look into a snapshot of mine",
      about: "Check a backup, and browse its keys and objects.",
      takes: "It stays on this machine",
    },
  },
  blocked: {
    away: "The lab does not answer. These work again when it is back.",
    alone:
      "This window shows a recording or a single lab, and cannot start another. Start Quorum Lab without a file for these.",
    drill: "A drill is open. Close this page to return to it; these work again when you have left the drill.",
  },
  preparing: "Its lab is being made.",
  starting: "Waiting for the members to start.",
  failed: (why: string) => `That did not work: ${why}`,
  stepOf: (step: number, steps: number) => `Step ${step} of ${steps}:`,
  next: "Next",
  finish: "Finish",
  back: "Back to my lab",
  leave: "Leave the tour",
  again: "Start over",
  typeIt: "Type it for me",
  enter: (host: string) => `Enter runs it in the terminal of ${host}. F6 goes from pane to pane.`,
  noQuorum: "The cluster has no majority now. Start its members and heal its faults, or start over.",
  notServing: (host: string) =>
    `${host} does not serve now, so a line typed there may fail. Start it or heal its faults, or start over.`,
  labGoes: "Try anything: this lab is the tour's own, and is deleted when you leave.",
  labStays: "This lab stays when you leave the tour.",
} as const;

export const leaderText = {
  leads: (leader = "One of them") => ({
    title: "Three members, one leader",
    says: `Each circle is a process with its own copy of the data. ${leader} leads: it puts all writes in order, and sends heartbeats to say that it lives.`,
  }),
  kill: (host: string, slowdown: number) => ({
    title: "Kill the leader",
    says: `The cross beside ${host} is a real kill -9, and so is this button. So that you can follow, the cluster now runs ${slowdown} times slower: that is the one fault shown on top.`,
  }),
  killIt: (host: string) => `Kill ${host}`,
  vote: (leader: string | undefined, term: number) => ({
    title: "The others vote",
    says: `Without heartbeats the arc around each member runs down. When one runs out, that member asks for votes. Writes wait meanwhile.${leader === undefined ? "" : ` ${leader} has won, and leads term ${term}: each term has its own colour.`}`,
    waiting: "Waiting for a new leader.",
  }),
  why: {
    title: "Ask why",
    says: "This is the election as the members told it: what brought it about, and what followed. Every event in Timeline opens like this.",
  },
  write: (host: string) => ({
    title: "Two of three are enough",
    says: `The sentence on top always says what the cluster can do. A write needs a majority, the quorum, so it works without ${host}.`,
  }),
  writeIt: "Write a key",
  behind: (host: string) => ({
    title: "Bring the old leader back",
    says: `Each row is a member's log. Your write is at the end of two of them; ${host} has missed it, and the election too.`,
  }),
  startIt: (host: string) => `Start ${host}`,
  back: (host: string) => ({
    title: "Nothing was lost",
    says: `${host} has been sent what it missed, and its log is like the leader's again. And if two of three fail? Try it in Cluster before you go.`,
  }),
} as const;

export const keysText = {
  put: { title: "Write a key", says: "etcd keeps values under keys. This terminal is a shell on the host m1. Type:" },
  get: {
    title: "Read it on another host",
    says: "Both writes went through m1, and any member can tell you the result. This is now the terminal of m2:",
  },
  change: {
    title: "Change it",
    says: "OK means that a majority has it on disk, and here it is. Write it again, and watch its revision go up:",
  },
  history: {
    title: "See its past, and delete it",
    says: "The old value is still there: etcd keeps every revision until it is compacted. A delete is one more:",
  },
  log: {
    title: "It is all in the log",
    says: "Each put and delete is an entry, in the same order on all members. The read needed none. Select an entry to see its way through the cluster.",
  },
} as const;

export const kubernetesTourText = {
  plane: {
    title: "A control plane starts",
    says: "The host m1 is set up as kubeadm does it: a kubelet starts etcd and an API server from /etc/kubernetes/manifests. All that Kubernetes knows lies in etcd, below /registry.",
    waiting: "Waiting for the API server.",
  },
  create: {
    title: "Create a Deployment",
    says: "Its Pods are stored and scheduled as at work, but no image is pulled and no container runs. Type:",
  },
  scale: {
    title: "An object is a key",
    says: "This is your Deployment, read straight from etcd. Its resourceVersion is the key's revision. Now change it:",
  },
  follow: {
    title: "Follow the command",
    says: "kubectl changed one key. Controllers that watch it wrote all the rest: the ReplicaSet, the new Pods and their status.",
  },
  yours: {
    title: "The lab is yours",
    says: "This menu leads back to your other lab, and here again. For a control plane of three hosts choose New lab there, with the template kubeadm.",
  },
} as const;

export const snapshotText = {
  choose: (share: number | null) => ({
    title: "Choose the file",
    says: "Take what etcdctl snapshot save wrote, or a copy of member/snap/db. Your file is only read: the tour works on a copy, which is deleted with its lab.",
    waiting: share === null ? "" : share < 1 ? `Copying: ${Math.floor(share * 100)}%.` : "Checking it.",
  }),
  chooseIt: "Choose a file...",
  damaged: (name: string) => `${name} is damaged, or no snapshot. The inspector says what is wrong with it.`,
  sound: (report: SnapshotReport | null) => ({
    title: "See whether it is sound",
    says:
      report === null
        ? "It is being read."
        : `It is sound, and holds ${plural(report.keys, "key")} at revision ${count(report.revision)}. The inspector has its hash, and the members of the cluster that it came from.`,
  }),
  restore: {
    title: "Restore it",
    says: "The line in the terminal unpacks it into a new folder and starts m1 on that, as a cluster of its own.",
  },
  look: {
    title: "Look around",
    says: "Select a key for its value and history, or ask etcdctl. Kubernetes shows objects below /registry as YAML. Leases run again, so their keys go in time; if the cluster had users, sign in as one.",
  },
} as const;
