/** Strings of the welcome page. They load with the page. */

export const welcomeText = {
  title: "Welcome to Quorum Lab",
  intro: "Learn the Kubernetes control plane and etcd by running and breaking them on your own computer.",
  close: "Close the welcome page",
  comesBack: "Your present lab is not changed. To reopen this page, click Welcome at the lower left.",
  offers: {
    cluster: {
      title: "Watch Kubernetes run a pod",
      about: "Start a cluster, and follow a Deployment through it.",
      takes: "1 minute",
    },
    "kubectl-apply": {
      title: "Learn the control plane",
      about: "Follow a Deployment from kubectl apply to a running pod.",
      takes: "8 minutes, a lesson",
    },
    replication: {
      title: "Learn etcd",
      about: "Follow the life of a write, from a client to all three members.",
      takes: "7 minutes, a lesson",
    },
    restore: {
      title: "Practice a restore",
      about: "A namespace was deleted. Restore it from last night's backup.",
      takes: "8 minutes, a drill with hints",
    },
    backups: {
      title: "Inspect your own backup",
      about: "Check it, see what fills it, and get deleted objects back.",
      takes: "The file is never changed",
    },
  },
  learn: "See all lessons and drills",
  blocked: {
    away: "The lab is not responding. Lessons and drills are available when it is back.",
    alone:
      "This window shows a recording or a standalone lab and cannot start another. For lessons and drills, start Quorum Lab without a file.",
    drill: "A drill is open. Close this page to return to it. Lessons are available after you leave the drill.",
    lesson: "A lesson is open. Close this page to return to it.",
  },
  preparing: "Creating the lab...",
  failed: (why: string) => `Failed: ${why}`,
} as const;
