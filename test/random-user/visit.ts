/** Performs the steps of a sequence, and checks the app's promises after each step. */
import { readFileSync } from "node:fs";
import { type Random, seededRandom } from "../../core/base/platform/random.ts";
import { type Args, type CommandName, entryOf, type Reply } from "../../core/contract/commands.ts";
import { type LabShape, PLAIN_SHAPE, VIP_SHAPE, WORKERS_SHAPE } from "../../core/contract/labs/state.ts";
import { waitUntil } from "../deadline.ts";
import { argumentsOf, pick } from "./arguments.ts";
import { checkHeadline } from "./claims.ts";
import { Defect } from "./defect.ts";
import {
  checkHidesPassword,
  checkHistory,
  checkMoment,
  checkReplay,
  checkSameLab,
  faultsOf,
  type LabMemory,
  memoryOf,
  PASSWORD,
} from "./lab-memory.ts";
import type { Step, Theme } from "./plan.ts";
import { RehearsalMemory } from "./rehearsal-memory.ts";
import { ResultsMemory } from "./results-memory.ts";
import { typed } from "./terminal.ts";
import {
  CONCEALED_DRILL,
  DRILLS,
  ensureBackup,
  ensureDrill,
  ensureExamTask,
  ensureLesson,
  LESSONS,
  rehearsed,
  settledDrill,
  showLesson,
  work,
} from "./training.ts";
import type { User } from "./user.ts";

const PATIENCE = { timeoutMs: 300_000, intervalMs: 200 };
const SINGLE: LabShape = { ...PLAIN_SHAPE, voters: 1 };
const SHAPES: Partial<Record<Theme, LabShape>> = {
  etcd: { ...PLAIN_SHAPE, zones: ["zone-a", "zone-b", "zone-c"] },
  kubernetes: { ...WORKERS_SHAPE, voters: 1 },
  "ha-kubernetes": WORKERS_SHAPE,
  "virtual-ip": VIP_SHAPE,
};

const ETCD_LINES = [
  "etcdctl put /app/color red",
  `etcdctl put /app/password ${PASSWORD}`,
  "etcdctl lease grant 600",
  "etcdctl snapshot save /root/backup.db",
  "etcdctl compaction $(etcdctl endpoint status -w fields | awk '/\"Revision/ { print $3 }')",
  "systemctl restart etcd",
  "systemctl stop etcd",
  "fault list",
  "etcdctl get --no-such-flag",
];
const KUBERNETES_LINES = [
  "kubectl scale deployment web --replicas=3",
  "kubectl scale deployment web --replicas=1",
  "kubectl create configmap settings --from-literal=a=b",
  `kubectl create secret generic db --from-literal=password=${PASSWORD}`,
  "kubectl delete pods -l app=web --wait=false",
  "kubectl get nodes",
].map((line) => `${line} --request-timeout=3s`);

/** The commands whose replies the UI has before it offers a command of the same family. */
const LISTS = {
  labs: "labs.list",
  drill: "drills.list",
  results: "results.list",
  lessons: "lessons.list",
  recording: "recording.span",
} as const;

export class Visit {
  /** by the lab's ID, or by the path of the saved lab */
  private readonly labs = new Map<string, LabMemory>();
  private readonly results = new ResultsMemory();
  private readonly rehearsal = new RehearsalMemory();
  private checkedUntil = 0;

  constructor(
    private readonly user: User,
    private readonly theme: Theme,
  ) {}

  async begin(): Promise<void> {
    const { user, theme } = this;
    await user.startApp();
    const { id } = await user.window.call("labs.create", { name: theme, shape: SHAPES[theme] ?? SINGLE });
    await user.send("labs.open", { id, left: "stops" });
    const ready = SHAPES[theme]?.kubernetes
      ? "[ $(kubectl get nodes | grep -c 'Ready *<none>') = 2 ] && { kubectl create deployment web --image=nginx --replicas=2; kubectl rollout status deployment web --timeout=20s; }"
      : "etcdctl put /app/size large";
    const isReady = async (): Promise<boolean> =>
      (await typed(user.window, "m1", `${ready}; echo status=$?`))?.includes("status=0") === true;
    await waitUntil(isReady, () => "the first lab does not start", { ...PATIENCE, intervalMs: 1000 });
    await this.check();
  }

  async perform({ does, seed, twice }: Step): Promise<void> {
    const { user } = this;
    const random = seededRandom(seed);
    if (does === "reload") await this.returning(() => user.reload());
    else if (does === "restart") await this.returning(() => user.restartApp("SIGINT"));
    else if (does === "kill") await this.returning(() => user.restartApp("SIGKILL"));
    else if (does === "rewind") await this.rewind(random);
    else if (does === "type") await this.type(random);
    else if (does === "work") {
      await this.prepare(does, random);
      await work(user, random);
    } else await this.command(does, random, twice);
    await this.check();
  }

  /** Does what a user must have done before the step can mean anything. */
  private async prepare(does: CommandName | "work", random: Random): Promise<void> {
    const { user, theme } = this;
    const service = does === "work" ? undefined : entryOf(does).servedBy;
    const needsAttempt = does === "work" || /^drill\.(hint|reveal|check|finish|giveUp|exam\.)/.test(does);
    if (theme === "drill" && needsAttempt) await ensureDrill(user, random);
    if (theme === "exam" && needsAttempt) await ensureExamTask(user, random);
    if (theme === "lesson" && (does === "work" || service === "lessons")) await ensureLesson(user, random);
    if (service === "backups" || service === "rehearsal") await ensureBackup(user);
    if (does === "labs.import" && !user.replies.has("labs.save")) await this.command("labs.save", random, false);
    if (does.startsWith("disk.")) await user.send("disk.files", { host: "m1" });
    const list = Object.entries(LISTS).find(([family]) => does.startsWith(`${family}.`))?.[1];
    if (list !== undefined) user.replies.set(list, await user.window.call(list, {}));
  }

  /** The choices that the UI makes by itself, and those that keep a run short. */
  private usualChoices(name: CommandName, random: Random): object {
    const { user } = this;
    const id = user.libraryLab;
    if (name === "labs.save" || name === "labs.clone") return { ...(id !== undefined && { id }), stopFirst: true };
    if (name === "labs.open") return { left: "stops" };
    if (name === "drill.start" || name === "drill.prepare" || name === "drill.again")
      return { name: random.below(4) === 0 ? CONCEALED_DRILL : pick(random, DRILLS) };
    if (name === "drill.exam") return { level: 1, topic: "", kubernetes: false, fingerprint: undefined };
    if (name === "lessons.start") return { name: pick(random, LESSONS) };
    if (name === "rehearsal.run") return { scenarios: ["total-loss"] };
    if (name === "backups.unlock" && random.below(4) > 0)
      return { encryptionConfig: readFileSync("test/backup/fixtures/encryption.yaml", "utf8"), token: null };
    return {};
  }

  private async command<K extends CommandName>(name: K, random: Random, twice: boolean): Promise<void> {
    const { user } = this;
    await this.prepare(name, random);
    const args: Args<K> = { ...argumentsOf(name, user, random), ...this.usualChoices(name, random) };
    const send = (): Promise<Reply<K> | undefined> => user.send(name, args, twice);
    if (name === "labs.save" || name === "labs.clone" || name === "labs.import")
      return this.copy(args as { id?: string; path?: string }, send as () => Promise<{ id?: string; path?: string }>);
    if (name === "labs.open") return this.returning(send);
    const reply = await send();
    if (reply === undefined) return;
    const { id } = (reply ?? {}) as { id: string };
    if (name === "labs.delete") this.labs.delete((args as Args<"labs.delete">).id);
    if (name === "lessons.start" || name === "lessons.reset") await showLesson(user, id);
    if (name === "selfTest.start") await user.send("selfTest.cancel", {});
    if (name === "rehearsal.run" && random.below(3) > 0) await rehearsed(user);
    if (name === "fault.heal") await this.checkHealed();
  }

  private async checkHealed(): Promise<void> {
    const { window } = this.user;
    if (this.user.libraryLab === undefined) return;
    await waitUntil(
      () => faultsOf(window.state).length === 0,
      () => "",
      { timeoutMs: 60_000 },
    ).catch(() => {
      throw new Defect("faults", `Heal succeeded, but left [${String(faultsOf(window.state))}]`);
    });
  }

  /** Saves, clones or imports a lab. The user opens a new lab at once. */
  private async copy(
    from: { id?: string; path?: string },
    send: () => Promise<{ id?: string; path?: string } | undefined>,
  ): Promise<void> {
    const { user, labs } = this;
    const source = from.id ?? from.path!;
    let made: Awaited<ReturnType<typeof send>>;
    let memory: LabMemory | undefined;
    await this.returning(async () => {
      memory = labs.get(source);
      made = await send();
    });
    if (made === undefined) return;
    const { id, path } = made;
    if (memory !== undefined) labs.set(id ?? path!, memory);
    if (id === undefined) return;
    await this.returning(() => user.send("labs.open", { id, left: "stops" }));
    if (from.path !== undefined && user.libraryLab === id) await checkHidesPassword(user.window);
  }

  /** Runs something that must change no lab, and then compares the shown lab with its memory. */
  private async returning(action: () => Promise<unknown>): Promise<void> {
    const { user, labs } = this;
    const before = user.libraryLab;
    if (before !== undefined) labs.set(before, await memoryOf(user.window, labs.get(before)));
    await action();
    const memory = labs.get(user.libraryLab ?? "");
    if (memory !== undefined) await checkSameLab(user.window, memory);
    this.checkedUntil = 0;
  }

  private async rewind(random: Random): Promise<void> {
    const moments = this.labs.get(this.user.libraryLab ?? "")?.moments ?? [];
    if (moments.length > 0) await checkMoment(this.user.window, pick(random, moments));
    this.checkedUntil = 0;
  }

  private async type(random: Random): Promise<void> {
    const { user } = this;
    const { host } = pick(random, user.state.members);
    const line = pick(random, user.state.controlPlane === undefined ? ETCD_LINES : KUBERNETES_LINES);
    user.log.push(`  ${host}$ ${line}`);
    await typed(user.window, host, line, 10_000);
  }

  private async check(): Promise<void> {
    const { user, labs } = this;
    await settledDrill(user);
    const { window } = user;
    const faults = faultsOf(await window.freshState());
    await checkHeadline(window);
    const at = Date.now();
    await checkReplay(window, this.checkedUntil);
    this.checkedUntil = at;
    const id = user.libraryLab;
    if (id !== undefined) {
      const earlier = labs.get(id);
      if (earlier !== undefined) await checkHistory(window, earlier);
      const isSteady = String(faults) === String(faultsOf(await window.freshState()));
      labs.set(id, await memoryOf(window, earlier, isSteady ? { at, faults } : undefined));
    }
    await this.results.check(user);
    await this.rehearsal.check(user);
    if (user.app.errors !== "") throw new Defect("internal", `the app has logged an error:\n${user.app.errors}`);
  }
}
