/** timedatectl: shows the host's time, time zone and clock synchronization status. */
import type { Commands, ShellControl } from "../command.ts";
import { skewOf } from "../shared/fault-effects.ts";
import { unitTime } from "./unit-status.ts";
import { type Verb, verbCommand, table } from "../shared/host-settings.ts";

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

const timedatectl = verbCommand(
  "timedatectl",
  "no-pager no-ask-password adjust-system-clock property,p: value",
  "status",
  {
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
  },
);

export const commands: Commands = { timedatectl };
