/** What `quorum-lab backup rehearse` prints about the cluster before it creates a lab. */
import { afterAll, expect, it } from "vitest";
import { readRehearsalSource } from "../../core/recovery/cluster-profile/rehearsal-source/index.ts";
import { TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { membersBucket } from "../../core/recovery/backup/testing/clusters.ts";
import { profileText } from "../../core/cli/backup/rehearse-text.ts";
import { Rehearsal } from "../../core/rehearsal/index.ts";

const files = new TestBackups();
afterAll(() => files.close());

const textOf = async (path: string | Promise<string>): Promise<string> =>
  profileText(new Rehearsal(await readRehearsalSource(await files.open(path))));

it("lists the conflicts", async () => {
  const text = await textOf(files.fixture("kubeadm-etcd35"));
  expect(text).toContain("kubeadm, etcd 3.5, 3 members");
  expect(text).toContain("Conflicting evidence:\n  - The backup lists n2 at http://10.9.0.2:2380 as a learner");
});

it("names the learners, and a layout for which the runbook has no commands", async () => {
  const pods = [0, 1].map((at) => ({
    name: `db-${at}`,
    peerURLs: [`http://db-${at}.db.apps.svc:2380`],
    isLearner: at > 0,
  }));
  const text = await textOf(files.snapshot([["key", "value"]], { buckets: { members: membersBucket(pods) } }));
  for (const part of ["a StatefulSet, etcd 3.6, 1 member", "(a learner, not in the lab)", "no commands"])
    expect(text).toContain(part);
  expect(text).not.toContain("systemd");
});
