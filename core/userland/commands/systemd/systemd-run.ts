/**
 * systemd-run: runs a command as a transient unit, immediately or from a timer. The unit file is stored in
 * /run/systemd/transient and removed after the unit has finished.
 */
import type { ProgramIo } from "../../../programs/program.ts";
import { pause } from "../../../base/platform/pause.ts";
import { CalendarError, parseCalendar } from "../../../base/schedule/calendar.ts";
import { parseSpan } from "../../../base/schedule/time-span.ts";
import { UnitError } from "../../world.ts";
import type { Commands, ShellCommand, ShellControl } from "../command.ts";
import { Arguments, ToolError } from "../../tools/text/getopt.ts";
import { mkdirSync, rmSync, writeFileSync } from "../../../base/platform/permissions/fs.ts";
import { withUsage } from "../shared/help.ts";

const DIRECTORY = "/run/systemd/transient";
/** Polling interval while waiting for a unit. */
const LOOK_MS = 50;

const OPTIONS =
  "u,unit: p,property: description: E,setenv: working-directory: d,same-dir r,remain-after-exit wait G,collect q,quiet no-block system service-type: uid: " +
  "on-active: on-boot: on-startup: on-unit-active: on-unit-inactive: on-calendar: timer-property: " +
  "scope user P,pipe t,pty S,shell slice: gid: nice: M,machine: H,host: on-clock-change on-timezone-change path-property: socket-property:";
const ABSENT =
  "scope user P t S slice gid nice M H on-clock-change on-timezone-change path-property socket-property".split(" ");
const TIMES = {
  "on-active": "OnActiveSec",
  "on-boot": "OnBootSec",
  "on-startup": "OnStartupSec",
  "on-unit-active": "OnUnitActiveSec",
  "on-unit-inactive": "OnUnitInactiveSec",
} as const;
const SETTINGS = { "service-type": "Type", uid: "User", "working-directory": "WorkingDirectory" } as const;
const OF_UNITS =
  /^(After|Before|Wants|Requires|BindsTo|PartOf|Conflicts|Description|StartLimit\w+|Condition\w+|Assert\w+)=/;

/** Escapes an argument for a unit file, so that nothing in it is read as a variable or a specifier. */
const word = (text: string): string =>
  `"${text.replace(/[\\"]/g, "\\$&").replaceAll("$", "$$$$").replaceAll("%", "%%")}"`;

/** @throws Refusal */
async function programOf(name: string, io: ProgramIo, { fileSystem }: ShellControl): Promise<string> {
  const places = name.includes("/")
    ? [fileSystem.resolvePath(io.cwd, name)]
    : (io.env["PATH"] ?? "/usr/bin").split(":").map((directory) => `${directory}/${name}`);
  for (const place of places) if (await fileSystem.exists(place)) return place;
  throw new ToolError(`Failed to find executable ${name}: No such file or directory`);
}

function serviceText(options: Arguments, argv: readonly string[], io: ProgramIo): string {
  const properties = options.values("p");
  const given = options.values("E").map((one) => (one.includes("=") ? one : `${one}=${io.env[one] ?? ""}`));
  const lines = [
    "[Unit]",
    `Description=${(options.value("description") ?? argv.join(" ")).replaceAll("%", "%%")}`,
    ...properties.filter((one) => OF_UNITS.test(one)),
    "[Service]",
    ...(options.has("r") ? ["RemainAfterExit=yes"] : []),
    ...(options.has("d") ? [`WorkingDirectory=${io.cwd}`] : []),
    ...Object.entries(SETTINGS).flatMap(([option, key]) => options.values(option).map((value) => `${key}=${value}`)),
    ...given.map((one) => `Environment=${word(one).replaceAll("$$", "$")}`),
    ...properties.filter((one) => !OF_UNITS.test(one)),
    `ExecStart=${argv.map(word).join(" ")}`,
  ];
  return `${lines.join("\n")}\n`;
}

/** @returns undefined if no timer option is given @throws Refusal */
function timerText(options: Arguments): string | undefined {
  const spans = Object.entries(TIMES).flatMap(([option, key]) =>
    options.values(option).map((span) => {
      if (parseSpan(span) === undefined) throw new ToolError(`Failed to parse timer value: ${span}`);
      return `${key}=${span}`;
    }),
  );
  const calendar = options.values("on-calendar").map((event) => {
    parseCalendar(event);
    return `OnCalendar=${event}`;
  });
  const times = [...spans, ...calendar];
  return times.length === 0 ? undefined : `[Timer]\n${[...times, ...options.values("timer-property")].join("\n")}\n`;
}

/** Writes all unit files, or none if systemd would reject any of them. @throws Refusal */
function write({ host }: ShellControl, units: readonly (readonly [name: string, text: string])[]): void {
  const files = units.map(([name]) => `${DIRECTORY}/${name}`);
  mkdirSync(host.files.real(DIRECTORY), { recursive: true });
  for (const [at, [, text]] of units.entries()) writeFileSync(host.files.real(files[at]!), text);
  const complaint = files.flatMap((file) => host.services.verify(file).complaints)[0];
  if (complaint === undefined) return;
  for (const file of files) rmSync(host.files.real(file));
  throw new ToolError(complaint);
}

/** Waits for the unit to finish. @returns its exit code */
async function end({ host }: ShellControl, name: string, signal: AbortSignal): Promise<number> {
  while (!signal.aborted) {
    const unit = host.services.list().find((one) => one.name === name);
    // a unit that succeeded has already been removed
    if (unit === undefined || unit.activity === "inactive") return 0;
    if (unit.activity === "failed") return Number(/status=(\d+)/.exec(unit.result)?.[1] ?? 1);
    await pause(LOOK_MS, signal);
  }
  return 130;
}

async function run(io: ProgramIo, shell: ShellControl): Promise<number> {
  const { services } = shell.host;
  const options = new Arguments(io.argv, `+${OPTIONS}`);
  if (options.problem !== undefined) throw new ToolError(options.problem, true);
  const command = options.words;
  const absent = ABSENT.find((one) => options.has(one));
  if (absent !== undefined)
    throw new ToolError(`the lab does not support ${absent.length > 1 ? "--" : "-"}${absent}`, true);
  if (command.length === 0) throw new ToolError("Command line to execute required.");
  if (command.some((one) => one.includes("\n")))
    throw new ToolError("the lab supports only single-line commands in a unit", true);
  const names = new Set(services.list().map(({ name }) => name));
  let count = 1;
  while (names.has(`run-u${count}.service`)) count++;
  const plain = options.value("u")?.replace(/\.(service|timer)$/, "") ?? `run-u${count}`;
  const [service, timer] = [`${plain}.service`, `${plain}.timer`];
  if (names.has(service))
    throw new ToolError(
      `Failed to start transient service unit: Unit ${service} was already loaded or has a fragment file.`,
    );
  const argv = [await programOf(command[0]!, io, shell), ...command.slice(1)];
  const times = timerText(options);
  const say = (text: string): void => void (options.has("q") || io.stderr.write(text));
  write(shell, [[service, serviceText(options, argv, io)], ...(times === undefined ? [] : [[timer, times] as const])]);
  if (times !== undefined) {
    // a timer can start only a loaded unit
    services.status(service);
    await services.start(timer);
    say(`Running timer as unit: ${timer}\nWill run service as unit: ${service}\n`);
    return 0;
  }
  // the outcome is recorded in the unit's status and in the journal
  const started = services.start(service).catch(() => undefined);
  say(`Running as unit: ${service}\n`);
  if (!options.has("no-block")) await started;
  if (!options.has("wait")) return 0;
  const code = await end(shell, service, io.signal);
  if (options.has("G") && code !== 0) services.resetFailed(service);
  return code;
}

const systemdRun: ShellCommand = async (io, shell) => {
  try {
    return await run(io, shell);
  } catch (error) {
    if (!(error instanceof ToolError || error instanceof UnitError || error instanceof CalendarError)) throw error;
    io.stderr.write(`${error instanceof ToolError && error.hint ? "systemd-run: " : ""}${error.message}\n`);
    return 1;
  }
};

export const commands: Commands = {
  "systemd-run": withUsage("systemd-run [OPTION]... COMMAND [ARGUMENT]...", `+${OPTIONS}`, systemdRun),
};
