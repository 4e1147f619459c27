/** The network conditions under which real etcd holds elections. `SLOW_LINKS=all`, or a list such as `3.6`, runs it. */
import { appendFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { clientOf } from "../../../core/drills/run/host-client.ts";
import { leaveToNightly } from "../../nightly.ts";
import { isBuilt, needsRelease, newestOf, type Release } from "../real-etcd/releases.ts";
import { openRelayedLab } from "../relay/open-lab.ts";
import { type Cluster, type Condition, CONDITIONS, observe, type Outcome, settingsOf } from "./conditions.ts";

const WRITE_MS = 10_000;

async function outcomeOf(release: Release, condition: Condition): Promise<Outcome> {
  const { heartbeatMs, electionMs, preVote } = settingsOf(condition);
  const config = `heartbeat-interval: ${heartbeatMs}\nelection-timeout: ${electionMs}\npre-vote: ${preVote}\n`;
  const { lab, leader, close } = await openRelayedLab({
    etcd: release,
    beforeStart({ hosts }) {
      for (const { files } of hosts) appendFileSync(files.real("/etc/etcd/etcd.conf.yml"), config);
    },
  });
  const clients = new Map(lab.hosts.map((host) => [host.name, clientOf(host)]));
  try {
    const { host } = await leader();
    const cluster: Cluster = {
      hosts: [host, ...[...clients.keys()].filter((name) => name !== host)] as [string, string, string],
      term: () => Math.max(...lab.hosts.map((one) => one.view().raft?.term ?? 0)),
      link: (...fault) => void lab.faults.link(...fault),
      kill: (name) => lab.faults.kill(name),
      pass: setTimeout,
      write(name, bytes, acknowledged) {
        const request = { key: Buffer.from("key"), value: Buffer.alloc(bytes) };
        clients
          .get(name)!
          .put(request, { timeoutMs: WRITE_MS })
          .then(acknowledged, () => undefined);
      },
    };
    return await observe(cluster, condition);
  } finally {
    for (const client of clients.values()) client.close();
    await close();
  }
}

for (const minor of ["3.6", "3.7"]) {
  const release = newestOf(minor);
  if (!["all", minor].some((word) => process.env.SLOW_LINKS?.split(",").includes(word)))
    leaveToNightly("real-etcds", `etcd ${release.version} on slow links`);
  else
    describe.skipIf(!isBuilt(release))(`real etcd on slow links (${needsRelease(release)})`, () => {
      // A busy computer can itself cause an election, so an unexpected outcome is measured again.
      it.concurrent.each(CONDITIONS.map((one) => [one.name, one.outcome, one] as const))(
        "%s: %s",
        { retry: 2 },
        async (_name, outcome, condition) => expect(await outcomeOf(release, condition)).toBe(outcome),
      );
    });
}
