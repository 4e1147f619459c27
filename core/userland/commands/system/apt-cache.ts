/** apt-cache: lists the available versions of the Kubernetes packages. */
import { kubernetesMinor } from "../../../base/platform/kubernetes-versions.ts";
import { archiveOf, KUBERNETES_PACKAGES, Packages, packageVersion } from "../../packages.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { ARCHITECTURE, operandsOf } from "./package-manager.ts";

const aptCache: ShellCommand = async (io, { host }) => {
  const [verb = "", ...names] = operandsOf(io);
  const packages = new Packages(host);
  for (const name of names.filter((one) => KUBERNETES_PACKAGES.includes(one))) {
    const available = packages.available();
    const { release } = packages.installed(name);
    if (verb === "madison")
      for (const one of available)
        io.stdout.write(
          `${name.padStart(10)} | ${packageVersion(one)} | ${archiveOf(kubernetesMinor(one)).slice(0, -1)}  Packages\n`,
        );
    if (verb === "show")
      io.stdout.write(
        available
          .map((one) => `Package: ${name}\nVersion: ${packageVersion(one)}\nArchitecture: ${ARCHITECTURE}\n\n`)
          .join(""),
      );
    if (verb === "policy")
      io.stdout.write(
        `${name}:\n  Installed: ${packageVersion(release)}\n  Candidate: ${packageVersion(available[0] ?? release)}\n`,
      );
  }
  if (verb === "madison" || verb === "policy" || verb === "show") return 0;
  io.stderr.write(`E: Invalid operation ${verb}\n`);
  return 100;
};

export const commands: Commands = { "apt-cache": aptCache };
