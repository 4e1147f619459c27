/**
 * One seed of the oracle. Two namespaces get the same good changes, and only one gets a bad change. After the undo they must be
 * equal, except where the plan or the script has named a reason.
 */
import { expect, vi } from "vitest";
import { seededRandom } from "../../../core/base/platform/random.ts";
import type { UndoPlan } from "../../../core/contract/backups/undo.ts";
import { PATIENCE } from "../real-cluster.ts";
import { type Change, Changes } from "./changes.ts";
import type { UndoCluster } from "./cluster.ts";
import { differences } from "./differences.ts";
import { CLAIM, DB, DEFINITION, NAMESPACE, NS, type Objects, OTHER_DB, teamManifests, Twin, VOLUME } from "./twins.ts";

export type Result = "equal" | "equal, after a conflict or a failed precondition" | "different where named";

export class Trial {
  readonly log: string[] = [];
  private readonly random;
  private readonly changes: Changes;
  private readonly bad: Twin;
  private readonly good: Twin;
  private mistake: Change;
  private revisions = { first: 0, last: 0 };
  /** the objects that good changes wrote, before the copy and after it */
  private readonly touched = { before: new Set<string>(), after: new Set<string>() };

  constructor(
    private readonly cluster: UndoCluster,
    readonly seed: number,
  ) {
    this.random = seededRandom(seed);
    const manifests = teamManifests(this.random.below(2) === 0 ? "Delete" : "Retain");
    this.changes = new Changes(this.random, manifests, {
      manager: this.random.below(2) === 0 ? "pipeline" : undefined,
    });
    [this.bad, this.good] = [new Twin(cluster, `bad-${seed}-ns`), new Twin(cluster, `good-${seed}-ns`)];
    this.mistake = this.changes.bad();
  }

  async setUp(): Promise<void> {
    const { manifests, team } = this.changes;
    const policy = this.mistake.releasesVolumes || this.random.below(3) === 0 ? "Retain" : "Delete";
    this.log.push(`The team uses ${team.manager ? "server" : "client"}-side apply, and the reclaim policy ${policy}.`);
    for (const twin of [this.bad, this.good]) await twin.setUp(manifests, team, policy);
    // Some fields get other managers than the team.
    for (let count = this.random.below(3); count > 0; count--) {
      const change = this.changes.earlier(this.mistake.touches);
      if ((await change.run(this.bad)) && (await change.run(this.good))) this.log.push(`earlier: ${change.title}`);
    }
  }

  async makeMistake(): Promise<void> {
    const first = (await this.cluster.revision()) + 1;
    while (!(await this.mistake.run(this.bad))) this.mistake = this.changes.edit(this.mistake.touches[0]!);
    this.revisions = { first, last: await this.cluster.revision() };
    this.log.push(`BAD: ${this.mistake.title}`);
  }

  async makeGoodChanges(when: "before" | "after"): Promise<void> {
    for (let count = this.random.below(when === "before" ? 4 : 3); count > 0; count--) {
      const change = this.changes.good(this.mistake.touches);
      // What wrote nothing beside the mistake is in no history, so it must not happen in the other namespace either.
      const versions = async () =>
        String(await Promise.all(change.touches.map(async (id) => (await this.bad.get(id))?.metadata.resourceVersion)));
      const earlier = await versions();
      if (!(await change.run(this.bad)) || earlier === (await versions())) continue;
      await change.run(this.good);
      change.keep?.();
      for (const id of change.touches) this.touched[when].add(id);
      this.log.push(`${when} the copy: ${change.title}`);
    }
  }

  async undoAndCompare(): Promise<Result> {
    const { bad, good, cluster } = this;
    const withData = bad.volumesWithData;
    const plan = await this.plan();
    let output = "";
    if (plan.script !== null) {
      if (this.seed % 2 === 0) await this.changesNothing(plan.script.dryRun);
      const { stdout, stderr } = await cluster.sh(plan.script.apply);
      this.log.push((output = (stdout + stderr).replaceAll(bad.namespace, NS)));
    }
    const failed = [...output.matchAll(/^(\S+?)(?: in .*?| \(.*?)?: NOT DONE: (.*)/gm)];
    for (const [line, id] of failed)
      expect(this.isTouched(id!, "after"), `only a later write may fail a step: ${line}`).toBe(true);
    const named = this.namedIn(
      plan,
      failed.map(([, id]) => id!),
    );
    // The controllers bind claims and delete dependents in their own time.
    const remaining = await vi.waitFor(async () => {
      const found = differences(await bad.contents(), await good.contents());
      expect(
        found.filter((one) => !named.some((start) => one.startsWith(start))),
        "differences that nothing named",
      ).toEqual([]);
      return found;
    }, PATIENCE);
    if (plan.script !== null && this.seed % 2 === 1) await this.changesNothing(plan.script.apply);
    await this.compareNextRelease(named);
    expect(bad.volumesWithData, "volumes with their data").toEqual(withData);
    for (const name of withData)
      if (
        `persistentvolumes/${NS}-${name}` !== VOLUME ||
        (await bad.get(CLAIM)) ||
        (await bad.get("persistentvolumeclaims/moved"))
      )
        await vi.waitFor(
          async () => expect((await bad.get(`persistentvolumes/${NS}-${name}`))?.status.phase, name).toBe("Bound"),
          PATIENCE,
        );
    if (remaining.length > 0) return "different where named";
    return named.length > 0 ? "equal, after a conflict or a failed precondition" : "equal";
  }

  private async plan(): Promise<UndoPlan> {
    const { first, last } = this.revisions;
    // Other seeds write at the same time, so the range needs a filter.
    const names = this.mistake.touches.filter((id) => id !== "secrets/generated").join(" ");
    const selection = this.bad.real(`--change ${first}..${last} -n ${NS} ${names}`);
    const { stdout, stderr, code } = await this.cluster.backup(
      "undo",
      `${selection} --delete-created --json -o undo-${this.seed}.sh`,
    );
    expect(code, stderr).toBe(0);
    const plan = JSON.parse(stdout) as UndoPlan;
    const { choices, leftAlone, warnings, steps } = plan;
    this.log.push(
      JSON.stringify({
        steps: steps.map(({ action, name, fields }) => [action, name, fields]),
        choices,
        leftAlone,
        warnings,
      }),
    );
    return plan;
  }

  private async changesNothing(command: string): Promise<void> {
    const settled = (objects: Objects) =>
      Object.fromEntries(Object.entries(objects).filter(([id]) => !/^persistentvolume|generated/.test(id)));
    const before = settled(await this.bad.contents());
    const { stdout, stderr } = await this.cluster.sh(command);
    this.log.push(`${command}\n${stdout}${stderr}`);
    expect(differences(before, settled(await this.bad.contents())), command).toEqual([]);
    for (const [line, id] of stderr
      .replaceAll(this.bad.namespace, NS)
      .matchAll(/^(\S+?)(?: in .*?| \(.*?)?: NOT DONE.*/gm))
      expect(this.isTouched(id!, "after"), line).toBe(true);
  }

  private isTouched(id: string, ...when: ("before" | "after")[]): boolean {
    return when.some((one) => this.touched[one].has(id));
  }

  /** @returns the starts of the differences that are allowed */
  private namedIn({ choices, leftAlone }: UndoPlan, failed: readonly string[]): string[] {
    const idOf = ({ resource, name }: { resource: string; name: string }) =>
      `${resource}/${name}`.replaceAll(this.bad.namespace, NS);
    const open = choices.filter(({ chosen }) => !chosen);
    for (const { kind, ...choice } of open)
      if (kind === "conflict")
        expect(this.isTouched(idOf(choice), "before"), `a conflict needs a later write: ${choice.id}`).toBe(true);
    const named = [
      ...open.map((one) => `${idOf(one)} ${one.kind === "immutable" ? "" : one.field.replace("[order]", "")}`),
      ...leftAlone.filter((one) => this.isTouched(idOf(one), "before")).map((one) => `${idOf(one)} `),
      ...failed.map((id) => `${id} `),
    ];
    // What an object owns follows that object, and a definition decides what its objects keep.
    const follows = (id: string) => named.some((one) => one.startsWith(`${id} `));
    return [
      ...named,
      ...(follows(DB) ? ["secrets/generated "] : []),
      ...(follows(DEFINITION) && this.mistake.title.startsWith("deleting") ? [DB, OTHER_DB] : []),
    ];
  }

  private async compareNextRelease(named: readonly string[]): Promise<void> {
    const isFree = (id: string) => !named.some((one) => one.startsWith(`${id.split(" ")[0]} `));
    const release = Object.fromEntries(Object.entries(this.changes.nextRelease()).filter(([id]) => isFree(id)));
    const [inBad, inGood] = [
      await this.bad.apply(release, this.changes.team),
      await this.good.apply(release, this.changes.team),
    ];
    expect(inBad, "objects whose next apply is refused").toEqual(inGood);
    const found = differences(await this.bad.contents(), await this.good.contents());
    expect(
      found.filter((one) => isFree(one) && one !== `${NAMESPACE} `),
      "differences after the next apply",
    ).toEqual([]);
  }
}
