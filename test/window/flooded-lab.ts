/**
 * A recorded lab with any write rate. Its changes pass through the real change feed, which batches and samples them.
 */
import { ChangeFeed } from "../../core/lab/observation/change-feed.ts";
import type { ChangesFrame, LabBackend } from "../../core/contract/backend.ts";
import type { CommandName } from "../../core/contract/commands.ts";
import type { LabState } from "../../core/contract/state.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { RecordedLab } from "../../renderer/testing/recorded-lab.ts";

export class FloodedLab implements LabBackend {
  readonly recorded = new RecordedLab({ live: false, keys: 100_000 });
  private readonly feed = new ChangeFeed(nodeClock, this.recorded.state);
  private last = Math.max(...this.recorded.state.members.map((member) => member.raft?.lastIndex ?? 0));
  private reported = this.recorded.state.timeline.length;

  snapshot(): { seq: number; state: LabState } {
    return this.feed.snapshot();
  }
  subscribe(listener: (frame: ChangesFrame) => void): () => void {
    return this.feed.subscribe(listener);
  }
  execute(name: CommandName, args: unknown): Promise<unknown> {
    return this.recorded.execute(name, args);
  }

  get lastIndex(): number {
    return this.last;
  }

  /** Simulates `count` puts at once: entries, messages, key changes, member status, and one event per hundred puts. */
  write(count: number): void {
    const { members } = this.feed.state;
    const leader = members[0]!;
    const at = Date.now();
    const term = leader.raft!.term;
    const entries = Array.from({ length: count }, (_, n) => ({
      index: this.last + n + 1,
      term,
      operation: "put",
      key: `/load/${(this.last + n) % 100_000}`,
      bytes: 90,
      at,
    }));
    const first = this.last;
    this.last += count;
    for (const member of members) {
      this.feed.appended(member.host, entries);
      this.feed.durable(member.host, this.last);
      const progress = member.raft!.progress.map((one) => ({ ...one, match: this.last, next: this.last + 1 }));
      this.feed.observed({
        ...member,
        raft: {
          ...member.raft!,
          lastIndex: this.last,
          commit: this.last,
          applied: this.last,
          revision: this.last,
          progress,
          observedAt: at,
        },
      });
      if (member === leader) continue;
      const mark = {
        id: this.last,
        at,
        term,
        index: first,
        bytes: 90 * count,
        reject: false,
        outcome: "delivered",
        reason: "",
      } as const;
      this.feed.message({ ...mark, from: leader.host, to: member.host, type: "MsgApp", entries: count });
      this.feed.message({ ...mark, from: member.host, to: leader.host, type: "MsgAppResp", entries: 0 });
    }
    this.feed.keysChanged(this.last, []);
    for (; this.reported * 100 < this.last; this.reported++) {
      this.feed.event({
        id: 1000 + this.reported,
        at,
        host: leader.host,
        kind: "command",
        term,
        text: `etcdctl put /load/${this.reported}`,
        tone: "plain",
        what: "",
        peer: "",
      });
    }
  }

  stop(): void {
    this.feed.stop();
    this.recorded.stop();
  }
}
