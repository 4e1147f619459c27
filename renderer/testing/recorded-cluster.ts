/**
 * The fake cluster of the recorded lab: members that resemble Raft from outside, deterministic for a seed. Every event
 * is emitted as a change, and the state is reduced from those changes.
 */
import { linkFaults } from "../../core/contract/faults/link/index.ts";
import { CommandError } from "../../core/contract/backend.ts";
import type { Change } from "../../core/contract/changes.ts";
import type { Args } from "../../core/contract/commands.ts";
import { reduce } from "../../core/contract/reduce.ts";
import type { LabState } from "../../core/contract/state.ts";
import type { ActiveFault, ImpossibleFaults } from "../../core/contract/faults/state.ts";
import type { LogEntryView, MessageMark, RaftRequestTrace, TraceStep } from "../../core/contract/raft/state.ts";
import type { MemberView, ProcessState, RaftView } from "../../core/contract/members/state.ts";
import type { TimelineEvent } from "../../core/contract/timeline/state.ts";
import { type RecordedKeys, toBase64 } from "./recorded-keys.ts";

interface RaftState {
  term: number;
  role: RaftView["role"];
  lead: string;
  commit: number;
  applied: number;
  match: number;
  elapsed: number;
  timeout: number;
  votes: Record<string, boolean>;
}

export interface RecordedClusterOptions {
  readonly members: number;
  readonly seed: number;
  readonly now: () => number;
  readonly keys: RecordedKeys;
  readonly onChange: (change: Change) => void;
}

const FIRST_INDEX = 1001;

function impossible(runs: boolean): ImpossibleFaults {
  return {
    "certificate-expired": "this member has no certificate: the lab runs without TLS",
    ...(runs ? { "torn-write": "stop or kill it first: a torn write needs a crash" } : {}),
  };
}

export class RecordedCluster {
  state: LabState;
  readonly ways = new Map<number, RaftRequestTrace>();
  /** elapsed steps of 100 ms */
  steps = 0;
  /** the newest entry's index */
  last = 1180;
  readonly keys: RecordedKeys;
  readonly #raftStates = new Map<string, RaftState>();
  readonly #now: () => number;
  readonly #onChange: (change: Change) => void;
  #random: number;
  #eventId = 0;
  #messageId = 0;
  #electionAt = -1;

  constructor({ members, seed, now, keys, onChange }: RecordedClusterOptions) {
    this.#random = seed;
    this.#now = now;
    this.keys = keys;
    this.#onChange = onChange;
    const at = now();
    const names = Array.from({ length: members }, (_, index) => `m${index + 1}`);
    this.state = {
      lab: { name: "ha-practice", folder: "~/Quorum Lab/ha-practice", version: "3.6.14", startedAt: at - 160_000 },
      members: [],
      faults: [],
      mail: { stepping: false, letters: [] },
      logs: [],
      timeline: [],
      services: names.flatMap((host) => [
        { host, name: "etcd", active: "active" as const, detail: "" },
        { host, name: "kube-apiserver", active: "active" as const, detail: "" },
      ]),
      terminals: [],
    };
    names.forEach((host, index) => this.#initRaftState(host, index));
    this.state = { ...this.state, members: names.map((host, index) => this.#newMember(host, index, at)) };
    if (members > 0) this.#past(names, at);
  }

  /** Applies a change to the state and emits it. */
  add(change: Change): void {
    this.state = reduce(this.state, change);
    this.#onChange(change);
  }

  /** Advances the cluster by 100 ms. */
  step(): void {
    this.steps += 1;
    this.#elect();
    const leader = this.#leader();
    if (leader !== null) {
      if (this.steps % 5 === 0) this.#heartbeat(leader);
      if (this.steps % 7 === 0) this.write(`/shop/carts/${1 + (this.steps % 9)}`, `{"items":${this.steps % 5}}`);
    }
    for (const [host, raft] of this.#raftStates) {
      if (!this.#runs(host)) continue;
      raft.elapsed = raft.role === "leader" ? 0 : Math.min(raft.timeout, raft.elapsed + 1);
      if (raft.applied < raft.commit) raft.applied = Math.min(raft.commit, raft.applied + 60);
      this.#emitStatus(host);
    }
  }

  /** A request trace with the timings of an idle lab. */
  #recordedWay(leader: string, { index, term, key, operation, at }: LogEntryView): RaftRequestTrace {
    const steps: TraceStep[] = [];
    const report = (ms: number, step: TraceStep["step"], host: string, other = ""): void => {
      steps.push({
        step,
        host,
        peer: other === "" ? "" : (this.state.members.find((member) => member.host === other)?.id ?? ""),
        at: at + ms,
        detail: "",
      });
    };
    const others = this.state.members
      .filter((member) => member.host !== leader && this.#reaches(leader, member.host))
      .map((member) => member.host);
    report(0, "received", leader);
    report(0.1, "proposed", leader);
    report(0.3, "appended", leader);
    for (const other of others) report(0.4, "sent", leader, other);
    for (const other of others) report(0.9, "arrived", other, leader);
    for (const other of others) report(1.1, "appended", other);
    report(1.9, "durable", leader);
    for (const other of others) report(3.4, "durable", other);
    for (const other of others) report(3.9, "acknowledged", leader, other);
    if (others.length > 0) for (const step of ["committed", "applied", "answered"] as const) report(4.2, step, leader);
    return { request: index.toString(16), operation, key, index, term, steps };
  }

  /** Puts a key through the leader; false if there is no leader. */
  write(key: string, value: string): boolean {
    const leader = this.#leader();
    if (leader === null) return false;
    const revision = this.keys.put(key, value);
    this.last += 1;
    const term = this.raftState(leader).term;
    const entry: LogEntryView = {
      index: this.last,
      term,
      operation: "put",
      key,
      bytes: 40 + key.length + value.length,
      at: this.#now(),
    };
    for (const member of this.state.members) {
      if (member.host !== leader && !this.#reaches(leader, member.host)) continue;
      const raft = this.raftState(member.host);
      const slow = this.state.faults.some((fault) => fault.host === member.host && fault.kind === "slow-fsync");
      this.add({
        type: "log",
        host: member.host,
        appended: [entry],
        truncatedFrom: 0,
        firstIndex: 0,
        durableIndex: slow ? this.last - 6 : this.last,
      });
      raft.match = slow ? this.last - 6 : this.last;
      if (member.host !== leader) {
        this.#message(leader, member.host, "MsgApp", { index: this.last - 1, entries: 1, bytes: entry.bytes });
        this.#message(member.host, leader, "MsgAppResp", { index: this.last });
      }
    }
    this.ways.set(this.last, this.#recordedWay(leader, entry));
    this.#commit(leader);
    this.add({ type: "keys", revision, keys: [toBase64(key)] });
    return true;
  }

  raftState(host: string): RaftState {
    const raft = this.#raftStates.get(host);
    if (raft === undefined) throw new CommandError("unknown-host", `unknown host ${host}`);
    return raft;
  }

  #runs(host: string): boolean {
    return this.state.members.find((member) => member.host === host)?.process === "running";
  }

  #cut(from: string, to: string): boolean {
    return this.state.faults.some((fault) => fault.kind === "cut" && fault.host === from && fault.to === to);
  }

  #reaches(from: string, to: string): boolean {
    return this.#runs(from) && this.#runs(to) && !this.#cut(from, to) && !this.#cut(to, from);
  }

  #leader(): string | null {
    let best: string | null = null;
    for (const [host, raft] of this.#raftStates) {
      if (raft.role === "leader" && this.#runs(host) && (best === null || raft.term > this.raftState(best).term))
        best = host;
    }
    return best;
  }

  #quorumOf(host: string): string[] {
    return [...this.#raftStates.keys()].filter((other) => other === host || this.#reaches(host, other));
  }

  #elect(): void {
    const majority = Math.floor(this.#raftStates.size / 2) + 1;
    const leader = this.#leader();
    if (leader !== null && this.#quorumOf(leader).length >= majority) {
      this.#electionAt = -1;
      return;
    }
    if (leader !== null) {
      const raft = this.raftState(leader);
      raft.role = "follower";
      raft.lead = "";
      this.#event(leader, "leader", raft.term, "stepped down as leader (lost quorum)", "warn");
    }
    if (this.#raftStates.size === 0) return;
    if (this.#electionAt < 0) this.#electionAt = this.steps + 9;
    if (this.steps < this.#electionAt) return;
    this.#electionAt = this.steps + 12;
    const term = Math.max(...[...this.#raftStates.values()].map((raft) => raft.term)) + 1;
    const candidates = [...this.#raftStates.keys()].filter((host) => this.#runs(host));
    const candidate = candidates.sort(
      (a, b) =>
        this.raftState(b).match - this.raftState(a).match || this.raftState(a).timeout - this.raftState(b).timeout,
    )[0];
    if (candidate === undefined) return;
    const voters = this.#quorumOf(candidate);
    const raft = this.raftState(candidate);
    for (const other of this.#raftStates.keys()) {
      if (other === candidate) continue;
      this.#message(candidate, other, "MsgPreVote", { index: raft.match });
      if (this.#reaches(candidate, other)) this.#message(other, candidate, "MsgPreVoteResp", {});
    }
    if (voters.length < majority) {
      raft.role = "pre-candidate";
      raft.lead = "";
      raft.votes = { [candidate]: true };
      return;
    }
    for (const voter of voters)
      Object.assign(this.raftState(voter), {
        term,
        lead: candidate,
        role: voter === candidate ? "leader" : "follower",
        elapsed: 0,
      });
    raft.votes = {};
    this.#event(candidate, "election", term, "started an election (no heartbeat for 1200 ms)", "plain");
    this.#event(candidate, "leader", term, `was elected leader in term ${term}`, "good");
    this.last += 1;
    const entry: LogEntryView = { index: this.last, term, operation: "no-op", key: "", bytes: 12, at: this.#now() };
    for (const voter of voters) {
      this.raftState(voter).match = this.last;
      this.add({
        type: "log",
        host: voter,
        appended: [entry],
        truncatedFrom: 0,
        firstIndex: 0,
        durableIndex: this.last,
      });
    }
    this.#commit(candidate);
  }

  #commit(leader: string): void {
    const matches = this.#quorumOf(leader)
      .map((host) => this.raftState(host).match)
      .sort((a, b) => b - a);
    const commit = matches[Math.floor(this.#raftStates.size / 2)];
    if (commit === undefined) return;
    for (const host of this.#quorumOf(leader))
      this.raftState(host).commit = Math.max(this.raftState(host).commit, Math.min(commit, this.raftState(host).match));
  }

  #heartbeat(leader: string): void {
    for (const other of this.#raftStates.keys()) {
      if (other === leader) continue;
      this.#message(leader, other, "MsgHeartbeat", {});
      if (!this.#reaches(leader, other)) continue;
      const raft = this.raftState(other);
      this.#message(other, leader, "MsgHeartbeatResp", {});
      // A member that rejoins adopts the leader's term and catches up.
      Object.assign(raft, { elapsed: 0, term: this.raftState(leader).term, lead: leader, role: "follower" });
      const behind =
        this.state.logs.find((log) => log.host === leader)?.entries.filter((entry) => entry.index > raft.match) ?? [];
      const slow = this.state.faults.some((fault) => fault.host === other && fault.kind === "slow-fsync");
      if (behind.length > 0 && !slow) {
        raft.match = this.last;
        this.add({
          type: "log",
          host: other,
          appended: behind,
          truncatedFrom: 0,
          firstIndex: 0,
          durableIndex: this.last,
        });
        this.#message(leader, other, "MsgApp", {
          index: behind[0]?.index ?? 0,
          entries: behind.length,
          bytes: behind.length * 80,
        });
      }
    }
    this.#commit(leader);
  }

  #message(from: string, to: string, type: string, more: Partial<MessageMark>): void {
    if (!this.#runs(from)) return;
    const cut = this.#cut(from, to);
    this.#messageId += 1;
    const mark: MessageMark = {
      id: this.#messageId,
      at: this.#now(),
      from,
      to,
      type,
      term: this.raftState(from).term,
      index: 0,
      entries: 0,
      bytes: 20,
      reject: false,
      outcome: cut || !this.#runs(to) ? "dropped" : "delivered",
      reason: cut ? "cut" : this.#runs(to) ? "" : "unreachable",
      ...more,
    };
    this.add({ type: "messages", marks: [mark], unsampled: 0 });
  }

  setProcess(host: string, process: ProcessState, tone: TimelineEvent["tone"], text: string): null {
    const raft = this.raftState(host);
    const member = this.state.members.find((one) => one.host === host);
    if (member === undefined) throw new CommandError("unknown-host", `unknown host ${host}`);
    if (process === "running" && member.process !== "paused")
      Object.assign(raft, { role: "follower", lead: "", elapsed: 0 });
    this.add({
      type: "member",
      member: {
        ...member,
        process,
        processSince: this.#now(),
        pid: process === "running" ? 4200 + this.steps : null,
        impossible: impossible(process === "running" || process === "paused"),
      },
    });
    this.#event(host, "process", raft.term, text, tone, this.#now(), { what: process === "running" ? "" : "down" });
    const active =
      process === "running" || process === "paused"
        ? ("active" as const)
        : process === "killed"
          ? ("failed" as const)
          : ("inactive" as const);
    this.add({
      type: "services",
      services: this.state.services.map((one) => (one.host === host && one.name === "etcd" ? { ...one, active } : one)),
    });
    return null;
  }

  linkFault(args: Args<"fault.link">): ActiveFault {
    this.raftState(args.from);
    this.raftState(args.to);
    return this.addFault({
      id: `${args.kind}-${args.from}-${args.to}`,
      kind: args.kind,
      host: args.from,
      to: args.to,
      amount: args.amount,
      since: this.#now(),
      text: linkFaults[args.kind].text(args.from, args.to, args.amount),
    });
  }

  addFault(fault: ActiveFault): ActiveFault {
    this.add({ type: "faults", faults: [...this.state.faults.filter((one) => one.id !== fault.id), fault] });
    this.#event(fault.host, "fault", 0, fault.text, fault.kind === "cut" ? "bad" : "warn");
    return fault;
  }

  undo(id: string): null {
    if (id === "step-mode") this.add({ type: "mail", mail: { stepping: false, letters: [] } });
    const fault = this.state.faults.find((one) => one.id === id);
    if (fault === undefined) throw new CommandError("unknown-fault", `unknown fault ${id}`);
    this.add({ type: "faults", faults: this.state.faults.filter((one) => one.id !== id) });
    if (fault.kind === "powered-off") this.setProcess(fault.host, "running", "good", "etcd is running");
    this.#event(fault.host, "fault", 0, `fault removed: ${fault.text}`, "good");
    return null;
  }

  #event(
    host: string,
    kind: TimelineEvent["kind"],
    term: number,
    text: string,
    tone: TimelineEvent["tone"],
    at = this.#now(),
    more: Partial<Pick<TimelineEvent, "what" | "peer">> = {},
  ): void {
    this.#eventId += 1;
    this.add({
      type: "timeline",
      events: [{ id: this.#eventId, at, host, kind, term, text, tone, what: "", peer: "", ...more }],
    });
  }

  idOf(host: string): string {
    return (0x8e9e05c52164694dn + BigInt(Number(host.slice(1))) * 0x1111111111n).toString(16);
  }

  #initRaftState(host: string, index: number): void {
    this.#raftStates.set(host, {
      term: 2,
      role: host === "m1" ? "leader" : "follower",
      lead: "m1",
      commit: this.last,
      applied: this.last,
      match: this.last,
      elapsed: 0,
      timeout: 10 + ((index * 3) % 8),
      votes: {},
    });
  }

  #newMember(host: string, index: number, at: number): MemberView {
    return {
      host,
      id: this.idOf(host),
      clusterId: "cdf818194e3a8c32",
      clientUrl: `http://127.0.1.${index + 1}:2379`,
      peerUrl: `http://127.0.1.${index + 1}:2380`,
      process: "running",
      processSince: at - 150_000,
      pid: 4100 + index,
      failure: "",
      raft: this.#raft(host),
      impossible: impossible(true),
    };
  }

  #raft(host: string): RaftView {
    const raft = this.raftState(host);
    const slow = this.state.faults.some((fault) => fault.host === host && fault.kind === "slow-fsync");
    this.#random = (this.#random * 1103515245 + 12345) % 2147483648;
    return {
      role: raft.role,
      term: raft.term,
      vote: raft.lead === "" ? "" : this.idOf(raft.lead),
      lead: raft.lead === "" ? "" : this.idOf(raft.lead),
      firstIndex: FIRST_INDEX,
      lastIndex: raft.match,
      commit: raft.commit,
      applied: raft.applied,
      revision: this.keys.revision,
      compactRevision: 0,
      electionElapsed: raft.elapsed,
      electionTimeout: raft.timeout,
      tickMs: 100,
      stepping: this.state.mail.stepping,
      votes: raft.votes,
      progress:
        raft.role === "leader"
          ? [...this.#raftStates.keys()].map((other) => ({
              id: this.idOf(other),
              match: this.raftState(other).match,
              next: this.raftState(other).match + 1,
              state: this.#reaches(host, other) || host === other ? ("replicate" as const) : ("probe" as const),
              active: this.#reaches(host, other) || host === other,
              inflight: 0,
            }))
          : [],
      dbSize: 1_253_376,
      dbSizeInUse: 1_101_824,
      fsyncMs: (slow ? 10.4 : 0.3) + (this.#random % 30) / 100,
      watchers: 3,
      leases: 3,
      keys: this.keys.count,
      alarms: [],
      residentBytes: 58_000_000 + (this.#random % 900_000),
      observedAt: this.#now(),
    };
  }

  #emitStatus(host: string): void {
    const member = this.state.members.find((one) => one.host === host);
    if (member !== undefined) this.add({ type: "member", member: { ...member, raft: this.#raft(host) } });
  }

  /** The history before the UI opened: two terms, their log entries and a few events. */
  #past(names: readonly string[], at: number): void {
    const leader = names[0] ?? "m1";
    const other = names[1] ?? leader;
    for (const host of names) this.#event(host, "process", 0, "etcd is running", "plain", at - 158_000);
    this.#event(other, "election", 1, "started an election", "plain", at - 156_200);
    this.#event(other, "leader", 1, "was elected leader in term 1", "good", at - 156_100);
    this.#event(names.at(-1) ?? leader, "membership", 1, "cluster version is 3.6", "plain", at - 155_900);
    this.#event(other, "process", 1, "etcd was paused with SIGSTOP", "warn", at - 92_400, { what: "down" });
    this.#event(
      leader,
      "election",
      2,
      `started an election (no heartbeat from ${other} for 1310 ms)`,
      "plain",
      at - 91_100,
      { what: "campaign", peer: other },
    );
    this.#event(leader, "leader", 2, "was elected leader in term 2", "good", at - 91_000, {
      what: "leader-elected",
    });
    this.#event(leader, "snapshot", 2, "saved snapshot.db: revision 98, 102 keys", "plain", at - 60_000);
    this.#event(other, "storage", 2, "fsync took 11 ms", "warn", at - 30_500);
    this.#event(leader, "command", 2, "etcdctl put /registry/minions/m1 from the m1 terminal", "plain", at - 12_700);
    const operations = ["put", "put", "put", "txn", "delete", "lease-grant"];
    const entries: LogEntryView[] = [];
    for (let index = FIRST_INDEX; index <= this.last; index += 1) {
      const noop = index === 1120;
      entries.push({
        index,
        term: index < 1120 ? 1 : 2,
        operation: noop ? "no-op" : (operations[index % operations.length] ?? "put"),
        key: noop ? "" : `/shop/carts/${index % 9}`,
        bytes: 90 + ((index * 37) % 300),
        at: at - (this.last - index) * 500,
      });
    }
    for (const host of names)
      this.add({
        type: "log",
        host,
        appended: entries,
        truncatedFrom: 0,
        firstIndex: FIRST_INDEX,
        durableIndex: this.last,
      });
  }

  /** Gives a follower entries that a later leader overwrote. */
  overwrite(host: string): void {
    const raft = this.raftState(host);
    const from = this.last - 5;
    const lost = this.state.logs.find((log) => log.host === host)?.entries.filter((entry) => entry.index >= from) ?? [];
    this.add({ type: "log", host, appended: [], truncatedFrom: from, firstIndex: 0, durableIndex: 0 });
    this.#event(
      host,
      "storage",
      raft.term,
      `entries ${from} to ${from + lost.length - 1} overwritten by the leader`,
      "warn",
    );
    raft.match = from - 1;
    raft.commit = Math.min(raft.commit, from - 1);
    raft.applied = Math.min(raft.applied, from - 4);
    this.#emitStatus(host);
  }
}
