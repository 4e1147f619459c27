/** Parses the subset of systemd service units that the lab needs (systemd.service(5), systemd.exec(5)). */
import { parseSpan } from "../schedule/time-span.ts";
import { type IgnoredLine, readUnitText, splitWords, unescapeC } from "./unit-text.ts";

export { UnitFileError } from "./unit-text.ts";

export interface UnitFile {
  readonly description: string;
  /** the arguments of the first ExecStart */
  readonly command: readonly string[];
  /** the further ExecStart lines of a oneshot service */
  readonly laterCommands: readonly ExecLine[];
  readonly before: readonly ExecLine[];
  readonly after: readonly ExecLine[];
  readonly stop: readonly ExecLine[];
  readonly reload: readonly ExecLine[];
  /** ConditionFileNotEmpty=: a start is skipped unless all of these files have content */
  readonly neededFiles: readonly string[];
  readonly type: "simple" | "exec" | "notify" | "oneshot" | "forking" | "idle";
  readonly remainAfterExit: boolean;
  readonly environment: Readonly<Record<string, string>>;
  readonly environmentFiles: readonly { readonly path: string; readonly optional: boolean }[];
  /** names, or assignments that are removed only if the value is the same */
  readonly unsetEnvironment: readonly string[];
  readonly user: string;
  /** "" for the user's primary group */
  readonly group: string;
  readonly groups: readonly string[];
  /** the user need not exist */
  readonly dynamicUser: boolean;
  /** the first ExecStart runs as root, regardless of User= */
  readonly privileged: boolean;
  /** StateDirectory= and similar: created for the user before each command */
  readonly directories: readonly { readonly path: string; readonly mode: number }[];
  readonly workingDirectory: string;
  readonly restart: "no" | "always" | "on-success" | "on-failure" | "on-abnormal" | "on-abort";
  readonly restartMs: number;
  /** starts allowed per interval; a count of 0 disables the limit */
  readonly startLimit: { readonly count: number; readonly withinMs: number };
  /** units that are started along with it */
  readonly needs: readonly string[];
  /** targets that want it when it is enabled */
  readonly wantedBy: readonly string[];
  /** wanted by a target, so that it can be enabled */
  readonly installable: boolean;
  /** Why systemd would refuse to start it; "" if it would not refuse. */
  readonly refusal: string;
  /** ignored lines */
  readonly passed: readonly IgnoredLine[];
}

/** A command other than the main one. The failure of an optional command is ignored. */
export interface ExecLine {
  readonly command: readonly string[];
  readonly optional: boolean;
  /** it runs as root */
  readonly privileged: boolean;
}

const DIRECTORIES = { State: "/var/lib", Runtime: "/run", Logs: "/var/log", Cache: "/var/cache" } as const;
const RESTARTS = ["no", "always", "on-success", "on-failure", "on-abnormal", "on-abort"] as const;
const TYPES = ["simple", "exec", "notify", "oneshot", "forking", "idle"] as const;

/**
 * @param dropIns the texts of its drop-ins, in order
 * @throws UnitFileError if systemd would not load it
 */
export function parseUnit(text: string, ...dropIns: readonly string[]): UnitFile {
  const unit = readUnitText(text, ...dropIns);
  const environment: Record<string, string> = {};
  for (const word of unit.words("Service.Environment")) {
    const equals = word.indexOf("=");
    if (equals > 0) environment[word.slice(0, equals)] = word.slice(equals + 1);
  }
  const lines = (key: string): ExecLine[] => unit.all(key).map(execLine);
  const isYes = (text: string): boolean | undefined =>
    /^(yes|y|true|t|on|1)$/i.test(text) ? true : /^(no|n|false|f|off|0)$/i.test(text) ? false : undefined;
  const type =
    unit.parsed("Service.Type", "service type", (text) => TYPES.find((one) => one === text)).at(-1) ?? "simple";
  const restart =
    unit
      .parsed("Service.Restart", "service restart specifier", (text) => RESTARTS.find((one) => one === text))
      .at(-1) ?? "no";
  const remainAfterExit = unit.parsed("Service.RemainAfterExit", "boolean value", isYes).at(-1) ?? false;
  const startOnly = isYes(unit.last("Service.PermissionsStartOnly") ?? "") === true;
  const beside = (key: string): ExecLine[] =>
    lines(key).map((line) => ({ ...line, privileged: line.privileged || startOnly }));
  const starts = lines("Service.ExecStart");
  const [first, ...later] = starts;
  return {
    description: unit.last("Unit.Description") ?? "",
    command: first?.command ?? [],
    laterCommands: later,
    before: beside("Service.ExecStartPre"),
    after: beside("Service.ExecStartPost"),
    stop: beside("Service.ExecStop"),
    reload: beside("Service.ExecReload"),
    neededFiles: unit.all("Unit.ConditionFileNotEmpty").filter((path) => path.startsWith("/")),
    type,
    remainAfterExit,
    environment,
    environmentFiles: unit
      .all("Service.EnvironmentFile")
      .map((path) => ({ path: path.replace(/^-/, ""), optional: path.startsWith("-") }))
      // systemd ignores a relative path. A specifier that is left may stand for a directory.
      .filter(({ path }) => /^[/%]/.test(path)),
    unsetEnvironment: unit.words("Service.UnsetEnvironment"),
    user: unit.last("Service.User") || "root",
    group: unit.last("Service.Group") ?? "",
    groups: unit.words("Service.SupplementaryGroups"),
    dynamicUser: isYes(unit.last("Service.DynamicUser") ?? "") === true,
    privileged: first?.privileged === true,
    directories: Object.entries(DIRECTORIES).flatMap(([kind, above]) => {
      const mode = Number.parseInt(unit.last(`Service.${kind}DirectoryMode`) ?? "", 8) || 0o755;
      return unit.words(`Service.${kind}Directory`).map((name) => ({ path: `${above}/${name}`, mode }));
    }),
    workingDirectory: (unit.last("Service.WorkingDirectory") ?? "/").replace(/^-/, "").replace(/^~$/, "/root"),
    restart,
    restartMs: unit.parsed("Service.RestartSec", "sec value", parseSpan).at(-1) ?? 100,
    startLimit: {
      count: Number(unit.last("Unit.StartLimitBurst") ?? unit.last("Service.StartLimitBurst") ?? "5"),
      withinMs:
        parseSpan(unit.last("Unit.StartLimitIntervalSec") ?? unit.last("Service.StartLimitInterval") ?? "10") ?? 10_000,
    },
    needs: [...unit.words("Unit.Requires"), ...unit.words("Unit.Wants"), ...unit.words("Unit.BindsTo")],
    wantedBy: [...unit.words("Install.WantedBy"), ...unit.words("Install.RequiredBy")],
    installable: unit.has("Install.WantedBy") || unit.has("Install.RequiredBy"),
    refusal: refusalOf({ starts: starts.length, stops: unit.has("Service.ExecStop"), type, restart, remainAfterExit }),
    passed: unit.passed,
  };
}

/** service_verify() of systemd's core/service.c */
function refusalOf(
  unit: { readonly starts: number; readonly stops: boolean } & Pick<UnitFile, "type" | "restart" | "remainAfterExit">,
): string {
  if (unit.starts === 0 && !unit.stops) return "Service has no ExecStart=, ExecStop=, or SuccessAction=. Refusing.";
  if (unit.starts === 0 && !unit.remainAfterExit)
    return "Service has no ExecStart= and no SuccessAction= settings and does not have RemainAfterExit=yes set. Refusing.";
  if (unit.type !== "oneshot")
    return unit.starts > 1
      ? "Service has more than one ExecStart= setting, which is only allowed for Type=oneshot services. Refusing."
      : "";
  const again = unit.restart === "always" || unit.restart === "on-success";
  return again
    ? "Service has Restart= set to either always or on-success, which isn't allowed for Type=oneshot services. Refusing."
    : "";
}

function execLine(text: string): ExecLine {
  const prefix = /^[-@:+!|]*/.exec(text)![0];
  return {
    command: splitWords(text.slice(prefix.length), unescapeC),
    optional: prefix.includes("-"),
    privileged: /[+!]/.test(prefix),
  };
}

/**
 * Expands `${NAME}` within an argument, and `$NAME` as a whole argument, which is split into words. `$$` is a dollar
 * sign.
 */
export function expandWords(words: readonly string[], environment: Readonly<Record<string, string>>): string[] {
  return words.flatMap((word, at) => {
    if (at === 0) return [word];
    const alone = /^\$([A-Za-z_]\w*)$/.exec(word);
    if (alone !== null) return splitWords(environment[alone[1]!] ?? "");
    return [
      word.replace(/\$\$|\$\{([A-Za-z_]\w*)\}/g, (found, name: string | undefined) =>
        found === "$$" ? "$" : (environment[name!] ?? ""),
      ),
    ];
  });
}
