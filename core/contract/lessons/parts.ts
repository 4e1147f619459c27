/** The optional parts of the screen, of which a lesson's step names those that it needs (resources/lessons/README.md). */

export const LESSON_PARTS = [
  // Everywhere
  "status",
  "status-detail",
  "heal",
  "time-bar",
  "events",
  "faults",
  "toolbar",
  "terms",
  // Cluster
  "commit",
  "applied",
  "member-storage",
  "member-buttons",
  "zone-buttons",
  "election-timer",
  "legend-health",
  "legend-leader",
  "legend-messages",
  // The picture of the control plane
  "leases",
  "component-buttons",
  "watch-queue",
  "story",
  // What does this survive?
  "survival-buttons",
  // Log
  "legend-committed",
  "legend-uncommitted",
  "legend-unwritten",
  "legend-overwritten",
  "progress",
  "entry-list",
  // Step mode
  "step-queue",
  "step-timers",
  // Keys
  "key-tree",
  "key-revisions",
  "key-leases",
  // Watchers
  "watcher-list",
  "lease-list",
  "api-watchers",
  // Snapshots
  "snapshot-compare",
  // Members
  "database-internals",
  // Kubernetes
  "server-status",
  "server-banner",
  "resource-tree",
  "object-bytes",
  "owner-tree",
  "scheduling",
  "command-list",
  "request-stages",
  "command-stages",
  "command-writes",
  "command-requests",
  "server-reads",
  "server-caches",
  "server-watches",
  "server-notes",
  // Inspector
  "entry-safety",
  "entry-trace",
  "key-history",
  "member-details",
] as const;

export type LessonPart = (typeof LESSON_PARTS)[number];
