/** Advice for the NOSPACE and CORRUPT alarms. */
import { replaceMemberAdvice } from "./damage.ts";
import { type Adviser, etcdctl, harmless, step, WITH_TLS } from "./common.ts";

export const ALARM_ADVICE = {
  nospace: () =>
    harmless(
      "nospace",
      [
        step(
          `Confirm that the alarm is still active. CLIENT_URL is that of one member. ${WITH_TLS}`,
          etcdctl("alarm list"),
        ),
        step(
          'Compact the history, which discards the old values of keys. "has been compacted" is harmless.',
          `revision=$(${etcdctl("endpoint status -w fields")} | awk '/"Revision"/ {print $3; exit}')\n${etcdctl('--command-timeout=10m compact --physical "$revision"')}`,
        ),
        step(
          "Defragment the members. Each pauses while it is defragmented.",
          etcdctl("--command-timeout=10m defrag --cluster"),
        ),
        step("Disarm the alarm.", etcdctl("alarm disarm")),
        step(
          "If it returns, delete keys or raise --quota-backend-bytes. `quorum-lab backup size` shows what fills a snapshot. Without Kubernetes, set --auto-compaction-retention.",
        ),
      ],
      "Do not only restart etcd or raise the quota: the alarm stays until it is disarmed.",
    ),
  // https://etcd.io/docs/v3.5/op-guide/data_corruption/
  "data-inconsistent": () => ({
    dataAtRisk: "yes",
    risk: "At least one member has wrong data, and clients may have read it.",
    avoid: [
      "Do not disarm the alarm or turn off the check before the member is replaced.",
      "Do not assume that the member that logs this is the wrong one.",
    ],
    fix: [
      step(
        "Copy every member's data directory. Find the member that differs from the majority, with `quorum-lab check --cluster --hash-kv` or `quorum-lab diagnose` on the copies. The next steps replace that member.",
      ),
      // The health checks around these steps fail as long as the alarm is active.
      ...replaceMemberAdvice({}).fix.filter(({ command }) => !command.includes("endpoint health")),
      step("Disarm the alarm.", etcdctl("alarm disarm")),
    ],
    drill: "corrupt-member",
  }),
} satisfies Record<string, Adviser>;
