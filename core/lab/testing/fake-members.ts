/** Fake member processes that a test controls: they send hello, become ready, receive lab messages and exit. */
import type { LabMessage, MemberMessage } from "../../base/probe/channel.ts";
import type { ProbeRecord } from "../../base/probe/records.ts";
import type { MemberProcess, MemberSpawn, SpawnMember } from "../../hosts/member/member-process.ts";

/** Typed with a member's messages. A test that fakes another program uses that program's messages instead. */
export class FakeMember implements MemberProcess {
  readonly heard: LabMessage[] = [];
  readonly signals: string[] = [];
  private wordListener: (word: MemberMessage) => void = () => undefined;
  private outputListener: (data: Buffer, stream: "out" | "err") => void = () => undefined;
  private exitListener: (code: number | null, signal: string | null, failure?: string) => void = () => undefined;
  private over = false;

  constructor(
    readonly spawned: MemberSpawn,
    readonly pid: number,
  ) {}

  send(word: LabMessage): void {
    this.heard.push(word);
  }
  onWord(listener: (word: MemberMessage) => void): void {
    this.wordListener = listener;
  }
  onOutput(listener: (data: Buffer, stream: "out" | "err") => void): void {
    this.outputListener = listener;
  }
  onExit(listener: (code: number | null, signal: string | null, failure?: string) => void): void {
    this.exitListener = listener;
  }
  kill(signal: NodeJS.Signals): boolean {
    if (this.over) return false;
    this.signals.push(signal);
    if (signal === "SIGKILL" || signal === "SIGTERM" || signal === "SIGINT") this.end(null, signal);
    return true;
  }

  hello(id: string): void {
    this.wordListener({ type: "hello", pid: this.pid, id, clusterId: "c1" });
  }
  report(...records: ProbeRecord[]): void {
    this.wordListener({ type: "records", records, dropped: 0 });
  }
  ready(): void {
    this.report({ kind: "happening", at: 1, what: "ready", term: 1, text: "serves clients" });
  }
  print(text: string): void {
    this.outputListener(Buffer.from(text), "err");
  }
  end(code: number | null, signal: string | null): void {
    if (this.over) return;
    this.over = true;
    queueMicrotask(() => this.exitListener(code, signal));
  }
}

/** @param autoReady members send hello and become ready as soon as they are started */
export function fakeMembers(autoReady = true): { spawn: SpawnMember; started: FakeMember[] } {
  const started: FakeMember[] = [];
  return {
    started,
    spawn: ((options: MemberSpawn): MemberProcess => {
      const member = new FakeMember(options, 5000 + started.length);
      started.push(member);
      if (autoReady) {
        setImmediate(() => {
          member.hello(`a${/\bm(\d+)\b/.exec(options.args.join(" "))?.[1] ?? "0"}`);
          member.ready();
        });
      }
      return member;
    }) as SpawnMember,
  };
}
