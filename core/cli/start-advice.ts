/** Points to the self-test when a lab fails to start. */
import { hasFailedToStart, SELF_TEST_ADVICE } from "../contract/self-test/report.ts";
import type { Lab } from "../lab/index.ts";

const POLL_MS = 500;
/** A later failure is more likely the user's own experiment. */
const WATCH_MS = 60_000;

/** Polls, because a subscription would turn on the telemetry that only a window needs. */
export function adviseIfMembersFail(lab: Lab): void {
  const deadline = performance.now() + WATCH_MS;
  const timer = setInterval(() => {
    const members = lab.hosts.map((host) => host.view());
    const hasFailed = hasFailedToStart(members);
    if (hasFailed) process.stderr.write(`quorum-lab: no member of the lab has started.\n${SELF_TEST_ADVICE}\n`);
    if (hasFailed || members.some(({ raft }) => raft !== null) || performance.now() > deadline) clearInterval(timer);
  }, POLL_MS).unref();
}
