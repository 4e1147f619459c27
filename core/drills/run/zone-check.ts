/** What the final checks of zones have in common. */
import type { Zone } from "../../contract/zones/state.ts";
import { Args } from "../checks/args.ts";
import type { CheckSpec } from "../checks/evaluate.ts";
import { kind as healthy } from "../checks/kinds/healthy.ts";
import { statuses } from "../checks/queries.ts";
import { bad, good } from "../checks/verdict.ts";
import { ELECTION_MS, FinalCheck, type FinalCheckOptions, observation } from "./final-check.ts";

/** What grading does to a zone. A method that injects a fault returns a function that undoes it. */
export interface ZoneControl {
  powerOff(zone: Zone): Promise<() => void>;
  isolate(zone: Zone): () => void;
  /** Reboots the hosts that are on, and powers on the others. */
  boot(zone: Zone): Promise<void>;
  isOff(zone: Zone): boolean;
  /** The units that are active but not enabled. */
  disabledUnits(zone: Zone): readonly string[];
}

export interface ZoneCheckOptions extends FinalCheckOptions {
  readonly zones: ZoneControl;
  /** Whether the host's member acknowledges a write. */
  readonly acceptsWrite: (host: string) => Promise<boolean>;
}

export abstract class ZoneCheck extends FinalCheck<ZoneCheckOptions> {
  /** The hosts whose running etcd is in the cluster's member list. @throws Error when no member responds */
  protected async observeCluster(): Promise<{ voters: readonly string[]; learners: readonly string[] }> {
    const { inspector } = this.options;
    let cluster = { voters: [] as string[], learners: [] as string[] };
    // an election at this moment must not decide the result
    const failure = await this.awaitPassing([
      observation("The cluster responds", async () => {
        const rows = await inspector.members();
        const running = await statuses(inspector.hosts, inspector);
        const hostsOf = (learner: boolean): string[] =>
          running
            .filter(({ id }) => rows.some((row) => row.id === id && row.learner === learner))
            .map(({ host }) => host);
        cluster = { voters: hostsOf(false), learners: hostsOf(true) };
        return good("");
      }),
    ]);
    if (failure !== undefined) throw new Error(failure);
    return cluster;
  }

  /** Waits for as long as an election could still succeed. @returns a host that acknowledged a write, if any did */
  protected async awaitWrite(hosts: readonly string[]): Promise<string | undefined> {
    let accepting: string | undefined;
    const write = observation("A write is acknowledged", async () => {
      const answers = await Promise.all(hosts.map(this.options.acceptsWrite));
      accepting = hosts.find((_, at) => answers[at]);
      return accepting === undefined ? bad("") : good("");
    });
    await this.awaitPassing([write], ELECTION_MS);
    return accepting;
  }

  /** Waits until the voters serve again, and the listed checks pass. @returns the failure, if there is one */
  protected awaitRecovery(voters: readonly string[]): Promise<string | undefined> {
    const args = new Args({ hosts: voters });
    const serving: CheckSpec = { id: "", name: "Every voter is healthy", kind: healthy, args, once: false };
    return this.awaitPassing([serving, ...this.repeated]);
  }
}
