/** Reads keepalived.conf. Like the real program, it reports most errors and goes on with a default. It does no I/O. */
import { type InstanceSettings, readInstance, type Tracking, WEIGHT_MAX } from "./instance-settings.ts";
import { MissingParameterError, StatementReader } from "./statements.ts";

/** Scripts run as this user, if the host has it. */
export const SCRIPT_USER = "keepalived_script";
const SECONDS_MAX = 4294;
const COUNT_MAX = 2 ** 31 - 1;

export interface ScriptSettings extends Tracking {
  readonly command: string;
  readonly user: string;
  readonly intervalS: number;
  readonly timeoutS: number;
  readonly rise: number;
  readonly fall: number;
}

export interface Configuration {
  readonly scripts: readonly ScriptSettings[];
  readonly instances: readonly InstanceSettings[];
  /** `enable_script_security` */
  readonly isSecure: boolean;
  /** for scripts that name no user; undefined if they cannot run */
  readonly scriptUser: string | undefined;
  /** Whether a script needed `SCRIPT_USER`, and the host lacks it. */
  readonly lacksScriptUser: boolean;
  readonly errors: readonly string[];
  /** "syntax" ends even a test of the configuration with the exit code of a failed start. */
  readonly refusal: "syntax" | "settings" | undefined;
  /** keywords without effect in the lab */
  readonly ignored: readonly string[];
}

export function readConfiguration(text: string, file: string, hasUser: (name: string) => boolean): Configuration {
  const reader = new StatementReader(text, file);
  const scripts: ScriptSettings[] = [];
  const instances: InstanceSettings[] = [];
  const warnings: string[] = [];
  const global: { isSecure: boolean; user?: string; lacksScriptUser: boolean } = {
    isSecure: false,
    lacksScriptUser: false,
  };
  const defaultUser = (): string | undefined => {
    const wanted = global.user ?? SCRIPT_USER;
    if (hasUser(wanted)) return wanted;
    global.lacksScriptUser ||= wanted === SCRIPT_USER;
    return global.isSecure ? undefined : "root";
  };
  const skip = (problem: string): void => {
    reader.report(problem);
    reader.skipBlock();
  };
  let isReadable = true;
  try {
    reader.readFile({
      global_defs: () =>
        reader.readBlock({
          // It only names the host in e-mails.
          router_id: (value) => void value(),
          enable_script_security: () => void (global.isSecure = true),
          script_user(value) {
            global.user = value();
            if (!hasUser(value())) reader.report("Error setting global script uid/gid");
          },
        }),
      vrrp_script(value) {
        const name = value();
        const script = readScript(reader, name);
        if (script.command === "") return reader.report(`No script set for vrrp_script ${name} - removing`);
        const user = script.user === "" ? defaultUser() : script.user;
        if (user !== undefined && hasUser(user)) return void scripts.push({ ...script, user });
        if (user !== undefined) return reader.report(`Unable to set uid/gid for script ${script.command}`);
        if (global.user === undefined) reader.report(`Unable to set default user ${SCRIPT_USER} for script`);
        reader.report(`Unable to set default user for vrrp script ${name} - removing`);
      },
      vrrp_instance(_, [name]) {
        if (name === undefined) return skip("vrrp_instance must have a name");
        if (instances.some((other) => other.name === name)) return skip(`vrrp instance ${name} already defined`);
        const read = readInstance(reader, name, (script) => scripts.find((known) => known.script === script));
        instances.push(read.settings);
        warnings.push(...read.warnings);
      },
    });
  } catch (error) {
    if (!(error instanceof MissingParameterError)) throw error;
    isReadable = false;
  }
  const notifies = instances.some(({ notify }) => Object.values(notify).some(({ user }) => user === undefined));
  const scriptUser = notifies ? defaultUser() : undefined;
  const fatal = isReadable ? fatalError(instances) : undefined;
  return {
    scripts,
    instances,
    isSecure: global.isSecure,
    scriptUser,
    lacksScriptUser: global.lacksScriptUser,
    errors: [...reader.errors, ...(fatal === undefined ? warnings : [fatal])],
    refusal: isReadable ? (fatal === undefined ? undefined : "settings") : "syntax",
    ignored: [...reader.ignored],
  };
}

/** @returns "" as the command or the user if the block names none */
function readScript(reader: StatementReader, name: string): ScriptSettings {
  const script = {
    script: name,
    command: "",
    user: "",
    weight: 0,
    isReversed: false,
    intervalS: 1,
    timeoutS: 0,
    rise: 1,
    fall: 1,
  };
  const count = (text: string, what: string): number =>
    reader.number(text, 1, COUNT_MAX, `(${name}): vrrp script ${what} value '${text}' invalid, defaulting to 1`) ?? 1;
  reader.readBlock({
    script: (value) => void (script.command = value()),
    user: (value) => void (script.user = value()),
    interval(value) {
      const problem = `(${name}): vrrp script interval '${value()}' must be between 1 and ${SECONDS_MAX} - ignoring`;
      const seconds = reader.number(value(), 0, SECONDS_MAX, problem);
      if (seconds === 0) reader.report(`(${name}): vrrp script interval must be greater than 0, setting to 1`);
      script.intervalS = seconds || 1;
    },
    timeout(value) {
      const problem = `(${name}): vrrp script timeout '${value()}' invalid - ignoring`;
      script.timeoutS = reader.number(value(), 0, SECONDS_MAX, problem) ?? 0;
    },
    weight(value, [, direction]) {
      const problem = `vrrp_script ${name} weight ${value()} must be in [-253, 253]`;
      script.weight = reader.number(value(), -WEIGHT_MAX, WEIGHT_MAX, problem) ?? 0;
      script.isReversed = direction === "reverse";
    },
    rise: (value) => void (script.rise = count(value(), "rise")),
    fall: (value) => void (script.fall = count(value(), "fall")),
  });
  return { ...script, timeoutS: script.timeoutS || script.intervalS };
}

function fatalError(instances: readonly InstanceSettings[]): string | undefined {
  if (instances.some(({ lacksInterface }) => lacksInterface))
    return "Non-existent interface specified in configuration";
  for (const [at, { name, routerId, interface: device }] of instances.entries()) {
    if (routerId === undefined) return `(${name}) the virtual router id must be set`;
    if (device === undefined) return `(${name}) Unknown interface!`;
    const twin = instances.slice(0, at).find((other) => other.routerId === routerId);
    if (twin !== undefined)
      return `${twin.name} and ${name} both use VRID ${routerId} with IPv4 on interface ${device}`;
  }
  return undefined;
}
