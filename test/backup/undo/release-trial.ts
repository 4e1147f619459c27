/**
 * One seed of the oracle for whole applications. A later write that uses what the mistake made cannot happen in a twin
 * without that mistake. So this trial examines the result itself: its steps, its references, and the next release.
 */
import { expect } from "vitest";
import { seededRandom } from "../../../core/base/platform/random.ts";
import { quote } from "../../../core/base/text/shell-quote.ts";
import type { UndoPlan } from "../../../core/contract/backups/undo.ts";
import { Application, INGRESSES, TOOLS, type Values } from "./application.ts";
import type { UndoCluster } from "./cluster.ts";
import { differences } from "./differences.ts";
import { podOf, referencesOf, ReleaseChanges } from "./release-changes.ts";
import { type Json, type Objects, SERVICE, WEB } from "./twins.ts";

const MISTAKES = [
  "upgrade",
  "uninstall",
  "upgrade",
  "install",
  "upgrade",
  "uninstall --keep-history",
  "deletion",
] as const;
/** What the script may say of a write after the copy. */
const REFUSALS =
  /changed since the copy|still use|is invalid|which does not exist|exists again|Helm has written|already allocated/;

const FINDINGS = { invalid: "would refuse", "in use": "still use", missing: "It needs", taken: "belongs to" };

const idOf = ({ resource, name }: { resource: string; name: string }): string => `${resource}/${name}`;
const isRecord = (id: string): boolean => id.includes("sh.helm.release");

export class ReleaseTrial {
  readonly log: string[] = [];
  private readonly random;
  private readonly application: Application;
  private readonly changes: ReleaseChanges;
  private readonly mistake: (typeof MISTAKES)[number];
  private values: Values;
  private selection = "";
  private readonly states: Record<"good" | "bad" | "copied", Objects> = { good: {}, bad: {}, copied: {} };

  constructor(
    private readonly cluster: UndoCluster,
    readonly seed: number,
  ) {
    this.random = seededRandom(seed);
    // The two lengths have no common factor, so 28 seeds have every pair.
    this.application = new Application(cluster, `app-${seed}-ns`, TOOLS[seed % TOOLS.length]!);
    this.mistake = MISTAKES[(seed + 3) % MISTAKES.length]!;
    // Kubernetes assigns the ports below 30086 last.
    this.changes = new ReleaseChanges(this.random, this.application, 30_000 + (seed % 20) * 4);
    this.values = this.changes.first();
  }

  async setUp(): Promise<void> {
    const { application } = this;
    await application.api.create("namespaces", { metadata: { name: application.namespace } });
    if (this.mistake === "install") return;
    await application.release(this.values, "install");
    if (this.random.below(2) === 0)
      await application.release((this.values = { ...this.values, image: "web:2" }), "upgrade");
  }

  async makeMistake(): Promise<void> {
    const { application, mistake, cluster, changes } = this;
    this.states.good = await application.contents();
    const first = (await cluster.revision()) + 1;
    const bad = changes.bad(this.values);
    if (mistake === "upgrade" || mistake === "install") await application.release(bad, mistake);
    else if (mistake === "deletion")
      await application.api.delete(changes.pick([WEB, WEB, SERVICE, `${INGRESSES}/web`]));
    else await application.uninstall(mistake !== "uninstall");
    this.selection = `--change ${first}..${await cluster.revision()} -n ${application.namespace}`;
    this.states.bad = await application.contents();
    this.log.push(`${application.tool}, BAD ${mistake}: ${JSON.stringify([this.values, bad])}`);
  }

  async makeGoodChanges(when: "before" | "after"): Promise<void> {
    const { application, random } = this;
    if (this.mistake.startsWith("uninstall") && random.below(6) === 0 && !(WEB in (await application.contents()))) {
      const ports = [{ name: "http", port: 80, nodePort: this.changes.nodePort + 3 }];
      await application.release({ ...this.values, ports, host: `again.${this.values.host}` }, "install --replace");
      this.log.push(`${when} the copy: it is installed again`);
    }
    for (let count = when === "before" ? random.below(8) : random.below(4) - 1; count > 0; count--) {
      const [title, write] = this.changes.pick(Object.entries(this.changes.later(this.values)));
      if ((await write(await application.contents())) !== false) this.log.push(`${when} the copy: ${title}`);
    }
    if (when === "before") this.states.copied = await application.contents();
  }

  /** @returns the kinds of cases that it met */
  async undoAndCompare(): Promise<string[]> {
    const { application, cluster, states } = this;
    let plan = await this.plan([]);
    const text = JSON.stringify(plan);
    const findings = Object.entries(FINDINGS).flatMap(([name, words]) => (text.includes(words) ? name : []));
    // Every conflict, except the deletion of an object that is in use.
    const conflicts = plan.choices.filter(
      ({ kind, reason }) => kind === "conflict" && !reason.includes("still use it"),
    );
    const isForced = conflicts.length > 0 && this.random.below(2) === 0;
    if (isForced) plan = await this.plan(conflicts.map(({ id }) => id));

    const before = await application.contents();
    const hasMovedOn = differences(states.copied, before).length > 0;
    const { stdout = "", stderr = "" } = plan.script === null ? {} : await cluster.sh(plan.script.apply);
    this.log.push(stdout + stderr);
    const failures = [...stderr.matchAll(/^(\S+?)(?: in .*?)?: (?:NOT DONE|CHECK IT): .*/gm)];
    if (!hasMovedOn) expect(stderr, "errors of the script").toBe("");
    for (const [line] of failures) expect(line).toMatch(REFUSALS);

    const result = await application.contents();
    const failed = failures.map(([, id]) => id!);
    this.expectSteps(plan, result, failed);
    this.expectNothingElseLeft(plan, before, result, failed);
    this.expectWhole(before, result, hasMovedOn);
    await this.releaseAgain(
      result,
      failed.length > 0 || differences(states.bad, before).some((one) => one.includes("/web ")),
    );
    return [this.mistake, ...findings, ...(isForced ? ["forced"] : []), ...(failed.length > 0 ? ["refused"] : [])];
  }

  private async plan(force: readonly string[]): Promise<UndoPlan> {
    const options = `--delete-created --json -o release-${this.seed}.sh ${force.map((id) => `--force ${quote(id)}`).join(" ")}`;
    const { stdout, stderr, code } = await this.cluster.backup("undo", `${this.selection} ${options}`);
    expect(code, stderr).toBe(0);
    const plan = JSON.parse(stdout) as UndoPlan;
    const steps = plan.steps.map((step) => [step.action, idOf(step), step.fields]);
    const reasons = [...plan.choices, ...plan.leftAlone].map((one) => `${idOf(one)}: ${one.reason}`);
    this.log.push(JSON.stringify({ steps, reasons, warnings: plan.warnings }));
    return plan;
  }

  /** Every step that the plan promised is done. */
  private expectSteps({ steps }: UndoPlan, result: Objects, failed: readonly string[]): void {
    const left = differences(this.states.good, result);
    for (const step of steps.filter((one) => !failed.includes(idOf(one)))) {
      const id = idOf(step);
      expect(id in result, `${id} exists`).toBe(step.action !== "delete");
      const undone = step.fields.flatMap((field) => left.filter((one) => one.startsWith(`${id} ${field}`)));
      expect(undone, "fields that the plan reverts").toEqual([]);
    }
  }

  /** Whatever is left of the mistake was written again later, or the plan has named it. */
  private expectNothingElseLeft(plan: UndoPlan, before: Objects, result: Objects, failed: readonly string[]): void {
    const { good, bad } = this.states;
    const named = [...plan.choices.filter(({ chosen }) => !chosen), ...plan.leftAlone].flatMap((one) => {
      const fields = `${"field" in one ? one.field : ""} ${/(?:reverts|reverted in) (.*?)(?:together|\. |$)/.exec(one.reason)?.[1] ?? ""}`;
      return (fields.match(/\b(?:spec|data)\.\S*[^\s.,]/g) ?? [""]).map((field) => `${idOf(one)} ${field}`);
    });
    const readdressed =
      plan.warnings.some((one) => one.includes("another address")) || this.log.at(-1)!.includes("new addresses");
    const allowed = [...named, ...differences(bad, before), ...failed.map((id) => `${id} `)];
    const left = differences(good, result).filter(
      (one) => !allowed.some((start) => one.startsWith(start)) && !(readdressed && one.endsWith("nodePort")),
    );
    const isInstalledAgain = this.log.some((line) => line.endsWith("installed again"));
    expect(
      left.filter((one) => !(isInstalledAgain && isRecord(one))),
      "differences that nothing named",
    ).toEqual([]);
  }

  /** No reference leads nowhere, and no host has two Ingresses, unless it was so before the script. */
  private expectWhole(before: Objects, result: Objects, hasMovedOn: boolean): void {
    const faults = (objects: Objects): string[] => {
      const rules = Object.values(objects).flatMap((one) => one.spec?.rules ?? []);
      const ports = rules.map((rule) => rule.http.paths[0].backend.service).filter(({ name }) => name === "web");
      const parts = [
        ...rules.filter((rule, at) => rules.findIndex(({ host }) => host === rule.host) < at).map(({ host }) => host),
        ...ports.flatMap(({ port }) =>
          objects[SERVICE]?.spec.ports.some((one: Json) => one.port === port.number) ? [] : `port ${port.number}`,
        ),
      ];
      const missing = referencesOf(objects).filter((one) => {
        const [id, key] = one.split(" ") as [string, string?];
        return !(id in objects) || (key !== undefined && !(key in objects[id].data));
      });
      // The script checks the references of workloads again, but those of Ingresses are checked only in the copy.
      return [...missing, ...(hasMovedOn ? [] : parts)];
    };
    expect(
      faults(result).filter((one) => !faults(before).includes(one)),
      "what the undo has broken",
    ).toEqual([]);
  }

  /** @param force whether other managers have fields of the application, because of later writes */
  private async releaseAgain(result: Objects, force: boolean): Promise<void> {
    const { application, states, mistake } = this;
    const next = { ...this.values, image: "web:next", database: "db.next" };
    // The team commits the hotfixes and the addresses that the application has now.
    if (result[WEB] !== undefined && force) {
      const { containers, volumes } = podOf(result[WEB]);
      const [{ readinessProbe: probe, env }] = containers;
      Object.assign(next, { probe, variable: env[0], volumes, strategy: result[WEB].spec.strategy });
    }
    next.ports = result[SERVICE]?.spec.ports ?? [{ name: "http", port: 80, nodePort: this.changes.nodePort + 3 }];
    const hasNewPort = next.ports[0].nodePort !== states.good[SERVICE]?.spec.ports[0].nodePort;
    const isGone = mistake === "install" && (await application.records()).length === 0;
    await application.release(next, isGone ? "install" : "upgrade", force || hasNewPort);
    expect(podOf((await application.contents())[WEB]).containers[0].image).toBe("web:next");
    if (application.isHelm) expect((await application.records()).filter((one) => one === "deployed")).toHaveLength(1);
  }
}
