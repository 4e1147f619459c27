/** Strings of the views, one file per view. Those of Kubernetes, Drills and Backups load with their views. */
import { clusterText } from "./cluster.ts";
import { keysViewText } from "./keys.ts";
import { logText } from "./log.ts";
import { membersText } from "./members.ts";
import { messagesText } from "./messages.ts";
import { snapshotsText } from "./snapshots.ts";
import { stepModeText } from "./step-mode.ts";
import { timelineText } from "./timeline.ts";
import { watchersText } from "./watchers.ts";

export const viewsText = {
  cluster: clusterText,
  messages: messagesText,
  mail: stepModeText,
  log: logText,
  keys: keysViewText,
  timeline: timelineText,
  snapshots: snapshotsText,
  member: membersText,
  watching: watchersText,
} as const;
