/**
 * Plays the built-in lessons as a careless learner, who makes a mistake before and during every step. Each step must then
 * complete with a true text, or say what is different and complete after a reset.
 *
 * One short lesson is played by default. LESSONS=all, LESSONS=name,name and SHARD=K/N select others. CARELESS_SEEDS=1,2
 * selects the mistakes; with seed 0, the learner makes none.
 */
import { createHash } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "vitest";
import { CommandError } from "../../core/contract/backend.ts";
import type { LessonStepView } from "../../core/contract/lessons/state.ts";
import { downMembersOf } from "../../renderer/derive/down-members.ts";
import { leaveToNightly } from "../nightly.ts";
import { claimsOf } from "./claims.ts";
import { Learner } from "./learner.ts";
import { allLessons, library, selectedLessons } from "./selection.ts";

const names = selectedLessons("restore");
const seeds = (process.env["CARELESS_SEEDS"] ?? "1").split(",").map(Number);

const MISTAKES = ["read", "write", "repeat", "kill", "heal"] as const;
/** The syntax of conditions and variables, and the names of hidden scripts. */
const INTERNAL = /\{\{|[<>]=? *\d|exited with code|last-index|undefined/;
/** How long the learner waits for a repeated command, which may never end. */
const WAIT_MS = { watch: 1500, other: 60_000 };
const KUBEADM_TLS =
  "--cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key";

class Mistakes {
  readonly log: string[] = [];
  /** The command of the latest step that has one. */
  last: Pick<LessonStepView, "host" | "command"> | undefined;

  constructor(
    private readonly learner: Learner,
    private readonly name: string,
    private readonly seed: number,
  ) {}

  /** @param moment selects the mistake, together with the seed, so that a reset does not change the later ones */
  async make(moment: string): Promise<void> {
    if (this.seed === 0) return;
    const { learner, last } = this;
    const dice = createHash("sha256").update(`${this.name} ${this.seed} ${moment}`).digest();
    const running = learner.state.members.filter(({ process }) => process === "running");
    const host = running[dice.readUInt16BE(2) % running.length]?.host ?? "m1";
    const drawn = MISTAKES[dice.readUInt16BE(0) % MISTAKES.length]!;
    const mistake = drawn === "repeat" && last === undefined ? "write" : drawn;
    this.log.push(`${moment}: ${mistake}${mistake === "repeat" || mistake === "heal" ? "" : ` on ${host}`}`);
    try {
      if (mistake === "kill") await learner.call("member.kill", { host });
      else if (mistake === "heal") await this.heal();
      else if (mistake === "repeat") await this.repeat(last!);
      else await this.etcdctl(host, mistake === "read" ? "get stray" : `put stray ${dice[4]}`);
    } catch (error) {
      // A window shows this in a notice: the member has just stopped, for example.
      if (!(error instanceof CommandError)) throw error;
      this.log.push(`  refused: ${error.message}`);
    }
  }

  /** As the button does. */
  private async heal(): Promise<void> {
    const down = downMembersOf(this.learner.state);
    await this.learner.call("fault.heal", {});
    for (const { host } of down) await this.learner.call("member.start", { host });
  }

  private async etcdctl(host: string, args: string): Promise<void> {
    // etcdctl refuses a flag whose variable is set, as it is in some lessons.
    const flags =
      library.read(this.name).needs.shape.flavour === "kubeadm"
        ? ` $([ -n "$ETCDCTL_CERT" ] || echo ${KUBEADM_TLS})`
        : "";
    await this.learner.run(host, `etcdctl ${args} --command-timeout=2s${flags}`);
  }

  private async repeat({ host, command }: Pick<LessonStepView, "host" | "command">): Promise<void> {
    const typed = await this.learner.type(host, command);
    const deadline = Date.now() + (/\bwatch\b/.test(typed.line) ? WAIT_MS.watch : WAIT_MS.other);
    while (!typed.ended && Date.now() < deadline) await sleep(25);
  }
}

test.each(allLessons())("%s is guarded, names its parts, and has a check of every step's claims", async (name) => {
  const { guarded, steps } = library.read(name);
  const checked = Object.keys(await claimsOf(name));
  expect(guarded).toBe(true);
  expect(steps.filter(({ display }) => display.show === undefined).map(({ title }) => title)).toEqual([]);
  expect(checked).toEqual(
    expect.arrayContaining(steps.filter(({ until }) => until.length > 0).map(({ title }) => title)),
  );
  expect(steps.map(({ title }) => title)).toEqual(expect.arrayContaining(checked));
});

if (process.env["LESSONS"] !== "all") leaveToNightly("careless", "plays the other lessons");

test.each(names.flatMap((name) => seeds.map((seed) => [name, seed] as const)))(
  "plays %s, seed %i",
  { timeout: 3_600_000 },
  async (name, seed) => {
    const [lesson, claims, learner] = [library.read(name), await claimsOf(name), await Learner.start(name)];
    const mistakes = new Mistakes(learner, name, seed);
    try {
      await learner.until(({ phase }) => phase !== "preparing");
      for (const [index, { title }] of lesson.steps.entries()) {
        // The learner cannot reach the lab before the first step.
        if (index > 0) {
          await mistakes.make(`before step ${index + 1}`);
          await learner.next();
        }
        let step = await learner.predict();
        // A mistake during a step that is already complete is one before the next.
        const isComplete = step.phase === "done";
        if (!isComplete && step.difference === "") {
          await mistakes.make(`during step ${index + 1}`);
          await learner.act();
          step = await learner.outcome();
        }
        if (step.difference !== "") {
          expect(step.difference).not.toMatch(INTERNAL);
          mistakes.log.push(`  "${step.difference}"`);
          const startedAt = Date.now();
          await learner.reset();
          mistakes.log.push(`  reset of step ${index + 1} in ${Date.now() - startedAt} ms`);
          expect((await learner.place()).page).toBe(index);
          step = await learner.complete();
        }
        await claims[title]?.(learner.evidence(step));
        mistakes.log.push(`step ${index + 1} is true`);
        if (step.command !== "") mistakes.last = step;
        if (isComplete) await mistakes.make(`during step ${index + 1}`);
      }
      for (const { choices } of lesson.questions) {
        await learner.next();
        const choice = choices.findIndex(({ correct }) => correct);
        await learner.call("lessons.answer", { ...(await learner.place()), choice });
      }
      await learner.next();
      expect((await learner.view()).pages.at(-1)).toMatchObject({ kind: "end", notSaved: "" });
    } finally {
      process.stdout.write(`${[`${name}, seed ${seed}`, ...mistakes.log].join("\n  ")}\n`);
    }
  },
);
