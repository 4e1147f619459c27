/**
 * logrotate: rotates, compresses and deletes old logs. As on a real host, it runs only when a user, cron or a timer
 * starts it.
 */
import { dirname, posix } from "node:path";
import type { ProgramIo } from "../../../../programs/program.ts";
import { fileError } from "../../../../base/platform/errno-text.ts";
import { filesOf } from "../../../shell/globs.ts";
import type { Commands, ShellControl } from "../../command.ts";
import { type Tool, tool } from "../../shared/tool.ts";
import { Configuration, type ConfigurationSource, type LogBlock } from "./configuration.ts";
import { HOUR_MS, readState, reasonToWait, stateText } from "./due.ts";
import { oldDirectoryOf, Rotation, RotationError } from "./rotation.ts";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from "../../../../base/platform/permissions/fs.ts";

const STATE = "/var/lib/logrotate/status";
const USAGE = "Usage: logrotate [-dfv] [-s|--state STATEFILE] <configfile>\n";
const DRY =
  "warning: logrotate in debug mode does nothing except printing debug messages!  Consider using verbose mode (-v) instead if this is not what you want.\n\n";
/** Backup files that editors and package managers leave in a configuration directory. */
const LEFT_OVER = /(?:~|,v|\.(?:bak|disabled|swp|dpkg-\w+|rpm\w+|ucf-\w+))$/;
const TIMES = { hour: "hourly", day: "after 1 days", week: "weekly", month: "monthly", year: "yearly" } as const;

const minute = (at: number): string => new Date(at).toISOString().slice(0, 16).replace("T", " ");

class Run implements ConfigurationSource {
  failed = false;
  private readonly named = new Set<string>();
  private readonly now = new Date();
  private readonly dry: boolean;

  constructor(
    private readonly io: ProgramIo,
    private readonly shell: ShellControl,
    private readonly options: Pick<Tool, "has" | "accounts">,
    private readonly state: Map<string, number>,
  ) {
    this.dry = options.has("d");
  }

  readonly say = (text: string): void =>
    void ((this.dry || this.options.has("v")) && this.io.stderr.write(`${text}\n`));

  fail(problem: string): void {
    this.complain(problem, true);
  }

  complain(problem: string, fails: boolean): void {
    this.io.stderr.write(`error: ${problem}\n`);
    this.failed ||= fails;
  }

  textsOf(name: string): ReturnType<ConfigurationSource["textsOf"]> {
    try {
      if (statSync(this.io.path(name)).isDirectory())
        return readdirSync(this.io.path(name))
          .filter((file) => !LEFT_OVER.test(file) && statSync(this.io.path(posix.join(name, file))).isFile())
          .sort()
          .flatMap((file) => this.textsOf(posix.join(name, file)));
      this.say(`reading config file ${name}`);
      return [{ name, text: readFileSync(this.io.path(name), "utf8") }];
    } catch (error) {
      this.fail(`cannot stat ${name}: ${fileError(error)}`);
      return [];
    }
  }

  /** A block's logs before any rotation, or undefined if the block is skipped. */
  async logsOf(block: LogBlock): Promise<string[] | undefined> {
    const logs: string[] = [];
    for (const pattern of block.patterns) {
      const found = await filesOf(pattern, "/", this.shell.fileSystem, { dots: false, ignoreCase: false, star: false });
      if (found.length === 0 && !block.missingOk) this.fail(`stat of ${pattern} failed: No such file or directory`);
      logs.push(...found.filter((name) => statSync(this.io.path(name)).isFile()));
    }
    const twice = logs.find((log) => this.named.has(log));
    if (twice !== undefined) return void this.fail(`${block.from} duplicate log entry for ${twice}`);
    for (const log of logs) {
      this.named.add(log);
      const directory = oldDirectoryOf(log, block);
      if (existsSync(this.io.path(directory))) continue;
      if (block.oldDirMode === undefined)
        return void this.fail(`${block.to} error verifying olddir path ${directory}: No such file or directory`);
      if (this.dry) continue;
      mkdirSync(this.io.path(directory), { recursive: true });
      chmodSync(this.io.path(directory), block.oldDirMode);
    }
    return logs;
  }

  async rotate(block: LogBlock, logs: readonly string[]): Promise<void> {
    const { patterns, scripts } = block;
    // in the form that logrotate stores and passes to scripts
    const all = patterns.map((pattern) => `${pattern} `).join("");
    const when = this.options.has("f")
      ? "forced from command line"
      : block.every === "size"
        ? `${block.size} bytes`
        : TIMES[block.every];
    this.say(
      `\nrotating pattern: ${all} ${when} (${block.rotate === 0 ? "no old logs will be kept" : `${block.rotate} rotations`})`,
    );
    this.say(`empty log files are ${block.ifEmpty ? "" : "not "}rotated, old logs are removed`);
    const due = logs.filter((log) => this.isDue(block, log));
    if (due.length === 0) return;
    if (
      !(await this.script("firstaction", scripts, all)) ||
      (block.sharedScripts && !(await this.script("prerotate", scripts, all)))
    )
      return;
    const done: (() => Promise<void>)[] = [];
    for (const log of due) {
      const rotation = new Rotation(this.io, this.options.accounts, block, log, this.say, this.dry);
      this.say(`rotating log ${log}, log->rotateCount is ${block.rotate}`);
      try {
        if (!block.sharedScripts && !(await this.script("prerotate", scripts, log, { of: all }))) continue;
        const name = await rotation.turn(this.now);
        this.state.set(log, this.now.getTime());
        if (block.sharedScripts) done.push(() => rotation.finish(name));
        else if (await this.script("postrotate", scripts, log, { of: all, rotated: name })) await rotation.finish(name);
      } catch (error) {
        if (!(error instanceof RotationError) && (error as NodeJS.ErrnoException).code === undefined) throw error;
        this.fail(error instanceof RotationError ? error.message : `${log}: ${fileError(error)}`);
      }
    }
    if (done.length > 0 && (await this.script("postrotate", scripts, all))) for (const finish of done) await finish();
    await this.script("lastaction", scripts, all);
  }

  private isDue(block: LogBlock, log: string): boolean {
    const now = this.now.getTime();
    const last = this.state.get(log) ?? now - (now % HOUR_MS);
    // a log seen for the first time counts as rotated in this hour
    this.state.set(log, last);
    const reason = reasonToWait(block, statSync(this.io.path(log)).size, last, now, this.options.has("f"));
    this.say(
      `considering log ${log}\n  Now: ${minute(now)}\n  Last rotated at ${minute(last)}\n  log ${reason === undefined ? "needs rotating" : `does not need rotating (${reason})`}`,
    );
    return reason === undefined;
  }

  /** @param one for a per-log script: the log and its rotated name @returns false if the script failed */
  private async script(
    name: string,
    scripts: LogBlock["scripts"],
    log: string,
    one?: { readonly of: string; readonly rotated?: string },
  ): Promise<boolean> {
    const script = scripts[name];
    if (script === undefined) return true;
    this.say(`running ${name} script`);
    if (
      this.dry ||
      (await this.io.spawn?.(
        ["sh", "-c", script, "logrotate_script", log, ...(one?.rotated === undefined ? [] : [one.rotated])],
        {},
      )) === 0
    )
      return true;
    this.fail(
      one === undefined
        ? `error running shared ${name} script for '${log}'`
        : `error running non-shared ${name} script for ${log} of '${one.of}'`,
    );
    return false;
  }
}

async function logrotate(call: Tool): Promise<number> {
  const { io, shell, words } = call;
  if (words.length === 0) {
    io.stderr.write(USAGE);
    return 1;
  }
  if (call.has("d")) io.stderr.write(DRY);
  const file = io.path(call.value("s") ?? STATE);
  const state = readState(existsSync(file) ? readFileSync(file, "utf8") : "");
  const run = new Run(io, shell, call, state);
  const configuration = new Configuration(run);
  for (const name of words) configuration.read(name);
  const blocks = new Map<LogBlock, string[] | undefined>();
  for (const block of configuration.blocks) blocks.set(block, await run.logsOf(block));
  run.say(`Reading state from file: ${call.value("s") ?? STATE}\n\nHandling ${blocks.size} logs`);
  for (const [block, logs] of blocks) if (logs !== undefined) await run.rotate(block, logs);
  if (!call.has("d")) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, stateText(state));
  }
  return run.failed ? 1 : 0;
}

export const commands: Commands = { logrotate: tool("logrotate", "d,debug f,force v,verbose s,state:", logrotate) };
