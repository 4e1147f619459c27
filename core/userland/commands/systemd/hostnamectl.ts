/** hostnamectl: shows or sets the host name. */
import { arch } from "node:os";
import type { Commands } from "../command.ts";
import { RELEASE } from "../../kernel/machine.ts";
import { writeFileSync } from "../../../base/platform/permissions/fs.ts";
import { currentUser } from "../../../base/platform/permissions/user.ts";
import { HOSTNAME_FILE, isHostname, staticHostname } from "../../kernel/hostname.ts";
import { type Verb, verbCommand, table, osReleaseField } from "../shared/host-settings.ts";

/**
 * systemd also accepts capitals and spaces for the pretty name, and derives the host name by removing invalid
 * characters.
 */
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

const hostnamectl = verbCommand("hostnamectl", "static transient pretty no-ask-password", "status", {
  status: (io, shell, _, options) => {
    if (options.has("static") || options.has("transient")) return naming(io, shell, [], options);
    const [written, now] = [staticHostname(shell.host.files) ?? "(unset)", shell.host.hostname];
    return table(io, [
      ["Static hostname", written],
      ...(now === written ? [] : [["Transient hostname", now] as const]),
      ["Operating System", osReleaseField(shell, "PRETTY_NAME", "Linux")],
      ["Kernel", `Linux ${RELEASE}`],
      ["Architecture", { x64: "x86-64" }[arch() as string] ?? arch()],
    ]);
  },
  hostname: naming,
  "set-hostname": naming,
});

export const commands: Commands = { hostnamectl };
