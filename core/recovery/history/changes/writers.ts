/** When a single write was made, and by which manager. */
import type { Backup, DescribeWrite } from "../../backup/index.ts";
import type { Task } from "../../etcd-files/index.ts";
import { clockOf } from "../times/clock.ts";
import { type Facts, factsOf, managerOf } from "./facts.ts";

export async function writesOf(backup: Backup, task: Task): Promise<DescribeWrite> {
  const clock = await clockOf(backup, task);
  const { objects } = backup;
  const factsAt = (key: string, revision: number): Facts | undefined => {
    const entry = objects.entry(key, revision);
    const object =
      entry?.deletedAt === 0 && entry.resource !== "" ? objects.readStored(entry.record).object : undefined;
    return object && factsOf(object, true);
  };
  return (key, revision) => {
    const time = clock.timeOf(revision);
    const [before, after] = [factsAt(key, revision - 1), factsAt(key, revision)];
    const manager = after?.isTerminating === false ? managerOf(after, before, time) : undefined;
    return { time, manager: manager?.name ?? "" };
  };
}
