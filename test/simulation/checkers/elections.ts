/**
 * Checks Election Safety and Leader Completeness from the Raft paper: a term has at most one leader, and that leader
 * has every entry committed before its term.
 */
import type { Host } from "../world/host.ts";
import { Violation } from "./violation.ts";

export class Elections {
  private readonly leaders = new Map<number, string>();
  /**
   * The last entry that any member knew to be committed, and that member's term. A log that has it has all earlier
   * ones.
   */
  private committed = { index: 0, term: 0, knownIn: 0 };

  /** @throws Violation */
  look(hosts: readonly Pick<Host, "name" | "trusted" | "raft">[]): void {
    for (const { name, trusted, raft } of hosts) {
      if (raft === undefined) continue;
      const { hardState, softState } = raft.basicStatus();
      const { term, commit } = hardState;
      if (softState.role === "StateLeader" && this.isNew(name, term) && term > this.committed.knownIn) {
        const { index, term: wanted } = this.committed;
        // entries before the leader's own commit index may have been compacted
        const has = raft.termAt(index) ?? (index < commit ? wanted : undefined);
        if (has !== wanted)
          throw new Violation(
            "a leader has all committed entries",
            `${name} leads in term ${term} with ${has === undefined ? "no entry" : `an entry of term ${has}`} at ${index}, where one of term ${wanted} is committed`,
          );
      }
      if (trusted && commit > this.committed.index)
        this.committed = { index: commit, term: raft.termAt(commit)!, knownIn: term };
    }
  }

  /** A start with --force-new-cluster may drop a committed entry only if it was not yet applied. */
  mayDropBehind(applied: number): void {
    if (this.committed.index > applied) this.committed = { index: 0, term: 0, knownIn: 0 };
  }

  /** @throws Violation */
  private isNew(leader: string, term: number): boolean {
    const known = this.leaders.get(term);
    if (known !== undefined && known !== leader)
      throw new Violation("one leader per term", `${known} and ${leader} both led in term ${term}`);
    this.leaders.set(term, leader);
    return known === undefined;
  }
}
