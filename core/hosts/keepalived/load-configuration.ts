/** Loads keepalived.conf from a host or a container, and disables the scripts that keepalived would not run there. */
import { readFileSync } from "../../base/platform/confinement/fs.ts";
import { statAt } from "../../base/platform/node/path-conflicts.ts";
import { statSync } from "../../base/platform/permissions/fs.ts";
import type { User } from "../../base/platform/permissions/user.ts";
import { splitWords } from "../../base/systemd/unit-text.ts";
import { Accounts } from "../../userland/accounts.ts";
import { isExecutableMode } from "../../userland/executable.ts";
import type { HostFileSystem } from "../../userland/host-file-system.ts";
import { findProgram } from "../units/script-service.ts";
import { type Configuration, readConfiguration, SCRIPT_USER, type ScriptSettings } from "./configuration.ts";
import type { InstanceSettings, NotifyKeyword } from "./instance-settings.ts";

const SEARCHED = ["/usr/local/sbin", "/usr/local/bin", "/usr/bin"];
const VIOLATION = "SECURITY VIOLATION - scripts are being executed but script_security not enabled.";

export interface Command {
  readonly words: readonly string[];
  readonly user: User;
}

export interface RunnableInstance extends Omit<InstanceSettings, "notify"> {
  readonly notify: Partial<Record<NotifyKeyword, Command>>;
}

export interface LoadedConfiguration extends Pick<Configuration, "refusal" | "ignored"> {
  readonly scripts: readonly (ScriptSettings & { readonly run: Command })[];
  readonly instances: readonly RunnableInstance[];
  /** in order. `keepalived --config-test` prints only the errors. */
  readonly messages: readonly { readonly text: string; readonly isError: boolean }[];
  readonly violatesSecurity: boolean;
}

/** @returns the error if there is no such file */
export async function loadConfiguration(
  file: string,
  fileSystem: HostFileSystem,
): Promise<LoadedConfiguration | string> {
  const { files } = fileSystem;
  const stat = statAt(files, file);
  if (stat === undefined) return `Config files missing '${file}'.`;
  if (!stat.isFile() || (statSync(files.real(file)).mode & 0o111) !== 0)
    return `Configuration file '${file}' is not a regular non-executable file - skipping`;
  const accounts = new Accounts(files);
  const text = readFileSync(files.real(file), "utf8");
  const read = readConfiguration(text, file, (name) => accounts.user(name) !== undefined);
  const checker = new ScriptChecker(fileSystem, read.isSecure);
  const { messages } = checker;
  if (read.lacksScriptUser) checker.note(`Script user '${SCRIPT_USER}' does not exist`);
  messages.push(...read.errors.map((error) => ({ text: error, isError: true })));
  const scripts: LoadedConfiguration["scripts"][number][] = [];
  const instances: RunnableInstance[] = [];
  const isTracked = ({ script }: ScriptSettings): boolean =>
    read.instances.some(({ tracks }) => tracks.some((track) => track.script === script));
  if (read.refusal === undefined) {
    for (const script of read.scripts.filter(isTracked)) {
      const run = await checker.check(script.command, accounts.user(script.user)!, script.script);
      if (run !== undefined) scripts.push({ ...script, run });
    }
    for (const instance of read.instances) {
      const notify: RunnableInstance["notify"] = {};
      for (const [keyword, { command, user: name = read.scriptUser }] of Object.entries(instance.notify)) {
        const user = name === undefined ? undefined : accounts.user(name);
        const run = user && (await checker.check(command, user));
        if (run !== undefined) notify[keyword as NotifyKeyword] = run;
      }
      const tracks = instance.tracks.filter((track) => scripts.some(({ script }) => script === track.script));
      instances.push({ ...instance, tracks, notify });
    }
  }
  const violatesSecurity = !read.isSecure && checker.runsAsRoot;
  if (violatesSecurity)
    messages.push({ text: VIOLATION + (checker.hasUnsafe ? " There are insecure scripts." : ""), isError: true });
  for (const unused of read.refusal === undefined ? read.scripts.filter((script) => !isTracked(script)) : [])
    checker.note(`Warning - script ${unused.script} is not used`);
  return { scripts, instances, messages, violatesSecurity, refusal: read.refusal, ignored: read.ignored };
}

class ScriptChecker {
  readonly messages: LoadedConfiguration["messages"][number][] = [];
  runsAsRoot = false;
  hasUnsafe = false;

  constructor(
    private readonly fileSystem: HostFileSystem,
    private readonly isSecure: boolean,
  ) {}

  note(text: string): void {
    this.messages.push({ text, isError: false });
  }

  /** @param tracked the name of a tracked script; absent for a notify script @returns undefined if it is disabled */
  async check(command: string, user: User, tracked?: string): Promise<Command | undefined> {
    const [name = "", ...rest] = splitWords(command);
    const disable = (why: string, consequence?: string): undefined => {
      this.note(why);
      if (tracked !== undefined && consequence !== undefined)
        this.messages.push({ text: `Disabling track script ${tracked} ${consequence}`, isError: true });
      return undefined;
    };
    const path = await this.find(name);
    if (path === undefined)
      return disable(
        name.includes("/")
          ? `Script ${name} cannot be accessed - No such file or directory`
          : `Cannot find script ${name} in path - disabling`,
        "since not found/accessible",
      );
    if (!name.includes("/"))
      this.note(`WARNING - script \`${name}\` resolved by path search to \`${path}\`. Please specify full path.`);
    const { mode, isDirectory } = await this.fileSystem.stat(path);
    if (isDirectory || !isExecutableMode(mode))
      return disable(`WARNING - script '${path}' is not executable for uid:gid ${user.uid}:${user.gid} - disabling.`);
    if (user.uid !== 0) return { words: [path, ...rest], user };
    if (this.othersMayWrite(path)) {
      const unsafe = `Unsafe permissions found for script '${path}'`;
      if (this.isSecure) return disable(`${unsafe} - disabling.`, "due to insecure");
      this.hasUnsafe = true;
      this.note(`${unsafe}.`);
    }
    this.runsAsRoot = true;
    return { words: [path, ...rest], user };
  }

  private async find(name: string): Promise<string | undefined> {
    if (name.includes("/")) return findProgram(this.fileSystem, name);
    for (const path of SEARCHED.map((directory) => `${directory}/${name}`))
      if (await this.fileSystem.exists(path)) return path;
    return undefined;
  }

  private othersMayWrite(path: string): boolean {
    const { files } = this.fileSystem;
    // The built-in programs have no file.
    if (statAt(files, path) === undefined) return false;
    const { mode, uid, gid } = statSync(files.real(path));
    return uid !== 0 || (mode & (gid === 0 ? 0o002 : 0o022)) !== 0;
  }
}
