/**
 * A host's cron daemon (cron(8)). Once a minute it reads /var/spool/cron/crontabs, /etc/crontab and /etc/cron.d, and
 * runs due jobs in the lab's shell. Job output goes to /var/mail, as with local mail delivery.
 */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import { nextTime } from "../../base/schedule/calendar.ts";
import { CrontabError, type CronJob, parseCrontab } from "../../base/schedule/crontab.ts";
import type { HostTree } from "../files/host-tree.ts";
import type { RunningService, ServiceExit } from "./service-runner.ts";
import type { User } from "../../base/platform/permissions/user.ts";
import { namesAt, statAt, unlessUnwritable } from "../../base/platform/node/path-conflicts.ts";
import { Accounts } from "../../userland/accounts.ts";
import { appendFileSync, mkdirSync, readFileSync, statSync } from "../../base/platform/confinement/fs.ts";

export interface CronContext {
  readonly tree: HostTree;
  readonly clock: Clock;
  readonly pid: number;
  readonly hostName: string;
  readonly log: (text: string) => void;
  /** Runs a shell command line. */
  readonly run: (
    line: string,
    environment: Readonly<Record<string, string>>,
    user: User,
    log: (text: string) => void,
  ) => RunningService;
}

const SPOOL = "/var/spool/cron/crontabs";
const MINUTE_MS = 60_000;
const MAIL_BYTES_MAX = 4 * 1024 * 1024;
const JOBS_MAX = 50;

export class CronDaemon implements RunningService {
  readonly pid: number;
  readonly ready = Promise.resolve();
  readonly ended: Promise<ServiceExit>;
  private end!: (end: ServiceExit) => void;
  private timer: Timer | undefined;
  private readonly running = new Set<RunningService>();
  /** Errors already logged for invalid files. */
  private readonly reported = new Set<string>();

  constructor(private readonly place: CronContext) {
    this.pid = place.pid;
    this.ended = new Promise((resolve) => (this.end = resolve));
    place.log("(CRON) INFO (pidfile fd = 3)");
    for (const job of this.jobs()) if (job.reboot) this.runJob(job);
    this.wait();
  }

  status(): string {
    return "";
  }

  stop(graceMs: number): void {
    this.signal(graceMs === 0 ? "SIGKILL" : "SIGTERM");
  }

  signal(signal: NodeJS.Signals): boolean {
    if (signal !== "SIGTERM" && signal !== "SIGKILL" && signal !== "SIGINT") return false;
    this.timer?.cancel();
    for (const job of this.running) job.stop(0);
    this.end({ code: null, signal, failure: "" });
    return true;
  }

  private wait(): void {
    const now = this.place.clock.now();
    const due = Math.floor(now / MINUTE_MS) * MINUTE_MS + MINUTE_MS;
    this.timer = this.place.clock.after(due - now, () => {
      for (const job of this.jobs()) if (!job.reboot && nextTime(job.times, due - 1000) === due) this.runJob(job);
      this.wait();
    });
  }

  private jobs(): CronJob[] {
    return [
      ...this.inDirectory(SPOOL, false),
      ...this.inFile("/etc/crontab", true),
      ...this.inDirectory("/etc/cron.d", true),
    ];
  }

  private inDirectory(directory: string, withUser: boolean): CronJob[] {
    // cron ignores names with dots, such as editor and package backups.
    const names = namesAt(this.place.tree, directory).filter((name) => /^[A-Za-z0-9_-]+$/.test(name));
    return names.flatMap((name) =>
      this.inFile(`${directory}/${name}`, withUser).map((job) => (withUser ? job : { ...job, user: name })),
    );
  }

  private inFile(file: string, withUser: boolean): CronJob[] {
    if (statAt(this.place.tree, file)?.isFile() !== true) return [];
    try {
      return parseCrontab(readFileSync(this.place.tree.real(file), "utf8"), withUser);
    } catch (error) {
      if (!(error instanceof CrontabError)) throw error;
      const text = `(*system*) ERROR (Syntax error, this crontab file will be ignored) ${file}:${error.line}: ${error.message}`;
      if (!this.reported.has(text)) this.place.log(text);
      this.reported.add(text);
      return [];
    }
  }

  private runJob(job: CronJob): void {
    if (this.running.size >= JOBS_MAX) {
      this.place.log(`(${job.user}) ERROR (more than ${JOBS_MAX} jobs are already running) ${job.command}`);
      return;
    }
    const user = new Accounts(this.place.tree).login(job.user);
    if (user === undefined) return this.place.log(`(${job.user}) ORPHAN (no passwd entry)`);
    this.place.log(`(${job.user}) CMD (${job.command})`);
    const output: string[] = [];
    const line = job.input === "" ? job.command : `${job.command} <<'__CRON_INPUT__'\n${job.input}__CRON_INPUT__`;
    const environment = { PATH: "/usr/bin:/bin", SHELL: "/bin/sh", ...job.environment };
    const running = this.place.run(line, environment, user, (text) => output.push(text));
    this.running.add(running);
    void running.ended.then(() => {
      this.running.delete(running);
      if (output.length > 0) unlessUnwritable(() => this.mail(job, output.join("\n")));
    });
  }

  private mail(job: CronJob, text: string): void {
    const to = job.environment.MAILTO ?? job.user;
    if (to === "") return;
    const directory = this.place.tree.real("/var/mail");
    mkdirSync(directory, { recursive: true });
    const path = `${directory}/${to.replace(/[^\w.-]/g, "_")}`;
    if ((statSync(path, { throwIfNoEntry: false })?.size ?? 0) > MAIL_BYTES_MAX) return;
    const { hostName } = this.place;
    const date = new Date(this.place.clock.now()).toUTCString().replace("GMT", "+0000");
    const head = [
      `From root@${hostName} ${date}`,
      `From: root@${hostName} (Cron Daemon)`,
      `To: ${to}@${hostName}`,
      `Subject: Cron <${job.user}@${hostName}> ${job.command}`,
      `Date: ${date}`,
    ];
    appendFileSync(path, `${head.join("\n")}\n\n${text}\n\n`);
  }
}
