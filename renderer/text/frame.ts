/** Strings of the frame around the views: status bar, time slider, actions, terminals and notices. */
import { plural } from "../../core/base/text/numbers.ts";
import type { FaultKind } from "../../core/contract/faults/state.ts";
import type { MemberView, ProcessState, Role, ComponentView } from "../../core/contract/members/state.ts";
import type { MessageMark } from "../../core/contract/raft/state.ts";
import type { HostFaultKind } from "../../core/contract/faults/host/index.ts";
import type { LinkFaultKind } from "../../core/contract/faults/link/index.ts";
import { COMPONENT_LABELS } from "../../core/contract/control-plane/components.ts";
import type { FaultRow } from "../derive/fault-rows.ts";
import { count, milliseconds } from "../derive/format.ts";
import { lessonWords, type NumberedLesson } from "./lesson-names.ts";
import { labsText } from "./labs.ts";
import { type View, viewEntries, views } from "../views/index.ts";
import { list } from "./wording.ts";

const viewNames = Object.fromEntries(views.map((view) => [view, viewEntries[view].name])) as Readonly<
  Record<View, string>
>;

export const frameText = {
  product: "Quorum Lab",
  views: viewNames,
  windowNames: { ...viewNames, terminal: "the terminals" },
  labs: labsText,
  rail: { label: "Views", lab: "Lab", welcome: "Welcome", settings: "Settings" },
  drop: {
    any: {
      title: "Drop a saved lab, a recording, an etcd backup, a log or a class",
      hint: "It opens in this window; no cluster is needed.",
    },
    backup: {
      title: "Drop a backup, logs or data directories",
      hint: "They are never changed, and stay on the computer that runs Quorum Lab.",
    },
    dialogOpen: "To open a file, close the dialog first.",
  },
  sentence: {
    connecting: "Connecting to the lab...",
    connectingRest: "Members appear as soon as the lab reports its state.",
    away: "Not connected to the lab.",
    awayRest: (when: string) => `Showing the state at ${when}, not live. Reconnecting...`,
    awayNever: "The lab is not responding. Reconnecting...",
    refused: "This link is incomplete, or from an earlier run.",
    refusedRest: "Open the URL that the lab printed at startup, with the part after #.",
    diskFull: "The computer's disk is full.",
    /** @param directory "" in a recording */
    diskFullRest: (directory: string) =>
      `This is not a simulated fault.${directory && ` Free some space on the disk of ${directory}.`}`,
    empty: "No members yet.",
    emptyRest: "Start a lab with members to see a quorum here.",
    bare: "No etcd yet.",
    bareRest: (hosts: number) =>
      `${plural(hosts, "host")} ${hosts === 1 ? "is" : "are"} ready. Set up etcd in the terminal; the binaries are in /root.`,
    bareKubeadm: "No cluster yet.",
    bareKubeadmRest: (hosts: number) =>
      `${plural(hosts, "host")} ${hosts === 1 ? "has" : "have"} kubeadm and a kubelet. Run kubeadm init in the terminal.`,
    expired: (certificates: number, hosts: readonly string[]) =>
      `${certificates === 1 ? "A certificate has" : `${count(certificates)} certificates have`} expired on ${list(hosts)}.`,
    starting: "The cluster is starting.",
    startingRest: (running: number, all: number) =>
      `${running} of ${all} members running; waiting for the first leader election.`,
    serve: (serving: number, all: number) => `${serving} of ${plural(all, "member")} serving.`,
    leads: (leader: string, term: number) => `${leader} is leader in term ${term}.`,
    alarm: (name: "NOSPACE" | "CORRUPT" | undefined) =>
      name === undefined
        ? "etcd rejects writes."
        : `${name} alarm: etcd rejects ${name === "CORRUPT" ? "reads and writes" : "writes"}.`,
    spare: (losses: number) =>
      losses === 0
        ? "One more failure loses quorum."
        : `Tolerates ${count(losses)} more ${losses === 1 ? "failure" : "failures"}.`,
    byHand: "Step mode.",
    byHandRest: (leader: string, term: number) =>
      `${leader} is leader in term ${term}; reads and writes wait until you deliver their Raft messages.`,
    noLeader: "No leader.",
    noLeaderRest: (names: readonly string[], term: number) =>
      `${list(names)} ${names.length === 1 ? "is" : "are"} running in term ${term}; writes are blocked until a leader is elected.`,
    fewFollow: (host: string, term: number, followers: number, majority: number) =>
      `${host} was elected in term ${term} but has only ${followers} of the ${majority} members needed for quorum; writes are blocked.`,
    cutOffRest: (names: readonly string[], majority: number) =>
      `${list(names)} are running, but no ${majority} of them can reach each other; writes are blocked.`,
    quorumLost: (running: number, voters: number, hasLearners: boolean) =>
      `Quorum lost: ${running} of ${plural(voters, hasLearners ? "voting member" : "member")} running.`,
    quorumLostRest: (wanted: number, hasLearners: boolean) =>
      `Writes and linearizable reads need ${plural(wanted, hasLearners ? "voting member" : "member")}.`,
    allDown: "All members are down.",
    noneResponds: "No member is responding.",
    paused: (hosts: readonly string[]) => `${list(hosts)} ${hosts.length === 1 ? "is" : "are"} paused.`,
  },
  strip: {
    name: "Time",
    label: "Displayed time",
    now: (term: number) => `now, live, term ${term}`,
    then: (when: string, ago: string) => `${when}, ${ago} ago`,
    of: (when: string, gone: string) => `${when}, ${gone} into the recording`,
    hint: "Drag to rewind. Arrow keys: 1 s (10 s with Shift). Home and End: start and end. Comma and period: previous and next command or event. Space: play.",
    kept: "available to rewind",
    live: "Live",
    notLive: "Not live",
    noLeader: "no leader",
    closed: (duration: string) => `The lab was closed for ${duration}`,
  },
  rewind: {
    name: "Rewind",
    of: "Rewind",
    ofLab: "the lab's recording",
    begin: "Rewind",
    beginLong: "Rewind: freeze the view and go back in time",
    live: "Live",
    goLive: "Back to live",
    close: "Close the recording",
    play: "Play",
    pause: "Pause",
    speed: "Speed",
    speedOf: (speed: number) => (speed < 1 ? `1/${Math.round(1 / speed)}` : `${speed}x`),
    said: "Viewing the past. Actions are disabled.",
    saidFile: "Viewing a recording. No cluster is running.",
    mark: (when: string) => `Not live: ${when}`,
    ago: (ago: string) => `This is the recorded state from ${ago} ago. Actions are disabled.`,
    recording: (when: string) => `Recording: ${when}`,
    ofFile: (lab: string, day: string, file: string) =>
      `${lab} on ${day}, from ${file}. No cluster is running; actions are disabled.`,
    note: "Note",
    open: "Open a recording...",
    opening: (name: string) => `Opening ${name}`,
    blocked: "Not available while rewound: go back to live",
    blockedFile: "Not available in a recording",
    notThenTitle: "Not available while rewound",
    notThen: "not available while rewound",
    unavailable: (view: string) => `${view}: not recorded`,
    unavailableHint:
      "This view needs a live cluster. Overview, Log, Keys, Timeline, Watchers, Snapshots, member metrics and the terminals can show the past.",
    laterHint: "This is recorded every few seconds while a window is open. Move the time slider to a later point.",
    noWay: "No trace was recorded: a recording keeps only the most recent requests at each point in time.",
    panel: "This panel needs a live cluster.",
    nothing: "Nothing has been recorded yet.",
    keysGone: "keys were not recorded at this time",
    gone: "this part of the recording is no longer available",
    refused: (why: string) => `Could not open the recording: ${why}`,
    reading: "Loading...",
    terminal: (host: string) => `Recorded terminal of ${host} (read-only)`,
    noTerminal: (host: string) => `No terminal was open on ${host} at this time.`,
    terminalsLeftOut: "Terminal output was excluded from this recording.",
  },
  top: {
    heal: (n: number) => `Heal ${plural(n, "fault")}`,
    endStepMode: "End step mode",
    find: "Search commands",
    back: {
      lesson: (lesson: NumberedLesson) => `Back to ${lessonWords(lesson)}`,
      drill: (title: string) => `Back to: ${title}`,
      exam: "Back to the exam",
    },
  },
  inspector: { label: "Inspector", close: "Close details" },
  happened: {
    title: "Recent events",
    also: (hosts: readonly string[]) =>
      hosts.length > 3 ? `and ${count(hosts.length)} others` : `also ${hosts.join(", ")}`,
    repeats: (times: number, last: string) => `${count(times)} times, last at ${last}`,
    empty: "No events yet. Elections, faults and commands appear here as they happen.",
    all: "Timeline",
    why: "Cause and effect",
    whyHint: "Select an event to see its causes and effects.",
    lastLeader: "Explain the last election",
  },
  faults: {
    title: "Active faults",
    none: "None.",
    noneHint: "Kill, pause or isolate a member to see how the others react.",
    more: "Inject...",
    undo: "Undo",
    undoOf: (what: string) => `Undo: ${what}`,
    startOf: (what: string) => `Start again: ${what}`,
    down: ({ host, process }: MemberView) =>
      `etcd on ${host} ${process === "killed" ? "was killed" : process === "failed" ? "exited with an error" : "is stopped"}`,
    stopped: ({ host, name }: ComponentView) => `the ${COMPONENT_LABELS[name]} on ${host} is stopped`,
    row: ({ fault, means }: FaultRow) =>
      means === "apart"
        ? `${fault.host} is isolated from all other members`
        : means === "pair"
          ? `${fault.host} and ${fault.to} are partitioned in both directions`
          : fault.text,
    kinds: {
      paused: "paused",
      "slow-motion": "slow",
      "step-mode": "step mode",
      "controller-steps": "step mode",
      "component-paused": "paused",
      "component-isolated": "isolated",
      "powered-off": "off",
      "zone-off": "off",
      "zone-isolated": "isolated",
      "zone-latency": "latency",
      misconfigured: "config",
    } satisfies Record<Exclude<FaultKind, LinkFaultKind | HostFaultKind>, string>,
  },
  roles: {
    leader: "leader",
    follower: "follower",
    candidate: "candidate",
    "pre-candidate": "pre-candidate",
    learner: "learner",
  } satisfies Record<Role, string>,
  process: {
    starting: "starting",
    running: "running",
    paused: "paused",
    stopped: "stopped",
    killed: "killed",
    failed: "failed",
  } satisfies Record<ProcessState, string>,
  actions: {
    moving: "Turn on message animation",
    still: "Turn off message animation",
    deleteKey: (key: string) => `Delete key ${key}...`,
    kill: "Kill -9",
    pause: "Pause",
    resume: "Resume",
    stop: "Stop",
    start: "Start",
    restart: "Restart",
    isolate: "Isolate",
    heal: "Heal all faults",
    killOf: (host: string) => `Kill ${host}`,
    pauseOf: (host: string) => `Pause ${host}`,
    resumeOf: (host: string) => `Resume ${host}`,
    stopOf: (host: string) => `Stop ${host}`,
    startOf: (host: string) => `Start ${host}`,
    /** By the first word of an action's ID, in the order of the menu. */
    etcdMenu: (host: string, isOff: boolean) => ({
      start: `Start etcd on ${host}`,
      stop: `Stop etcd on ${host}`,
      kill: `Kill etcd on ${host}`,
      pause: `Pause etcd on ${host}`,
      resume: `Resume etcd on ${host}`,
      isolate: `Isolate host ${host}`,
      join: `Reconnect host ${host}`,
      power: `Power ${isOff ? "on" : "off"} host ${host}`,
      show: `Show details of etcd on ${host}`,
    }),
    restartEtcd: (host: string) => `Restart etcd on ${host}`,
    allActions: "All actions...",
    stopPart: (part: string, host: string) => `Stop the ${part} on ${host}`,
    startPart: (part: string, host: string) => `Start the ${part} on ${host}`,
    pausePart: (part: string, host: string) => `Pause the ${part} on ${host}`,
    resumePart: (part: string, host: string) => `Resume the ${part} on ${host}`,
    isolatePart: (part: string, host: string) => `Isolate the ${part} on ${host}`,
    reconnectPart: (part: string, host: string) => `Reconnect the ${part} on ${host}`,
    partNotRunning: "The component is not running",
    showControlPlane: "Show the picture of the control plane",
    controllerStepOn: "Enter step mode for controllers: hold their watch events",
    controllerStepOff: "Exit step mode for controllers: deliver all watch events",
    deliverNext: "Deliver the next watch event",
    nextChange: "Deliver watch events up to the next change",
    noHeldEvent: "No watch events are held",
    misconfigurePart: (part: string, host: string) => `Misconfigure the ${part} on ${host}`,
    restartOf: (host: string) => `Restart ${host}`,
    isolateOf: (host: string) => `Isolate ${host} from all others`,
    joinOf: (host: string) => `Rejoin ${host}: restore its links`,
    powerOff: "Power off",
    powerOffOf: (host: string) => `Power off ${host}`,
    powerOn: "Power on",
    powerOnOf: (host: string) => `Power on ${host}`,
    breakSomething: "Inject a fault...",
    cut: "Cut",
    cutOf: (from: string, to: string) => `Cut ${from} to ${to}`,
    cutBoth: (a: string, b: string) => `Cut ${a} and ${b}, both directions`,
    healOf: (from: string, to: string) => `Heal ${from} to ${to}`,
    stepOn: "Enter step mode",
    stepOff: "Exit step mode",
    inspect: (host: string) => `Show ${host}`,
    terminal: (host: string) => `Open a terminal on ${host}`,
    toggleTerminal: "Show or hide the terminal",
    jump: "Jump to an index...",
    follow: "Follow the end of the Raft log",
    compare: "Compare two snapshots...",
    filterLog: "Filter a member's log",
    put: "Put a key...",
    theme: (name: string) => `Theme: ${name}`,
    welcome: "Welcome page",
    settings: "Settings...",
    shortcuts: "Keyboard shortcuts...",
    page: (host: string) => `Open the member page of ${host}`,
    pageOf: (host: string, what: string) => `${host}: ${what.toLowerCase()}`,
    openPage: "Details",
    saveSnapshot: "Save a snapshot...",
    diagnose: "Diagnose your own etcd from logs or data directories",
    openBackup: "Inspect your own backup...",
    user: "Read keys as a user...",
    go: (view: string) => `Go to ${view}`,
    copyUrl: (host: string) => `Copy the client URL of ${host}`,
    ringLayout: "Show the cluster as a ring",
    rowLayout: "Show the cluster as rows",
    deadAlready: "Not running",
    runsAlready: "Already running",
    offline: "Not connected",
    noFaults: "No active faults",
    searchTerminal: "Search in the terminal",
    followLink: "Follow a link in the terminal...",
    present: "Enter presenter mode",
    presentOff: "Exit presenter mode",
    inspectorRight: "Inspector on the right",
    inspectorLeft: "Inspector on the left",
    inspectorHidden: "Hide the inspector",
    dockBelow: "Terminals at the bottom",
    dockRight: "Terminals on the right",
    drillStart: (title: string) => `Start drill: ${title}...`,
    lessonStart: (lesson: NumberedLesson) => `Start ${lessonWords(lesson)}`,
    lessonResume: (lesson: NumberedLesson, place: string) => `Resume ${lessonWords(lesson)} (${place})`,
    lessonOver: (lesson: NumberedLesson) => `Start over with ${lessonWords(lesson)}`,
    switchingLabs: "This window is switching to another lab",
    lessonStarting: "A lesson is starting",
    exam: "Take an exam...",
    noDrills: "Drills are not available",
    /** More words under which the palette finds an action. */
    keywords: {
      help: "help",
      settings: "self-test test this computer",
      textSize: "font zoom larger smaller bigger scale",
      learn: "help course lessons tracks tutorial class teacher CKA",
    },
    textSize: (percent: number) => `Text size: ${percent}%`,
    drillHint: "Drill: show the next hint",
    drillLook: "Drill: check now",
    drillFinish: "Drill: finish",
    drillLeave: "Drill: leave",
    drillLeft: "Move the drill pane left",
    drillRight: "Move the drill pane right",
    drillHidden: "Hide the drill pane",
    noDrill: "No drill is open",
    noHints: "No hints left",
    message: "Inspect the last Raft message",
    noMessage: "No messages yet",
    moreContrast: "Contrast: high",
    systemContrast: "Contrast: system",
  },
  terminal: {
    label: "Terminals",
    title: "Terminal",
    hide: "Hide the terminal",
    show: "Show the terminal",
    search: "Search",
    searchLabel: "Search in this terminal",
    next: "Next match",
    previous: "Previous match",
    closeSearch: "Close search",
    tab: (host: string, state: string) => (state === "" ? host : `${host}, ${state}`),
    pane: (host: string) => `Terminal of ${host}`,
    ended: (code: number) => `The shell exited with code ${code}. Press Enter to start a new one.`,
    pasteTooLarge: (max: number) =>
      `Nothing was pasted: the terminal accepts at most ${count(max)} characters at a time.`,
    fresh: "The previous shell is no longer running. This is a new shell.",
    failed: (why: string) => `Could not start a shell: ${why} Press Enter to try again.`,
    offline: "Not connected. The shell resumes when the lab is back.",
    noShell: (host: string) => `the terminal of ${host} has no shell`,
    typing: "Typing the command",
    busy: {
      title: (host: string) => `The terminal of ${host} is busy`,
      text: "This command is still running. Stop it with Ctrl-C, and then type the new command?",
      action: "Stop it and continue",
    },
    notTyped: (why: string) => `Nothing was typed. ${why}`,
    inUse: {
      running: (host: string, line: string) => `On ${host}, "${line}" has not stopped yet.`,
      "full-screen": (host: string, line: string) => `On ${host}, "${line}" is still open. Quit it first.`,
    },
    onOtherHost: (host: string, other: string) => `The terminal of ${host} is logged in to ${other}. Run exit first.`,
    noHosts: "Each host gets a terminal here once the lab has members.",
    resize: "Terminal height",
    resizeWidth: "Terminal width",
    notLoaded: "Could not load the terminal from the lab. Retrying...",
    links: "Links in the terminal",
    noLinks: "No links in the terminal.",
    linkTo: {
      member: (value: string) => `Show ${value}`,
      key: (value: string) => `Show key ${value}`,
      revision: (value: string) => `Show keys at revision ${value}`,
      index: (value: string) => `Show Raft log entry ${value}`,
    },
    copy: "Copy",
    paste: "Paste",
    copied: "Copied.",
  },
  presenter: { leave: "Escape exits presenter mode; L toggles the ring at the pointer" },
  stages: { done: "done", now: "in progress" },
  failedPart: {
    title: "Could not show this part of the UI",
    hint: "The lab is not affected.",
    retry: "Try again",
  },
  later: {
    away: "This part of the UI is not loaded yet",
    awayHint: "The lab is unreachable. Loading resumes when it is back.",
    unread: "Not loaded yet",
    unreadHint: "The lab is not responding. Loading resumes when it is back.",
    missing: "Could not load this part of the UI",
    missingHint: "The lab has stopped or was replaced by another version.",
    reload: "Reload",
  },
  windows: {
    open: (name: string) => `Open ${name} in a new window`,
    hint: "Right-click to open in a new window",
    title: (name: string, lab: string) => (lab === "" ? name : `${name}, ${lab}`) + " - Quorum Lab",
    blocked: "The browser blocked the window. Allow pop-ups for this site.",
  },
  side: {
    resize: "Inspector width",
    panes: {
      drill: { name: "Task and checks", resize: "Drill pane width" },
      lesson: { name: "Lesson", resize: "Lesson pane width" },
      page: { name: "Welcome page", resize: "Welcome page width" },
    },
  },
  banner: {
    away: "Not connected.",
    awayRest: (when: string) => `Showing the state at ${when}. Nothing is live until the lab reconnects.`,
  },
  notices: {
    downloading: (name: string, size: string) => `Downloading ${name} (${size}).`,
    choosePlace: (name: string, size: string) => `Choose where to save ${name} (${size}).`,
    copied: "Copied to the clipboard.",
    notCopied: "Could not copy to the clipboard. Select the text and copy it instead.",
    label: "Messages",
    dismiss: "Dismiss",
    failed: (what: string, why: string) => `${what}: ${why}`,
  },
  errors: {
    disconnected: "not connected to the lab",
    timeout: "the lab did not respond within 30 s",
    unreadableFile:
      "the browser cannot read it. For a data directory, choose its member/snap/db or a tar archive of it",
    uploadFailed: "the upload was interrupted",
    tooLargeForProxy:
      "it is too large for the proxy in front of the lab. Raise the proxy's limit, or copy the file to the computer that runs Quorum Lab and use the command line there",
  },
  /** The label of an animated Raft message; "" for types that are too frequent to label. */
  message(mark: MessageMark): string {
    switch (mark.type) {
      case "MsgApp":
        if (mark.entries === 0) return "";
        return mark.entries === 1
          ? `append ${mark.index + 1}`
          : `append ${mark.index + 1} to ${mark.index + mark.entries}`;
      case "MsgAppResp":
        return mark.reject ? `reject ${mark.index}` : `ok ${mark.index}`;
      case "MsgPreVote":
        return "pre-vote?";
      case "MsgVote":
        return `vote, term ${mark.term}?`;
      case "MsgPreVoteResp":
      case "MsgVoteResp":
        return mark.reject ? "no" : "yes";
      case "MsgSnap":
        return `snapshot ${mark.index}`;
      case "MsgTimeoutNow":
        return "timeout now";
      default:
        return "";
    }
  },
  fsync: (ms: number) => milliseconds(ms),
} as const;
