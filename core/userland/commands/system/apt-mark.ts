/** apt-mark: holds and releases packages. */
import { KUBERNETES_PACKAGES, Packages } from "../../packages.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { operandsOf } from "./package-manager.ts";

const aptMark: ShellCommand = async (io, { host }) => {
  const [verb = "", ...names] = operandsOf(io);
  const packages = new Packages(host);
  const unknown = names.find((name) => !KUBERNETES_PACKAGES.includes(name));
  if (!/^(show|un)?hold$/.test(verb) || unknown !== undefined) {
    io.stderr.write(
      unknown === undefined ? `E: Invalid operation ${verb}\n` : `E: Unable to locate package ${unknown}\n`,
    );
    return 100;
  }
  if (verb === "showhold")
    io.stdout.write(KUBERNETES_PACKAGES.map((name) => (packages.installed(name).held ? `${name}\n` : "")).join(""));
  for (const name of verb === "showhold" ? [] : names) {
    packages.change(name, { held: verb === "hold" });
    io.stdout.write(verb === "hold" ? `${name} set on hold.\n` : `Canceled hold on ${name}.\n`);
  }
  return 0;
};

export const commands: Commands = { "apt-mark": aptMark };
