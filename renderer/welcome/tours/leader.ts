/** Tour: kill the leader, watch an election in slow motion, and let the old leader catch up. */
import { base64OfText } from "../../derive/bytes.ts";
import { isLive } from "../../derive/member-display.ts";
import { lab, screen, welcome } from "../../state/app.ts";
import { leaderText as t, welcomeText } from "../../text/welcome.ts";
import type { Tour } from "../tour.ts";
import { allServe, versionOf } from "./observed.ts";

/** At full speed an election takes a second or two, which is too fast to follow. */
const SLOWDOWN = 4;
const KEY = "color";

const node = (host: string): string[] => [`node-${host}`, `member-${host}`];

/** Until the leader is killed, the tour refers to the current leader. */
function followLeader(): void {
  const host = lab.standing?.leader?.host;
  if (host !== undefined && welcome.progress !== null && welcome.progress.host !== host)
    welcome.progress = { ...welcome.progress, host };
}

function explainElection(): Promise<unknown> {
  const event = lab.events.findLast(({ what }) => what === "leader-elected");
  if (event !== undefined) screen.selection = { kind: "event", event };
  return lab.call("fault.pace", { slowdown: 1 });
}

export const leaderTour: Tour = {
  shape: {},
  steps() {
    const host = welcome.progress?.host ?? "";
    const first = lab.member(host);
    const leader = lab.standing?.leader ?? undefined;
    return [
      {
        ...t.leads(leader?.host),
        view: "cluster",
        at: node(leader?.host ?? ""),
        waiting: welcomeText.starting,
        until: () => (followLeader(), allServe()),
      },
      {
        ...t.kill(host, SLOWDOWN),
        view: "cluster",
        at: [`kill-${host}`, ...node(host)],
        begin: () => lab.call("fault.pace", { slowdown: SLOWDOWN }),
        press: { label: t.killIt(host), run: () => lab.call("member.kill", { host }) },
        until() {
          if (first !== undefined && !isLive(first)) return true;
          followLeader();
          return false;
        },
      },
      {
        ...t.vote(leader?.host, lab.term),
        view: "cluster",
        at: [...node(leader?.host ?? ""), "sentence"],
        until: () => leader !== undefined,
      },
      { ...t.why, at: ["details"], begin: explainElection },
      {
        ...t.write(host),
        view: "cluster",
        at: ["sentence"],
        press: {
          label: t.writeIt,
          run: () => lab.call("keys.put", { key: base64OfText(KEY), value: base64OfText("blue") }),
        },
        until: async () => (await versionOf(KEY)) > 0,
      },
      {
        ...t.behind(host),
        view: "log",
        at: [`lane-${host}`],
        press: {
          label: t.startIt(host),
          run: () => lab.call(first?.process === "paused" ? "member.resume" : "member.start", { host }),
        },
        until: () => first !== undefined && isLive(first) && first.raft?.applied === leader?.raft?.commit,
      },
      { ...t.back(host), view: "log", at: [`lane-${host}`] },
    ];
  },
};
