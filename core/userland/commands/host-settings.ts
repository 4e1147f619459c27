/** hostnamectl, timedatectl and lsb_release: what a host is called, what time it has, and what system. */
import { arch } from "node:os";
import type { ProgramIo } from "../../programs/program.ts";
import type { Commands, ShellCommand, ShellControl } from "./command.ts";
import { RELEASE } from "../kernel/machine.ts";
import { skewOf } from "./felt-faults.ts";
import { type Tool, tool } from "./tool.ts";
import { unitTime } from "./unit-status.ts";
import { existsSync, readFileSync, writeFileSync } from "../../base/platform/permissions/fs.ts";
import { currentUser } from "../../base/platform/permissions/user.ts";
import { HOSTNAME_FILE, isHostname, staticHostname } from "../kernel/hostname.ts";
import { Arguments } from "../tools/text/getopt.ts";
import { explained, section } from "./help.ts";

type Verb = (io: ProgramIo, shell: ShellControl, words: readonly string[], options: Arguments) => number;

/** @param otherwise what it does when it is told nothing */
const manager = (name: string, table: string, otherwise: string, verbs: Readonly<Record<string, Verb>>): ShellCommand =>
  explained(`${name} [OPTION]... COMMAND ...${section("Commands", Object.keys(verbs))}`, table, (io, shell) => {
    const options = new Arguments(io.argv, table);
    const [verb = otherwise, ...words] = options.words;
    const run = Object.hasOwn(verbs, verb) ? verbs[verb] : undefined;
    if (options.unknown === undefined && run !== undefined) return Promise.resolve(run(io, shell, words, options));
    io.stderr.write(
      options.unknown === undefined
        ? `Unknown command verb ${verb}.\n`
        : `${name}: unrecognized option '${options.unknown}'\n`,
    );
    return Promise.resolve(1);
  });

/** Names stand to the right, as systemd's tables have them. */
function table(io: ProgramIo, rows: readonly (readonly [name: string, value: string])[]): number {
  const width = Math.max(...rows.map(([name]) => name.length));
  io.stdout.write(rows.map(([name, value]) => `${name.padStart(width)}: ${value}\n`).join(""));
  return 0;
}

function released({ host }: ShellControl, name: string, otherwise: string): string {
  const file = host.files.real("/etc/os-release");
  const text = existsSync(file) ? readFileSync(file, "utf8") : "";
  return new RegExp(`^${name}="?(.*?)"?$`, "m").exec(text)?.[1] ?? otherwise;
}

/** systemd takes capitals and blanks too, for a pretty name, and makes a host's name of what is left. */
const plainName = (given: string): string => given.replace(/[^a-z0-9.-]/gi, "").replace(/^[.-]+|[.-]+$/g, "");

const naming: Verb = (io, { host }, [given], options) => {
  if (given === undefined) {
    io.stdout.write(`${options.has("static") ? (staticHostname(host.files) ?? "") : host.hostname}\n`);
    return 0;
  }
  if (options.has("pretty") && !options.has("static") && !options.has("transient")) return 0;
  const name = plainName(given);
  const problem =
    currentUser().uid !== 0 ? "Access denied" : isHostname(name) ? undefined : `Invalid static hostname '${given}'`;
  if (problem !== undefined) {
    io.stderr.write(`Could not set static hostname: ${problem}\n`);
    return 1;
  }
  if (options.has("static") || !options.has("transient")) writeFileSync(host.files.real(HOSTNAME_FILE), `${name}\n`);
  host.hostname = name;
  return 0;
};

const hostnamectl = manager("hostnamectl", "static transient pretty no-ask-password", "status", {
  status: (io, shell, _, options) => {
    if (options.has("static") || options.has("transient")) return naming(io, shell, [], options);
    const [written, now] = [staticHostname(shell.host.files) ?? "(unset)", shell.host.hostname];
    return table(io, [
      ["Static hostname", written],
      ...(now === written ? [] : [["Transient hostname", now] as const]),
      ["Operating System", released(shell, "PRETTY_NAME", "Linux")],
      ["Kernel", `Linux ${RELEASE}`],
      ["Architecture", { x64: "x86-64" }[arch() as string] ?? arch()],
    ]);
  },
  hostname: naming,
  "set-hostname": naming,
});

const isTrue = (shell: ShellControl): boolean => skewOf(shell) === 0;

const unsettable =
  (what: string): Verb =>
  (io, shell) => {
    io.stderr.write(`Failed to set ${what}\n`);
    shell.remark(
      `to change this host's clock, run \`fault skew-clock ${shell.host.name} SECONDS\`; 0 restores the correct time`,
    );
    return 1;
  };

const timedatectl = manager("timedatectl", "no-pager no-ask-password adjust-system-clock property,p: value", "status", {
  status: (io, shell) => {
    const now = unitTime(Date.now() + skewOf(shell));
    return table(io, [
      ["Local time", now],
      ["Universal time", now],
      ["RTC time", now.replace(/ UTC$/, "")],
      ["Time zone", "Etc/UTC (UTC, +0000)"],
      ["System clock synchronized", isTrue(shell) ? "yes" : "no"],
      ["NTP service", "active"],
      ["RTC in local TZ", "no"],
    ]);
  },
  show: (io, shell, _, options) => {
    const wanted = options.values("property").flatMap((one) => one.split(","));
    const all = {
      Timezone: "Etc/UTC",
      LocalRTC: "no",
      CanNTP: "yes",
      NTP: "yes",
      NTPSynchronized: isTrue(shell) ? "yes" : "no",
    };
    for (const [name, value] of Object.entries(all))
      if (wanted.length === 0 || wanted.includes(name))
        io.stdout.write(options.has("value") ? `${value}\n` : `${name}=${value}\n`);
    return 0;
  },
  "set-time": unsettable("time: Automatic time synchronization is enabled"),
  "set-local-rtc": (io, shell, words, options) =>
    /^(no|false|off|0)$/.test(words[0] ?? "") ? 0 : unsettable("local RTC: Access denied")(io, shell, words, options),
  "set-ntp": (io, shell, words, options) =>
    /^(yes|true|on|1)$/.test(words[0] ?? "") ? 0 : unsettable("ntp: Access denied")(io, shell, words, options),
  "set-timezone": (io, shell, [zone = ""]) => {
    if (/^((Etc\/)?(UTC|GMT)|Universal|Zulu)$/.test(zone)) return 0;
    io.stderr.write("Failed to set time zone: Access denied\n");
    shell.remark("lab hosts always use UTC; to show the time in another zone, run `TZ=Europe/Berlin date`");
    return 1;
  },
});

const RELEASE_LINES = [
  ["i", "Distributor ID", "NAME"],
  ["d", "Description", "PRETTY_NAME"],
  ["r", "Release", "VERSION_ID"],
  ["c", "Codename", "VERSION_CODENAME"],
] as const;

function release(call: Tool): void {
  for (const [letter, title, name] of RELEASE_LINES)
    if (call.has(letter) || call.has("a"))
      call.write(`${call.has("s") ? "" : `${title}:\t`}${released(call.shell, name, "n/a")}\n`);
}

export const commands: Commands = {
  hostnamectl,
  timedatectl,
  lsb_release: tool("lsb_release", "i,id d,description r,release c,codename a,all s,short", release),
};
