/** Strings of the welcome page. They load with the page. */

export const welcomeText = {
  title: "Welcome to Quorum Lab",
  intro: "Learn etcd by running and breaking a cluster on your own computer. Where would you like to start?",
  close: "Close the welcome page",
  comesBack:
    "Each lesson or drill creates a new lab; yours is not changed. To reopen this page, click Welcome at the lower left.",
  offers: {
    replication: {
      title: "Start the course",
      about: "Write your first key, and follow it to all three members.",
      takes: "Lesson 1, 7 minutes",
    },
    elections: {
      title: "Watch a leader election",
      about: "Kill the leader and watch the others vote in slow motion.",
      takes: "Lesson 2, 8 minutes",
    },
    restore: {
      title: "Practice a restore",
      about: "A namespace was deleted. Restore it from last night's backup.",
      takes: "8 minutes, a drill with hints",
    },
    "kubectl-apply": {
      title: "Start a Kubernetes control plane",
      about: "Trace kubectl down to the etcd keys it writes.",
      takes: "Lesson 10; you can keep the lab",
    },
    backups: {
      title: "Inspect your own backup",
      about: "Check it, see what fills it, and get deleted objects back.",
      takes: "The file stays on this computer",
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
