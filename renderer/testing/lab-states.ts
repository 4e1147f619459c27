/** The labs and recordings that view tests start from. */
import { join } from "node:path";
import { RecordedLab } from "./recorded-lab.ts";

/** The time at which every view test begins. */
export const NOW = Date.UTC(2026, 0, 15, 12);

/**
 * A copy of control-plane.qrec in the stored set of ecb14fef: 27 seconds of three kubeadm hosts in two zones, with a
 * rollout, a step of the controllers, and the isolation of dc2.
 */
export const TWO_SITES = join(import.meta.dirname, "two-sites.qrec");

/** Members with keys, logs, leases and snapshots, led by m1 in term 2. They advance only through `step`. */
export const etcdLab = (members = 3): RecordedLab => new RecordedLab({ members, live: false, now: () => NOW });

/** The same lab one election timeout after these members were killed. */
export async function etcdLabWithout(killed: readonly string[], members = 3): Promise<RecordedLab> {
  const lab = etcdLab(members);
  for (const host of killed) await lab.execute("member.kill", { host });
  lab.step(15);
  return lab;
}
