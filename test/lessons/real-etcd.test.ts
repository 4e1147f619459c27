/**
 * The claims of the lesson on placement also hold with real etcd as the members. `REAL_ETCD_LESSONS=all` plays it with
 * the release that the lesson's lab imitates.
 */
import { expect, onTestFinished, test } from "vitest";
import { leaveToNightly } from "../nightly.ts";
import { isBuilt, needsRelease, newestOf } from "../peers/real-etcd/releases.ts";
import { PeerRelay } from "../peers/relay/peer-relay.ts";
import { claimsOf } from "./claims.ts";
import { Learner } from "./learner.ts";
import { library } from "./selection.ts";

const NAME = "placement";
const lesson = library.read(NAME);
const release = newestOf(lesson.needs.shape.etcd);

if (process.env["REAL_ETCD_LESSONS"] === undefined) leaveToNightly("real-etcds", `plays ${NAME} with real etcd`);
else
  test.skipIf(!isBuilt(release))(`plays ${NAME} (${needsRelease(release)})`, { timeout: 900_000 }, async () => {
    const [relay, claims] = [new PeerRelay(release), await claimsOf(NAME)];
    onTestFinished(() => relay.close());
    const learner = await Learner.start(NAME, library, {
      spawnMember: relay.spawnMember,
      realEtcd: relay.realEtcd,
      attach: (lab) => relay.attach(lab),
    });
    for (const { title } of lesson.steps) {
      const evidence = learner.evidence(await learner.complete());
      process.stdout.write(`${title}\n${evidence.output}  ${evidence.why}\n`);
      await claims[title]!(evidence);
      await learner.next();
    }
    expect(new Set(relay.started)).toEqual(new Set([release.etcd]));
  });
