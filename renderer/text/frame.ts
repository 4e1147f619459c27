/** What stands around the views, in any of them. */
import type { FaultKind, MessageMark, ProcessState, Role } from "../../core/contract/state.ts";
import type { HostFaultKind } from "../../core/contract/host-faults/index.ts";
import type { LinkFaultKind } from "../../core/contract/link-faults/index.ts";
import { PART_WORDS, type PartName } from "../../core/contract/parts.ts";
import type { FaultRow } from "../derive/fault-rows.ts";
import { count, milliseconds } from "../derive/format.ts";
import { labsText } from "./labs.ts";
import { type View, viewEntries, views } from "../views/index.ts";
import { list, plural, words } from "./wording.ts";

const viewNames = Object.fromEntries(views.map((view) => [view, viewEntries[view].name])) as Readonly<
  Record<View, string>
>;

export const frameText = {
  product: "Quorum Lab",
  views: viewNames,
  windowNames: { ...viewNames, terminal: "the terminals" },
  labs: labsText,
  rail: { label: "Views", welcome: "Welcome", settings: "Settings" },
  sentence: {
    connecting: "Connecting to the lab.",
    connectingRest: "The members appear as soon as the first snapshot is here.",
    away: "Not connected to the lab.",
    awayRest: (when: string) => `What you see is from ${when}, not live. Trying again by itself.`,
    awayNever: "The lab's host does not answer. Trying again by itself.",
    refused: "This link is from an earlier start.",
    refusedRest: "Open the address that the lab printed when it started.",
    empty: "No members yet.",
    emptyRest: "Start a lab with members to see a quorum here.",
    bare: "No etcd yet.",
    bareRest: (hosts: number) =>
      `${plural(hosts, "host")} ${hosts === 1 ? "waits" : "wait"} for it: set it up in the terminal; its programs lie in /root.`,
    bareKubeadm: "No cluster yet.",
    bareKubeadmRest: (hosts: number) =>
      `${plural(hosts, "host")} ${hosts === 1 ? "has" : "have"} kubeadm and a kubelet: begin with kubeadm init in the terminal.`,
    etcdLeads: (leader: string, term: number) => `In etcd ${leader} leads term ${term}.`,
    noApiserver: "No API server runs: kubectl is refused; pods go on as they are.",
    noBalancer: (balancers: readonly string[], servers: readonly string[]) =>
      `The load balancer on ${list(balancers)} is down: kubectl through it is refused; API servers run on ${list(servers)}.`,
    noControllers: "No controller manager runs: deployments do not scale, lost nodes go unnoticed.",
    noScheduler: "No scheduler runs: new pods stay Pending.",
    apiserverDown: (down: readonly string[], up: readonly string[], balanced: boolean) =>
      `The API server is down on ${list(down)}; it runs on ${list(up)}${balanced ? ", behind the load balancer" : ""}.`,
    partDown: (part: PartName, hosts: readonly string[]) => `The ${PART_WORDS[part]} is down on ${list(hosts)}.`,
    expired: (certificates: number, hosts: readonly string[]) =>
      `${certificates === 1 ? "A certificate has" : `${count(certificates)} certificates have`} expired on ${list(hosts)}.`,
    starting: "The cluster starts.",
    startingRest: (running: number, all: number) => `${running} of ${all} members run; the first election follows.`,
    serve: (serving: number, all: number) =>
      `${serving} of ${plural(all, "member")} ${serving === 1 ? "serves" : "serve"}.`,
    leads: (leader: string, term: number) => `${leader} leads term ${term}; writes and reads are served.`,
    readOnly: (leader: string, term: number, host: string) =>
      `${leader} leads term ${term}; NOSPACE on ${host}: writes are refused until space is made.`,
    spare: (losses: number) =>
      losses === 0
        ? "The next loss stops writes."
        : `${words[losses] ?? count(losses)} more ${losses === 1 ? "loss is" : "losses are"} survivable.`,
    byHand: "Raft goes by hand.",
    byHandRest: (leader: string, term: number) =>
      `${leader} leads term ${term}; writes and reads wait until you let their messages go.`,
    noLeader: "No leader.",
    noLeaderRest: (names: readonly string[], term: number) =>
      `${list(names)} can elect one, term ${term} so far; writes wait until then.`,
    noLeaderExpired: (expired: string) => `${expired} Writes wait until a majority can reach each other.`,
    fewFollow: (host: string, term: number, followers: number, majority: number) =>
      `${host} was elected in term ${term}, and ${followers} of the ${majority} members that a majority takes follow it; writes wait.`,
    cutOff: "No leader.",
    cutOffRest: (names: readonly string[], majority: number) =>
      `${list(names)} run, but no ${majority} of them have found each other; writes wait.`,
    quorumLost: (running: number, all: number) =>
      `Quorum lost: ${running} of ${plural(all, "member")} ${running === 1 ? "runs" : "run"}.`,
    quorumLostRest: (wanted: number) =>
      `Writes and linearizable reads stop until ${wanted} run; serializable reads still work.`,
    allDown: "No member runs.",
    allDownRest: "Start a member to serve again; the data is still on disk.",
  },
  strip: {
    name: "Time",
    label: "Time that is shown",
    now: (term: number) => `now, live, term ${term}`,
    then: (when: string, ago: string) => `${when}, ${ago} ago`,
    of: (when: string, gone: string) => `${when}, ${gone} into the recording`,
    hint: "Drag to go back. Arrow keys move by a second, with Shift by ten; Home and End go to the ends; comma and full stop to the event before and after; Space plays.",
    kept: "can be gone back to",
    live: "Live",
    notLive: "Not live",
    noLeader: "no leader",
  },
  rewind: {
    name: "Rewind",
    of: "Rewind",
    ofLab: "the lab's recording",
    begin: "Rewind",
    beginLong: "Rewind: freeze the picture and go back",
    live: "Live",
    goLive: "Back to live",
    close: "Close the recording",
    play: "Play",
    pause: "Pause",
    speed: "Speed",
    speedOf: (speed: number) => (speed < 1 ? `1/${Math.round(1 / speed)}` : `${speed}x`),
    said: "You see the past. Nothing is live, nothing can be done.",
    saidFile: "You see a recording. There is no cluster behind it.",
    mark: (when: string) => `Not live: ${when}`,
    ago: (ago: string) => `This is how it was ${ago} ago, from what was recorded. Nothing can be done to the past.`,
    recording: (when: string) => `Recording: ${when}`,
    ofFile: (lab: string, day: string, file: string) =>
      `${lab} on ${day}, from ${file}. There is no cluster behind it; nothing can be done to it.`,
    note: "Note",
    save: "Save...",
    saveLong: "Save a recording...",
    open: "Open a recording...",
    blocked: "This is the past: go back to live to do something",
    blockedFile: "This is a recording: there is no cluster behind it",
    notThenTitle: "Not available in the past",
    notThen: "not available in the past",
    unavailable: (view: string) => `${view}: not recorded`,
    unavailableHint:
      "This asks the cluster, which can only tell of now. Cluster, Log, Keys, Timeline, Watchers, Snapshots, what members measured and the terminals show the past.",
    laterHint:
      "This is recorded every few seconds while a window is open. Go to a later moment in the time line above.",
    noWay: "Its way was not recorded: a recording has those of the last requests before each of its moments.",
    panel: "This asks the cluster, which can only tell of now.",
    nothing: "Nothing is recorded yet.",
    keysGone: "keys were not recorded at this moment",
    gone: "this part of the recording is gone",
    refused: (why: string) => `It cannot be opened: ${why}`,
    reading: "Reading.",
    terminal: (host: string) => `Terminal of ${host}, as it was; it takes no input`,
    noTerminal: (host: string) => `No terminal of ${host} was open then.`,
    terminalsLeftOut: "What terminals showed was left out of this recording.",
    drop: "Drop a recording to open it",
    dropHint: "It is read in this window; no cluster is needed.",
    saveTitle: "Save a recording",
    span: "Span",
    whole: "All of it",
    lastFive: "Last 5 min",
    lastOne: "Last minute",
    around: "Half a minute around",
    length: (span: string, from: string, to: string) => `${span}, from ${from} to ${to}`,
    noteLabel: "Note for whoever opens it",
    leaveOut: "Leave out",
    leaveTerminals: "What terminals showed: lines that were typed, passwords in them too, and values that were printed",
    leaveValues:
      "Values in the store: of each key its name and its life stay, and what a terminal printed unless that is left out too",
    leaveKeys: "Names of keys: each becomes a number (the store, watchers, terminals and typed lines are left out too)",
    privacy:
      "In the file: members and their addresses, messages, log entries, the timeline, watchers, leases, names of snapshot files, what the store held with its values, and what the terminals showed. Not in it: the folder of the lab, values longer than 16 KiB (of a large store also shorter ones), Kubernetes' requests, files on disks.",
    saveGo: "Save",
    saved: (name: string) => `Saved as ${name}.`,
    saving: (done: number, all: number) => `Part ${done + 1} of ${all}.`,
  },
  top: {
    heal: (n: number) => `Heal ${plural(n, "fault")}`,
    find: "Find or do anything",
  },
  inspector: { label: "Inspector", close: "Close details" },
  happened: {
    title: "What happened",
    also: (hosts: readonly string[]) =>
      hosts.length > 3 ? `and ${count(hosts.length)} others` : `also ${hosts.join(", ")}`,
    empty: "Nothing yet. Elections, faults and commands appear here as they happen.",
    all: "Timeline",
    why: "Why it happened",
    whyHint: "Select an event: what brought it about, and what followed from it.",
    lastLeader: "Explain the last election",
  },
  faults: {
    title: "Faults in force",
    none: "None. Kill, pause or cut something to see what the others do.",
    more: "Break...",
    undo: "Undo",
    undoOf: (what: string) => `Undo: ${what}`,
    row: ({ fault, means }: FaultRow) =>
      means === "apart"
        ? `${fault.host} is cut off from all others`
        : means === "pair"
          ? `${fault.host} and ${fault.to} are cut, both ways`
          : fault.text,
    kinds: {
      paused: "paused",
      "slow-motion": "slow",
      "step-mode": "by hand",
      "powered-off": "off",
      misconfigured: "setting",
    } satisfies Record<Exclude<FaultKind, LinkFaultKind | HostFaultKind>, string>,
  },
  roles: {
    leader: "leader",
    follower: "follower",
    candidate: "candidate",
    "pre-candidate": "asking",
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
    moving: "Messages move",
    still: "Messages stand still",
    deleteKey: (key: string) => `Delete the key ${key}...`,
    kill: "Kill -9",
    pause: "Pause",
    resume: "Continue",
    stop: "Stop",
    start: "Start",
    restart: "Restart",
    isolate: "Isolate",
    heal: "Heal everything",
    killOf: (host: string) => `Kill ${host}`,
    pauseOf: (host: string) => `Pause ${host}`,
    resumeOf: (host: string) => `Continue ${host}`,
    stopOf: (host: string) => `Stop ${host}`,
    startOf: (host: string) => `Start ${host}`,
    stopPart: (part: string, host: string) => `Stop the ${part} of ${host}`,
    startPart: (part: string, host: string) => `Start the ${part} of ${host}`,
    misconfigurePart: (part: string, host: string) => `Misconfigure the ${part} of ${host}`,
    restartOf: (host: string) => `Restart ${host}`,
    isolateOf: (host: string) => `Isolate ${host} from all others`,
    joinOf: (host: string) => `Rejoin ${host}: undo its cuts`,
    powerOff: "Switch off",
    powerOffOf: (host: string) => `Switch ${host} off`,
    powerOn: "Switch on",
    powerOnOf: (host: string) => `Switch ${host} on`,
    breakSomething: "Break something...",
    cut: "Cut",
    cutOf: (from: string, to: string) => `Cut ${from} to ${to}`,
    cutBoth: (a: string, b: string) => `Cut ${a} and ${b}, both directions`,
    mendOf: (from: string, to: string) => `Mend ${from} to ${to}`,
    stepOn: "Step through raft by hand",
    stepOff: "Let raft run by itself again",
    inspect: (host: string) => `Show ${host}`,
    terminal: (host: string) => `Open the terminal of ${host}`,
    toggleTerminal: "Show or hide the terminal",
    jump: "Jump to an index...",
    follow: "Follow the end of the log",
    compare: "Compare two snapshots...",
    filterLog: "Filter the log of a member",
    put: "Put a key...",
    theme: (name: string) => `Theme: ${name}`,
    welcome: "Welcome page and tours",
    settings: "Settings...",
    shortcuts: "Keyboard shortcuts...",
    page: (host: string) => `Open the page of ${host}`,
    pageOf: (host: string, what: string) => `${host}: ${what.toLowerCase()}`,
    openPage: "Page",
    saveSnapshot: "Save a snapshot...",
    user: "Read keys as a user...",
    go: (view: string) => `Go to ${view}`,
    copyUrl: (host: string) => `Copy the client URL of ${host}`,
    ringLayout: "Cluster as a ring",
    rowLayout: "Cluster as rows",
    deadAlready: "It does not run",
    runsAlready: "It runs already",
    offline: "Not connected",
    noFaults: "No fault is in force",
    searchTerminal: "Search in the terminal",
    followLink: "Go to what the terminal names...",
    present: "Present: large and bare",
    presentOff: "Leave presenter mode",
    inspectorRight: "Inspector on the right",
    inspectorLeft: "Inspector on the left",
    inspectorHidden: "Hide the inspector",
    dockBelow: "Terminals below",
    dockRight: "Terminals on the right",
    drillStart: (title: string) => `Start the drill: ${title}...`,
    drillHint: "Drill: the next hint",
    drillLook: "Drill: look at the checks now",
    drillFinish: "Drill: finish",
    drillLeave: "Drill: leave",
    drillLeft: "Drill's pane on the left",
    drillRight: "Drill's pane on the right",
    drillHidden: "Hide the drill's pane",
    noDrill: "No drill is open",
    noHints: "No hints left",
    message: "Look at the last message between members",
    noMessage: "No message was seen yet",
    moreContrast: "Contrast: more",
    systemContrast: "Contrast: as the system has it",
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
    tab: (host: string, state: string) => `${host}, ${state}`,
    pane: (host: string) => `Terminal of ${host}`,
    ended: (code: number) => `The shell ended with code ${code}. Press Enter for a new one.`,
    pasteTooLarge: (max: number) =>
      `Nothing was pasted: the terminal accepts at most ${count(max)} characters at a time.`,
    fresh: "The earlier shell ended with its host; this is a new one.",
    failed: (why: string) => `No shell: ${why} Press Enter to try again.`,
    offline: "Not connected. The shell comes back with the lab.",
    noHosts: "A terminal for each host appears here with the first member.",
    resize: "Height of the terminal",
    resizeWidth: "Width of the terminal",
    notLoaded: "The terminal could not be loaded from the lab's host. Trying again by itself.",
    links: "What the terminal names",
    noLinks: "The terminal names nothing that the window can show.",
    linkTo: {
      member: (value: string) => `Show ${value}`,
      key: (value: string) => `Show key ${value}`,
      revision: (value: string) => `Show the keys as of revision ${value}`,
      index: (value: string) => `Show entry ${value} of the log`,
    },
    copy: "Copy",
    paste: "Paste",
    copied: "Copied.",
  },
  presenter: { leave: "Escape leaves presenter mode, L turns the light on and off" },
  later: {
    away: "This part of the window is still with the lab",
    awayHint: "The lab cannot be reached. The part comes by itself when the lab is back.",
    unread: "Not read yet",
    unreadHint: "The lab does not answer. It is read by itself when the lab is back.",
    missing: "This part of the window could not be loaded",
    missingHint: "The lab that serves it has ended or was replaced by another version. Your cluster is not touched.",
    reload: "Load the window again",
  },
  windows: {
    open: (name: string) => `Open ${name} in a window of its own`,
    hint: "Right-click for a window of its own",
    title: (name: string, lab: string) => (lab === "" ? name : `${name}, ${lab}`) + " - Quorum Lab",
    blocked: "The browser let no window open. Allow pop-ups of this address.",
  },
  side: {
    resize: "Width of the inspector",
    drill: "Task and checks",
    resizeWelcome: "Width of the welcome page",
    resizeDrill: "Width of the drill's pane",
  },
  banner: {
    away: "Not connected.",
    awayRest: (when: string) => `This is how it was at ${when}. Nothing here is live until the lab answers again.`,
  },
  notices: { label: "Messages", dismiss: "Dismiss", failed: (what: string, why: string) => `${what}: ${why}` },
  errors: { disconnected: "not connected to the lab", timeout: "the lab did not answer within 30 s" },
  /** What a moving mark says; "" for those that come too often for words. */
  message(mark: MessageMark): string {
    switch (mark.type) {
      case "MsgApp":
        if (mark.entries === 0) return "";
        return mark.entries === 1
          ? `append ${mark.index + 1}`
          : `append ${mark.index + 1} to ${mark.index + mark.entries}`;
      case "MsgAppResp":
        return mark.reject ? `refused ${mark.index}` : `ok ${mark.index}`;
      case "MsgPreVote":
        return "would you vote?";
      case "MsgVote":
        return `vote, term ${mark.term}?`;
      case "MsgPreVoteResp":
      case "MsgVoteResp":
        return mark.reject ? "no" : "yes";
      case "MsgSnap":
        return `snapshot ${mark.index}`;
      case "MsgTimeoutNow":
        return "stand now";
      default:
        return "";
    }
  },
  fsync: (ms: number) => milliseconds(ms),
} as const;
