/** Mistakes in the lesson "What a restore loses" that destroy its data. */
import { expect, test } from "vitest";
import { Learner } from "../learner.ts";

const OPTIONS = { timeout: 600_000 };

test("the switch survives a typo and a repetition, and an emptied store is noticed", OPTIONS, async () => {
  const learner = await Learner.start("restore");
  await learner.goTo(3);
  const restore = (await learner.complete()).command;
  await learner.next();
  const { command } = await learner.predict();
  await learner.run("m1", command.replace("mv restored", "mv restore"));
  await learner.run("m1", command);
  await learner.run("m1", /would start empty\. Run `(.*)`/.exec(await learner.difference())![1]!);
  await learner.until(({ phase }) => phase === "done");
  const { pid } = learner.state.members[0]!;
  for (const line of [command, restore, command]) await learner.run("m1", line);
  expect(learner.state.members[0]!.pid).toBe(pid);
  expect(await learner.run("m1", "etcdctl get /config/shop")).toBe("/config/shop\nopen\n");

  await learner.next();
  const write = (await learner.predict()).command;
  await learner.run("m1", "systemctl stop etcd && mv /var/lib/etcd old && systemctl start etcd");
  expect(await learner.run("m1", write)).toBe('"Revision" : 2\n');
  const step = await learner.until(({ why, difference }) => why !== "" || difference.includes("shop"));
  expect(step).toMatchObject({
    why: "",
    difference: "etcd no longer serves the restored shop: `/config/shop` is missing.",
  });

  await learner.reset();
  const { why, output } = learner.evidence(await learner.complete());
  expect(why).toContain("continued from 6, and the new order got revision 7.");
  expect(output).toBe('"Revision" : 7\n');
});

test("a backup that was overwritten after the accident is named, and a reset brings it back", OPTIONS, async () => {
  const learner = await Learner.start("restore");
  await learner.predict();
  await learner.run("m1", "etcdctl snapshot save bakup.db");
  expect(await learner.difference()).toContain("need the snapshot in `/root/backup.db`");
  await learner.act();
  await learner.until(({ phase }) => phase === "done");
  await learner.next();
  await learner.complete();
  await learner.run("m1", "etcdctl snapshot save backup.db");
  await learner.next();
  expect(await learner.difference()).toContain("`backup.db` was overwritten");

  await learner.reset();
  await learner.goTo(4);
  await learner.predict();
  // Pointing etcd at the restored directory is as good as moving it.
  await learner.run("m1", "sed -i 's|^data-dir:.*|data-dir: /root/restored|' /etc/etcd/etcd.conf.yml");
  await learner.run("m1", "systemctl restart etcd");
  await learner.until(({ phase }) => phase === "done");
  expect(await learner.run("m1", "etcdctl get /config/shop")).toBe("/config/shop\nopen\n");
});
