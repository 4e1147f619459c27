/** Strings of the welcome page and its tours. They load with the page. */

export const welcomeText = {
  title: "Welcome to Quorum Lab",
  intro: "Learn etcd by running and breaking a cluster on your own computer. Where would you like to start?",
  close: "Close the welcome page",
  comesBack:
    "Each tour or drill creates a new lab; yours is not changed. To reopen this page, click Welcome at the lower left.",
  offers: {
    leader: {
      title: "Watch a leader election",
      about: "Kill the leader and watch the others vote in slow motion.",
      takes: "1 minute, no typing",
    },
    keys: {
      title: "Write your first keys",
      about: "Put, get and delete with etcdctl, and follow each write.",
      takes: "2 minutes, four commands",
    },
    restore: {
      title: "Practice a restore",
      about: "A namespace was deleted. Restore it from last night's backup.",
      takes: "8 minutes, a drill with hints",
    },
    kubernetes: {
      title: "Start a Kubernetes control plane",
      about: "Trace kubectl down to the etcd keys it writes.",
      takes: "2 minutes; the lab is kept",
    },
    backups: {
      title: "Inspect your own backup",
      about: "Check it, see what fills it, and get deleted objects back.",
      takes: "The file stays on this computer",
    },
  },
  blocked: {
    away: "The lab is not responding. Tours and drills are available when it is back.",
    alone:
      "This window shows a recording or a standalone lab and cannot start another. For tours and drills, start Quorum Lab without a file.",
    drill: "A drill is open. Close this page to return to it. Tours are available after you leave the drill.",
  },
  preparing: "Creating the lab...",
  starting: "Waiting for the members to start...",
  failed: (why: string) => `Failed: ${why}`,
  stepOf: (step: number, steps: number) => `Step ${step} of ${steps}:`,
  next: "Next",
  finish: "Finish",
  back: "Back to my lab",
  leave: "Leave tour",
  again: "Start over",
  typeIt: "Type it for me",
  enter: (host: string) => `Press Enter to run it in the terminal of ${host}. F6 moves between panes.`,
  noQuorum: "The cluster has lost quorum. Start its members and heal its faults, or start over.",
  notServing: (host: string) =>
    `${host} is not serving, so commands there may fail. Start it or heal its faults, or start over.`,
  labGoes: "Feel free to experiment: this lab is deleted when you leave the tour.",
  labStays: "This lab is kept when you leave the tour.",
} as const;

export const leaderText = {
  leads: (leader = "One of them") => ({
    title: "Three members, one leader",
    says: `Each circle is a process with its own copy of the data. ${leader} is the leader: it orders all writes and sends heartbeats to the followers.`,
  }),
  kill: (host: string, slowdown: number) => ({
    title: "Kill the leader",
    says: `The cross beside ${host} sends a real kill -9, and so does this button. To make it easier to follow, the cluster now runs ${slowdown} times slower; that is the one fault shown at the top.`,
  }),
  killIt: (host: string) => `Kill ${host}`,
  vote: (leader: string | undefined, term: number) => ({
    title: "The others elect a leader",
    says: `The arc around each member is its election timeout. Without heartbeats it runs out, and the member starts an election. Writes are blocked meanwhile.${leader === undefined ? "" : ` ${leader} won and is the leader in term ${term}. Each term has its own color.`}`,
    waiting: "Waiting for a new leader...",
  }),
  why: {
    title: "See why it happened",
    says: "This is the election as the members reported it, with its causes and effects. You can open any event in Timeline this way.",
  },
  write: (host: string) => ({
    title: "Two of three are enough",
    says: `The status bar at the top shows what the cluster can do. A write needs a majority (a quorum), so it succeeds without ${host}.`,
  }),
  writeIt: "Write a key",
  behind: (host: string) => ({
    title: "Bring the old leader back",
    says: `Each row is a member's Raft log. Two of them end with your write; ${host} missed both the write and the election.`,
  }),
  startIt: (host: string) => `Start ${host}`,
  back: (host: string) => ({
    title: "Nothing was lost",
    says: `${host} has caught up, and its log matches the leader's again. What if two of three fail? Try it in Cluster before you go.`,
  }),
} as const;

export const keysText = {
  put: { title: "Write a key", says: "etcd is a key-value store. This terminal is a shell on host m1. Type:" },
  get: {
    title: "Read it on another host",
    says: "Both writes went through m1, but you can read the result from any member. This is now the terminal of m2:",
  },
  change: {
    title: "Change it",
    says: "OK means that a majority has the write on disk, and here is your key. Write it again and watch its revision increase:",
  },
  history: {
    title: "View its history, then delete it",
    says: "The old value is still there: etcd keeps every revision until compaction. A delete creates one more revision:",
  },
  log: {
    title: "It is all in the Raft log",
    says: "Each put and delete is a log entry, in the same order on all members. The read needed no entry. Select an entry to trace it through the cluster.",
  },
} as const;

export const kubernetesTourText = {
  plane: {
    title: "A control plane starts",
    says: "Host m1 is set up the kubeadm way: a kubelet starts etcd and an API server from /etc/kubernetes/manifests. Kubernetes stores all its state in etcd, under /registry.",
    waiting: "Waiting for the API server...",
  },
  create: {
    title: "Create a Deployment",
    says: "Its Pods are stored and scheduled as in production, but no image is pulled and no container runs. Type:",
  },
  scale: {
    title: "An object is a key",
    says: "This is your Deployment, read straight from etcd. Its resourceVersion is the key's revision. Now change it:",
  },
  follow: {
    title: "Follow the command",
    says: "kubectl changed one key. Controllers that watch it wrote the rest: the ReplicaSet, the new Pods and their status.",
  },
  yours: {
    title: "The lab is yours",
    says: "Use this menu to switch between your labs. For a three-host control plane, choose New lab and the kubeadm template.",
  },
} as const;
