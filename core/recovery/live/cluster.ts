/** An observation as the rules use it: one answer for each member, names for IDs, and the count of working voters. */
import type { Platform } from "../../contract/diagnosis/platforms.ts";
import { isUnavailable } from "../findings/index.ts";
import { isSameAddress } from "./addresses.ts";
import type { Answer, ListedMember, Metrics, Observation } from "./observation.ts";

/** working: it served a linearizable read. unknown: it was not contacted, or it refused the credentials. */
export type VoterState = "working" | "failing" | "unreachable" | "not started" | "unknown";

export class Cluster {
  /** one for each member, even if several endpoints lead to it */
  readonly answers: readonly Answer[];
  readonly clusterIds: readonly string[];
  /** the list of the member that has applied the most; empty if none gave one */
  readonly members: readonly ListedMember[];

  constructor(
    readonly observation: Observation,
    readonly platform?: Platform,
  ) {
    const identity = ({ status }: Answer): string => `${status.clusterId}/${status.memberId}`;
    this.answers = observation.answers.filter(
      (answer, at, all) => all.findIndex((other) => identity(other) === identity(answer)) === at,
    );
    this.clusterIds = [...new Set(this.answers.map(({ status }) => status.clusterId))];
    const newestFirst = this.answers.toSorted((a, b) => b.status.appliedIndex - a.status.appliedIndex);
    const listed = newestFirst.find(({ members }) => members !== undefined)?.members ?? [];
    this.members = listed.toSorted((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
  }

  /** Whether any member served a linearizable read, which proves a quorum. */
  get hasQuorum(): boolean {
    return this.withQuorum.length > 0;
  }

  /** The voters through which a change can be made. */
  get withQuorum(): readonly Answer[] {
    return this.answers.filter(({ readError }) => readError === "");
  }

  get voters(): readonly ListedMember[] {
    return this.members.filter(({ isLearner }) => !isLearner);
  }

  answerOf(id: string): Answer | undefined {
    return this.answers.find(({ status }) => status.memberId === id);
  }

  metricsOf(id: string): Metrics | undefined {
    const metrics = this.answerOf(id)?.metrics;
    return isUnavailable(metrics) ? undefined : metrics;
  }

  /** The member's name, or else its ID. */
  nameOf(id: string): string {
    const all = [...this.members, ...this.answers.flatMap(({ members }) => members ?? [])];
    return all.find((member) => member.id === id && member.name !== "")?.name ?? id;
  }

  /** Two clusters often use the same names, so their members are named by endpoint. */
  label({ endpoint, status }: Answer): string {
    return this.clusterIds.length > 1 ? endpoint : this.nameOf(status.memberId);
  }

  stateOf({ id, name, clientUrls }: ListedMember): VoterState {
    const answer = this.answerOf(id);
    if (answer !== undefined) return answer.readError === "" ? "working" : "failing";
    // A restore gives a member its name, but only its first start publishes its client URLs.
    if (name === "" || clientUrls.length === 0) return "not started";
    const isUnreachable = this.observation.failures.some(
      ({ endpoint, kind }) => kind === "network" && clientUrls.some((url) => isSameAddress(url, endpoint)),
    );
    return isUnreachable ? "unreachable" : "unknown";
  }
}
