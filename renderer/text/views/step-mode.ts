/** Strings of the message queue of step mode. */
import { plural } from "../../../core/base/text/numbers.ts";

export const stepModeText = {
  title: "Message queue",
  waiting: (n: number) => (n === 0 ? "empty" : `${plural(n, "message")} held`),
  none: "No messages are held. Fire a timer or write a key in the terminal, and the Raft messages will queue here. By default, etcdctl times out after 5 s; use --command-timeout=10m for more time.",
  go: "Deliver",
  lose: "Drop",
  goAll: "Deliver all",
  loseAll: "Drop all",
  clocks: "Timers are paused.",
  fire: (host: string) => `Fire ${host}`,
  fireHint: (leads: boolean) =>
    leads
      ? "Fire the heartbeat timer: the leader sends heartbeats."
      : "Fire the election timeout: the member starts an election.",
  pass: (ticks: number) => `Advance ${ticks} ticks`,
  passHint:
    "Advances all members. After this long without a heartbeat, a member's leader lease expires and it may vote for another candidate.",
} as const;
