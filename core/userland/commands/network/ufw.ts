/**
 * ufw as on a fresh Ubuntu install: it is inactive, so all ports are open and rules have no effect. It cannot be
 * enabled.
 */
import type { Commands, ShellCommand } from "../command.ts";

const ANSWERS: Readonly<Record<string, string>> = {
  status: "Status: inactive",
  disable: "Firewall stopped and disabled on system startup",
  reload: "Firewall not enabled (skipping reload)",
  allow: "Rules updated",
};

const ufw: ShellCommand = async (io, shell) => {
  const verb = io.argv.find((word) => !word.startsWith("-")) ?? "";
  if (Object.hasOwn(ANSWERS, verb)) {
    io.stdout.write(`${ANSWERS[verb]!}\n`);
    return 0;
  }
  io.stderr.write(`ERROR: the lab supports only ufw ${Object.keys(ANSWERS).join(", ")}\n`);
  shell.remark(
    "all ports of a lab host are open; to block traffic from another host, run iptables -A INPUT -s HOST -j DROP",
  );
  return 1;
};

export const commands: Commands = { ufw };
