/** Verifies a database's users, roles and auth settings, and repairs them from the log or from another member. */
import { ROOT_NAME } from "../../../../etcd/auth/auth-store.ts";
import { saveEnabled } from "../../../../etcd/auth/records.ts";
import type { Task } from "../../../etcd-files/index.ts";
import { changesAuth, requestOf } from "../../../data-directory/index.ts";
import { grantsInvalidRange } from "../refusals.ts";
import { firstContradicted } from "./auth-facts.ts";
import { AUTH_BUCKETS, AuthState } from "./auth-state.ts";
import {
  type Change,
  commonIndex,
  type Copy,
  type Evidence,
  isConnected,
  majorityOf,
  type Verdict,
} from "./evidence.ts";

export function verifyAuth(evidence: Evidence, task: Task): Promise<Verdict> {
  const changes = evidence.changes.filter(({ request }) => changesAuth(request));
  const check = new AuthCheck({ ...evidence, changes }, task);
  return evidence.isComplete ? check.againstWholeLog() : check.againstPeers();
}

const stateOf = ({ candidate }: Copy): AuthState => new AuthState(candidate.tree.buckets.entries);
const isReadable = ({ candidate }: Copy): boolean =>
  !AUTH_BUCKETS.some((name) => candidate.tree.buckets.damaged.has(name));

class AuthCheck {
  private readonly stored: AuthState;
  /** the likelier rule for the cluster's version */
  private readonly acceptsAnyRange: boolean;

  constructor(
    private readonly evidence: Evidence,
    private readonly task: Task,
  ) {
    this.stored = stateOf(evidence.base);
    this.acceptsAnyRange = evidence.base.candidate.tree.metadata.clusterVersion.startsWith("3.4.");
  }

  async againstWholeLog(): Promise<Verdict> {
    const { evidence, stored, acceptsAnyRange } = this;
    const changes = this.between(0, evidence.base.index);
    const dependsOnRelease = changes.some(({ request }) => grantsInvalidRange(request));
    const results: AuthState[] = [];
    for (const accepts of dependsOnRelease ? [acceptsAnyRange, !acceptsAnyRange] : [false]) {
      const expected = new AuthState().after(changes, accepts);
      await expected.hashPasswords(stored, this.task);
      if (isReadable(evidence.base) && (expected.equals(stored) || this.isOnlyEnabledEarly(expected)))
        return { entries: new Map(), state: "confirmed" };
      results.push(expected);
    }
    return { entries: results[0]!.entries, state: dependsOnRelease ? "damaged" : "confirmed", repairedFrom: "the WAL" };
  }

  async againstPeers(): Promise<Verdict> {
    const { evidence, stored, acceptsAnyRange } = this;
    const { base } = evidence;
    const sound: Copy[] = [];
    for (const copy of [base, ...this.comparablePeers()]) if (await this.isSound(copy)) sound.push(copy);
    const common = commonIndex(evidence, sound);
    const votes = sound.map((copy) => ({
      copy,
      state: stateOf(copy).after(this.between(copy.index, common), acceptsAnyRange),
    }));
    const identical = majorityOf(votes, (a, b) => a.state.equals(b.state));
    const majority = identical.length > 0 ? identical : majorityOf(votes, (a, b) => a.state.equals(b.state, true));
    const state = identical.length > 1 ? "confirmed" : "unverified";
    if (majority.some(({ copy }) => copy === base))
      return { entries: new Map(), state: this.wasUsed() ? state : "confirmed" };
    const donor = majority.find(({ copy }) => copy.index <= base.index)?.copy;
    // Without a donor, the best guess is to repeat the changes that the base lacks.
    const from = donor?.index ?? ((await firstContradicted(stored, this.between(0, base.index))) ?? Infinity) - 1;
    const repaired = stateOf(donor ?? base).after(this.between(from, base.index), acceptsAnyRange);
    await repaired.hashPasswords(stored, this.task);
    const { entries } = repaired;
    return donor === undefined
      ? { entries, state: "damaged" }
      : { entries, state, repairedFrom: donor.candidate.database.name };
  }

  /** Every change raises the auth revision, except that auth is enabled. So equal revisions need no log between them. */
  private comparablePeers(): Copy[] {
    const { evidence, stored } = this;
    return evidence.peers.flatMap((peer) => {
      if (isConnected(evidence, peer)) return peer;
      const { revision, enabled } = stateOf(peer);
      const isLevel = isReadable(evidence.base) && revision === stored.revision && enabled === stored.enabled;
      return isLevel ? { ...peer, index: evidence.base.index } : [];
    });
  }

  /** Whether neither the copy itself nor the log shows damage. */
  private async isSound(copy: Copy): Promise<boolean> {
    const { changes, authRevisions, mayBeAhead } = this.evidence;
    const [state, { index }] = [stateOf(copy), copy];
    if (!isReadable(copy) || !isConsistent(state)) return false;
    const later = this.between(index, Infinity);
    // Without its index, nothing shows which of the later changes the database has.
    if (copy.candidate.tree.metadata.appliedIndex === 0 && later.length > 0) return false;
    const [from, to] = [changes.findLast((one) => one.index <= index)?.index ?? 0, later[0]?.index ?? Infinity];
    const carried = authRevisions.filter((one) => from < one.index && one.index <= to);
    if (carried.length > 0 && !carried.some(({ revision }) => revision === state.revision)) return false;
    if (state.enabled && this.wroteAnonymously(copy)) return false;
    const uncertain = mayBeAhead ? later.filter(({ request }) => request.authEnable !== undefined) : [];
    const known = [...this.between(0, index), ...uncertain.map((change) => ({ ...change, isPermitted: false }))];
    return (await firstContradicted(state, known)) === undefined;
  }

  /** Whether a client without a user name made the last write, and auth was not enabled afterwards. */
  private wroteAnonymously({ candidate }: Copy): boolean {
    const { log, first, last } = this.evidence;
    const index = candidate.tree.anchors.at(-1)?.index ?? 0;
    if (index < first || index > last || (requestOf(log.entry(index)!)?.header?.username ?? "") !== "") return false;
    return !this.between(index, Infinity).some(({ request }) => request.authEnable !== undefined);
  }

  private isOnlyEnabledEarly(expected: AuthState): boolean {
    const { base, mayBeAhead } = this.evidence;
    if (!mayBeAhead || base.candidate.tree.index === undefined || !isConsistent(this.stored)) return false;
    const next = this.between(base.index, Infinity)[0];
    // The end of the WAL may be lost, and then the snapshot must not lose its protection.
    if (next !== undefined && next.request.authEnable === undefined) return false;
    const enabled = new AuthState(expected.entries);
    saveEnabled(enabled.backend, true);
    return enabled.equals(this.stored);
  }

  private wasUsed(): boolean {
    const { stored } = this;
    return stored.revision > 1 || stored.users().size + stored.roles().size > 0;
  }

  /** The changes after one index, up to another. */
  private between(after: number, last: number): Change[] {
    return this.evidence.changes.filter(({ index }) => after < index && index <= last);
  }
}

/** etcd revokes a role that is deleted, and protects root while auth is enabled. */
function isConsistent(state: AuthState): boolean {
  const [users, roles] = [state.users(), state.roles()];
  if (state.enabled && users.get(ROOT_NAME)?.roles.includes(ROOT_NAME) !== true) return false;
  return [...users.values()].every((user) => user.roles.every((role) => role === ROOT_NAME || roles.has(role)));
}
