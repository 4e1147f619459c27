/** Performs a drill's `reboot` check: reboots the hosts after the attempt, and repeats the checks that it lists. */
import { bad, good, list, type Verdict } from "../checks/verdict.ts";
import { disabledRemark, FinalCheck, type FinalCheckOptions } from "./final-check.ts";

export interface RebootCheckOptions extends FinalCheckOptions {
  /** @returns the units that were active but not enabled */
  readonly reboot: (hosts: readonly string[]) => Promise<readonly string[]>;
}

export class RebootCheck extends FinalCheck<RebootCheckOptions> {
  private readonly hosts = this.spec.args.words("hosts", this.options.inspector.hosts);
  /** The hosts, as messages name them. */
  private readonly subject =
    this.spec.args.text("hosts") === "all" && this.hosts.length > 1 ? "the hosts" : list(this.hosts);

  protected get action(): string {
    return `rebooting ${this.subject}`;
  }

  override get progress(): string {
    return `${this.action}, and waiting for the services to start`;
  }

  protected async perform(): Promise<Verdict> {
    const disabled = await this.options.reboot(this.hosts);
    const failure = await this.awaitPassing(this.repeated);
    return failure === undefined
      ? good(`the checks passed again after a reboot of ${this.subject}`)
      : bad(`after a reboot of ${this.subject}, ${failure}${disabledRemark(disabled)}`);
  }
}
