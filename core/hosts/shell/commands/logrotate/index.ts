/** logrotate: old logs are kept for a while, packed, and taken away. Nobody calls it by himself here: cron or a timer does, as on a real host. */
import { dirname, posix } from "node:path";
import type { ProgramIo } from "../../../../programs/program.ts";
import { fileError } from "../../../../ground/platform/system-words.ts";
import { filesOf } from "../../language/globs.ts";
import type { Commands, ShellControl } from "../command.ts";
import { type Tool, tool } from "../tool.ts";
import { type LogBlock, readConfiguration } from "./configuration.ts";
import { HOUR_MS, readState, reasonToWait, stateText } from "./due.ts";
import { Rotation, RotationError } from "./rotation.ts";
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "../../../../ground/platform/rights/fs.ts";

const STATE = "/var/lib/logrotate/status";
const USAGE = "Usage: logrotate [-dfv] [-s|--state STATEFILE] <configfile>\n";
const DRY =
  "warning: logrotate in debug mode does nothing except printing debug messages!  Consider using verbose mode (-v) instead if this is not what you want.\n\n";
const TIMES = { hour: "hourly", day: "after 1 days", week: "weekly", month: "monthly", year: "yearly" } as const;

const minute = (at: number): string => new Date(at).toISOString().slice(0, 16).replace("T", " ");

class Run {
  failed = false;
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

  readonly say = (text: string): void => void ((this.dry || this.options.has("v")) && this.io.stderr.write(`${text}\n`));

  fail(problem: string): void {
    this.io.stderr.write(`error: ${problem}\n`);
    this.failed = true;
  }

  /** A file, or all those of a folder. */
  blocksOf(name: string): LogBlock[] {
    try {
      if (statSync(this.io.path(name)).isDirectory())
        return readdirSync(this.io.path(name))
          .sort()
          .flatMap((file) => this.blocksOf(posix.join(name, file)));
      this.say(`reading config file ${name}`);
      return readConfiguration(readFileSync(this.io.path(name), "utf8"), (line, problem) => this.fail(`${name}:${line} ${problem}`));
    } catch (error) {
      this.fail(`cannot stat ${name}: ${fileError(error)}`);
      return [];
    }
  }

  async rotate(block: LogBlock): Promise<void> {
    const { patterns, scripts } = block;
    // as logrotate keeps them, and hands them to scripts
    const all = patterns.map((pattern) => `${pattern} `).join("");
    const when = this.options.has("f") ? "forced from command line" : block.every === "size" ? `${block.size} bytes` : TIMES[block.every];
    this.say(`\nrotating pattern: ${all} ${when} (${block.rotate === 0 ? "no old logs will be kept" : `${block.rotate} rotations`})`);
    this.say(`empty log files are ${block.ifEmpty ? "" : "not "}rotated, old logs are removed`);
    const due = (await this.logsOf(block)).filter((log) => this.isDue(block, log));
    if (due.length === 0) return;
    if (!(await this.script("firstaction", scripts, all)) || (block.sharedScripts && !(await this.script("prerotate", scripts, all)))) return;
    const done: (() => Promise<void>)[] = [];
    for (const log of due) {
      const rotation = new Rotation(this.io, this.options.accounts, block, log, this.say, this.dry);
      this.say(`rotating log ${log}, log->rotateCount is ${block.rotate}`);
      try {
        if (!block.sharedScripts && !(await this.script("prerotate", scripts, log, all))) continue;
        const name = await rotation.turn(this.now);
        this.state.set(log, this.now.getTime());
        if (block.sharedScripts) done.push(() => rotation.finish(name));
        else if (await this.script("postrotate", scripts, log, all)) await rotation.finish(name);
      } catch (error) {
        if (!(error instanceof RotationError) && (error as NodeJS.ErrnoException).code === undefined) throw error;
        this.fail(error instanceof RotationError ? error.message : `${log}: ${fileError(error)}`);
      }
    }
    if (done.length > 0 && (await this.script("postrotate", scripts, all))) for (const finish of done) await finish();
    await this.script("lastaction", scripts, all);
  }

  private async logsOf({ patterns, missingOk }: LogBlock): Promise<string[]> {
    const logs: string[] = [];
    for (const pattern of patterns) {
      const found = await filesOf(pattern, "/", this.shell.fileSystem, { dots: false, ignoreCase: false, star: false });
      if (found.length === 0 && !missingOk) this.fail(`stat of ${pattern} failed: No such file or directory`);
      logs.push(...found.filter((name) => statSync(this.io.path(name)).isFile()));
    }
    return logs;
  }

  private isDue(block: LogBlock, log: string): boolean {
    const now = this.now.getTime();
    const last = this.state.get(log) ?? now - (now % HOUR_MS);
    // a log that is new here counts from this hour on
    this.state.set(log, last);
    const reason = reasonToWait(block, statSync(this.io.path(log)).size, last, now, this.options.has("f"));
    this.say(
      `considering log ${log}\n  Now: ${minute(now)}\n  Last rotated at ${minute(last)}\n  log ${reason === undefined ? "needs rotating" : `does not need rotating (${reason})`}`,
    );
    return reason === undefined;
  }

  /** @param of the block's logs, where it runs for one of them @returns false where it failed */
  private async script(name: string, scripts: LogBlock["scripts"], log: string, of?: string): Promise<boolean> {
    const script = scripts[name];
    if (script === undefined) return true;
    this.say(`running ${name} script`);
    if (this.dry || (await this.io.spawn?.(["sh", "-c", script, "logrotate_script", log], {})) === 0) return true;
    this.fail(of === undefined ? `error running shared ${name} script for '${log}'` : `error running non-shared ${name} script for ${log} of '${of}'`);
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
  const blocks = words.flatMap((name) => run.blocksOf(name));
  run.say(`Reading state from file: ${call.value("s") ?? STATE}\n\nHandling ${blocks.length} logs`);
  for (const block of blocks) await run.rotate(block);
  if (!call.has("d")) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, stateText(state));
  }
  return run.failed ? 1 : 0;
}

export const commands: Commands = { logrotate: tool("logrotate", "d,debug f,force v,verbose s,state:", logrotate) };
