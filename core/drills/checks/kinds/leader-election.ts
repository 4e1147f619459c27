/** The `leader-election` check: a component of the control plane is a stable leader, and a standby could replace it. */
import * as v from "valibot";
import { electionTiming } from "../../../hosts/control-plane/election-timing.ts";
import { numberAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { flagsOf } from "../component-flags.ts";
import { duration, text } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { processOf } from "../processes.ts";
import { bad, good, list, type Verdict } from "../verdict.ts";

const COMPONENTS = ["kube-scheduler", "kube-controller-manager"] as const;
const LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases";

export const kind = polledKind({
  name: "leader-election",
  runs: "seldom",
  needs: ["kubernetes"],
  args: ({ host }) =>
    v.object({ host, component: text, "held-for": v.optional(duration), "failover-within": v.optional(duration) }),
  lags: () => true,
  async evaluate(args, inspector): Promise<Verdict> {
    const { host } = args;
    const component = COMPONENTS.find((name) => name === args.component);
    if (component === undefined) return bad(`not checked: only ${list(COMPONENTS)} elect a leader`);
    const process = processOf(inspector, host, component);
    if (process === undefined) return bad(`${component} is not running on ${host}`);
    const flags = await flagsOf(host, component, process.command, inspector);
    // Anyone can write a Lease, so the Lease alone does not show that the process takes part in the election.
    if (/^(false|f|0)$/i.test(flags.get("leader-elect") ?? "")) return bad(`${component} runs without leader election`);
    const lease = await inspector.api(host).find("GET", `${LEASES}/${component}`);
    const timeAt = (field: string): number => Date.parse(textAt(lease, `spec.${field}`));
    const leaseMs = numberAt(lease, "spec.leaseDurationSeconds", 0) * 1000;
    // A standby waits for the duration in the Lease, and then for its next attempt. Neither depends on the computer's speed.
    const timing = electionTiming(flags);
    const failoverMs = Math.max(leaseMs, timing.leaseMs) + timing.retryMs;
    const failover = `a standby would take over after up to ${failoverMs / 1000} seconds`;
    if (args["failover-within"] !== undefined && failoverMs > args["failover-within"].ms)
      return bad(
        `with the lease duration and retry period of ${component}, ${failover}; the limit is ${args["failover-within"].text}`,
      );
    const isRenewed = Math.abs(inspector.now() - timeAt("renewTime")) <= leaseMs;
    if (textAt(lease, "spec.holderIdentity") === "" || !isRenewed)
      return bad(`nothing renews the Lease of ${component}`);
    // A leader that loses its Lease exits, so it cannot have been the leader for longer than it has run.
    const heldMs = Math.max(0, timeAt("renewTime") - Math.max(timeAt("acquireTime"), process.startedAt));
    const held = `${Math.floor(heldMs / 1000)} seconds`;
    return args["held-for"] !== undefined && !(heldMs >= args["held-for"].ms)
      ? bad(`${component} has held its Lease for only ${held}`)
      : good(`${component} has held its Lease for ${held}, and ${failover}`);
  },
});
